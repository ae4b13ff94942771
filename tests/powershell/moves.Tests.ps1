# Move-VMStorage and Move-VM with virtual disks.
Describe 'Moves with storage' {
    BeforeEach {
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        $null = Invoke-Wsfcsim 'New-VHD L:\base.vhdx -SizeBytes 10GB -Fixed'
        $null = Invoke-Wsfcsim 'New-VHD "L:\a, b.vhdx" -ParentPath L:\base.vhdx -Differencing'
        $null = Invoke-Wsfcsim 'New-VM APP 1GB -Path L:\ -VHDPath "L:\a, b.vhdx"'
        Start-VM APP
    }

    It 'moves the disks that -Vhds names' {
        Move-VMStorage APP -Vhds @(
            @{ SourceFilePath = 'L:\a, b.vhdx'; DestinationFilePath = 'M:\a, b.vhdx' }
            @{ SourceFilePath = 'L:\base.vhdx'; DestinationFilePath = 'N:\base.vhdx' })
        (Get-VHD (Get-VMHardDiskDrive APP).Path).ParentPath | Should -Be 'N:\base.vhdx'
        { Get-VHD 'L:\a, b.vhdx' -ErrorAction Stop } | Should -Throw
        (Get-VM APP).Path | Should -Be 'L:\APP'
    }

    It 'records <Gaps> gap for the path <Path> in -Vhds' -ForEach @(
        @{ Gaps = 1; Path = { @{ SourceFilePath = 'L:\base.vhdx'; DestinationFilePath = Join-Path E:\ base.vhdx } } }
        @{ Gaps = 1; Path = { @{ SourceFilePath = Write-Output L:\base.vhdx; DestinationFilePath = 'E:\base.vhdx' } } }
        @{ Gaps = 0; Path = { @{ SourceFilePath = "$(Write-Output L:\base.vhdx)"; DestinationFilePath = [string](Join-Path E:\ base.vhdx) } } }
        @{ Gaps = 0; Path = { @{ SourceFilePath = (Get-VHD L:\base.vhdx).Path; DestinationFilePath = [IO.Path]::Combine('E:\', 'base.vhdx') } } }
    ) {
        Clear-SimulatedGap
        Move-VMStorage APP -Vhds (& $Path)
        (Get-VHD (Get-VMHardDiskDrive APP).Path).ParentPath | Should -Be 'E:\base.vhdx'
        @(Get-SimulatedGap 'a path in -Vhds*').Count | Should -Be $Gaps
    }

    It 'gets a plain path in a remote block, by <_>' -ForEach @(
        { Invoke-Command NODE1 { Move-VMStorage APP -Vhds @{ SourceFilePath = 'L:\base.vhdx'; DestinationFilePath = $using:target } } }
        { Invoke-Command NODE1 { Move-VMStorage APP -Vhds @{ SourceFilePath = 'L:\base.vhdx'; DestinationFilePath = $args[0] } } -ArgumentList $target }
        { Invoke-Command NODE1 { Move-VMStorage APP -Vhds $using:table } }
    ) {
        $target = Join-Path E:\ base.vhdx
        $table = @{ SourceFilePath = 'L:\base.vhdx'; DestinationFilePath = $target }
        Clear-SimulatedGap
        & $_
        (Get-VHD (Get-VMHardDiskDrive APP).Path).ParentPath | Should -Be 'E:\base.vhdx'
        Get-SimulatedGap 'a path in -Vhds*' | Should -BeNullOrEmpty
        $table.DestinationFilePath -is [psobject] | Should -BeTrue -Because "the caller's table stays as it is"
    }

    It 'names the local files that stop a drain' {
        $null = Add-ClusterVirtualMachineRole -VMName APP
        $null = Invoke-Wsfcsim 'advance 1min'
        { Suspend-ClusterNode NODE1 -Drain -Wait -ErrorAction Stop } | Should -Throw '*has failed.*APP*because*'
    }

    It 'keeps the original of a parent on request' {
        Get-VM APP | Move-VMStorage -DestinationStoragePath M:\ -RetainVhdCopiesOnSource
        (Get-VHD (Get-VMHardDiskDrive APP).Path).ParentPath | Should -Be 'M:\Virtual Hard Disks\base.vhdx'
        (Get-VHD L:\base.vhdx).Size | Should -Be 10GB
    }

    It 'moves a running VM to a host outside the cluster' {
        $vm = Move-VM APP SPARE -IncludeStorage -DestinationStoragePath M:\APP -Passthru
        "$($vm.ComputerName) $($vm.State) $($vm.Path)" | Should -Be 'SPARE Running M:\APP'
    }

    It 'accepts the full name of the destination' {
        (Move-VM APP "NODE2.$((Get-Cluster).Domain)" -IncludeStorage -Passthru).ComputerName | Should -Be NODE2
    }

    It 'moves a role together with its local files' {
        $null = Add-ClusterVirtualMachineRole APP
        Move-VM APP NODE3 -DestinationStoragePath \\fs\vms
        "$((Get-ClusterGroup APP).OwnerNode)" | Should -Be NODE3
    }

    It 'carries out the move of a compatibility report' {
        $vm = Compare-VM APP SPARE -IncludeStorage -DestinationStoragePath M:\APP | Move-VM -Passthru
        "$($vm.ComputerName) $($vm.Path)" | Should -Be 'SPARE M:\APP'
    }
}
