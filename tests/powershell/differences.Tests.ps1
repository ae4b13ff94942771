# Known differences from Windows are gaps, whichever way a script meets them.
BeforeAll {
    $WarningPreference = 'SilentlyContinue'
}

Describe 'A difference from Windows' {
    AfterEach { Clear-SimulatedGap }

    BeforeEach {
        $null = Start-SimulatedCluster "$PSScriptRoot/cluster.scn"
        Clear-SimulatedGap
    }

    It 'is recorded with its place: <Name>' -ForEach @(
        @{ Name = 'cluster property AutoAssignNodeSite'; Deed = { (Get-Cluster).AutoAssignNodeSite = 1 } }
        @{ Name = 'cluster property ClusterLogLevel'; Deed = { Set-ClusterLog -Level 5 } }
        @{
            Name = 'group property ResiliencyPeriod'
            Deed = {
                Get-CimInstance -Namespace root/MSCluster MSCluster_ResourceGroup -Filter "Name = 'SQL01'" |
                    Set-CimInstance -Property @{ ResiliencyPeriod = 60 }
            }
        }
        @{
            Name = 'Network Name property HostRecordTTL'
            Deed = { Get-ClusterResource 'Cluster Name' | Set-ClusterParameter HostRecordTTL 300 }
        }
        @{ Name = 'Set-VMProcessor -Maximum'; Deed = { Set-VMProcessor SQL01 -Maximum 50 } }
        @{ Name = 'a resource type that only Windows has'; Deed = { Get-ClusterResourceType 'Distributed Network Name' -ErrorAction Ignore } }
        @{
            Name = 'a path in -Vhds that needs a cast to string'
            Deed = {
                $disk = @{ SourceFilePath = 'D:\a.vhdx'; DestinationFilePath = Join-Path D:\Moved a.vhdx }
                New-VM A 1GB -NewVHDPath D:\a.vhdx -NewVHDSizeBytes 1GB | Move-VM -DestinationHost NODE2 -VirtualMachinePath D:\Moved -Vhds $disk
            }
        }
        @{ Name = 'equal names of VMs'; Deed = { New-VM SQL01 -ComputerName NODE2 -ErrorAction Ignore } }
        @{ Name = 'files of VMs on an SMB share'; Deed = { New-VM FAR 1GB -Path \\NOWHERE\VMs } }
        @{ Name = 'a limit of wsfcsim: bytes in a value of the cluster database'; Deed = { try { (Get-ClusterGroup SQL01).Description = 'x' * 512 } catch { $null } } }
        @{ Name = 'a limit of wsfcsim: group sets'; Deed = { 1..65 | ForEach-Object { New-ClusterGroupSet "Set$_" -ErrorAction Ignore } } }
        @{
            Name = 'registry and crypto checkpoints'
            Deed = { Add-ClusterCheckpoint -ResourceName 'Cluster Name' -RegistryCheckpoint 'SOFTWARE\App' }
        }
        @{
            Name = 'Start-VM while the configuration resource is offline'
            Deed = { Stop-ClusterGroup SQL01; Start-VM SQL01 }
        }
        @{ Name = 'a VM whose configuration resource is offline'; Deed = { Stop-ClusterGroup SQL01; Get-VM SQL* } }
        @{ Name = 'a VM whose configuration resource is offline'; Deed = { Stop-ClusterGroup SQL01; Set-VM SQL01 -Notes x } }
        @{ Name = 'a VM whose configuration resource is offline'; Deed = { Stop-ClusterGroup SQL01; Move-VM SQL01 NODE2 } }
        @{
            Name = 'a connection through a cluster name that is offline'
            Deed = { Stop-ClusterResource 'Cluster Name'; Invoke-Command (Get-Cluster).Name { 1 } }
        }
        @{
            Name = 'a connection through a cluster name that is offline'
            Deed = { $lab = (Get-Cluster).Name; Stop-ClusterResource 'Cluster Name' -Cluster $lab; Get-ClusterQuorum -Cluster $lab }
        }
        @{
            Name = 'a connection through a cluster name that is offline'
            Deed = { Stop-ClusterResource 'Cluster Name'; Get-ClusterNode -Cluster (Get-Cluster).Name }
        }
        @{
            Name = 'a failback window in PowerShell'
            Deed = { $role = Get-ClusterGroup SQL01; $role.FailbackWindowStart = 1; $role.FailbackWindowEnd = 2 }
        }
        @{
            Name = 'a failback window in PowerShell'
            Deed = {
                Get-CimInstance -Namespace root/MSCluster MSCluster_ResourceGroup -Filter "Name = 'SQL01'" |
                    Set-CimInstance -Property @{ FailbackWindowStart = 1; FailbackWindowEnd = 2 }
            }
        }
        @{
            Name = 'fault domains that Set-ClusterFaultDomainXML does not name'
            Deed = {
                New-ClusterFaultDomain -Name Old -Type Rack
                Set-ClusterFaultDomainXML -XML '<Topology><Site Name="New"/></Topology>'
            }
        }
        @{ Name = 'moving a stopped VM without -MigrationType'; Deed = { Stop-VM SQL01; Move-ClusterVirtualMachineRole SQL01 } }
        @{
            Name = 'draining the last node that is Up'
            Deed = { Suspend-ClusterNode NODE2; Suspend-ClusterNode NODE3; Suspend-ClusterNode NODE1 -Drain }
        }
        @{
            Name = 'a move with IGNORE_RESOURCE_STATUS and QUEUE_ENABLED'
            Deed = {
                Get-CimInstance -Namespace root/MSCluster MSCluster_ResourceGroup -Filter "Name = 'Files'" |
                    Invoke-CimMethod -MethodName MoveToNewNodeParams -Arguments @{ NodeName = 'NODE3'; Flags = [uint32] 5 }
            }
        }
        @{
            Name = '-IgnoreNetwork'
            Deed = { Remove-Cluster -Force; New-Cluster -Name AGAIN -Node NODE1 -IgnoreNetwork 10.0.0.0/24 -NoStorage }
        }
    ) {
        $null = & $Deed
        $gap = Get-SimulatedGap $Name
        $gap.Kind | Should -Be 'behaviour'
        $gap.Place | Should -BeLike '*differences.Tests.ps1:*'
        (Get-SimulatedGap | Where-Object Name -NE $Name) | Should -BeNullOrEmpty
    }

    It 'is not met by a script that needs none of the offline resources' {
        $null = New-VM OTHER 1GB
        $null = Stop-ClusterGroup SQL01
        (Stop-ClusterResource 'Cluster Name' -Cluster (Get-Cluster).Name).State | Should -Be Offline
        Wsfcsim\Test-Connection (Get-Cluster).Name -Quiet | Should -BeFalse
        Get-VM OTH* | Set-VM -Notes x
        Get-Cluster | Get-ClusterGroup | Get-ClusterResource | Should -Not -BeNullOrEmpty
        Get-ClusterNode -Cluster NODE2 | Should -Not -BeNullOrEmpty
        Get-SimulatedGap | Should -BeNullOrEmpty
    }

    It 'is not met by writing every property back' {
        $objects = @(Get-Cluster; Get-ClusterNode; Get-ClusterGroup; Get-ClusterResource; Get-ClusterNetwork)
        foreach ($object in $objects) {
            foreach ($property in $object.PSObject.Properties | Where-Object { $_.IsSettable -and $_.Name -ne 'Name' }) {
                # The classes also have setters for properties that the cluster keeps read-only.
                try { if ($null -ne $property.Value) { $property.Value = $property.Value } } catch { Write-Verbose "$_" }
            }
        }
        Get-ClusterResource | Get-ClusterParameter | Where-Object { -not $_.IsReadOnly } | Set-ClusterParameter
        $vm = New-VM MODERN 1GB -Generation 2
        Add-VMDvdDrive MODERN
        Set-VMFirmware $vm -BootOrder (Get-VMFirmware $vm).BootOrder
        Get-SimulatedGap | Where-Object Kind -EQ 'behaviour' | Should -BeNullOrEmpty
    }
}

