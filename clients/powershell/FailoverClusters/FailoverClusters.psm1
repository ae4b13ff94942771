. (Join-Path $PSScriptRoot ../load.ps1)
# Wsfcsim redirects Restart-Computer and similar commands from this computer to the simulated hosts.
Import-Module (Join-Path $PSScriptRoot ../Wsfcsim/Wsfcsim.psd1) -Global
$manifest = Import-PowerShellDataFile (Join-Path $PSScriptRoot FailoverClusters.psd1)
Export-ModuleMember -Cmdlet $manifest.CmdletsToExport -Alias $manifest.AliasesToExport
