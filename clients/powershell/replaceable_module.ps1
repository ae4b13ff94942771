# The body of a module whose commands a user may have supplied already, such as PSWindowsUpdate. Its functions are in
# its Commands.ps1. PowerShell imports it when one of them is first used, so other scripts pay nothing for it.
param([string]$Folder)
if (-not ('Wsfcsim.HostCommands' -as [type]) -or -not [Wsfcsim.HostCommands]::IsRemote) {
    Import-Module $PSScriptRoot/Wsfcsim/Wsfcsim.psd1 -Global
}
$namesake = [Wsfcsim.UserModules]::Namesake($Folder)
if ($namesake) {
    Import-Module $namesake -Global -DisableNameChecking -ErrorAction Stop
    return
}
# A user's function stays. UserModules.cs puts stand-ins first, which can then call ours with the module's name.
$taken = (Get-ChildItem Function:*-*).Name.Where({ -not [Wsfcsim.UserModules]::HasStandIn($_) })
. $Folder/Commands.ps1
$free = @((Get-ChildItem Function:*-*, Alias:*-*).Name.Where({ $_ -notin $taken }))
Export-ModuleMember -Function $free -Alias $free # the manifest selects from them
