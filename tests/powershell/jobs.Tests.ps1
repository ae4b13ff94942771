# Jobs of Hyper-V's cmdlets run in simulated time. tests/serve/serve_powershell.sh also runs these tests on a server.
BeforeAll {
    $WarningPreference = 'SilentlyContinue'
    $ProgressPreference = 'SilentlyContinue'

    function Reset-Lab {
        $null = Start-SimulatedCluster "$PSScriptRoot/cluster.scn" -Clock virtual -SkipSleep
        $disk = @{ NewVHDPath = 'app.vhdx'; NewVHDSizeBytes = 10GB }
        $null = New-VM APP 1GB -Path C:\ClusterStorage\Volume1 @disk
        Clear-SimulatedGap
    }

    function Get-Owner([string]$Name) { (Get-ClusterGroup $Name).OwnerNode.Name }

    function Measure-Second([scriptblock]$Work) {
        $before = [Wsfcsim.Library]::Time
        $null = & $Work
        ([Wsfcsim.Library]::Time - $before).TotalSeconds
    }

    function Format-Outcome([object[]]$Results) {
        foreach ($result in $Results) {
            if ($result -isnot [System.Management.Automation.ErrorRecord]) { "$($result.Name) $($result.State)" }
            else { "$($result.FullyQualifiedErrorId) $($result.CategoryInfo) $($result.TargetObject) $result" }
        }
        Get-VM -ComputerName NODE1, NODE2, NODE3 -ErrorAction Ignore |
            ForEach-Object { "$($_.Name) $($_.State) $($_.ComputerName) $($_.Path)" }
    }
}

