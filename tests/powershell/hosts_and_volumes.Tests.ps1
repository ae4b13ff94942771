# Answers that depend on the host that a script names, and on the state of a volume. used_arguments.Tests.ps1 tries
# every cmdlet, but knows no right values.
BeforeAll {
    $WarningPreference = 'SilentlyContinue'
    $script:disk = 'C:\ClusterStorage\Volume1\sql.vhdx'
    Add-Type -Namespace OwnState -Name Api -MemberDefinition @'
[DllImport("clusapi.dll", CharSet = CharSet.Unicode)] public static extern int GetNodeClusterState(string node, out uint state);
'@

    function Get-OwnState($Name) {
        [uint32]$state = 0
        $status = [OwnState.Api]::GetNodeClusterState($Name, [ref]$state)
        $status ? $status : $state
    }
}

AfterAll { $null = Start-SimulatedCluster -Clock slept }

Describe 'With two hosts and two volumes' {
    AfterEach { Clear-SimulatedGap }

    BeforeEach {
        $null = Start-SimulatedCluster "$PSScriptRoot/two_volumes.scn"
        $script:sql = Get-VM SQL -ComputerName HV2
        Clear-SimulatedGap
    }

    It '<Deed> gives "<Value>" and the gap "<Gap>"' -ForEach @(
        @{ Value = 'SQL'; Deed = { (Get-VM -Id $sql.Id -ComputerName HV2).Name } }
        @{ Value = 'SQL'; Deed = { (Get-VM -Id $sql.Id -ComputerName HV1, hv2).Name } }
        @{ Value = 'SQL'; Deed = { (Get-VM -Id $sql.Id -CimSession HV2).Name } }
        @{ Value = 'SQL'; Deed = { Invoke-Command HV2 { (Get-VM -Id $args[0]).Name } -ArgumentList $sql.Id } }
        @{ Value = 'SQL'; Deed = { ($sql | Get-VM).Name } }
        @{ Value = 'SQL'; Deed = { (Get-VM -Id $sql.Id).Name }; Gap = 'an ID on another host' }
        @{ Value = ''; Deed = { Get-VM -Id $sql.Id -ComputerName HV1 -ErrorAction Ignore } }
        @{ Value = ''; Deed = { Invoke-Command HV1 { Get-VM -Id $args[0] -ErrorAction Ignore } -ArgumentList $sql.Id } }
        @{ Value = ''; Deed = { Get-VHD -VMId $sql.Id -ComputerName HV1 -ErrorAction Ignore } }
        @{ Value = '1'; Deed = { @(Get-VHD -VMId $sql.Id -ComputerName HV2).Count } }
        @{ Value = 'A'; Deed = { (Get-VMSnapshot -Id (Checkpoint-VM $sql A -Passthru).Id -ComputerName HV2).Name } }
        @{ Value = 'A'; Deed = { (Get-VMSnapshot -Id (Checkpoint-VM $sql A -Passthru).Id).Name }; Gap = 'an ID on another host' }

        @{ Value = 'True'; Deed = { (Get-VHD $disk).Attached }; Gap = 'reading a disk that is in use on another host' }
        @{ Value = 'True'; Deed = { ($sql | Get-VMHardDiskDrive | Get-VHD -ComputerName HV2).Attached } }
        @{ Value = 'False'; Deed = { Stop-VM $sql; (Get-VHD $disk).Attached } }
        @{ Value = 'True'; Deed = { Checkpoint-VM $sql; (Get-VHD $disk).Attached } } # it is now a parent

        @{ Value = 'Cluster Disk 2'; Deed = { Get-ClusterNode HV2 | Get-ClusterSharedVolume } }
        @{ Value = 'HV1 HV1'; Deed = { (Get-ClusterNode HV1 | Get-ClusterSharedVolumeState).Node } }
        @{ Value = '2'; Deed = { (Get-ClusterGroup SQL | Get-ClusterSharedVolume).Count }; Gap = 'ClusterGroup | Get-ClusterSharedVolume' }
        @{ Value = 'SQL'; Deed = { (Add-ClusterGroupToSet -InputObject (New-ClusterGroupSet Tier1) -Group SQL -PassThru).GroupNames } }
        @{ Value = 'Batch'; Deed = { $role = Add-ClusterGroup Batch; $role | Remove-ClusterGroup -Force; $role.Name } }
    ) {
        "$(& $Deed)" | Should -Be $Value
        (Get-SimulatedGap).Name | Should -Be $Gap
    }

    It 'a volume keeps its information and its folder during <Deed>' -ForEach @(
        @{ Deed = "Move-ClusterSharedVolume 'Cluster Disk 1' -Node HV2 -Wait 0" }
        @{ Deed = 'Suspend-ClusterNode HV1 -Drain' }
    ) {
        function Get-Fact {
            (Get-ClusterSharedVolume 'Cluster Disk 1').SharedVolumeInfo.ForEach({ $_.FriendlyVolumeName, $_.FaultState, $_.Partition.Size })
            @(Get-CimInstance -Namespace root/MSCluster MSCluster_ClusterSharedVolume).Count
            Test-Path $disk
        }
        $before = "$(Get-Fact)"
        $null = Invoke-Wsfcsim $Deed
        $states = foreach ($step in 1..30) {
            "$(Get-Fact)" | Should -Be $before
            (Get-ClusterSharedVolume 'Cluster Disk 1').State
            $null = Step-SimulatedTime 100ms
        }
        $states | Should -Contain OnlinePending
        $states[-1] | Should -Be Online
        Get-SimulatedGap | Should -BeNullOrEmpty
    }

    It 'a stopped volume is a gap for <Deed>' -ForEach @(
        @{ Gap = 'ClusterSharedVolume.SharedVolumeInfo'; Deed = { (Get-ClusterSharedVolume).SharedVolumeInfo } }
        @{ Gap = 'ClusterSharedVolume.SharedVolumeInfo'; Deed = { Get-CimInstance -Namespace root/MSCluster MSCluster_ClusterSharedVolume } }
        @{ Gap = 'the folder of a volume that is not available'; Deed = { Get-Content c:\clusterstorage\volume2\own.txt } }
        @{ Gap = 'the folder of a volume that is not available'; Deed = { Test-Path '\\HV2\C$\ClusterStorage\Volume2' } }
        @{ Gap = 'the folder of a volume that is not available'; Deed = { Invoke-Command HV2 { Test-Path C:\ClusterStorage\Volume2 } } }
        @{ Gap = 'the folder of a volume that is not available'; Deed = { Push-Location C:\ClusterStorage\Volume1; Test-Path ..\Volume2; Pop-Location } }
        @{ Gap = $null; Deed = { Get-ClusterSharedVolume | Format-List * | Out-String; Test-Path C:\ClusterStorage\Volume1, C:\ClusterStorage\Volume9 } }
    ) {
        Set-Content C:\ClusterStorage\Volume2\own.txt kept
        $null = Get-ClusterSharedVolume 'Cluster Disk 2' | Stop-ClusterResource
        $null = & $Deed
        (Get-SimulatedGap).Name | Should -Be $Gap

        $null = Get-ClusterSharedVolume 'Cluster Disk 2' | Start-ClusterResource
        Clear-SimulatedGap
        Get-Content C:\ClusterStorage\Volume2\own.txt | Should -Be kept
        Get-SimulatedGap | Should -BeNullOrEmpty
    }

    It 'a removed role does not stand for the VM of its name' {
        $role = Get-ClusterGroup SQL
        $role | Remove-ClusterGroup -RemoveResources -Force
        { $role | Get-VM -ErrorAction Stop } | Should -Throw '*SQL*'
    }

    It 'GetNodeClusterState without a name follows the Cluster service' {
        Get-OwnState $null | Should -Be 19
        $null = Stop-ClusterNode HV2
        Get-OwnState ([NullString]::Value) | Should -Be 19
        Get-OwnState $null | Should -Be 5042 # the hosts differ
        Stop-Cluster -Force
        Get-OwnState $null | Should -Be 3
        Get-OwnState ([NullString]::Value) | Should -Be 3
    }

    It 'a component of a VM changes during a real sleep' {
        $null = Start-SimulatedCluster "$PSScriptRoot/two_volumes.scn" -Clock 100x
        Restart-VM SQL -ComputerName HV2 -Force
        $heartbeat = Get-VMIntegrationService SQL Heartbeat -ComputerName HV2
        $heartbeat.PrimaryStatusDescription | Should -Be 'No Contact'
        for ($i = 0; $i -lt 50 -and $heartbeat.PrimaryStatusDescription -ne 'OK'; $i++) { [Threading.Thread]::Sleep(100) }
        $heartbeat.PrimaryStatusDescription | Should -Be OK
    }
}
