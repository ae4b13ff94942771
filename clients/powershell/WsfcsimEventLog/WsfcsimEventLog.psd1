@{
    RootModule = 'WsfcsimEventLog.psm1'
    ModuleVersion = '1.0.0.0'
    GUID = 'c72937f0-13d6-476f-a26a-758e46640651'
    Author = 'the wsfcsim project'
    Description = 'The cmdlets of Windows PowerShell that write event logs, for simulated hosts'
    PowerShellVersion = '7.6'
    CmdletsToExport = @()
    FunctionsToExport = @(
        'Limit-EventLog', 'New-EventLog', 'Remove-EventLog', 'Write-EventLog'
    )
    AliasesToExport = @()
}