Describe 'A job of Hyper-V' {
    BeforeEach { Reset-Lab }
    AfterEach {
        Get-Job | Remove-Job -Force
        Clear-SimulatedGap
    }

    It 'ends like the command without -AsJob: <Command> after <Before>' -ForEach @(
        @{ Command = { Move-VM SQL01 NODE2 -Passthru @asJob } }
        @{ Command = { Move-VM APP NODE3 -Passthru @asJob }; Before = { Start-VM APP } }
        @{ Command = { Move-VM APP NODE2 -DestinationStoragePath D:\APP -Passthru @asJob }; Before = { Start-VM APP } }
        @{ Command = { Move-VM SQL01 NODE2 -DestinationStoragePath C:\ClusterStorage\Volume1\SQL @asJob } }
        @{ Command = { Move-VMStorage APP D:\APP @asJob } }
        @{ Command = { Start-VM APP -Passthru @asJob } }
        @{ Command = { Stop-VM SQL01 -Force -Passthru @asJob } }
        @{ Command = { Stop-VM WEB01, NEW01 -ComputerName NODE2 -Force -Passthru @asJob } }
        @{ Command = { Save-VM SQL01 -Passthru @asJob } }
        @{ Command = { Start-VM SQL01 -Passthru @asJob }; Before = { Save-VM SQL01 } }
        @{ Command = { Restart-VM SQL01 -Type Reboot -Force -Wait -Passthru @asJob } }
        @{ Command = { Wait-VM APP -Passthru @asJob }; Before = { Start-VM APP } }
        @{ Command = { Wait-VM APP -Timeout 1 @asJob }; Before = { Start-VM APP }; Fails = $true }
        @{ Command = { Move-VM SQL01 NODE2 -Passthru @asJob }; Before = { Invoke-Wsfcsim 'fault host NODE2 crash in 2s' }; Fails = $true }
        @{ Command = { Move-VMStorage APP D:\APP @asJob }; Before = { Invoke-Wsfcsim 'fault host NODE1 crash in 100ms' }; Fails = $true }
        @{ Command = { Start-VM APP -Passthru @asJob }; Before = { Invoke-Wsfcsim 'fault vm APP hangs' }; Fails = $true }
    ) {
        $asJob = @{}
        if ($Before) { $null = & $Before }
        $expected = Format-Outcome (& $Command 2>&1)

        Reset-Lab
        $asJob = @{ AsJob = $true }
        if ($Before) { $null = & $Before }
        $job = & $Command
        $job.State | Should -Be Running
        Format-Outcome ($job | Receive-Job -Wait 2>&1) | Should -BeExactly $expected
        $job.State, $job.HasMoreData | Should -Be ($Fails ? 'Failed' : 'Completed'), $false
    }

    It 'has not done its work when a script only looks at it' {
        $job = Move-VM SQL01 NODE2 -AsJob
        $null = $job | Format-List | Out-String
        Receive-Job $job | Should -BeNullOrEmpty
        Microsoft.PowerShell.Utility\Start-Sleep -Milliseconds 200
        $job.State, $job.HasMoreData, (Get-Owner SQL01) | Should -Be Running, $true, NODE1
    }

    It 'is done after <_>' -ForEach @(
        { Wait-Job $job }
        { $job | Wait-Job }
        { Wait-Job -Id $job.Id }
        { wjb -Name $job.Name }
        { Wait-Job -InstanceId $job.InstanceId }
        { Wait-Job -State Running }
        { Get-Job | Microsoft.PowerShell.Core\Wait-Job -Timeout 600 }
        { Receive-Job -Id $job.Id -Wait -AutoRemoveJob }
        { $job.Finished.WaitOne() }
        { while ($job.State -eq 'Running') { } }
        { while ($job.JobStateInfo.State -eq 'Running') { Start-Sleep 1 } }
        { while (Get-Job -State Running) { } }
        { while (Get-Job | Where-Object State -eq Running) { Start-Sleep -Milliseconds 1 } }
        { while ($job.HasMoreData) { Receive-Job $job } }
        { while (-not (Wait-Job $job -Timeout 1)) { } }
    ) {
        $direct = Measure-Second { Move-VM SQL01 NODE2 }
        Reset-Lab
        $job = Move-VM SQL01 NODE2 -AsJob
        Measure-Second $_ | Should -BeLessThan ($direct + 1.5)
        $job.State, (Get-Owner SQL01) | Should -Be Completed, NODE2
    }

    It 'takes all its steps during <_>' -ForEach @(
        { Start-Sleep 600 }
        { Step-SimulatedTime 10min }
        { Assert-Wsfcsim advance 10min }
        { Wsfcsim\Restart-Computer SPARE -Force -Wait }
    ) {
        $job = Restart-VM WEB01, NEW01 -ComputerName NODE2 -Force -AsJob
        & $_
        (Get-VM -ComputerName NODE2).State | Should -Be Running, Running
        $job.State | Should -Be Completed
    }

    It 'keeps its result when the VM fails later in the same wait' {
        $job = Start-VM APP -AsJob
        Assert-Wsfcsim fault vm APP crash in 1min
        Step-SimulatedTime 61s
        $job.State | Should -Be Completed
    }

    It 'goes on during a real sleep' {
        $null = Start-SimulatedCluster "$PSScriptRoot/cluster.scn" -Clock 100x
        $job = Restart-VM WEB01, NEW01 -ComputerName NODE2 -Force -AsJob
        Start-Sleep 2
        $job.State | Should -Be Completed
    }

    It 'ends in a loop with real sleeps that the clock ignores' {
        $null = Start-SimulatedCluster "$PSScriptRoot/cluster.scn" -Clock virtual
        $job = Start-VM (New-VM FAST 1GB) -AsJob
        for ($rounds = 0; $job.State -eq 'Running'; $rounds++) { Start-Sleep -Milliseconds 500 }
        $rounds | Should -BeIn (1..12)
    }

    It 'runs beside other jobs' {
        $alone = Measure-Second { Stop-VM SQL01 -Force }
        $together = Measure-Second { Get-VM -ComputerName NODE2 | Stop-VM -Force -AsJob | Receive-Job -Wait }
        $together | Should -BeLessThan (1.2 * $alone)
        (Get-VM -ComputerName NODE2).State | Should -Be Off, Off
    }

    It 'is the only one that Wait-Job -Any returns' {
        $jobs = (Wait-VM APP -AsJob), (Move-VM SQL01 NODE2 -AsJob)
        (Wait-Job $jobs -Any).Id | Should -Be $jobs[1].Id
        $jobs.State | Should -Be Running, Completed
    }

    It 'outlasts -Timeout if its migration hangs' {
        Assert-Wsfcsim fault vm SQL01 hangs
        $job = Move-VM SQL01 NODE2 -AsJob
        $before = Get-Date
        $seconds = Measure-Second { Wait-Job $job -Timeout 120 | Should -BeNullOrEmpty }
        [int]$seconds | Should -Be 120
        ((Get-Date) - $before).TotalSeconds | Should -BeGreaterOrEqual 120
        $job.State | Should -Be Running
        (Wait-Job $job).State | Should -Be Failed
    }

    It 'is awaited together with an ordinary job' {
        $jobs = (Start-ThreadJob { 'thread' }), (Start-VM APP -Passthru -AsJob), (Invoke-Command NODE2 { 'remote' } -AsJob)
        (Wait-Job $jobs).State | Should -Be Completed, Completed, Completed
        "$(Receive-Job $jobs)" | Should -Be 'thread APP remote'
    }

    It 'runs in a remote block' {
        Invoke-Command NODE2 {
            $job = Move-VM WEB01 NODE3 -AsJob
            $job.State
            ($job | Wait-Job).State
        } | Should -Be Running, Completed
        Invoke-Command NODE1 { $null = Move-VM SQL01 NODE3 -AsJob }
        Get-Owner SQL01 | Should -Be NODE1
        Assert-Wsfcsim await role SQL01 OwnerNode NODE3 within 1min
    }

    It 'has the warning of its command' {
        $null = Start-VM SQL01 -AsJob | Receive-Job -Wait -WarningVariable said
        $said | Should -BeLike '*already in the specified state*'
    }

    It 'can be stopped, which is a gap' {
        $job = Move-VM SQL01 NODE2 -AsJob
        { Remove-Job $job -ErrorAction Stop } | Should -Throw '*not finished*'
        Stop-Job $job
        (Wait-Job $job).State | Should -Be Stopped
        (Get-SimulatedGap).Name | Should -Be 'stopping a running job of Hyper-V'
        Assert-Wsfcsim await role SQL01 OwnerNode NODE2 within 1min
    }

    It 'has the times of the hosts'' clock' {
        $before = Get-Date
        $job = Move-VM SQL01 NODE2 -AsJob
        $job.PSEndTime | Should -BeNullOrEmpty
        Step-SimulatedTime 1h
        ($job.PSBeginTime - $before).TotalSeconds | Should -BeGreaterOrEqual 0
        Reset-Lab
        $direct = Measure-Second { Move-VM SQL01 NODE2 }
        $seconds = ($job.PSEndTime - $job.PSBeginTime).TotalSeconds
        $seconds | Should -BeGreaterThan ($direct - 0.1)
        $seconds | Should -BeLessThan 60
    }

    It 'has no progress, which is a gap' {
        $job = Move-VM SQL01 NODE2 -AsJob
        $null = $job | Format-List * | Out-String
        Get-SimulatedGap | Should -BeNullOrEmpty
        $null = $job.Progress[-1].PercentComplete
        (Get-SimulatedGap).Name | Should -Be CommandJob.Progress
    }

    It 'fails when its cluster is replaced' {
        $job = Move-VM SQL01 NODE2 -AsJob
        Reset-Lab
        $job.State | Should -Be Failed
        { Receive-Job $job -Wait -ErrorAction Stop } | Should -Throw '*was replaced*'
        Step-SimulatedTime 1min
        Get-Owner SQL01 | Should -Be NODE1
    }
}

