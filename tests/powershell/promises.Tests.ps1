# One cheap test for each promise of the README that needs PowerShell.
BeforeAll { . $PSScriptRoot/../rehearsal/Invoke-Script.ps1 }
AfterAll { $null = Start-SimulatedCluster -Clock slept }

Describe 'As the README promises' {
    BeforeEach {
        $null = Start-SimulatedCluster $PSScriptRoot/../../scenarios/updating/three-nodes.inc -Clock virtual
        Clear-SimulatedGap
    }

    It 'scripts can drain a node, and tests can inject a fault and assert' {
        $null = Suspend-ClusterNode NODE1 -Drain -Wait
        Get-VM -ComputerName NODE1 | Should -BeNullOrEmpty
        Get-VM -ComputerName NODE2, NODE3 | Should -Not -BeNullOrEmpty
        Invoke-Wsfcsim fault host NODE2 crash
        { Assert-Wsfcsim check node NODE2 Powered True } | Should -Throw '*check failed*'
        { Invoke-Wsfcsim check node NODE2 Powered True -ErrorAction Stop } | Should -Throw '*check failed*'
    }

    It 'scripts can use Windows Update' {
        Get-WURebootStatus -Silent | Should -BeFalse
        $null = Install-WindowsUpdate -AcceptAll -IgnoreReboot
        Get-WURebootStatus -Silent | Should -BeTrue
    }

    It 'scripts can use Storage Spaces Direct' {
        Set-Content $TestDrive/pool.scn 'level 2019', 'host A memory=64GB pool-drives=2', 'host B memory=64GB pool-drives=2',
            'network LAN bandwidth=10Gbit'
        $null = Start-SimulatedCluster $TestDrive/pool.scn
        $null = New-Cluster -Name LAB -Node A, B
        $null = Enable-ClusterS2D -Confirm:$false
        $null = Get-StoragePool S2D* | New-Volume -FriendlyName Data -FileSystem CSVFS_ReFS -Size 100GB
        "$((Get-VirtualDisk Data).HealthStatus)" | Should -Be Healthy
    }

    It 'what is not modelled is recorded as a gap' {
        $null = (Get-VM)[0].SizeOfSystemFiles
        (Get-SimulatedGap).Name | Should -Be VirtualMachine.SizeOfSystemFiles
        Clear-SimulatedGap
    }

    It 'a rehearsal does not pass a script whose restart never ran, because a command was missing' {
        $output = Invoke-Script --only healthy -Text @'
$null = Suspend-ClusterNode HV2 -Drain -Wait
if (Get-PendingReboot HV2) { Restart-Computer HV2 -Force }
$null = Resume-ClusterNode HV2
'@
        $LASTEXITCODE | Should -Be 2
        $output | Should -Match 'Not judged: the command met 1 gap'
        $output | Should -Match 'The restart \(s.ps1:2\) never ran'
    }

    It 'a rehearsal also finds that restart in a function of the script' {
        $output = Invoke-Script --only healthy -Text @'
function Restart-Node { Restart-Computer HV2 -Force }
$null = Suspend-ClusterNode HV2 -Drain -Wait
if (Get-PendingReboot HV2) { Restart-Node }
$null = Resume-ClusterNode HV2
'@
        $LASTEXITCODE | Should -Be 2
        $output | Should -Match 'The restart \(s.ps1:1\) never ran'
    }
}
