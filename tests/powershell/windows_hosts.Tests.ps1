# What whole programs need from Windows: shutdowns, services, errors, names, paths, counters and guests. Commands that
# restart a computer are called with the module's name, so that this computer's own can never run.
BeforeAll {
    Set-Content TestDrive:/lab.scn @'
level 2025
host NODE1 memory=64GiB cpu=35%
host NODE2 memory=64GiB processors=4
host SPARE memory=8GiB
network LAN bandwidth=10Gbit
disk 1 size=1TiB gpt free=600GiB
vm WEB on NODE1 memory=2GiB processors=2 cpu=85% iops=300 latency=2500us
vm SQL on NODE2 memory=4GiB processors=4 hostname=db.corp.example os="Ubuntu <24>" address=192.0.2.7
vm APP on NODE2 memory=2GiB
vm OFF on NODE2 memory=2GiB off
New-VMSwitch Guests -NetAdapterName LAN -ComputerName NODE1,NODE2
Connect-VMNetworkAdapter WEB,SQL,OFF -SwitchName Guests
New-Cluster -Name LAB -Node NODE1,NODE2
Add-ClusterVirtualMachineRole -VMName WEB
Add-ClusterVirtualMachineRole -VMName SQL
Add-ClusterVirtualMachineRole -VMName OFF
Get-ClusterAvailableDisk | Add-ClusterDisk
advance 1min
Add-ClusterSharedVolume "Cluster Disk 1"
advance 1min
'@
    function Start-Lab { $null = Start-SimulatedCluster TestDrive:/lab.scn -Clock virtual; $null = Invoke-Wsfcsim clear gaps }
    function Get-GapName { [Wsfcsim.Library]::Run('show gaps').Values | ForEach-Object { $_['Name'] } }
    function Test-Powered([string]$Name) { [Wsfcsim.Library]::Run("show host $Name").Values[0]['Powered'] }
    $ErrorActionPreference = 'Stop'
}

Describe 'Hosts' {
    BeforeEach { Start-Lab }

    It 'shut down after the cluster, and start it again' {
        Stop-Cluster -Force
        Wsfcsim\Stop-Computer NODE2, SPARE -Force
        (Test-Powered NODE2), (Test-Powered SPARE) | Should -Be $false, $false
        Wsfcsim\Restart-Computer -Force -Wait
        [Wsfcsim.Library]::Time.TotalMinutes | Should -BeLessThan 10
        Invoke-Wsfcsim fault host NODE2 return
        Step-SimulatedTime 5min
        (Get-ClusterNode).State | Should -Be Up, Up
    }

    It 'accept a request for the state that a service has' {
        Start-Service ClusSvc
        $service = Get-Service ClusSvc -ComputerName NODE2
        $service | Stop-Service
        (Stop-Service -InputObject $service -PassThru).Status, $service.ServiceName | Should -Be Stopped, ClusSvc
        (Get-ClusterNode).State | Should -Be Up, Down
    }

    It 'keep a Cluster service that is not automatic stopped' {
        Get-Service ClusSvc -ComputerName NODE2 | Set-Service -StartupType Disabled
        Wsfcsim\Restart-Computer NODE2 -Wait
        $service = Get-CimInstance Win32_Service -Filter "Name = 'ClusSvc'" -ComputerName NODE2
        $service.State, $service.StartMode, (Get-ClusterNode NODE2).State | Should -Be Stopped, Disabled, Down
        { Start-Service ClusSvc -ComputerName NODE2 } | Should -Throw '*disabled*'
        Invoke-Command NODE2 { Set-Service ClusSvc -StartupType Manual -Status Running }
        (Get-ClusterNode NODE2).State | Should -Be Up
        Get-Service ClusSvc -ComputerName SPARE | ForEach-Object { $_.Status, $_.StartType } | Should -Be Stopped, Disabled
    }

    It 'restart after the delay of shutdown.exe, unless it is aborted' {
        $before = (Get-CimInstance Win32_OperatingSystem -ComputerName NODE2).LastBootUpTime
        Wsfcsim\shutdown /s /m \\SPARE /t 60
        Wsfcsim\shutdown -s -m \\SPARE 2>$null
        $LASTEXITCODE | Should -Be 1190
        (Start-Process shutdown.exe -ArgumentList '/a', '/m \\SPARE' -Wait -PassThru).ExitCode | Should -Be 0
        Invoke-Command NODE2 { & "$env:windir\System32\shutdown.exe" /r /t 300 /c 'patch night' }
        Step-SimulatedTime 4min
        (Get-ClusterNode NODE2).State | Should -Be Up
        Step-SimulatedTime 2min
        (Test-Powered NODE2), (Test-Powered SPARE) | Should -Be $false, $true
        Step-SimulatedTime 5min
        (Get-CimInstance Win32_OperatingSystem -ComputerName NODE2).LastBootUpTime | Should -BeGreaterThan $before
    }

    It 'force quorum with net start' {
        Invoke-Wsfcsim fault host NODE1 crash
        Step-SimulatedTime 5min
        Invoke-Command NODE2 {
            net.exe stop clussvc 2>$null
            $LASTEXITCODE
            net.exe start clussvc /forcequorum
            (Get-Cluster).FixQuorum
        } | Should -Be 2, 'The Cluster Service service was started successfully.', 1
    }

    It 'mount a virtual disk, which nobody else can open then' {
        $disk = New-VHD C:\Temp\mounted.vhdx 1GB
        (Mount-VHD $disk.Path -Passthru).Attached | Should -BeTrue
        { Resize-VHD $disk.Path 2GB } | Should -Throw '*NODE1*mounted*'
        Dismount-VHD $disk.Path
        (Get-VHD $disk.Path).Attached | Should -BeFalse
    }
}