Describe 'A remote job' {
    BeforeEach { Reset-Lab }
    AfterEach { Get-Job | Remove-Job -Force }

    # Start-Job gives these results.
    It 'is <State> after <Block>' -ForEach @(
        @{ Block = { 'step 1'; throw 'step 2 failed' }; State = 'Failed'; Reason = 'step 2 failed'; Received = 'step 1', 'step 2 failed' }
        @{ Block = { Write-Error complaint }; State = 'Completed'; Received = 'complaint' }
        @{ Block = { Write-Error complaint; Write-Error stop -ErrorAction Stop }; State = 'Failed'; Reason = 'stop'; Received = 'complaint', 'stop' }
    ) {
        $job = Invoke-Command NODE2 $Block -AsJob | Wait-Job
        $job.State, $job.ChildJobs[0].State | Should -Be $State, $State
        $job.JobStateInfo.Reason | Should -BeNullOrEmpty
        $job.ChildJobs[0].JobStateInfo.Reason.Message | Should -Be $Reason
        Receive-Job $job 2>&1 | ForEach-Object { "$_" } | Should -Be $Received
    }

    It 'fails for the host that does not answer' {
        Assert-Wsfcsim fault host NODE3 crash
        $job = Invoke-Command NODE2, NODE3 { 1 } -AsJob
        @($job) + $job.ChildJobs | ForEach-Object State | Should -Be Failed, Completed, Failed
        $job.ChildJobs[1].JobStateInfo.Reason.Message | Should -BeLike '*does not answer*'
    }

    It 'has the times of the hosts'' clock' {
        $job = Invoke-Command NODE2, NODE3 { Step-SimulatedTime 1h } -AsJob
        @($job) + $job.ChildJobs | ForEach-Object { ($_.PSEndTime - $_.PSBeginTime).Hours } | Should -Be 2, 1, 1
    }
}

