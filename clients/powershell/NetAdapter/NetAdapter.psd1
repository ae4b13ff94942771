@{
    RootModule = 'NetAdapter.psm1'
    ModuleVersion = '2.0.0.0'
    GUID = '24359a26-9930-4450-8fbb-30c9bc009af0'
    Author = 'the wsfcsim project'
    Description = 'The commands of the module NetAdapter that simulated hosts have'
    PowerShellVersion = '7.6'
    FunctionsToExport = @()
    AliasesToExport = @()
    CmdletsToExport = @(
        'Get-NetAdapter'
    )
}
