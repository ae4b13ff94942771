# # To fill a gap, remove the first # of its line and replace each <...>.
# Set-StandIn -Command Get-Tpm { <VALUE> } # command at /scripts/filled-questions.ps1:1
# Set-StandIn -Command C:\Tools\agent.exe { <VALUE> } # command at /scripts/filled-questions.ps1:2
# Set-StandIn -Property VirtualMachine.SizeOfSystemFiles <VALUE> # System.Int64, property at /scripts/filled-questions.ps1:3
# Set-StandIn -Class Win32_Share @{ <PROPERTY> = <VALUE> } # class at /scripts/filled-questions.ps1:4
# Set-StandIn -Service W32Time <Running, Stopped or $null> # feature at /scripts/filled-questions.ps1:5
# Set-StandIn -Registry "HKLM:\SOFTWARE\A vendor" <@{ NAME = VALUE }, or $null for no key> # path at /scripts/filled-questions.ps1:6
# Set-StandIn -Registry "HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion" @{ "UBR" = <VALUE> } # path at /scripts/filled-questions.ps1:7
