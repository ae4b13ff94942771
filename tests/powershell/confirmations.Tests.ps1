# The questions that cmdlets ask without -Force or -Confirm:$false (docs/fidelity/cmdlets.md, "confirmations").
BeforeDiscovery {
    $calls = @(
        'Remove-Cluster', 'Stop-Cluster', 'Remove-ClusterGroup Files -RemoveResources', 'Remove-ClusterResource Share',
        'Remove-ClusterNode NODE3', 'Clear-ClusterNode SPARE', 'Remove-ClusterCheckpoint Share', "Suspend-ClusterResource 'Cluster Disk 1'",
        'Update-ClusterFunctionalLevel', 'Update-VMVersion OFF', 'Remove-VM OFF', 'Restart-VM SQL01', 'Remove-VMSwitch Inner',
        'Invoke-CauRun', 'Stop-CauRun', 'Get-ClusterSharedVolume | Suspend-ClusterResource', 'Get-VM OFF | Remove-VM -AsJob',
        'Get-VM SQL01 | Remove-VMFromCluster -RemoveResources'
    )
}

BeforeAll {
    Import-Module ClusterAwareUpdating
    . $PSScriptRoot/../rehearsal/Invoke-Script.ps1
    (Get-Content $PSScriptRoot/cluster.scn) + 'vm OFF on NODE1 memory=1GiB off', 'vm OFF2 on NODE1 memory=1GiB off',
    'New-VMSwitch Inner -SwitchType Private -ComputerName NODE1', 'Stop-ClusterResource Share' | Set-Content $TestDrive/asks.scn

    function Invoke-Line([string] $Line) {
        $ErrorActionPreference = 'Stop'
        try { $null = & ([scriptblock]::Create($Line)) 3>$null } catch { "$_" }
    }

    function Get-State {
        'Get-ClusterNode', 'Get-ClusterResource', 'Get-ClusterSharedVolume', 'Get-VMSwitch', 'Get-VM | Format-Table Name,State' | Invoke-Wsfcsim
    }

    # Returns the words that start a PowerShell without -NonInteractive for a script.
    function Get-Start([string] $Script) {
        Set-Content $TestDrive/script.ps1 "`$null = Start-SimulatedCluster '$TestDrive/asks.scn'", $Script
        "timeout --foreground 120 '$env:WSFCSIM_TEST_PWSH' -NoProfile -File '$TestDrive/script.ps1'"
    }
}

AfterAll { $null = Start-SimulatedCluster -Clock slept }

Describe 'A cmdlet that nobody can answer' {
    BeforeEach { $null = Start-SimulatedCluster $TestDrive/asks.scn -Clock virtual }

    It 'changes nothing in <_>, and says that it needs -Force' -ForEach $calls {
        $before = Get-State
        Invoke-Line $_ | Should -BeLike '*NonInteractive mode* asks for confirmation unless you give -Force.'
        Invoke-Line "$_ -Force:`$false" | Should -BeLike '*unless you give -Force.'
        "$(Invoke-Line "$_ -WhatIf")" | Should -Not -BeLike '*confirmation*'
        Get-State | Should -Be $before
        "$(Invoke-Line "$_ -Force")" | Should -Not -BeLike '*confirmation*'
    }

    It 'has such a test, and a source, if its row has a question' -ForEach @{ Calls = $calls } {
        $asking = (Import-Csv (Resolve-Path $PSScriptRoot/../../clients/powershell/data/*/parameters.csv) | Where-Object validation -Like Asks*).cmdlet
        $sources = (Get-Content -Raw $PSScriptRoot/../../docs/fidelity/cmdlets.md) -replace '(?s).*## confirmations(.*?)\n\* .*', '$1'
        $asking | Should -Contain Remove-VM
        $asking.Where({ $_ -notin (-split $Calls) -or -not $sources.Contains("``$_``") }) | Should -BeNullOrEmpty
    }

    It 'fails in spite of -Confirm:$false, and in a remote block' {
        Invoke-Line 'Remove-VM OFF -Confirm:$false' | Should -BeLike '*unless you give -Force.'
        Invoke-Line 'Invoke-Command NODE1 { Remove-VM OFF }' | Should -BeLike '*unless you give -Force.'
        Get-VM OFF | Should -Not -BeNullOrEmpty
    }

    It 'reports a wrong name, and asks nothing' {
        { Remove-ClusterGroup Nothing -ErrorAction Stop } | Should -Throw -ErrorId 'ClusterObjectNotFound,*'
    }

    It 'asks nothing in <_>' -ForEach @(
        'Suspend-ClusterResource Disk', "Suspend-ClusterResource 'Cluster Disk 1' -RedirectedAccess", 'Stop-VM SQL01',
        'Remove-ClusterCheckpoint Share -Confirm:$false', 'Remove-ClusterGroupSet Tier1 -Confirm:$false',
        'Get-CimInstance -Namespace root/MSCluster MSCluster_Resource -Filter "Name = ''Share''" | Invoke-CimMethod -MethodName DeleteResource'
    ) {
        Invoke-Line $_ | Should -BeNullOrEmpty
    }
}

Describe 'A PowerShell without -NonInteractive' {
    It 'reads no answer from <Kind>' -ForEach @(
        @{ Kind = 'a pipe that stays open'; Line = 'mkfifo pipe && START 0<>pipe' }
        @{ Kind = 'a pipe with answers'; Line = 'yes | START' }
    ) {
        $start = Get-Start @'
try { Remove-VM OFF } catch { "$_" }
try { Remove-ClusterGroupSet Tier1 } catch { "$_" }
$null = Register-ScheduledTask Task -Action (New-ScheduledTaskAction powershell)
try { Unregister-ScheduledTask Task } catch { "$_" }
Remove-VM OFF -WhatIf
"left: $((Get-VM OFF).Name) $((Get-ClusterGroupSet).Name) $((Get-ScheduledTask Task).TaskName)"
'@
        "$(sh -c "cd '$TestDrive' && $($Line.Replace('START', $start))" 2>&1)" |
            Should -BeLike '*give -Force.*give -Confirm:$false.*give -Confirm:$false.*What if:*left: OFF Tier1 Task*'
    }

    It 'asks at a terminal, and obeys the answers' {
        $start = Get-Start @'
Remove-ClusterGroup Files -RemoveResources; "after No: $((Get-ClusterGroup Fil*).Count)"
Remove-ClusterGroup Files -RemoveResources; "after Yes: $((Get-ClusterGroup Fil*).Count)"
Get-VM OFF* | Remove-VM; "after No to All: $((Get-VM OFF*).Count)"
Get-VM OFF* | Remove-VM; "after Yes to All: $((Get-VM OFF*).Count)"
'@
        "$('n', 'y', 'l', 'a' | env TERM=dumb script -qec $start /dev/null)" |
            Should -BeLike "*remove the role 'Files'?*after No: 1*after Yes: 0*after No to All: 2*after Yes to All: 0*"
    }
}

Describe 'A rehearsal' {
    It 'ends at the question, unless --yes answers it' {
        $script = 'Get-VM -ComputerName HV2 | Select-Object -First 1 | Restart-VM -Wait; "went on"'
        Invoke-Script $script --only healthy | Should -BeLike '*asks a question*'
        Invoke-Script $script --only healthy --yes | Should -BeLike '*Answered: "*restart the VM*'
    }
}
