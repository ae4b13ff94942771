# Every failure names its cause: in System, in the cluster log at the same time, and in the error of the cmdlet.
BeforeAll {
    function Get-SystemEvent($Node, $Id) {
        Get-WinEvent -ComputerName $Node -FilterHashtable @{ LogName = 'System'; Id = $Id } -ErrorAction Ignore
    }
}

Describe 'A failure' {
    BeforeEach { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }

    It 'is in the cluster log at the time of its event, also after the clock was idle' {
        Test-ClusterResourceFailure Share
        Start-Sleep -Milliseconds 30
        $null = Get-Date
        Invoke-Wsfcsim fault host NODE2 crash
        Step-SimulatedTime 5min
        $utc = Get-Content (Get-ClusterLog -Node NODE1 -Destination $TestDrive).FullName
        $local = Get-Content (Get-ClusterLog -Node NODE1 -Destination $TestDrive -UseLocalTime).FullName
        $entries = Get-SystemEvent NODE1 1069, 1135
        $entries | Should -HaveCount 2
        $format = 'yyyy\/MM\/dd-HH\:mm\:ss.fff'
        foreach ($entry in $entries) {
            $utc -like "*::$($entry.TimeCreated.ToUniversalTime().ToString($format)) *$($entry.Message)" | Should -HaveCount 1
            $local -like "*::$($entry.TimeCreated.ToString($format)) *$($entry.Message)" | Should -HaveCount 1
        }
    }

    It 'of a host is logged when it returns, unlike a restart' {
        Invoke-Wsfcsim fault host NODE2 crash for=10min
        Step-SimulatedTime 20min
        Wsfcsim\Restart-Computer -ComputerName NODE2 -Force
        Step-SimulatedTime 20min
        $entry = Get-SystemEvent NODE2 41
        $entry | Should -HaveCount 1
        $entry.ProviderName, $entry.LevelDisplayName | Should -Be Microsoft-Windows-Kernel-Power, Critical
        (Get-SystemEvent $entry.MachineName 41).MachineName | Should -BeLike 'NODE2.*'
    }

    It 'of a drain has the code of the migration' {
        Invoke-Wsfcsim fault port NODE1 blocked
        { Suspend-ClusterNode NODE1 -Drain -Wait -ErrorAction Stop } | Should -Throw '*SQL01*0x8007274C*'
        (Get-SystemEvent NODE1 1137).Properties[1].Value | Should -Be '0x8007274c'
    }

    It 'of a drain has the code of a staged failure' {
        Invoke-Wsfcsim fault migration SQL01 fails=0x80070569
        { Suspend-ClusterNode NODE1 -Drain -Wait -ErrorAction Stop } | Should -Throw '*SQL01*0x80070569*'
        (Get-SystemEvent NODE1 1137).Properties[1].Value | Should -Be '0x80070569'
    }

    It 'of a drain names the owners, and a lost node' {
        Set-ClusterOwnerNode -Resource Share -Owners NODE1
        { Suspend-ClusterNode NODE1 -Drain -Wait -ErrorAction Stop } | Should -Throw '*Files*possible owner (0x*'
        Invoke-Wsfcsim fault host NODE2 crash in 1s
        { Suspend-ClusterNode NODE2 -Drain -Wait -ErrorAction Stop } | Should -Throw '*NODE2*left the cluster (0x*'
    }

    It 'of a failover for lack of memory leaves a VM that is off, and says why' {
        'NODE2', 'NODE3' | ForEach-Object { Invoke-Wsfcsim fault memory $_ taken=55GiB }
        New-VM BIG2 1GB -ComputerName NODE2 | Start-VM
        New-VM BIG3 8GB -ComputerName NODE3 | Start-VM
        Invoke-Wsfcsim fault host NODE1 crash
        Step-SimulatedTime 10min
        $owner = (Get-ClusterGroup SQL01).OwnerNode.Name
        (Get-VM SQL01 -ComputerName $owner).State | Should -Be Off
        (Get-SystemEvent $owner 21502)[0].Message | Should -BeLike '*SQL01*memory (0x8007000E).'
        (Get-SystemEvent $owner 1069)[0].Properties[3].Value | Should -Be '0x8007000e'
        { Start-VM SQL01 -ComputerName $owner -ErrorAction Stop } | Should -Throw '*Not enough memory*'
        { Start-ClusterGroup SQL01 -ErrorAction Stop } | Should -Throw '*memory (0x8007000E).'
    }

    It 'of <Command> is its error' -ForEach @(
        @{ Command = 'Stop-ClusterGroup Files; Start-ClusterGroup Files'; Fault = 'provider Share online=never'; Cause = 'PendingTimeout' }
        @{ Command = 'Stop-ClusterGroup Files; Start-ClusterResource Share'; Fault = 'provider Disk fails=9'; Cause = 'bring it online' }
        @{ Command = 'Move-ClusterGroup Files -Node NODE3'; Fault = 'fault storage NODE3 lost'; Cause = 'reach the disk' }
        @{ Command = 'Move-ClusterSharedVolume "Cluster Disk 1" -Node NODE3'; Fault = 'fault storage NODE3 lost'; Cause = 'reach the disk' }
        @{ Command = 'Move-ClusterVirtualMachineRole WEB01 -Node NODE3'; Fault = 'fault host NODE2 crash in 1s'; Cause = 'left the cluster' }
        @{ Command = 'Move-ClusterVirtualMachineRole WEB01 -Node NODE3'; Fault = 'fault host NODE2 crash in 5s'; Cause = 'left the cluster' }
        @{ Command = 'Move-ClusterVirtualMachineRole WEB01 -Node NODE3 -MigrationType Quick'; Fault = 'fault memory NODE3 taken=62GiB'; Cause = 'memory' }
    ) {
        Invoke-Wsfcsim $Fault
        [scriptblock]::Create("$Command -ErrorAction Stop") | Should -Throw "*because*$Cause (0x*"
    }

    It 'of a VM that is starting is the error of Start-VM' {
        Stop-VM NEW01 -ComputerName NODE2 -TurnOff
        Invoke-Wsfcsim fault storage NODE2 lost in 100ms
        { Start-VM NEW01 -ComputerName NODE2 -ErrorAction Stop } | Should -Throw '*NEW01*because*storage*(0x*'
    }

    It 'of a volume has a status' {
        Invoke-Wsfcsim 'provider "Cluster Disk 1" fails=99'
        Test-ClusterResourceFailure 'Cluster Disk 1'
        Step-SimulatedTime 5min
        (Get-SystemEvent NODE1 5120)[-1].Properties[2].Value | Should -Be 'STATUS_IO_TIMEOUT(c00000b5)'
        (Get-SystemEvent NODE1 5142)[-1].Properties[2].Value | Should -Be 'ERROR_TIMEOUT(1460)'
    }
}

Describe 'The events of a live migration' {
    It 'have the fields of Windows' {
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        $null = Move-ClusterVirtualMachineRole SQL01 -Node NODE2
        $start, $end = Get-WinEvent @{ LogName = '*VMMS-Admin'; Id = 20413, 20415 } -ComputerName NODE1 -Oldest
        $start.Properties[2].Value | Should -Be NODE2
        $end.Message | Should -BeLike "*blackout time of $($end.Properties[2].Value) seconds (VMID $($end.Properties[1].Value))."
        $end.Properties[2].Value | Should -Match '^\d+\.\d$'
        $system = ([xml]$end.ToXml()).Event.System
        $system.Provider.Guid | Should -Be '{6066F867-7CA1-4418-85FD-36E3F9C0600C}'
        $system.Version, $system.Task, $system.Opcode, $system.Security.UserID | Should -Be 0, 0, 0, S-1-5-18
    }
}
