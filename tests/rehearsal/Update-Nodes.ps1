# Right on a healthy cluster. A failed drain does not stop it, and it waits for a host without a limit.
foreach ($name in (Get-ClusterNode).Name) {
    $agent = @{ CimSession = $name; Namespace = 'root/Microsoft/Windows/WindowsUpdate'; ClassName = 'MSFT_WUOperations' }
    $scan = Invoke-CimMethod @agent -MethodName ScanForUpdates -Arguments @{ SearchCriteria = 'IsInstalled=0' }
    $null = Suspend-ClusterNode $name -Drain -Wait
    $null = Invoke-CimMethod @agent -MethodName InstallUpdates -Arguments @{ Updates = $scan.Updates }
    Wsfcsim\Restart-Computer $name -Force -Wait
    $null = Resume-ClusterNode $name
}