Describe 'Wait-Event' {
    BeforeEach { Reset-Lab }
    AfterEach {
        Get-EventSubscriber | Unregister-Event
        Get-Event | Remove-Event
        Get-Job | Remove-Job -Force
        Clear-SimulatedGap
    }

    It 'ends with its own job: <Wait>' -ForEach @(
        @{ Wait = { Wait-Event moved }; Subscription = @{ SourceIdentifier = 'moved' } }
        @{ Wait = { Wait-Event -Timeout 600 }; Subscription = @{ SourceIdentifier = 'moved' } }
        @{ Wait = { do { $one = Wait-Event mov* -Timeout 0 } until ($one); $one }; Subscription = @{ SourceIdentifier = 'moved' } }
        @{ Wait = { Wait-Event moved -Timeout 600 }; Subscription = @{ Action = { New-Event moved } } }
    ) {
        $endless, $job = (Wait-VM APP -AsJob), (Move-VM SQL01 NODE2 -AsJob)
        $null = Register-ObjectEvent $job StateChanged @Subscription
        Measure-Second { (& $Wait).SourceIdentifier | Should -Be moved } | Should -BeLessThan 15
        $job.State, $endless.State, (Get-Owner SQL01) | Should -Be Completed, Running, NODE2
    }

    It 'counts -Timeout in the hosts'' time' {
        Assert-Wsfcsim fault vm SQL01 hangs
        $job = Move-VM SQL01 NODE2 -AsJob
        Register-ObjectEvent $job StateChanged moved
        [int](Measure-Second { Wait-Event moved -Timeout 120 | Should -BeNullOrEmpty }) | Should -Be 120
        $job.State | Should -Be Running
        (Wait-Event moved).SourceEventArgs.JobStateInfo.State | Should -Be Failed
    }

    It 'gets one event of a job that has ended at once' {
        $job = Invoke-Command NODE2 { 1 } -AsJob
        Register-ObjectEvent $job StateChanged done
        (Wait-Event done -Timeout 10).Sender.State | Should -Be Completed
        Remove-Event done
        Wait-Event done -Timeout 0 | Should -BeNullOrEmpty
    }

    It 'waits for a timer in real time' {
        $job = Move-VM SQL01 NODE2 -AsJob
        Register-ObjectEvent $job StateChanged moved
        $timer = [Timers.Timer]@{ Interval = 200; AutoReset = $false }
        Register-ObjectEvent $timer Elapsed tick
        $timer.Start()
        (Wait-Event tick -Timeout 60).SourceIdentifier, $job.State | Should -Be tick, Running
    }
}