Describe 'Without a cluster' {
    It 'cmdlets obey -ErrorAction' {
        Start-Lab
        Stop-Cluster -Force
        foreach ($name in 'Get-Cluster', 'Get-ClusterNode', 'Get-ClusterSharedVolume') {
            & $name -ErrorAction SilentlyContinue -ErrorVariable failure | Should -BeNullOrEmpty
            $failure.FullyQualifiedErrorId | Should -BeLike 'ClusterEndpointNotRegistered*'
        }
    }
}

Describe 'A file on one host' {
    It 'is not on another host' {
        Start-Lab
        Set-Content C:\own.txt x
        Invoke-Command NODE2 { Test-Path C:\own.txt } | Should -BeFalse
        Remove-Item C:\own.txt
    }
}

Describe 'Names' {
    BeforeAll { Start-Lab }

    It 'of any kind reach an event log' {
        $null = Move-ClusterVirtualMachineRole WEB -Node NODE2
        $count = (Get-WinEvent Microsoft-Windows-Hyper-V-VMMS-Admin -ComputerName NODE1).Count
        foreach ($name in 'node1.wsfcsim.test', '10.0.0.101', 'LAB') {
            Get-WinEvent Microsoft-Windows-Hyper-V-VMMS-Admin -ComputerName $name | Should -HaveCount $count
        }
    }

    It 'stay as the caller gave them in a remote job' {
        $job = Invoke-Command node2.wsfcsim.test, NODE1, NODE9 { Get-VMHost } -AsJob | Wait-Job
        $job.Command.Trim(), $job.State | Should -Be Get-VMHost, Failed
        $job.ChildJobs.Location | Should -BeExactly node2.wsfcsim.test, NODE1, NODE9
        $job.ChildJobs.State | Should -Be Completed, Completed, Failed
        (Receive-Job $job.ChildJobs[1] -Keep).Name | Should -Be NODE1
        (Receive-Job $job -Wait -ErrorAction Ignore).PSComputerName | Should -BeExactly node2.wsfcsim.test, NODE1
        Remove-Job $job
    }

    It "of Windows' modules can be imported" {
        Invoke-Command NODE1 {
            Import-Module ServerManager, Storage, CimCmdlets, NetAdapter
            (ServerManager\Get-WindowsFeature Hyper-V).Installed
            (Storage\Get-Disk).DiskNumber
        } | Should -Be $true, 0, 1
    }

    It 'that are mistyped, or belong to a guest, get a message that says so' {
        { Invoke-Command NODE9 { 1 } } | Should -Throw "There is no simulated host 'NODE9'."
        { New-PSSession NODE9 } | Should -Throw "There is no simulated host 'NODE9'."
        { Invoke-Command -VMName WEB { 1 } -Credential ([pscredential]::Empty) } | Should -Throw '*-VMName*not modelled*'
        { Invoke-Wsfcsim host SIXTEEN-LETTERS1 memory=1GiB } | Should -Throw '*1 to 15 characters*'
    }

    It 'have sessions that can be disconnected, and trusted hosts' {
        $session = New-PSSession node2
        Invoke-Command $session { $kept = 7 }
        ($session | Disconnect-PSSession).State | Should -Be Disconnected
        { Invoke-Command $session { $kept } } | Should -Throw '*Disconnected*'
        Invoke-Command (Connect-PSSession -Name $session.Name) { $kept } | Should -Be 7
        Set-Item WSMan:\localhost\Client\TrustedHosts a -Force
        Set-Item WSMan:\localhost\Client\TrustedHosts b -Concatenate -Force
        (Get-Item WSMan:\localhost\Client\TrustedHosts).Value | Should -Be 'a,b'
        Invoke-Command $session { (Get-Item WSMan:\localhost\Client\TrustedHosts).Value } | Should -Be ''
        Remove-PSSession $session
    }

    It 'describe the host, and a role whose VM is off' {
        $info = Get-ComputerInfo
        $info.CsDNSHostName, $info.CsNumberOfLogicalProcessors, $info.OsTotalVisibleMemorySize | Should -Be NODE1, 32, (64MB)
        $info.CsModel | Should -BeNullOrEmpty
        Get-GapName | Should -Contain ComputerInfo.CsModel
        (Get-ClusterResource 'Virtual Machine Configuration OFF').State | Should -Be Online
    }
}