Describe 'The calls that the modules make for themselves' {
    It 'are no gap at the level <_>' -ForEach '2008 R2', '2012 R2', '2022' {
        Set-Content "$TestDrive/level.scn" @(
            "level $_"
            'host NODE1 memory=64GiB'
            'host NODE2 memory=64GiB'
            'network LAN bandwidth=10Gbit'
            'vm WEB on NODE1 memory=4GiB'
            'New-Cluster -Name LAB -Node NODE1,NODE2 -StaticAddress 10.0.0.9'
        )
        $null = Start-SimulatedCluster "$TestDrive/level.scn"
        Clear-SimulatedGap
        $cim = @{ Namespace = 'root/MSCluster' }
        Register-CimIndicationEvent @cim -Query 'SELECT * FROM MSCluster_EventObjectAdd' -SourceIdentifier added
        try {
            $null = Add-ClusterGroup App
            Wait-Event added -Timeout 5 | Should -Not -BeNullOrEmpty
        } finally {
            Unregister-Event added
            Get-Event | Remove-Event
        }
        $null = Add-ClusterVirtualMachineRole WEB
        $null = Add-ClusterGenericServiceRole -ServiceName Spooler -Name Print
        $null = Suspend-ClusterNode NODE2
        $null = Resume-ClusterNode NODE2
        $node = Get-CimInstance @cim MSCluster_Node -Filter "Name = 'NODE2'"
        $null = $node | Invoke-CimMethod -MethodName Pause
        $null = $node | Invoke-CimMethod -MethodName Resume
        $null = Invoke-CimMethod @cim MSCluster_ResourceGroup -MethodName CreateGroup -Arguments @{ GroupName = 'Other' }
        (Move-ClusterVirtualMachineRole WEB -IgnoreLocked).OwnerNode.Name | Should -Be NODE2
        Stop-VM WEB -ComputerName NODE2
        Move-VM WEB NODE1 -ComputerName NODE2
        (Get-ClusterGroup WEB).OwnerNode.Name | Should -Be NODE1
        Get-SimulatedGap | Should -BeNullOrEmpty
    }
}
