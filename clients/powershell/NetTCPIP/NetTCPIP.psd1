@{
    RootModule = 'NetTCPIP.psm1'
    ModuleVersion = '1.0.0.0'
    GUID = '089b3e59-e92f-4b96-b1b9-7cd8de7c3888'
    Author = 'the wsfcsim project'
    Description = 'The commands of the module NetTCPIP that simulated hosts have'
    PowerShellVersion = '7.6'
    FunctionsToExport = @()
    AliasesToExport = @()
    CmdletsToExport = @(
        'Get-NetIPAddress'
        'Test-NetConnection'
    )
}
