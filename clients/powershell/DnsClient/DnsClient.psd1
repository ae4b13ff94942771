@{
    RootModule = 'DnsClient.psm1'
    ModuleVersion = '1.0.0.0'
    GUID = '07ca151d-1a04-41a0-86b9-c04d81f8c131'
    Author = 'the wsfcsim project'
    Description = 'The commands of the module DnsClient that simulated hosts have'
    PowerShellVersion = '7.6'
    FunctionsToExport = @()
    AliasesToExport = @()
    CmdletsToExport = @(
        'Resolve-DnsName'
    )
}
