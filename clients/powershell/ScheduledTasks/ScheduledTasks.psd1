@{
    RootModule = 'ScheduledTasks.psm1'
    ModuleVersion = '1.0.0.0'
    GUID = '38f1dfb4-5fa6-4703-9ba2-6bff8cd3a0e6'
    Author = 'the wsfcsim project'
    Description = 'The commands of the module ScheduledTasks that simulated hosts have'
    PowerShellVersion = '7.6'
    CmdletsToExport = @()
    FunctionsToExport = @(
        'Get-ScheduledTask', 'New-ScheduledTask', 'New-ScheduledTaskAction', 'New-ScheduledTaskPrincipal'
        'New-ScheduledTaskSettingsSet', 'New-ScheduledTaskTrigger', 'Register-ScheduledTask'
        'Unregister-ScheduledTask', 'Get-ScheduledTaskInfo', 'Start-ScheduledTask', 'Stop-ScheduledTask'
    )
    AliasesToExport = @()
}
