# The body of a module whose commands a user may have supplied already, such as PSWindowsUpdate. Its functions are in
# its Commands.ps1. PowerShell imports it when one of them is first used, so other scripts pay nothing for it.
param([string]$Folder)
if (-not ('Wsfcsim.HostCommands' -as [type]) -or -not [Wsfcsim.HostCommands]::IsRemote) {
    Import-Module $PSScriptRoot/Wsfcsim/Wsfcsim.psd1 -Global
}
[Wsfcsim.ReplaceableModules]::WasImported = $true
$namesake = [Wsfcsim.UserModules]::Namesake($Folder)
if ($namesake) {
    Import-Module $namesake -Global -DisableNameChecking -ErrorAction Stop
    return # ReplaceableModules.cs unloads this empty module
}
. $Folder/Commands.ps1
$free = [Wsfcsim.ReplaceableModules]::Register($ExecutionContext.SessionState)
Export-ModuleMember -Function $free -Alias $free # the manifest selects from them
