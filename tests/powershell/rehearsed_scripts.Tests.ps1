BeforeAll {
    . $PSScriptRoot/../rehearsal/Invoke-Script.ps1
    $drain = '$null = Suspend-ClusterNode HV2 -Drain -Wait'
}

Describe 'A rehearsed script' {
    It 'keeps its exit code: <Head>, <Body>' -ForEach @(
        @{ Head = '#Requires -Modules Storage'; Body = 'exit 7'; Verdict = 'exit code 7' }
        @{ Head = '#Requires -Modules Storage'; Body = '[CmdletBinding()] param() exit 7'; Verdict = 'exit code 7' }
        @{ Head = 'using module Storage'; Body = 'exit 7'; Verdict = 'exit code 7' }
        @{ Head = '#Requires -Modules Storage'; Body = 'throw 1'; Verdict = 'exit code 1' }
        @{ Head = '#Requires -Modules Storage'; Body = 'sh -c "exit 5"'; Verdict = 'restarted no node' }
        @{ Head = '#Requires -Modules NoSuchModule'; Body = 'exit 7'; Verdict = 'exit code 1' }
    ) {
        Invoke-Script "$Head`n$Body" | Should -BeLike "*healthy *$Verdict*"
    }

    It 'has one clock with its stopwatches and jobs' {
        Invoke-Script @'
$watch = New-Object System.Diagnostics.Stopwatch
$watch.Start()
foreach ($start in 'Start-Job', 'Start-ThreadJob') {
    $job = & $start { [Threading.Thread]::Sleep(500); Start-Sleep 285 }
    while ($job.State -ne 'Completed') { Start-Sleep 60 }
}
"minutes: $($watch.Elapsed.Minutes) $(Invoke-Command HV2 { $w = [Diagnostics.Stopwatch]::StartNew(); Start-Sleep 180; $w.Elapsed.Minutes })"
'@ | Should -BeLike '*minutes: 10 3*'
    }

    It 'reads a stopwatch without taking simulated time' {
        Invoke-Script @'
$watch, $before = [Diagnostics.Stopwatch]::StartNew(), [Wsfcsim.Library]::Time
foreach ($reading in 1..2000) { $null = $watch.Elapsed }
"is free: $(([Wsfcsim.Library]::Time - $before).TotalMilliseconds -lt 100)"
'@ | Should -BeLike '*is free: True*'
    }

    It 'gets time while it polls without sleeping' {
        Invoke-Script @'
$null = Suspend-ClusterNode HV2 -Drain
while ((Get-ClusterNode HV2).DrainStatus -ne 'Completed') { }
$end = [datetime]::Now.AddHours(1)
while ((Get-ClusterNode HV2).State -ne 'Up' -and [datetime]::Now -lt $end) { }
'@ | Should -BeLike '*Still waiting after 3 h (s.ps1:4)*contains ?datetime?::Now*'
    }

    It 'is told what to try after <Text>' -ForEach @(
        @{ Text = 'Suspend-ClusterNode HV1 -Cluster LAB -Drain -Wait; Wsfcsim\Restart-Computer HV1'; Advice = 'seems to need --cluster LAB, so the healthy run is repeated*Restarted HV1' }
        @{ Text = 'Invoke-Command N7 { 1 }; Get-CimInstance Win32_BIOS -ComputerName N8'; Advice = 'seems to need --nodes N7,N8,HV1, so the healthy run is repeated*SerialNumber*N8' }
        @{ Text = 'Read-Host "Go on? (y/n)"'; Advice = '"Go on? (y/n)" (s.ps1:1)*--yes -- ' }
        @{ Text = 'Read-Host "Ticket number"'; Advice = "--answer 'Ticket number=TEXT' -- " }
        @{ Text = 'Get-WURebootStatus -Silent'; Advice = '--restart-pending -- '; Options = @('--unconfined') } # the sandbox tries it
        @{
            Text = 'Invoke-OwnDrain; Get-DnsServerZone; Wsfcsim\Restart-Computer HV1; Get-VMVideo'
            Advice = 'FINDING*not modelled, which may be the cause: Get-DnsServerZone.*not found, which may be the cause: Invoke-OwnDrain.*but not found:?  command Invoke-OwnDrain'
        }
    ) {
        $more = $_.Options ?? @()
        Invoke-Script $Text --only healthy @more | Should -BeLike "*$Advice*"
    }

    It 'learns whether its resume had no effect: <Text>' -ForEach @(
        @{ Text = 'Resume-ClusterNode -TargetNode HV2'; IsInVain = $true }
        @{ Text = 'Resume-ClusterNode HV3'; IsInVain = $true }
        @{ Text = 'Invoke-Command HV1 { Resume-ClusterNode -Name $node }'; IsInVain = $true }
        @{ Text = 'Resume-ClusterNode HV3; Suspend-ClusterNode HV3 -Drain -Wait'; IsInVain = $true }
        @{ Text = 'Suspend-ClusterNode HV3; Resume-ClusterNode HV3; Get-Command Resume-ClusterNode'; IsInVain = $false }
    ) {
        $verdict = $IsInVain ? 'note  *HV2 stays paused, although the script called Resume-ClusterNode (s.ps1:2).' : 'ok  '
        Invoke-Script "$drain`n$Text" --only healthy | Should -BeLike "*healthy    $verdict*"
    }

    It 'finds a restart pending, and is told that its task with a trigger does not run' {
        Invoke-Script @"
if (Get-WURebootStatus -ComputerName HV2 -Silent) { $drain }
Register-ScheduledTask Later -Action (New-ScheduledTaskAction -Execute pwsh) -Trigger (New-ScheduledTaskTrigger -AtStartup)
"@ --only healthy --restart-pending | Should -BeLike '*note     Paused or stopped HV2*Tasks with a trigger or of other programs never run*'
    }
}
