# Stopwatches and tick counts follow the hosts' clock.
BeforeAll {
    $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual -SkipSleep
}

Describe 'The hosts'' tick count' {
    It 'follows simulated time in every form' {
        $started = [Diagnostics.Stopwatch]::StartNew()
        $created = New-Object System.Diagnostics.Stopwatch
        $created.Start()
        $ticks, $longTicks, $stamp = [Environment]::TickCount, [Environment]::TickCount64, [Diagnostics.Stopwatch]::GetTimestamp()
        $measured = Measure-Command { Start-Sleep 3600 }
        $started.Elapsed.Hours, $created.Elapsed.Hours, $measured.Hours, [Diagnostics.Stopwatch]::GetElapsedTime($stamp).Hours,
        [int](([Environment]::TickCount - $ticks) / 3600000), [int](([Environment]::TickCount64 - $longTicks) / 3600000) |
            Should -Be 1, 1, 1, 1, 1, 1
    }

    It 'ends a loop that waits for a drain that hangs' {
        $null = Invoke-Wsfcsim 'fault vm SQL01 hangs when SQL01 enters copying memory'
        $node = (Get-ClusterGroup SQL01).OwnerNode.Name
        $null = Suspend-ClusterNode $node -Drain
        $watch, $rounds = [Diagnostics.Stopwatch]::StartNew(), 0
        while ((Get-ClusterNode $node).DrainStatus -eq 'InProgress' -and $watch.Elapsed.TotalSeconds -lt 60) { Start-Sleep 5; $rounds++ }
        $rounds | Should -BeIn (6..12)
        (Get-ClusterNode $node).DrainStatus | Should -Be InProgress
    }

    It 'takes no simulated time to read' {
        $watch, $before = [Diagnostics.Stopwatch]::StartNew(), [Wsfcsim.Library]::Time
        foreach ($reading in 1..2000) { $null = $watch.Elapsed }
        ([Wsfcsim.Library]::Time - $before).TotalMilliseconds | Should -BeLessThan 10
    }

    It 'does not go back with a new cluster' {
        $watch = [Diagnostics.Stopwatch]::StartNew()
        Step-SimulatedTime 1h
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual -SkipSleep
        $watch.Elapsed.Hours | Should -Be 1
    }

    It 'takes a stopwatch of compiled code in a typed parameter, and stops that very one' {
        function Stop-Watch([System.Diagnostics.Stopwatch] $Watch) { $Watch.IsRunning; $Watch.Stop(); $Watch.IsRunning; $Watch.Elapsed }
        $compiled = [Diagnostics.Stopwatch].BaseType::StartNew()
        $seen = Stop-Watch $compiled
        $seen | Should -Be $true, $false, $compiled.Elapsed
    }

    It 'lets Measure-Command take input, and set the variables of its caller' {
        $sum = 0
        (1, 2 | Measure-Command { $sum += $_; Step-SimulatedTime 1h }).Hours | Should -Be 2
        $sum | Should -Be 3
    }
}
