Describe 'A member that Windows has' {
    AfterEach { Clear-SimulatedGap }

    It 'is a value or a gap, for the objects of every getter and CIM class' {
        $data = Join-Path $PSScriptRoot ../../clients/powershell/data
        $members = @{
            WindowsIdentity = [type]::GetType('System.Security.Principal.WindowsIdentity, System.Security.Principal.Windows').GetProperties().Name
        }
        Import-Csv $data/Hyper-V/classes.csv, $data/FailoverClusters/classes.csv | ForEach-Object { $members[$_.class] += @($_.property) }
        Import-Csv $data/Windows/members.csv -Header class, kind, names | Where-Object kind -eq property |
            ForEach-Object { $members[$_.class] += $_.names.Split(' ') }

        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        $null = New-VMSwitch Guests -NetAdapterName LAN
        $vm = New-VM Second -Generation 2 -NewVHDPath C:\a.vhdx -NewVHDSizeBytes 1GB -SwitchName Guests
        $vm | Add-VMDvdDrive
        $vm | Checkpoint-VM
        $vm | Start-VM
        $objects = @(
            [Security.Principal.WindowsIdentity]::GetCurrent(); (Get-VMFirmware $vm).BootOrder; Get-VHD C:\a.vhdx; Get-Service
            foreach ($getter in Get-Command Get-* -Module FailoverClusters, Hyper-V, Wsfcsim -CommandType Cmdlet | Where-Object Name -notmatch 'Log|Report|WinEvent') {
                $arguments = $getter.Parameters.ContainsKey('VMName') ? @{ VMName = 'Second' } : @{}
                try { & $getter @arguments -ErrorAction Ignore -WarningAction Ignore } catch { Write-Verbose "$_" }
            }
            Import-Csv $data/Cim/classes.csv | Where-Object { $members[$_.class] } |
                ForEach-Object { Get-CimInstance $_.class -Namespace $_.namespace -ErrorAction Ignore }
        )
        $classes = $objects | Group-Object { ($_.pstypenames[0] -split '[./#]')[-1] } | Where-Object { $members[$_.Name] }
        Clear-SimulatedGap
        $empty = foreach ($class in $classes) {
            foreach ($name in $members[$class.Name]) {
                if (-not $class.Group[0, -1].Where({ $null -ne $_.psobject.Properties[$name].Value }, 'First')) { "$($class.Name).$name" }
            }
        }
        # These are modelled, and have no value in this cluster.
        $unset = '^(Cluster.MaximumParallelMigrations|ClusterQuorumSettings.QuorumResource|DvdDrive.Path|VirtualHardDisk.MinimumSize)$|' +
        'HardDisk\w*\.DiskNumber$|^V\w+\.Secondary\w*Status|^VMNetworkAdapter.BandwidthSetting$|^VMSnapshot.Parent'
        $explained = (Get-SimulatedGap).Name
        $classes.Count | Should -BeGreaterThan 50
        $empty.Where({ $_ -notin $explained -and $_ -notmatch $unset }) -join ' ' | Should -BeNullOrEmpty
    }
}

