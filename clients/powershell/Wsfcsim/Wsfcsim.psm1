. (Join-Path $PSScriptRoot ../load.ps1)
. (Join-Path $PSScriptRoot Nodes.ps1)
. (Join-Path $PSScriptRoot Proxies.ps1)
if (-not $IsWindows) { . (Join-Path $PSScriptRoot WindowsNames.ps1) }
# Restart-Computer of another runspace, or of a job, is PowerShell's own, and runs the program shutdown:
# it finds this one, which does nothing to the machine.
$programs = Join-Path (Split-Path $PSScriptRoot) programs
if ($env:PATH -notlike "$programs*") { $env:PATH = $programs + [System.IO.Path]::PathSeparator + $env:PATH }
# Scripts for Windows have paths on C:.  It is a folder of this process.
if (-not (Get-PSDrive C -ErrorAction Ignore)) {
    $null = New-PSDrive C FileSystem ([Wsfcsim.Library]::MakeDrive()) -Scope Global
}
$manifest = Import-PowerShellDataFile (Join-Path $PSScriptRoot Wsfcsim.psd1)
Export-ModuleMember -Cmdlet $manifest.CmdletsToExport -Function $manifest.FunctionsToExport -Alias $manifest.AliasesToExport
