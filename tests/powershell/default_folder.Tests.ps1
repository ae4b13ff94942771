# Windows cannot move a VM whose files are in the default folder, on its host's system drive.
BeforeAll {
    $WarningPreference = 'SilentlyContinue'
    $ProgressPreference = 'SilentlyContinue'
    $volume = 'C:\ClusterStorage\Volume1'
    $gap = 'moving a VM in the default folder: give New-VM a -Path on a shared volume'
    $moves = @{
        'a live migration' = { Move-ClusterVirtualMachineRole APP -Node NODE2 }
        'a move of the group' = { Move-ClusterGroup APP NODE2 }
        'Move-VM' = { Move-VM APP NODE2 }
        'a job' = { Move-VM APP NODE2 -AsJob | Wait-Job | Remove-Job }
        'a drain' = { Suspend-ClusterNode NODE1 -Drain -Wait }
        'a failover' = { Invoke-Wsfcsim 'fault host NODE1 crash'; Step-SimulatedTime 10min }
    }
}

Describe 'The default folder' {
    BeforeEach {
        $null = Start-SimulatedCluster "$PSScriptRoot/cluster.scn" -Clock virtual
        Clear-SimulatedGap
    }
    AfterEach { Clear-SimulatedGap }

    Context 'after <Name>' -ForEach @(
        @{ Name = 'New-VM alone'; Gaps = 1; Create = { New-VM APP 1GB } }
        @{ Name = 'only a disk on a volume'; Gaps = 1; Create = { New-VM APP 1GB -NewVHDPath $volume\a.vhdx -NewVHDSizeBytes 1GB } }
        @{
            Name = 'a move that leaves the disk behind'; Gaps = 1
            Create = { New-VM APP 1GB -NewVHDPath a.vhdx -NewVHDSizeBytes 1GB | Move-VMStorage -VirtualMachinePath $volume }
        }
        @{ Name = '-Path on a volume'; Gaps = 0; Create = { New-VM APP 1GB -Path $volume -NewVHDPath a.vhdx -NewVHDSizeBytes 1GB } }
        @{ Name = '-Path on a share'; Gaps = 0; Create = { New-VM APP 1GB -Path \\FILES\VMs } }
        @{ Name = 'Set-VMHost'; Gaps = 0; Create = { Set-VMHost -VirtualMachinePath $volume; New-VM APP 1GB } }
        @{
            Name = 'Move-VMStorage'; Gaps = 0
            Create = { New-VM APP 1GB -NewVHDPath a.vhdx -NewVHDSizeBytes 1GB | Move-VMStorage -DestinationStoragePath $volume\APP }
        }
    ) {
        It 'is <Gaps> gap in <_>' -ForEach 'a live migration', 'a move of the group', 'Move-VM', 'a job', 'a drain', 'a failover' {
            $null = & $Create
            Start-VM APP
            $null = Add-ClusterVirtualMachineRole APP
            Get-SimulatedGap $gap | Should -BeNullOrEmpty
            $null = & $moves[$_]
            (Get-ClusterGroup APP).OwnerNode.Name | Should -Not -Be NODE1
            [int](Get-SimulatedGap $gap).Count | Should -Be $Gaps
        }
    }

    It 'moves with -IncludeStorage, if the VM is <_>' -ForEach 'off', 'running' {
        $null = New-VM APP 1GB
        if ($_ -eq 'running') { Start-VM APP }
        Move-VM APP NODE2 -IncludeStorage
        Get-SimulatedGap $gap | Should -BeNullOrEmpty
        Invoke-Command NODE2 { Move-VM APP NODE1 }
        (Get-SimulatedGap $gap).Count | Should -Be 1
    }

    It 'is no gap for a VM that the scenario has created' {
        Get-Content "$PSScriptRoot/cluster.scn" | Set-Content $TestDrive/own.scn
        Add-Content $TestDrive/own.scn 'New-VM APP 1GB -ComputerName NODE1'
        $null = Start-SimulatedCluster $TestDrive/own.scn
        Move-VM APP NODE2
        Move-VM SQL01 NODE2
        Get-SimulatedGap | Should -BeNullOrEmpty
    }
}
