# Every kind of line that the manual of 0.6.0 describes.
$site = 'Oslo'
$env:OS = 'Windows_NT'
function Get-Site { $site }
function Get-VMHost { "wrapped $((Hyper-V\Get-VMHost).Name)" }
Set-StandIn -Command Get-Rack { 'B' } -ComputerName NODE2, HV*
Set-StandIn -Command Get-Rack { 'replaced by the next line' }
Set-StandIn -Command Get-Rack { 'A' }
Set-StandIn -Property VirtualMachine.SizeOfSystemFiles { $_.Name.Length }
Set-StandIn -Property Win32_ComputerSystem.BootupState 'Normal boot'
Set-StandIn -Property ClusterNode.Model R1 -ComputerName NODE*
Set-StandIn -Property 'Network Name.DnsSuffix' example.test
Set-StandIn -Class Win32_PageFileUsage @{ Name = 'C'; CurrentUsage = 1 }, @{ Name = 'D'; CurrentUsage = 8GB }
Set-StandIn -Class Win32_Share @()
Set-StandIn -Service W32Time Running
Set-StandIn -Service W32Time Stopped -ComputerName NODE2
Set-StandIn -Service Agent @{ Status = 'Stopped'; StartType = 'Disabled'; DisplayName = 'Backup agent' }
Set-StandIn -Service Absent $null
Set-StandIn -Registry HKLM:\SOFTWARE\Vendor @{ Build = 7; Absent = $null }
Set-StandIn -Registry HKLM:\SOFTWARE\Vendor @{ Channel = 'stable' }
Set-StandIn -Registry HKLM:\SOFTWARE\Vendor @{ Build = 8 } -ComputerName NODE2
Set-StandIn -Registry HKLM:\SOFTWARE\Absent $null
Set-StandIn -Registry HKCU:\Software\Vendor @{ Theme = 'dark' }
Set-StandIn -Service Backup Running
Set-StandIn -Service Backup Stopped -ComputerName NODE2
Remove-StandIn -Service Backup -ComputerName NODE2
