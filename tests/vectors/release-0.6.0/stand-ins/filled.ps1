# To fill a gap, remove the first # of its line and replace each <...>.
Set-StandIn -Command Get-Tpm { 7 } # command at /scripts/filled-questions.ps1:1
Set-StandIn -Command C:\Tools\agent.exe { 7 } # command at /scripts/filled-questions.ps1:2
Set-StandIn -Property VirtualMachine.SizeOfSystemFiles 7 # System.Int64, property at /scripts/filled-questions.ps1:3
Set-StandIn -Class Win32_Share @{ Name = 7 } # class at /scripts/filled-questions.ps1:4
Set-StandIn -Service W32Time Running # feature at /scripts/filled-questions.ps1:5
Set-StandIn -Registry "HKLM:\SOFTWARE\A vendor" @{ Build = 7 } # path at /scripts/filled-questions.ps1:6
Set-StandIn -Registry "HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion" @{ "UBR" = 7 } # path at /scripts/filled-questions.ps1:7
