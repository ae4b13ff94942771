# What a cmdlet does while its C function waits. tests/serve/serve_powershell.sh also runs this file on a server.
BeforeAll {
    $script:scenario = Join-Path $PSScriptRoot cluster.scn

    # Runs a line in another runspace, and returns when it has shown its first progress.
    function Invoke-Beside([string]$Line) {
        $script:shell = [powershell]::Create().AddScript($Line)
        $script:pending = $shell.BeginInvoke()
        while ($shell.Streams.Progress.Where({ $_.Activity -like '*-Cluster*' }).Count -eq 0 -and -not $pending.IsCompleted) {
            [Threading.Thread]::Sleep(20)
        }
    }

    # With the real clock, this migration would keep its cmdlet waiting for a day.
    function Invoke-HungMigration {
        $null = Start-SimulatedCluster $scenario -Clock 20x
        Invoke-Wsfcsim 'fault vm SQL01 hangs'
        Invoke-Beside 'Move-ClusterVirtualMachineRole SQL01 NODE3'
        $pending.IsCompleted | Should -BeFalse
    }
}

AfterAll { $null = Start-SimulatedCluster $scenario -Clock slept }

Describe 'A cmdlet that waits' {
    BeforeEach { $null = Start-SimulatedCluster $scenario -Clock virtual }

    It 'shows its progress: <Line>' -ForEach @(
        @{ Line = 'Move-ClusterVirtualMachineRole SQL01 NODE3'; Shown = '^Moving SQL01: [1-9]\d %$' }
        @{ Line = 'Suspend-ClusterNode NODE1 -Drain -Wait'; Shown = '^Draining NODE1$' }
    ) {
        Invoke-Beside $Line
        $shell.EndInvoke($pending) | Should -HaveCount 1
        $shell.Streams.Progress.StatusDescription -match $Shown | Should -Not -BeNullOrEmpty
        @($shell.Streams.Progress)[-1].RecordType | Should -Be Completed
    }

    It 'stops on Ctrl-C, and the cluster goes on with the request' {
        Invoke-HungMigration
        $shell.Stop()
        $shell.InvocationStateInfo.State | Should -Be Stopped
        $shell.Streams.Error | Should -BeNullOrEmpty
        Invoke-Wsfcsim 'fault vm SQL01 return'
        Invoke-Wsfcsim 'await group SQL01 OwnerNode NODE3 within 5min' | Should -BeNullOrEmpty
    }

    It 'lets another runspace cancel its migration, and reports that' {
        Invoke-HungMigration
        $null = Move-ClusterVirtualMachineRole SQL01 -Cancel -ErrorAction Stop
        $shell.EndInvoke($pending) | Should -BeNullOrEmpty
        "$($shell.Streams.Error)" | Should -BeLike '*did not complete*'
    }

    It 'ends when the cluster is replaced' {
        Invoke-HungMigration
        $null = Start-SimulatedCluster $scenario -Clock virtual -ErrorAction Stop
        $pending.AsyncWaitHandle.WaitOne(60000) | Should -BeTrue
        $shell.HadErrors | Should -BeTrue
    }

    It 'delivers the CIM event of a state that has passed when it returns' {
        Invoke-Wsfcsim 'provider Disk online=20s'
        Invoke-Wsfcsim 'provider Share online=20s'
        $query = "SELECT * FROM __InstanceModificationEvent WITHIN 1 WHERE TargetInstance ISA 'MSCluster_Resource' " +
            "AND TargetInstance.Name = 'Share' AND TargetInstance.State = 129"
        Register-CimIndicationEvent -Namespace root/MSCluster -Query $query -SourceIdentifier pending
        try {
            (Move-ClusterGroup Files NODE3).State | Should -Be Online
            Wait-Event pending -Timeout 10 | Should -Not -BeNullOrEmpty
        }
        finally {
            Unregister-Event pending
            Remove-Event pending -ErrorAction Ignore
        }
    }

    It 'reports an operation that has not ended after a day' {
        $null = Stop-ClusterGroup Files
        Invoke-Wsfcsim 'provider Share online=30h'
        { Start-ClusterGroup Files -ErrorAction Stop } | Should -Throw -ErrorId OperationTimeout*
    }

    It 'names the object that was refused' {
        Start-ClusterGroup Nothing -ErrorAction SilentlyContinue -ErrorVariable refusals
        $refusals[0].TargetObject | Should -BeOfType Microsoft.FailoverClusters.PowerShell.ClusterGroup
        "$($refusals[0].TargetObject)" | Should -Be Nothing
    }

    It 'takes -1 as no limit' {
        (Restart-VM SQL01 -Force -Wait -Timeout -1 -Passthru -ErrorAction Stop).Heartbeat | Should -BeLike Ok*
    }

    It 'takes an object whose node has stopped since it was read' {
        $role = Get-ClusterGroup SQL01 -Cluster NODE3
        $null = Stop-ClusterNode NODE3
        ($role | Move-ClusterVirtualMachineRole -Node NODE2).OwnerNode | Should -Be NODE2
    }
}

Describe 'The arguments of a cmdlet that waits' {
    BeforeEach { $null = Start-SimulatedCluster $scenario -Clock virtual }

    It 'does not take the local node for <_>' -ForEach 'Stop-ClusterNode -Name $null', 'Get-Cluster | Suspend-ClusterNode' {
        { & ([scriptblock]::Create("$_ -ErrorAction Stop")) } | Should -Throw '*needs a name*'
        Get-ClusterNode | Where-Object State -NE Up | Should -BeNullOrEmpty
    }

    It 'takes a host for a node that has left' {
        Remove-ClusterNode NODE3 -Force
        { Get-VMHost NODE3 | Clear-ClusterNode -Force -ErrorAction Stop } | Should -Not -Throw
    }

    It 'saves a VM rather than turning it off' {
        (Stop-VM SQL01 -Save -TurnOff -Passthru).State | Should -Be Saved
    }
}
