Describe 'A member that Windows has' {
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
