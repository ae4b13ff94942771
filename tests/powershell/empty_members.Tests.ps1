# A property that the model knows to be empty is no gap.
BeforeAll {
    $storage = @{ Namespace = 'root/Microsoft/Windows/Storage' }
    Set-Content $TestDrive/pool.scn @(
        'level 2022'
        'A', 'B', 'C' | ForEach-Object { "host $_ memory=64GiB pool-drives=2" }
        'network LAN bandwidth=10Gbit', 'disk 1 size=10GiB gpt', 'disk 2 size=10GiB', 'vm VM on A memory=1GiB'
        'New-Cluster -Name LAB -Node A,B,C -NoStorage', 'Get-ClusterAvailableDisk | Add-ClusterDisk'
        'Add-ClusterSharedVolume "Cluster Disk 1"', 'New-ClusterGroupSet Set1'
    )
    function Start-Pool {
        $null = Enable-ClusterS2D -Confirm:$false
        New-Volume -FriendlyName Data -Size 100GB
    }
}

Describe 'A property that is empty for some objects' {
    BeforeEach {
        $null = Start-SimulatedCluster $TestDrive/pool.scn -Clock virtual
        Clear-SimulatedGap
    }
    AfterEach { Clear-SimulatedGap }

    It 'has the value "<Value>" and the gap "<Gap>" in <Read>' -ForEach @(
        @{ Read = { (Get-Volume | Where-Object DriveLetter -EQ C).DriveLetter }; Value = 'C' }
        @{ Read = { (Get-Volume | Where-Object { -not $_.DriveLetter } | Sort-Object DriveLetter).FileSystem }; Value = 'CSVFS NTFS' }
        @{ Read = { (Get-CimInstance @storage MSFT_Volume -Filter 'DriveLetter IS NULL').FileSystem }; Value = 'CSVFS NTFS' }
        @{ Read = { (Invoke-Command A { Get-Volume } | Where-Object DriveLetter -EQ $null).FileSystem }; Value = 'CSVFS NTFS' }
        @{ Read = { Set-StrictMode -Version 2; $null -eq (Start-Pool).DriveLetter }; Value = 'True' }
        @{ Read = { (Start-Pool).UniqueId }; Gap = 'MSFT_Volume.UniqueId' }
        @{ Read = { $null = Start-Pool; $null = New-Volume -FriendlyName More -UseMaximumSize; Get-HealthFault | ForEach-Object { $null -eq $_.FaultingObjectLocation } }; Value = 'True' }
        @{ Read = { (Get-PhysicalDisk -CanPool $true)[0].CannotPoolReason } }
        @{ Read = { (Get-PhysicalDisk -CanPool $false)[0].CannotPoolReason }; Gap = 'MSFT_PhysicalDisk.CannotPoolReason' }
        @{ Read = { @(Get-StorageFaultDomain | Where-Object CannotPoolReason).Count }; Value = '0' }
        @{ Read = { $null = Start-Pool; @(Get-StorageFaultDomain | Where-Object SlotNumber -EQ 1).Count }; Value = '3' }
        @{ Read = { $null = Start-Pool; (Get-StorageFaultDomain | Where-Object Type -EQ StorageScaleUnit).SerialNumber }; Gap = 'MSFT_StorageFaultDomain.SerialNumber' }
    ) {
        "$(& $Read)".Trim() | Should -Be "$Value"
        "$((Get-SimulatedGap).Name)" | Should -Be "$Gap"
    }

    # A property that only some objects of a class have is either empty for the others, or it is listed here.
    It 'is a gap for them only if its value is not known' {
        $getters = (Get-Command Get-* -Module FailoverClusters, Storage, Wsfcsim -CommandType Cmdlet).Where({ $_.Name -notmatch 'Log|Report|WinEvent|Simulated' })
        $classes = Import-Csv $PSScriptRoot/../../clients/powershell/data/Cim/classes.csv | Where-Object instances
        $objects = foreach ($step in { }, { Start-Pool }, { Assert-Wsfcsim fault host C crash; Assert-Wsfcsim advance 10min }) {
            & $step
            foreach ($getter in $getters) { try { & $getter -ErrorAction Ignore -WarningAction Ignore } catch { Write-Verbose "$_" } }
            $classes | ForEach-Object { Get-CimInstance $_.class -Namespace $_.namespace -ErrorAction Ignore }
        }
        $groups = $objects | Group-Object { ($_.pstypenames[0] -split '[./#]')[-1] } | Where-Object Name -Match '_'
        $names = @{}
        $groups | ForEach-Object { $names[$_.Name] = $_.Group | Get-Member -MemberType Properties -Force | ForEach-Object Name | Sort-Object -Unique }
        Clear-SimulatedGap
        $filled = foreach ($class in $groups) {
            foreach ($name in $names[$class.Name]) {
                if ($class.Group.Where({ $null -ne $_.psobject.Properties[$name].Value })) { "$($class.Name).$name" }
            }
        }
        $groups.Count | Should -BeGreaterThan 40
        $unknownForSome = (Get-SimulatedGap).Where({ $_.Kind -eq 'property' -and $_.Name -in $filled }).Name
        $expected = @(
            'MSCluster_NetworkInterface.Adapter', 'MSCluster_NetworkInterface.AdapterId' # only Windows fills them in
            'CannotPoolReason', 'MediaType', 'SerialNumber', 'SlotNumber', 'Usage' | ForEach-Object { "MSFT_PhysicalDisk.$_" } # outside the pool
            'MSFT_StorageFaultDomain.SerialNumber' # of a server
            'MSFT_Volume.ObjectId', 'MSFT_Volume.Path', 'MSFT_Volume.UniqueId' # in the result of New-Volume
            'Win32_Volume.SerialNumber' # of the system drive
        )
        $unknownForSome.Where({ $_ -notmatch '\.Cim' }) | Sort-Object | Should -Be $expected
    }
}

Describe 'A CIM class of storage' {
    BeforeEach {
        $null = Start-SimulatedCluster $TestDrive/pool.scn -Clock virtual
        Clear-SimulatedGap
    }
    AfterEach { Clear-SimulatedGap }

    It 'inherits the properties of MSFT_StorageObject' {
        $names = 'ObjectId', 'UniqueId', 'PassThroughClass', 'PassThroughIds', 'PassThroughNamespace', 'PassThroughServer'
        $classes = (Get-CimClass @storage).CimClassName
        $classes.Count | Should -BeGreaterThan 5
        foreach ($class in $classes) {
            foreach ($name in $names) {
                { Get-CimInstance @storage -Query "SELECT $name FROM $class WHERE $name IS NOT NULL" -ErrorAction Stop } | Should -Not -Throw
            }
        }
    }

    It 'is a gap only if the pool has such an object' {
        $null = Enable-ClusterS2D -Confirm:$false
        Get-CimInstance @storage MSFT_VirtualDisk -Property UniqueId -ErrorAction Stop | Should -BeNullOrEmpty
        $null = New-Volume -FriendlyName Data -Size 100GB
        Get-CimInstance @storage MSFT_StorageJob -Property UniqueId -ErrorAction Stop | Should -BeNullOrEmpty
        Get-SimulatedGap | Should -BeNullOrEmpty
        { Get-CimInstance @storage MSFT_VirtualDisk -Property UniqueId -ErrorAction Stop } | Should -Throw '*is not modelled*'
        (Get-SimulatedGap).Name | Should -Be 'the CIM instances of Storage Spaces Direct'
    }
}
