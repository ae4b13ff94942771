@{
    RootModule = 'CimCmdlets.psm1'
    ModuleVersion = '1.0.0.0'
    GUID = 'd27fcecc-2dd9-4e61-a02f-a2cb6967da76'
    Author = 'the wsfcsim project'
    Description = 'The commands of the module CimCmdlets that simulated hosts have'
    PowerShellVersion = '7.6'
    FunctionsToExport = @()
    AliasesToExport = @()
    CmdletsToExport = @(
        'Get-CimAssociatedInstance'
        'Get-CimClass'
        'Get-CimInstance'
        'Get-CimSession'
        'Invoke-CimMethod'
        'New-CimInstance'
        'New-CimSession'
        'New-CimSessionOption'
        'Register-CimIndicationEvent'
        'Remove-CimInstance'
        'Remove-CimSession'
        'Set-CimInstance'
    )
}