Describe 'Paths' -Skip:$IsWindows {
    BeforeAll { Start-Lab; $null = New-Item -ItemType Directory TestDrive:/here | Push-Location }
    AfterAll { Pop-Location }
    AfterEach { Get-ChildItem $TestDrive/here | Should -BeNullOrEmpty }

    It 'lead into a new folder that only its owner can open' {
        $private = Get-Item "$((Get-PSDrive C).Root)/../.."
        $private.UnixMode | Should -Be drwx------
        $private.Name | Should -Not -Be "wsfcsim-$PID"
    }

    It 'ignore case' {
        Test-Path c:\clusterstorage\volume1 | Should -BeTrue
        'one' > c:\TEMP\Note.txt
        'two' | Add-Content C:\temp\NOTE.TXT
        (Get-ChildItem C:\Temp\note*).Name | Should -BeExactly Note.txt
        Push-Location c:\temp
        Get-Content .\NOTE.txt | Should -Be one, two
        Pop-Location
        $null = New-VHD c:\clusterstorage\VOLUME1\Disk.vhdx 1GB
        (Get-Item C:\ClusterStorage\Volume1\disk.VHDX).FullName | Should -BeExactly C:\ClusterStorage\Volume1\Disk.vhdx
        Remove-Item c:\temp\note.txt
    }

    It "reach each host's own drives through C$" {
        'x' | Out-File '\\NODE1\C$\Temp\own.txt'
        Test-Path C:\Temp\own.txt, '\\node2\c$\temp\own.txt' | Should -Be $true, $false
        Copy-Item C:\Temp\own.txt '\\NODE2.wsfcsim.test\admin$\Temp'
        Invoke-Command NODE2 { Get-Content $env:TEMP\own.txt; Test-Path C:\Temp\own.txt } | Should -Be x, $false
        $null = New-VHD D:\local.vhdx 1GB -ComputerName NODE2
        Test-Path D:\local.vhdx, '\\NODE2\D$\local.vhdx', '\\NODE2\C$\ClusterStorage\Volume1' | Should -Be $false, $true, $true
        Move-Item '\\NODE2\D$\local.vhdx' E:\
        (Get-VHD E:\local.vhdx).ComputerName | Should -Be NODE1
        Remove-Item C:\Temp\own.txt, '\\NODE2\C$\Windows\Temp\own.txt'
    }

    It 'to a share can be joined, made a drive, and run' {
        Join-Path '\\NODE2\C$' Temp Run.ps1 | Should -BeExactly '\\NODE2\C$\Temp\Run.ps1'
        '$args[0] + 1' > '\\NODE2\C$\Temp\Run.ps1'
        Join-Path '\\NODE2\C$' Temp -Resolve | Should -Exist
        & '\\node2\c$\temp\run.ps1' 1 | Should -Be 2
        Invoke-Command NODE2 { c:\temp\RUN.ps1 2 } | Should -Be 3
        $null = New-PSDrive X FileSystem '\\NODE2\C$'
        Remove-Item X:\temp\run.ps1
        Remove-PSDrive X
    }

    It "to Windows' own files are gaps" {
        Test-Path C:\Windows\System32, C:\Windows\Temp\no, C:\Windows\System32\vmms.exe | Should -Be $true, $false, $false
        Get-GapName | Where-Object { $_ -like 'C:*' } | Should -Be C:\Windows\System32\vmms.exe
    }

    It 'find every share, but nothing on a host that is off or unknown' {
        Test-Path \\FILES\Witness | Should -BeTrue
        Get-GapName | Should -Contain \\FILES\Witness
        Invoke-Wsfcsim fault host SPARE crash
        Test-Path '\\SPARE\C$\Temp', '\\NOBODY\C$' | Should -Be $false, $false
        { 1 | Export-Clixml '\\SPARE\C$\Temp\a.xml' } | Should -Throw '*network path not found*'
    }

    It 'work in the static methods of .NET' {
        [IO.File]::WriteAllText('c:\temp\net.txt', 'text')
        [System.IO.File]::ReadAllText('\\NODE1\C$\Temp\NET.txt'), (Get-Content C:\Temp\net.txt) | Should -Be text, text
        [IO.Directory]::Exists('c:\windows') | Should -BeTrue
        [IO.File]::Delete('C:\Temp\net.txt')
        $real = [type]::GetType('System.IO.File').GetMethods('Public, Static')
        [IO.File].GetMethods('Public, Static') | Should -HaveCount $real.Count
    }

    It 'are split by [IO.Path]' {
        [IO.Path]::GetFileName('C:\VMs\a.vhdx'), [IO.Path]::GetFileNameWithoutExtension('\\F\S\a.b.c') | Should -Be a.vhdx, a.b
        'C:\VMs\a.vhdx', 'C:\a', 'C:\', '\\F\S\a', '/tmp/a/b' | ForEach-Object { "$([IO.Path]::GetDirectoryName($_))" } |
            Should -Be C:\VMs, C:\, '', \\F\S, /tmp/a
        [IO.Path]::Combine('C:\a', 'b', 'c', 'd', 'e'), [IO.Path]::Combine('/a', 'b') | Should -Be C:\a\b\c\d\e, /a/b
        [IO.Path]::GetFullPath('C:\a\..\..\b'), [IO.Path]::GetExtension('C:\a.b\c') | Should -Be C:\b, ''
    }
}

