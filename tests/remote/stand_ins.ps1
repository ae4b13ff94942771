# The stand-ins of stand_ins.sh.
$site = 'Oslo'
function Get-Site { $site }
function Get-EventLog { "wrapped $((Wsfcsim\Get-Service vmms).Name)" }
function Get-Unused { }
Set-StandIn -Command Get-Rack { 'B' } -ComputerName NODE2
Set-StandIn -Command Get-Rack { 'A' }
Set-StandIn -Property VirtualMachine.SizeOfSystemFiles { $_.Name.Length }
Set-StandIn -Property Win32_ComputerSystem.BootupState 'Normal boot'
Set-StandIn -Class Win32_PageFileUsage @{ Name = 'C'; CurrentUsage = 1 }, @{ Name = 'D'; CurrentUsage = 8GB }
Set-StandIn -Service W32Time Stopped
Set-StandIn -Registry HKLM:\SOFTWARE\Vendor @{ Build = 7 }
