. (Join-Path $PSScriptRoot ../load.ps1)
. (Join-Path $PSScriptRoot Nodes.ps1)
. (Join-Path $PSScriptRoot Proxies.ps1)
if (-not $IsWindows) { . (Join-Path $PSScriptRoot WindowsNames.ps1) }
# Jobs and other runspaces have PowerShell's own Restart-Computer, which runs the program shutdown. Put a harmless
# one first in PATH. This does not stop the versions of PowerShell that run /sbin/shutdown directly.
$programs = Join-Path (Split-Path $PSScriptRoot) programs
if ($env:PATH -notlike "$programs*") { $env:PATH = $programs + [System.IO.Path]::PathSeparator + $env:PATH }
# Windows scripts use paths on C:, so map that drive to a temporary folder.
if (-not (Get-PSDrive C -ErrorAction Ignore)) {
    $null = New-PSDrive C FileSystem ([Wsfcsim.Library]::MakeDrive()) -Scope Global
}
if (-not $IsWindows) {
    foreach ($letter in [char[]][Wsfcsim.HostDrives]::DataDrives | Where-Object { $_ -notin (Get-PSDrive).Name }) {
        $null = New-PSDrive $letter FileSystem ([Wsfcsim.HostDrives]::MakeDataDrive($letter)) -Scope Global
    }
    Update-TypeData -TypeData ([Wsfcsim.PlaceholderProperties]::Types()) -Force
}
$manifest = Import-PowerShellDataFile (Join-Path $PSScriptRoot Wsfcsim.psd1)
Export-ModuleMember -Cmdlet $manifest.CmdletsToExport -Function $manifest.FunctionsToExport -Alias $manifest.AliasesToExport