Describe 'A property that a module or PowerShell adds on Windows' {
    BeforeAll {
        function Start-Lab([string] $Level) {
            Set-Content $TestDrive/lab.scn "level $Level", 'host A memory=8GiB', 'host B memory=8GiB', 'network LAN bandwidth=10Gbit',
            'disk 1 size=10GiB gpt', 'disk 2 size=10GiB filesystem=ReFS', 'disk 3 size=10GiB filesystem=FAT32',
            'vm VM on A memory=1GiB', 'New-Cluster -Name LAB -Node A,B', 'Get-ClusterAvailableDisk | Add-ClusterDisk', 'New-ClusterGroupSet Set1', 'advance 1min'
            $null = Start-SimulatedCluster $TestDrive/lab.scn
        }
    }
    BeforeEach {
        Start-Lab 2022
        Clear-SimulatedGap
    }
    AfterEach { Remove-StandIn; Clear-SimulatedGap }

    It 'has the value "<Value>" and the gap "<Gap>" in <Read>' -ForEach @(
        @{ Read = { (Get-Partition -DiskNumber 0, 1, 2).Type }; Value = 'IFS Basic IFS' }
        @{ Read = { (Get-Partition -DiskNumber 3).Type }; Gap = 'MSFT_Partition.Type' }
        @{ Read = { (Invoke-Command A { Get-Partition -DiskNumber 1 }).Type }; Value = 'Basic' }
        @{ Read = { (Get-WmiObject MSFT_Partition -Namespace root/Microsoft/Windows/Storage)[0].Type } }
        @{ Read = { Set-StandIn -Property MSFT_Partition.Type Recovery; (Get-Partition -DiskNumber 1).Type }; Value = 'Recovery' }
        @{ Read = { (Get-NetAdapter).ifOperStatus }; Value = 'Up' }
        @{ Read = { Assert-Wsfcsim fault interface LAN B down; (Get-NetAdapter -CimSession B).ifOperStatus }; Value = 'Down' }
        @{ Read = { Set-StrictMode -Version 2; (Get-ClusterFaultDomain A).Location.Length }; Value = '0' }
        @{ Read = { (Get-ClusterFaultDomain A | Out-String).Trim() -replace '[-\s]+', ' ' }; Value = 'Name Type ParentName ChildrenNames A Node {}' }
        @{ Read = { (Get-ClusterFaultDomain A).Id }; Gap = 'MSCluster_FaultDomain.Id' }
        @{ Read = { (Get-ClusterFaultDomain A).Locaton } }
        @{ Read = { (Get-ClusterGroupSet).CimClass }; Gap = 'MSCluster_GroupSet.CimClass' }
        @{ Read = { (Get-NetAdapter -CimSession B).PSComputerName }; Gap = 'MSFT_NetAdapter.PSComputerName' }
        @{ Read = { (Get-NetAdapter).PSComputerName } }
        @{ Read = { (Get-WmiObject Win32_BIOS).Scope }; Gap = 'Win32_BIOS.Scope' }
        @{ Read = { (Get-WmiObject Win32_BIOS).__CLASS }; Value = 'Win32_BIOS' }
        @{ Read = { (Get-CimInstance Win32_BIOS).Scope } }
        @{ Read = { $null = (Get-WmiObject Win32_BIOS).PSObject.Properties | Select-Object Name, Value } }
        @{ Read = { $null = Get-WmiObject Win32_BIOS | Select-Object * | ConvertTo-Json; $null = Get-ClusterFaultDomain | Format-List * | Out-String } }
        @{ Read = { Get-WmiObject Win32_BIOS | Export-Csv @{ Path = "$TestDrive/a.csv" }.Path } }
        @{ Read = { $to = @{ Path = "$TestDrive/a.txt" }; Get-WmiObject Win32_BIOS | Select-Object * | Format-List * | Out-File $to.Path } }
        @{ Read = { Get-WmiObject Win32_BIOS | Select-Object * | ForEach-Object { $_.Path | ForEach-Object { $_ } } }; Gap = 'Win32_BIOS.Path' }
        @{ Read = { $null = Get-WmiObject Win32_BIOS | Select-Object @{ Name = 'P'; Expression = { $_.Path } } }; Gap = 'Win32_BIOS.Path' }
        @{ Read = { (Get-WmiObject Win32_Volume -Filter "DriveLetter = 'C:'").SerialNumber }; Gap = 'Win32_Volume.SerialNumber' }
        @{ Read = { (Get-VMProcessor VM).VMCheckpointName }; Gap = 'VMProcessor.VMCheckpointName' }
        @{ Read = { $session = New-PSSession B; $session.Runspace; Remove-PSSession $session }; Gap = 'PSSession.Runspace' }
    ) {
        $actual = & $Read
        "$actual" | Should -Be "$Value"
        "$((Get-SimulatedGap).Where({ $_.Kind -eq 'property' }).Name)" | Should -Be "$Gap"
    }

    It 'is a gap in a scheduled task, unless the script has given it' {
        $null = Register-ScheduledTask Job -Action (New-ScheduledTaskAction -Execute a.exe) -Settings (New-ScheduledTaskSettingsSet -Priority 3)
        Clear-SimulatedGap
        $task = Get-ScheduledTask Job
        $task.Settings.Priority | Should -Be 3
        $null = $task.Author, $task.Settings.Enabled, $task.Principal.RunLevel
        (Get-SimulatedGap).Name | Sort-Object | Should -Be 'MSFT_ScheduledTask.Author', 'MSFT_TaskPrincipal2.RunLevel', 'MSFT_TaskSettings3.Enabled'
    }

    It 'is <Count> gap at level <Level>, if it came after 2019' -ForEach @(@{ Level = '2019'; Count = 0 }, @{ Level = '2025'; Count = 1 }) {
        Start-Lab $Level
        (Get-StorageSubSystem | Select-Object -First 1).VirtualDiskRepairEnabled | Should -BeNullOrEmpty
        @(Get-SimulatedGap *.VirtualDiskRepairEnabled).Count | Should -Be $Count
    }
}
