# The commands of PSWindowsUpdate that work through scheduled tasks. They are modelled only in a rehearsal.

function Invoke-WUJob {
    # .SYNOPSIS
    # Registers a task that runs a script on simulated hosts, and starts it with -RunNow.
    [Diagnostics.CodeAnalysis.SuppressMessageAttribute('PSUsePSCredentialType', '')]
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param(
        [Parameter(Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][string[]]$ComputerName,
        [string]$Script = 'Install-WindowsUpdate -AcceptAll | Out-File $env:TEMP\PSWindowsUpdate.log',
        [string]$TaskName = 'PSWindowsUpdate', [switch]$RunNow, [datetime]$TriggerDate, [switch]$TriggerAtStart,
        # These cannot change the result here.
        $Credential, [switch]$Hidden, [datetime]$EndBoundary, [switch]$Force, [switch]$Debuger
    )
    begin {
        [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext)
        if (-not $PSBoundParameters.ContainsKey('Confirm')) { $ConfirmPreference = $PSCmdlet.GetVariableValue('ConfirmPreference') }
    }
    process {
        if ([Wsfcsim.HostTasks]::Refuses($PSCmdlet)) { return }
        $task = @{
            TaskName = $TaskName; User = 'SYSTEM'; Description = 'PSWindowsUpdate'; Force = $true
            Action = ScheduledTasks\New-ScheduledTaskAction powershell.exe "-Command `"$Script`""
        }
        if ($TriggerAtStart) { $task.Trigger = ScheduledTasks\New-ScheduledTaskTrigger -AtStartup }
        elseif ($TriggerDate) { $task.Trigger = ScheduledTasks\New-ScheduledTaskTrigger -Once -At $TriggerDate }
        foreach ($name in [Wsfcsim.HostUpdates]::Targets($PSCmdlet, $ComputerName)) {
            if (-not [Wsfcsim.Unattended]::ShouldProcess($PSCmdlet, $name, 'Invoke WU job')) { continue }
            $registered = ScheduledTasks\Register-ScheduledTask @task -CimSession $name
            if ($RunNow) { $registered | ScheduledTasks\Start-ScheduledTask }
        }
    }
}

function Get-WUJob {
    # .SYNOPSIS
    # Returns the tasks of Invoke-WUJob.
    [Diagnostics.CodeAnalysis.SuppressMessageAttribute('PSUsePSCredentialType', '')]
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][string[]]$ComputerName,
        [string]$TaskName = 'PSWindowsUpdate', $Credential, [hashtable]$PSWUSettings, [switch]$ClearExpired, [switch]$Debuger
    )
    begin { [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext) }
    process {
        if ([Wsfcsim.HostTasks]::Refuses($PSCmdlet)) { return }
        foreach ($name in [Wsfcsim.HostUpdates]::Targets($PSCmdlet, $ComputerName)) {
            foreach ($task in ScheduledTasks\Get-ScheduledTask $TaskName -CimSession $name -ErrorAction Ignore) {
                if ($task.State -ne 'Running') { [Wsfcsim.Gaps]::Record('Feature', 'how long Get-WUJob lists a job that has ended') }
                $info = $task | ScheduledTasks\Get-ScheduledTaskInfo
                [pscustomobject]@{
                    ComputerName = $name; Name = $task.TaskName; Action = "powershell.exe $($task.Actions[0].Arguments)"
                    State = [int]$task.State; StateName = "$($task.State)"
                    LastRunTime = $info.LastRunTime; LastTaskResult = $info.LastTaskResult
                }
            }
        }
    }
}

function Get-WUInstallerStatus {
    # .SYNOPSIS
    # Returns whether simulated hosts are installing updates.
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][string[]]$ComputerName,
        [switch]$Silent, [switch]$Debuger, [Wsfcsim.NotModelled()][switch]$SendReport, [hashtable]$PSWUSettings
    )
    begin { [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext) }
    process {
        if ([Wsfcsim.HostTasks]::Refuses($PSCmdlet)) { return }
        foreach ($name in [Wsfcsim.HostUpdates]::Targets($PSCmdlet, $ComputerName)) {
            $isBusy = [Wsfcsim.HostTasks]::IsInstalling($name)
            $Silent ? $isBusy : [pscustomobject]@{ ComputerName = $name; IsBusy = $isBusy }
        }
    }
}
