@{
    RootModule = 'PSWindowsUpdate.psm1'
    ModuleVersion = '2.2.1.5'
    GUID = '390dbec8-7617-4fb4-8553-407ca6f94e2c'
    Author = 'the wsfcsim project'
    Description = 'A stand-in for the module PSWindowsUpdate on simulated hosts'
    PowerShellVersion = '7.6'
    CmdletsToExport = @()
    FunctionsToExport = @(
        'Get-WindowsUpdate', 'Get-WURebootStatus', 'Add-WUServiceManager', 'Clear-WUJob', 'Enable-WURemoting'
        'Get-WUApiVersion', 'Get-WUHistory', 'Get-WUInstallerStatus', 'Get-WUJob', 'Get-WULastResults'
        'Get-WUOfflineMSU', 'Get-WUServiceManager', 'Get-WUSettings', 'Hide-WindowsUpdate', 'Invoke-WUJob'
        'Remove-WindowsUpdate', 'Remove-WUServiceManager', 'Reset-WUComponents', 'Set-PSWUSettings', 'Set-WUSettings'
        'Show-WindowsUpdate', 'Uninstall-WindowsUpdate', 'Update-WUModule'
    )
    AliasesToExport = @(
        'Download-WindowsUpdate', 'Get-WUInstall', 'Get-WUList', 'Install-WindowsUpdate', 'UnHide-WindowsUpdate'
    )
}
