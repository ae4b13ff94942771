# Hosts as computers: names, Win32 classes, connections, disks and PSSessions.
Describe 'A host' {
    BeforeAll {
        Set-Content TestDrive:/hosts.scn @'
level 2022
domain corp.test
host NODE1 memory=64GiB
host NODE2 memory=32GiB reserve=2GiB processors=24 vendor=AMD os=2025
host NODE3 memory=64GiB
network LAN bandwidth=10Gbit address=192.0.2.0/24
disk 1 size=1TiB gpt free=600GiB
vm SQL on NODE2 memory=4GiB
New-Cluster -Name LAB -Node NODE1,NODE2,NODE3 -StaticAddress 192.0.2.20/25
Get-ClusterAvailableDisk | Add-ClusterDisk
advance 1min
Add-ClusterSharedVolume "Cluster Disk 1"
disk 2 size=10GiB
advance 1min
'@
    }
    BeforeEach {
        $null = Start-SimulatedCluster TestDrive:/hosts.scn -Clock virtual
        $ErrorActionPreference = 'Stop'
    }

    It 'is found by its full name, its address, and those of the cluster' {
        $null = Move-ClusterGroup 'Cluster Group' node2.corp.test
        foreach ($name in "node2.$((Get-Cluster).Domain)", '192.0.2.102', 'LAB', 'lab.corp.test', '192.0.2.20') {
            (Get-CimInstance Win32_ComputerSystem -ComputerName $name).Name | Should -BeExactly NODE2
            (Get-VM -ComputerName $name).Name | Should -Be SQL
            (Get-Service vmms -ComputerName $name).MachineName | Should -Be NODE2
        }
    }

    It 'is in the domain of the cluster' {
        (Get-CimInstance Win32_ComputerSystem).Domain, $env:USERDNSDOMAIN | Should -Be corp.test, corp.test
        (Get-Cluster -Domain corp.test).Name | Should -Be LAB
        Get-Cluster OTHER -Domain CORP | Should -BeNullOrEmpty
        { Get-Cluster -Domain other.test } | Should -Throw '*does not exist*'
    }

    It 'has the same address in every view' {
        (Get-NetIPAddress -CimSession NODE2 -AddressFamily IPv4).IPAddress | Should -Be 192.0.2.102
        (Get-ClusterNetworkInterface -Node NODE2).Ipv4Addresses | Should -Be 192.0.2.102
        (Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter SubnetMask).Value | Should -Be 255.255.255.128
    }

    It 'has processors, and free memory that follows its VMs' {
        (Get-CimInstance Win32_Processor -ComputerName NODE2).NumberOfLogicalProcessors | Should -Be 12, 12
        $system = Get-CimInstance Win32_OperatingSystem -ComputerName NODE2
        $system.BuildNumber, $system.TotalVisibleMemorySize, $system.FreePhysicalMemory | Should -Be 26100, (32MB), (26MB)
        Stop-VM SQL -ComputerName NODE2 -TurnOff
        ($system | Get-CimInstance).FreePhysicalMemory | Should -Be (30MB)
    }

    It 'has a boot time that follows restarts' {
        Step-SimulatedTime 5h
        Invoke-Wsfcsim reboot NODE2 for=2min
        Step-SimulatedTime 1h
        Get-WmiObject Win32_OperatingSystem -ComputerName NODE1, NODE2 | ForEach-Object {
            ((Get-Date) - [Management.ManagementDateTimeConverter]::ToDateTime($_.LastBootUpTime)).Hours
        } | Should -Be 6, 1
    }

    It 'answers pings and connections while it runs' {
        (Test-Connection NODE2 -Count 2).IPV4Address | Should -Be 192.0.2.102, 192.0.2.102
        (Test-NetConnection NODE2 WINRM).TcpTestSucceeded, (Test-Connection NODE2 -TcpPort 80) | Should -Be $true, $false
        Invoke-Wsfcsim fault host NODE2 crash
        Test-Connection NODE3, NODE2, nobody.corp.test -Quiet | Should -Be $true, $false, $false
        { Test-Connection NODE2 } | Should -Throw '*does not answer*'
        Invoke-Wsfcsim fault host $env:COMPUTERNAME crash
        Test-Connection $env:COMPUTERNAME, NODE3 -Quiet | Should -Be $false, $true
        (Test-NetConnection NODE3 WINRM).TcpTestSucceeded | Should -BeTrue
    }

    It 'lists the updates that a script has installed' {
        Clear-SimulatedGap
        (Get-HotFix -ComputerName NODE2).HotFixID | Should -Be KB9000000
        $null = Invoke-Wsfcsim updates NODE2 2
        $null = Install-WindowsUpdate -ComputerName NODE2 -AcceptAll -IgnoreReboot
        Clear-SimulatedGap
        (Get-HotFix -ComputerName NODE2 -Description Security*).HotFixID | Should -Be KB9000000, KB9000001, KB9000002
        (Invoke-Command NODE2 { Get-HotFix 9000002 }).InstalledOn | Should -BeIn (Get-Date).Date, (Get-Date).Date.AddDays(-1)
        { Get-HotFix KB9000001 -ComputerName NODE1 } | Should -Throw '*Cannot find*'
        Get-SimulatedGap | Should -BeNullOrEmpty
        { Get-HotFix KB5005565 } | Should -Throw '*Cannot find*'
        (Get-SimulatedGap).Name | Should -Be Get-HotFix
    }

    It 'was installed and last patched 45 days before the start' {
        $system = Get-CimInstance Win32_OperatingSystem -ComputerName NODE2
        $system.InstallDate | Should -Be $system.LastBootUpTime.AddDays(-45)
        (Get-HotFix -ComputerName NODE2).InstalledOn | Should -Be $system.InstallDate.Date
    }

    It 'has the features and services of a Hyper-V node' {
        (Get-WindowsFeature Hyper-V, Multipath-IO).Installed | Should -Be $true, $false
        (Install-WindowsFeature Failover-Clustering).ExitCode | Should -Be NoChangeNeeded
        { Install-WindowsFeature Web-Server } | Should -Throw '*not modelled*'
        { Get-HotFix KB1 } | Should -Throw '*Cannot find*'
        { Stop-Service vmms } | Should -Throw '*not modelled*'
        (Get-CimInstance Win32_Service -Filter "Name = 'ClusSvc'").State | Should -Be Running
    }

    It 'is the machine of .NET' {
        Invoke-Command NODE2 { [System.Environment]::MachineName, [Environment]::OSVersion.Version.Build } | Should -Be NODE2, 26100
        $user = New-Object System.Security.Principal.WindowsPrincipal ([Security.Principal.WindowsIdentity]::GetCurrent())
        $user.IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator), $user.IsInRole('Guests') | Should -Be $true, $false
        Compare-Object ([Environment] | Get-Member -Static).Name ([type]::GetType('System.Environment') | Get-Member -Static).Name | Should -BeNullOrEmpty
    }

    It 'shows cluster disks in CIM' {
        $resource = Get-CimInstance -Namespace root/MSCluster MSCluster_Resource -Filter "Type = 'Physical Disk'"
        $disk = $resource | Get-CimAssociatedInstance -ResultClassName MSCluster_Disk
        $disk.Id | Should -Be $resource.PrivateProperties.DiskIdGuid
        $partition = $disk | Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
        $partition.FreeSpace, $partition.MountPoints[0] | Should -Be 614400, C:\ClusterStorage\Volume1
        (Get-CimInstance -Namespace root/MSCluster MSCluster_AvailableDisk).Number | Should -Be 2
    }

    It 'shows disks, partitions and volumes' {
        (Get-Disk).IsClustered | Should -Be $false, $true, $false
        $volume = Get-Disk 1 -CimSession NODE3 | Get-Partition | Get-Volume
        $volume.Path | Should -Be (Get-ClusterSharedVolume).SharedVolumeInfo.Partition.Name
        $volume.FileSystemType, $volume.SizeRemaining | Should -Be CSVFS_NTFS, (600GB)
        (Get-Volume -FilePath C:/ClusterStorage/Volume1/a.vhdx).Path | Should -Be $volume.Path
        { Get-Volume Q } | Should -Throw 'No MSFT_Volume*'
        $null = Stop-ClusterNode NODE3
        (Get-Volume -CimSession NODE3).DriveLetter | Should -Be C
    }

    It 'keeps the state of each PSSession until it is removed or the host restarts' {
        [System.Management.Automation.Runspaces.PSSession[]]$sessions = New-PSSession NODE2, NODE3 -Name a, b
        Invoke-Command $sessions { $kept = $env:COMPUTERNAME }
        Invoke-Command -Session (Get-PSSession) { $kept } | Should -Be NODE2, NODE3
        Invoke-Wsfcsim reboot NODE2 for=2min
        $sessions.State | Should -Be Broken, Opened
        { Invoke-Command -Session $sessions[0] { 1 } } | Should -Throw '*Broken*'
        Remove-PSSession -Name a
        (Get-PSSession).ComputerName | Should -Be NODE3
        Get-PSSession | Remove-PSSession
        $sessions.State | Should -Be Closed, Closed
    }
}
