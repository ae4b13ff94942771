@{
    RootModule = 'StorageQoS.psm1'
    ModuleVersion = '1.0.0.0'
    GUID = '8d86e193-21a5-47ff-a5d1-be20ceadfa6d'
    Author = 'the wsfcsim project'
    Description = 'The commands of the module StorageQoS that simulated hosts have'
    PowerShellVersion = '7.6'
    FunctionsToExport = @()
    AliasesToExport = @()
    CmdletsToExport = @(
        'Get-StorageQoSFlow'
        'Get-StorageQoSVolume'
    )
}
