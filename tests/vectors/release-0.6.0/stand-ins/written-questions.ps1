$questions = {
    "commands: $(Get-Site), $(Get-VMHost), $(Get-Rack), $env:OS"
    "computed property: $((Get-VM SQL01 -ComputerName NODE1).SizeOfSystemFiles)"
    "CIM property: $((Get-CimInstance Win32_ComputerSystem -Filter "BootupState = 'Normal boot'").Name)"
    "node property: $((Get-ClusterNode).Model)"
    "private property: $((Get-ClusterResource 'Cluster Name' | Get-ClusterParameter DnsSuffix).Value)"
    "classes: $((Get-WmiObject Win32_PageFileUsage -Filter 'CurrentUsage > 5').Name), $(@(Get-CimInstance Win32_Share).Count)"
    $agent = Get-Service Agent
    "services: $((Get-Service W32Time).Status), $($agent.Status), $($agent.StartType), $($agent.DisplayName)"
    "absent service: $(@(Get-Service Absent -ErrorAction Ignore).Count)"
    "service after Remove-StandIn: $((Get-Service Backup).Status)"
    $key = Get-ItemProperty HKLM:\SOFTWARE\Vendor
    "registry: $($key.Build), $($key.Channel), $(Get-ItemPropertyValue HKCU:\Software\Vendor Theme)"
    "absent value and key: $($null -eq $key.Absent), $(Test-Path HKLM:\SOFTWARE\Absent)"
}
& $questions
Invoke-Command NODE2 $questions
Set-StandIn -Service W32Time Stopped
"set by the script: $((Get-Service W32Time).Status)"
Remove-StandIn
"from the file again: $((Get-Service W32Time).Status)"
