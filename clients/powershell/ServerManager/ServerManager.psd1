@{
    RootModule = 'ServerManager.psm1'
    ModuleVersion = '2.0.0.0'
    GUID = 'f6117646-4ade-4402-8118-f59380e01897'
    Author = 'the wsfcsim project'
    Description = 'The commands of the module ServerManager that simulated hosts have'
    PowerShellVersion = '7.6'
    FunctionsToExport = @()
    AliasesToExport = @()
    CmdletsToExport = @(
        'Get-WindowsFeature'
        'Install-WindowsFeature'
    )
}
