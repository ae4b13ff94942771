# PowerShell's own file cmdlets act on simulated virtual disks.
Describe 'A shared volume' -Skip:$IsWindows {
    BeforeEach {
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        $script:folder = 'C:\ClusterStorage\Volume1'
        function Get-FreeSpace { (Get-ClusterSharedVolume).SharedVolumeInfo.Partition.FreeSpace }
    }

    It 'is an empty folder in each new cluster' {
        $null = New-VHD $folder\a.vhdx 1GB
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        Test-Path $folder -PathType Container | Should -BeTrue
        Get-ChildItem $folder | Should -BeNullOrEmpty
    }

    It 'has the folders that a scenario creates' {
        $null = Invoke-Wsfcsim "mkdir $folder\VMs\Old"
        Test-Path $folder\VMs\Old -PathType Container | Should -BeTrue
    }

    It 'does not apply a deletion to the next cluster' {
        Remove-Item (New-VHD $folder\a.vhdx 1GB).Path
        Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual -WarningVariable early | Out-Null
        $null = Get-VM -WarningVariable late
        $early + $late | Should -BeNullOrEmpty
    }

    It 'follows copies, moves and deletions' {
        $free = Get-FreeSpace
        $disk = New-VHD (Join-Path $folder a.vhdx) 1GB -Fixed
        Copy-Item $disk.Path $folder\b.vhdx
        Rename-Item $disk.Path c.vhdx
        (Get-ChildItem $folder | Get-VHD).Path | Should -Be "$folder\b.vhdx", "$folder\c.vhdx"
        Get-FreeSpace | Should -Be ($free - 2 * $disk.FileSize)
        Remove-Item $folder\*.vhdx
        Get-FreeSpace | Should -Be $free
    }

    It 'is renamed with its files by <_>' -ForEach @(
        'Rename-Item $folder Gold', 'Rename-Item $folder C:\ClusterStorage\Gold', 'Move-Item $folder C:\ClusterStorage\Gold'
        'Get-Item $folder | Rename-Item -NewName Gold', 'Rename-Item $folder Iron; Rename-Item C:\ClusterStorage\Iron Gold'
        'Invoke-Command NODE2 { Rename-Item C:\ClusterStorage\Volume1 Gold }'
    ) {
        $null = New-VHD $folder\a.vhdx 1GB
        Set-Content $folder\notes.txt mine
        & ([scriptblock]::Create($_))
        (Get-ClusterSharedVolume).SharedVolumeInfo.FriendlyVolumeName | Should -Be C:\ClusterStorage\Gold
        (Get-VHD C:\ClusterStorage\Gold\a.vhdx).Size | Should -Be 1GB
        (Get-ChildItem C:\ClusterStorage -Recurse).Name | Should -Be Gold, a.vhdx, notes.txt
        Remove-Item C:\ClusterStorage\Gold\notes.txt
    }

    It 'keeps its name while it holds a VM' {
        $null = New-VM A -NewVHDPath $folder\a.vhdx -NewVHDSizeBytes 1GB
        Rename-Item $folder Gold
        "$(Get-VM A 3>&1)" | Should -BeLike '*undone*not modelled*'
        Test-Path $folder\a.vhdx | Should -BeTrue
    }

    It 'keeps a disk that is in use' {
        New-VM A -NewVHDPath $folder\a.vhdx -NewVHDSizeBytes 1GB | Start-VM
        Remove-Item $folder\a.vhdx
        "$(Get-VM A 3>&1)" | Should -BeLike '*undone*in use*'
        Test-Path $folder\a.vhdx | Should -BeTrue
    }

    It 'writes nothing outside its folder' {
        $link = New-Item -ItemType SymbolicLink (Join-Path (Convert-Path $folder) link) -Target $TestDrive
        $null = New-VHD $folder\link\a.vhdx, "C:\..\..\..$TestDrive\b.vhdx", $TestDrive/c.vhdx 1GB
        $link.Delete()
        Get-ChildItem $TestDrive | Should -BeNullOrEmpty
    }
}

Describe 'A clustered VM without declared storage' -Skip:$IsWindows {
    BeforeEach {
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        Clear-SimulatedGap
        $ErrorActionPreference = 'Stop'
        $folder = (Get-VM SQL01).Path
    }

    It 'still migrates after <_>' -ForEach @(
        { Add-VMHardDiskDrive SQL01 -Path (New-VHD (Join-Path $folder data.vhdx) 10GB).Path }
        { Add-VMHardDiskDrive SQL01 -Path (New-VHD $folder\Disks\a.vhdx 1GB -ComputerName NODE2).Path.ToLower() }
        { Add-VMHardDiskDrive SQL01 -Path (New-VHD "$((Get-VMHost).VirtualHardDiskPath)\a.vhdx" 1GB).Path }
        { Add-VMHardDiskDrive SQL01 -Path (New-VHD $folder\b.vhdx -ParentPath (New-VHD $folder\a.vhdx 1GB).Path).Path }
        { Add-VMHardDiskDrive SQL01 -Passthru | Set-VMHardDiskDrive -Path (New-VHD $folder\a.vhdx 1GB).Path }
        { Add-VMHardDiskDrive SQL01 -Path (New-VHD $folder\a.vhdx 1GB).Path; Checkpoint-VM SQL01 }
        { Add-VMHardDiskDrive SQL01 -Path (New-VHD $folder\a.vhdx 1GB).Path; Move-VMStorage SQL01 $folder\SQL01 }
        { Stop-VM SQL01; Add-VMDvdDrive SQL01 -Path $folder\a.iso; Start-VM SQL01 }
        { Set-VMDvdDrive SQL01 -Path $folder\a.iso }
        { Stop-VM SQL01; Set-VM SQL01 -SnapshotFileLocation $folder -SmartPagingFilePath $folder\Paging; Start-VM SQL01 }
    ) {
        & $_
        (Move-ClusterVirtualMachineRole SQL01 -Node NODE3).OwnerNode.Name | Should -Be NODE3
        Get-VMHardDiskDrive SQL01 -ComputerName NODE3 | ForEach-Object { $_.Path | Should -Exist }
        (Get-SimulatedGap).Name -like 'local files*' | Should -Not -BeTrue
    }

    It 'refuses <_>' -ForEach @(
        { Add-VMHardDiskDrive SQL01 -Path (New-VHD D:\data.vhdx 1GB).Path }
        { Set-VMDvdDrive SQL01 -Path "${folder}2\a.iso" }
        { Set-VMDvdDrive SQL01 -Path $folder\..\a.iso }
        { Move-VMStorage SQL01 C:\ClusterStorage\Volume1; Set-VMDvdDrive SQL01 -Path $folder\a.iso }
    ) {
        $_ | Should -Throw '*cannot reach the local path*'
    }
}
