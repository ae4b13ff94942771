# Scheduled tasks of simulated hosts. They are registered, listed and removed (docs/testing/windows-update.md).

. $PSScriptRoot/Running.ps1

# A part of a task only keeps its arguments. These are the parameters of each New-ScheduledTask* command, and then the
# further properties that scripts assign.
$parts = @{
    '' = '$Action, $Trigger, $Settings, $Principal, $Description', 'Author'
    Action = '[Parameter(Mandatory)][string]$Execute, [Alias("Arguments")][string]$Argument, $WorkingDirectory, $Id', ''
    Principal = '$UserId, $LogonType, $RunLevel, $ProcessTokenSidType, $RequiredPrivilege, $Id, $GroupId', 'DisplayName'
    Trigger = '[switch]$AtStartup, [switch]$AtLogOn, [switch]$Once, [switch]$Daily, [switch]$Weekly, [datetime]$At, $User,
        $RandomDelay, $DaysInterval, $WeeksInterval, $DaysOfWeek, $RepetitionInterval, $RepetitionDuration',
        'Delay Enabled StartBoundary EndBoundary ExecutionTimeLimit Repetition'
    SettingsSet = '[switch]$AllowStartIfOnBatteries, [switch]$DontStopIfGoingOnBatteries, [switch]$StartWhenAvailable,
        [switch]$DontStopOnIdleEnd, [switch]$RunOnlyIfNetworkAvailable, [switch]$WakeToRun, [switch]$Hidden, $Priority,
        $ExecutionTimeLimit, $MultipleInstances, $RestartCount, $RestartInterval, $Compatibility, $DeleteExpiredTaskAfter,
        [Wsfcsim.NotModelled()][switch]$Disable, [Wsfcsim.NotModelled()][switch]$DisallowDemandStart,
        [Wsfcsim.NotModelled()][switch]$DisallowHardTerminate,
        [Wsfcsim.NotModelled()][switch]$DisallowStartOnRemoteAppSession,
        [Wsfcsim.NotModelled()][switch]$MaintenanceExclusive, [Wsfcsim.NotModelled()][switch]$RestartOnIdle,
        [Wsfcsim.NotModelled()][switch]$RunOnlyIfIdle, [Wsfcsim.NotModelled()]$IdleDuration,
        [Wsfcsim.NotModelled()]$IdleWaitTimeout, [Wsfcsim.NotModelled()]$MaintenanceDeadline,
        [Wsfcsim.NotModelled()]$MaintenancePeriod, [Wsfcsim.NotModelled()]$NetworkId, [Wsfcsim.NotModelled()]$NetworkName',
        'DisallowStartIfOnBatteries StopIfGoingOnBatteries'
}
foreach ($part in $parts.Keys) {
    . ([scriptblock]::Create("function New-ScheduledTask$part {
        [CmdletBinding()] param($($parts[$part][0]), [Alias('Session')]`$CimSession,
            [Wsfcsim.NotModelled()][switch]`$AsJob, [Wsfcsim.NotModelled()][int]`$ThrottleLimit)
        [Wsfcsim.HostCommands]::InheritPreferences(`$PSCmdlet, `$ExecutionContext)
        PartOf `$MyInvocation '$($parts[$part][1])'
    }"))
}

function PartOf($Call, [string]$Further) {
    $properties = [ordered]@{}
    $modelled = $Call.MyCommand.Parameters.Values.Where({ $_.Attributes.TypeId -notcontains [Wsfcsim.NotModelledAttribute] })
    foreach ($name in @($modelled.Name) + -split $Further) {
        if ($name -and $name -notin [Management.Automation.Cmdlet]::CommonParameters + 'CimSession') {
            $properties[$name -eq 'Argument' ? 'Arguments' : $name] = $Call.BoundParameters[$name]
        }
    }
    [pscustomobject]$properties
}

function FolderOf([string]$Path) { "\$Path\" -replace '\\+', '\' }

function TasksOf([string]$Computer) { [Wsfcsim.HostStore]::new($Computer, 'tasks') }

# The stored task has only what the script gave. Windows fills in the rest.
function WithGaps($Task) {
    $class = 'Microsoft.Management.Infrastructure.CimInstance#Root/Microsoft/Windows/TaskScheduler/MSFT_'
    $objects = @{ ScheduledTask = $Task; TaskSettings3 = $Task.Settings; TaskPrincipal2 = $Task.Principal; TaskTrigger = $Task.Triggers }
    foreach ($name in $objects.Keys) {
        foreach ($object in $objects[$name]) { if ($object) { [Wsfcsim.Gaps]::AddLacking($object, $class + $name) } }
    }
    $Task
}

function FindTask($Caller, $Computers, [string[]]$Names, [string[]]$Paths) {
    foreach ($computer in [Wsfcsim.HostUpdates]::Targets($Caller, $Computers)) {
        foreach ($name in $Names) {
            $found = foreach ($task in (TasksOf $computer).Read().Values) {
                if (($task.TaskName -eq $name -or $task.TaskName -like $name) -and
                    $Paths.Where({ $task.TaskPath -like $_ -or $task.TaskPath -like (FolderOf $_) })) {
                    if ([Wsfcsim.HostTasks]::MayRun) { $task.State = [Wsfcsim.HostTasks]::StateOf((LastRun $task).Id) }
                    $task
                }
            }
            if ($found) { $found }
            elseif (-not [WildcardPattern]::ContainsWildcardCharacters($name)) {
                $message = "No MSFT_ScheduledTask objects found with property 'TaskName' equal to '$name'."
                $Caller.WriteError([Management.Automation.ErrorRecord]::new($message, 'CmdletizationQuery_NotFound_TaskName', 'ObjectNotFound', $name))
            }
        }
    }
}

function Register-ScheduledTask {
    # .SYNOPSIS
    # Registers a task on simulated hosts. That is a gap, unless the task has no trigger and can be started.
    [Diagnostics.CodeAnalysis.SuppressMessageAttribute('PSAvoidUsingPlainTextForPassword', '')]
    [Diagnostics.CodeAnalysis.SuppressMessageAttribute('PSAvoidUsingUsernameAndPasswordParams', '')]
    [CmdletBinding()]
    param(
        [Parameter(Mandatory)][string]$TaskName, [string]$TaskPath, $Action, $Trigger, $Settings, [string]$User, $Password,
        $RunLevel, [string]$Description, $Principal, [string]$Xml, [Parameter(ValueFromPipeline)]$InputObject,
        [Alias('Session')][object[]]$CimSession, [switch]$Force,
        [Wsfcsim.NotModelled()][switch]$AsJob, [Wsfcsim.NotModelled()][int]$ThrottleLimit
    )
    begin { [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext) }
    process {
        $given = $InputObject ?? @{ Action = $Action; Trigger = $Trigger; Settings = $Settings; Principal = $Principal; Description = $Description }
        $uri = (FolderOf $TaskPath) + $TaskName
        foreach ($computer in [Wsfcsim.HostUpdates]::Targets($PSCmdlet, $CimSession)) {
            if (-not $Force -and (TasksOf $computer).Read().ContainsKey($uri)) {
                $message = 'Cannot create a file when that file already exists.'
                $PSCmdlet.WriteError([Management.Automation.ErrorRecord]::new($message, 'HRESULT 0x800700b7', 'ResourceExists', $uri))
                continue
            }
            $task = [pscustomobject]@{
                TaskPath = FolderOf $TaskPath; TaskName = $TaskName; State = 'Ready'; URI = $uri; ComputerName = $computer
                Actions = @($given.Action); Triggers = @($given.Trigger); Settings = $given.Settings; Description = $given.Description
                Principal = $given.Principal ?? [pscustomobject]@{ UserId = $User; RunLevel = $RunLevel }
            }
            (TasksOf $computer).Write($uri, $task)
            if ($task.Triggers.Where({ $_ -and $_.PSObject.Properties['At'] -and $_.At })) {
                [Wsfcsim.HostTasks]::Skip($TaskName, 'has a time trigger, which never fires here')
            }
            elseif ($given.Trigger -or $Xml -or -not [Wsfcsim.HostTasks]::MayRun) {
                [Wsfcsim.Gaps]::Record('Behaviour', 'a scheduled task that never runs')
            }
            WithGaps (TasksOf $computer).Read()[$uri]
        }
    }
}

function Get-ScheduledTask {
    # .SYNOPSIS
    # Returns the tasks that scripts have registered on simulated hosts.
    [CmdletBinding()]
    param(
        [Parameter(ValueFromPipelineByPropertyName)][string[]]$TaskName = '*',
        [Parameter(ValueFromPipelineByPropertyName)][string[]]$TaskPath = '*', [Alias('Session')][object[]]$CimSession,
        [Wsfcsim.NotModelled()][switch]$AsJob, [Wsfcsim.NotModelled()][int]$ThrottleLimit
    )
    begin { [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext) }
    process {
        if ($TaskPath -like '*Microsoft*' -or ($TaskName -eq '*' -and $TaskPath -eq '*')) {
            [Wsfcsim.Gaps]::Record('Value', "Windows' own scheduled tasks")
        }
        foreach ($task in FindTask -Caller $PSCmdlet -Computers $CimSession -Names $TaskName -Paths $TaskPath) { WithGaps $task }
    }
}

function Unregister-ScheduledTask {
    # .SYNOPSIS
    # Removes tasks of simulated hosts.
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High')]
    param(
        [Parameter(ValueFromPipelineByPropertyName)][string[]]$TaskName = '*',
        [Parameter(ValueFromPipelineByPropertyName)][string[]]$TaskPath = '*',
        [Parameter(ValueFromPipeline)][ValidateNotNull()]$InputObject, [Alias('Session')][object[]]$CimSession,
        [Wsfcsim.NotModelled()][switch]$PassThru, [Wsfcsim.NotModelled()][switch]$AsJob, [Wsfcsim.NotModelled()][int]$ThrottleLimit
    )
    begin {
        [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext)
        if (-not $PSBoundParameters.ContainsKey('Confirm')) { $ConfirmPreference = $PSCmdlet.GetVariableValue('ConfirmPreference') }
    }
    process {
        foreach ($task in $InputObject ?? (FindTask -Caller $PSCmdlet -Computers $CimSession -Names $TaskName -Paths $TaskPath)) {
            if ([Wsfcsim.Unattended]::ShouldProcess($PSCmdlet, $task.URI, 'Unregister-ScheduledTask')) {
                (TasksOf $task.ComputerName).Remove($task.URI)
                if ((LastRun $task).Id) { (RunsOf $task.ComputerName).Remove($task.URI) }
            }
        }
    }
}
