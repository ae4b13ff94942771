# Meets gaps of every kind and form of name, for drafts.sh.
$ErrorActionPreference = 'SilentlyContinue'
foreach ($name in 'Get-Tpm', 'C:\Program Files\a.exe', '.\a.exe', '\\server\share\a.exe', 'ActiveDirectory\Get-ADUser', 'a[1]') {
    & $name
}
Get-Counter '\PhysicalDisk(_Total)\Avg. Disk sec/Read'
$null = Get-CimInstance Win32_Share
$null = Get-CimInstance CCM_SoftwareUpdate -Namespace root\ccm\ClientSDK
(Get-VM).SizeOfSystemFiles
(Get-ClusterResource 'Cluster Name' | Get-ClusterParameter DnsSuffix).Value
$null = Get-ComputerInfo -Property BiosName, CsPower*
Get-Service W32Time, 'MSSQL$A'
Test-Path HKLM:\A, HKCU:\B, Cert:\LocalMachine
foreach ($hive in 'HKLM', 'HKEY_LOCAL_MACHINE', 'HKEY_CURRENT_USER', 'HKEY_USERS', 'HKCR') { Test-Path "Registry::$hive\C" }
(Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion').UBR
Import-Module ActiveDirectory
Get-NetIPAddress -AddressState Preferred
(Get-Cluster).Description = 'x' * 512

$session = New-Object -ComObject Microsoft.Update.Session
$searcher = $session.CreateUpdateSearcher()
$found = $searcher.Search('IsInstalled=0')
$update = $found.Updates[0]
$update.IsHidden = $true
$update.CopyFromCache()
$objects = $session, $searcher, $found, $found.Updates, $update, $update.Categories[0], $update.InstallationBehavior,
    $session.CreateUpdateDownloader(), $session.CreateUpdateInstaller(), (New-Object -ComObject Microsoft.Update.SystemInfo)
function Read-Member($Object, $Name) { $null = $Object.$Name }
foreach ($object in $objects) { $object.psobject.Properties.Name | ForEach-Object { Read-Member $object $_ } }

# Only ClusAPI programs, or other clusters, meet these.
"function`tBackupClusterDatabase", "control code`t0x01000001", "value`tStorageQoSFlow.InitiatorIOPS" |
    ForEach-Object { "1`t$_`tplace" } | Add-Content $env:WSFCSIM_GAP_FILE
