# The commands for tasks that run. They are modelled only in a rehearsal (docs/testing/rehearsal.md).

# The last run of each task: its Id for HostTasks.cs, and its Time.
function RunsOf([string]$Computer) { [Wsfcsim.HostStore]::new($Computer, 'task-runs') }

function LastRun($Task) {
    (RunsOf $Task.ComputerName).Read()[$Task.URI] ?? @{ Id = ''; Time = [datetime]'1999-11-30' }
}

# A task without a principal is its creator's, who is logged on only where the script itself runs.
function NeedsLogon($Task) {
    Set-StrictMode -Off
    $principal = (TasksOf $Task.ComputerName).Read()[$Task.URI].Principal # the caller's copy has gaps
    (-not ($principal.UserId -or $principal.GroupId) -or $principal.LogonType -eq 'Interactive') -and
    ([Wsfcsim.HostCommands]::IsRemote -or $Task.ComputerName -ne [Wsfcsim.Library]::Computer)
}

function StartTask($Task) {
    $action = $Task.Actions.Count -eq 1 ? $Task.Actions[0] : $null
    if (-not $action -or -not [Wsfcsim.HostTasks]::IsPowerShell($action.Execute)) {
        [Wsfcsim.HostTasks]::Skip($Task.TaskName, 'did not run, because only tasks with one action of PowerShell run here')
    }
    elseif ([Wsfcsim.HostTasks]::StateOf((LastRun $Task).Id) -ne 'Running') { # Windows' default is IgnoreNew
        if (NeedsLogon $Task) { [Wsfcsim.Gaps]::Record('Behaviour', 'a task whose user may not be logged on') }
        $id = "$([guid]::NewGuid())"
        (RunsOf $Task.ComputerName).Write($Task.URI, @{ Id = $id; Time = [Wsfcsim.HostClock]::Now() })
        [Wsfcsim.HostTasks]::Start($id, $Task.ComputerName, $action.Arguments, $action.WorkingDirectory)
    }
}

function StopTask($Task) { [Wsfcsim.HostTasks]::Stop((LastRun $Task).Id) }

function InfoOf($Task) {
    $run = LastRun $Task
    [pscustomobject]@{
        LastRunTime = $run.Time; LastTaskResult = [Wsfcsim.HostTasks]::ResultOf($run.Id); NextRunTime = $null
        NumberOfMissedRuns = 0; TaskName = $Task.TaskName; TaskPath = $Task.TaskPath
    }
}

$work = @{ 'Start-ScheduledTask' = 'StartTask'; 'Stop-ScheduledTask' = 'StopTask'; 'Get-ScheduledTaskInfo' = 'InfoOf' }
$body = {
    [CmdletBinding()]
    param(
        [Parameter(Position = 0)]$TaskName, [Parameter(Position = 1)][string]$TaskPath = '\',
        [Parameter(ValueFromPipeline)][ValidateNotNull()]$InputObject, [Alias('Session')][object[]]$CimSession,
        [Wsfcsim.NotModelled()][switch]$AsJob, [Wsfcsim.NotModelled()][int]$ThrottleLimit
    )
    begin { [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext) }
    process {
        if ([Wsfcsim.HostTasks]::Refuses($PSCmdlet)) { return }
        $tasks = $InputObject ?? $TaskName # a task can also be the first argument
        if ($tasks -is [string]) {
            $folder, $name = "$TaskPath\$TaskName" -split '\\(?=[^\\]*$)'
            $tasks = FindTask -Caller $PSCmdlet -Computers $CimSession -Names $name -Paths $folder
        }
        foreach ($task in $tasks) { & $work[$MyInvocation.MyCommand.Name] $task }
    }
}
foreach ($command in $work.Keys) { . ([scriptblock]::Create("function $command { $body }")) }