Describe 'Loads and guests' {
    BeforeEach { Start-Lab }

    It 'answer counters' {
        $free = (Get-CimInstance Win32_OperatingSystem -ComputerName NODE2).FreePhysicalMemory / 1KB
        $set = Get-Counter '\Memory\Available MBytes', '\Hyper-V Dynamic Memory VM(*)\Physical Memory' -ComputerName NODE2
        $set.CounterSamples.CookedValue | Should -Be $free, 4096, 2048
        $set.CounterSamples.InstanceName | Should -BeExactly $null, sql, app
        $set.Readings | Should -BeLike "\\node2\memory\available mbytes :`n$free*"
        $sets = Get-Counter '\Processor(_Total)\% Processor Time' -MaxSamples 3 -SampleInterval 60
        $sets.CounterSamples.CookedValue | Should -Be 35, 35, 35
        ($sets[2].Timestamp - $sets[0].Timestamp).TotalMinutes | Should -BeGreaterOrEqual 2
        (Get-VM WEB).CPUUsage, (Get-CimInstance Win32_Processor)[0].LoadPercentage | Should -Be 85, 35
        Get-GapName | Should -BeNullOrEmpty
    }

    It 'record a counter that nobody has set' {
        { Get-Counter '\System\Threads' } | Should -Throw '*not modelled*'
        Get-GapName | Should -Be '\System\Threads'
    }

    It 'have idle processors unless a load is set' {
        (Get-Counter '\\NODE2\Processor(*)\% Processor Time').CounterSamples.CookedValue | Should -Be 0, 0, 0, 0, 0
        (Get-VM SQL -ComputerName NODE2).CPUUsage, (Get-CimInstance Win32_Processor -ComputerName NODE2)[0].LoadPercentage | Should -Be 0, 0
        $null = Invoke-Wsfcsim 'Get-VM -ComputerName NODE2 | Where-Object CPUUsage -gt 80'
        Get-GapName | Should -BeNullOrEmpty
    }

    It 'have storage flows' {
        $null = New-VHD C:\ClusterStorage\Volume1\web.vhdx 1GB
        Add-VMHardDiskDrive WEB SCSI -Path C:\ClusterStorage\Volume1\web.vhdx
        $flow = Get-StorageQoSFlow -InitiatorName W* -CimSession NODE2
        $flow.InitiatorIOPS, $flow.InitiatorLatency, (Get-StorageQoSVolume).IOPS | Should -Be 300, 2.5, 300
    }

    It 'report an address, which a migration keeps' {
        $address = (Get-VMNetworkAdapter WEB).IPAddresses
        $address | Should -Be 10.128.0.1
        $null = Move-ClusterVirtualMachineRole WEB -Node NODE2
        (Get-VM WEB, APP, OFF -ComputerName NODE2).NetworkAdapters.IPAddresses | Should -Be $address
        (Test-Connection WEB.wsfcsim.test -Quiet), (Resolve-DnsName db.corp.example).IPAddress | Should -Be $true, 192.0.2.7
    }

    It 'report a name and an operating system' {
        $items = Get-CimInstance -Namespace root/virtualization/v2 Msvm_ComputerSystem -Filter "ElementName = 'SQL'" -ComputerName NODE2 |
            Get-CimAssociatedInstance -ResultClassName Msvm_KvpExchangeComponent | ForEach-Object GuestIntrinsicExchangeItems
        $pairs = @{}
        foreach ($item in [xml[]]$items) {
            $pairs[$item.SelectSingleNode("//*[@NAME='Name']").VALUE] = $item.SelectSingleNode("//*[@NAME='Data']").VALUE
        }
        $pairs.FullyQualifiedDomainName, $pairs.OSName | Should -Be db.corp.example, 'Ubuntu <24>'
    }

    It 'appear in GetSummaryInformation' {
        $where = @{ Namespace = 'root\virtualization\v2'; ComputerName = 'NODE2' }
        $service = Get-WmiObject Msvm_VirtualSystemManagementService @where
        $all = $service.GetSummaryInformation($null, @(1, 4)).SummaryInformation
        $all.ElementName + $all.NumberOfProcessors + $all[0].MemoryUsage | Should -Be SQL, APP, OFF, 4, 1, 1, $null
        $settings = Get-WmiObject Msvm_VirtualSystemSettingData -Filter "ElementName = 'APP'" @where
        $one = $service.GetSummaryInformation(@($settings.__PATH), @(100, 103, 104, 106)).SummaryInformation
        $one.EnabledState, $one.MemoryUsage, $one.Heartbeat, $one.GuestOperatingSystem | Should -Be 2, 2048, 2, 'Windows Server 2025 Datacenter'
    }
}
