. (Join-Path $PSScriptRoot ../load.ps1)
. (Join-Path $PSScriptRoot Nodes.ps1)
. (Join-Path $PSScriptRoot Proxies.ps1)
if (-not $IsWindows) { . (Join-Path $PSScriptRoot WindowsNames.ps1) }
# Jobs and other runspaces have PowerShell's own Restart-Computer, which runs the program shutdown. Put a harmless
# one first in PATH. This does not stop the versions of PowerShell that run /sbin/shutdown directly.
$programs = Join-Path (Split-Path $PSScriptRoot) programs
if ($env:PATH -notlike "$programs*") { $env:PATH = $programs + [System.IO.Path]::PathSeparator + $env:PATH }
if (-not $IsWindows) {
    $state = $ExecutionContext.SessionState
    [Wsfcsim.HostFolders]::AddDrives($state.Drive, $state.Provider.GetOne('FileSystem'), [NullString]::Value)
    [Wsfcsim.WSManProvider]::AddDrive($state.Drive, $state.Provider)
    [Wsfcsim.WindowsPaths]::Install()
    Update-TypeData -TypeData ([Wsfcsim.PlaceholderProperties]::Types()) -Force
}
$manifest = Import-PowerShellDataFile (Join-Path $PSScriptRoot Wsfcsim.psd1)
Export-ModuleMember -Cmdlet $manifest.CmdletsToExport -Function $manifest.FunctionsToExport -Alias $manifest.AliasesToExport
