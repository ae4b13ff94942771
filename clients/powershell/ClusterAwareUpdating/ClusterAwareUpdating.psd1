@{
    # Cluster-Aware Updating on a simulated cluster (docs/model/updating.md).
    RootModule = 'ClusterAwareUpdating.psm1'
    ModuleVersion = '2.0.0.0'
    GUID = '5c1e7a94-3b0d-4f6e-9a27-c84d2e6b1f03'
    Author = 'the wsfcsim project'
    CompanyName = 'wsfcsim'
    Copyright = 'Apache-2.0'
    Description = 'Cluster-Aware Updating cmdlets on a simulated cluster'
    PowerShellVersion = '7.6'
    CompatiblePSEditions = 'Core'
    FormatsToProcess = 'ClusterAwareUpdating.Format.ps1xml'
    FunctionsToExport = @()
    VariablesToExport = @()
    # Listed by name, so that PowerShell imports the module when one of them is first used.
    CmdletsToExport = @(
        'Invoke-CauRun'
        'Invoke-CauScan'
        'Get-CauRun'
        'Stop-CauRun'
        'Get-CauReport'
        'Export-CauReport'
        'Test-CauSetup'
    )
    AliasesToExport = @(
    )
}
