# The Msvm classes agree with the Hyper-V cmdlets.
Describe 'The namespace root/virtualization/v2' {
    BeforeAll {
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        $script:hyperV = @{ Namespace = 'root/virtualization/v2' }
        $null = New-VMSwitch Inside -SwitchType Private
        $null = New-VM APP 2GB -SwitchName Inside -NewVHDPath C:\ClusterStorage\Volume1\app.vhdx -NewVHDSizeBytes 1GB
        Set-VM APP -ProcessorCount 4 -DynamicMemory -MemoryMaximumBytes 8GB
        Set-VMNetworkAdapter -VMName APP -StaticMacAddress 00155D0000AA
        Checkpoint-VM SQL01 Before
        function Get-Computer($name) { Get-WmiObject @hyperV Msvm_ComputerSystem -Filter "ElementName = '$name'" }
    }

    It "has the host's service, settings and switches" {
        (Get-CimInstance @hyperV Msvm_VirtualSystemManagementService -ComputerName NODE2).SystemName | Should -Be NODE2
        (Get-CimInstance @hyperV Msvm_VirtualSystemManagementServiceSettingData).DefaultVirtualHardDiskPath |
            Should -Be (Get-VMHost).VirtualHardDiskPath
        (Get-CimInstance @hyperV Msvm_VirtualEthernetSwitch).Name | Should -Be "$((Get-VMSwitch Inside).Id)"
        { (Get-WmiObject @hyperV Msvm_VirtualSystemManagementService).ModifySystemSettings('') } | Should -Throw '*not modelled*'
    }

    It 'leads from a VM to its devices' {
        $settings = (Get-Computer APP).GetRelated('Msvm_VirtualSystemSettingData')[0]
        $settings.GetRelated('Msvm_ProcessorSettingData').VirtualQuantity | Should -Be 4
        $settings.GetRelated('Msvm_MemorySettingData') | ForEach-Object { $_.VirtualQuantity, $_.Limit } | Should -Be 2048, 8192
        $settings.GetRelated('Msvm_StorageAllocationSettingData').HostResource | Should -Be (Get-VM APP).HardDrives.Path
        $adapter = $settings.GetRelated('Msvm_SyntheticEthernetPortSettingData')[0]
        $adapter.Address | Should -Be 00155D0000AA
        $adapter.GetRelated('Msvm_VirtualSystemSettingData').ElementName | Should -Be APP
        $adapter.GetRelated('Msvm_GuestNetworkAdapterConfiguration') | Should -HaveCount 1
    }

    It 'lists checkpoints among the settings' {
        (Get-Computer SQL01).GetRelated('Msvm_VirtualSystemSettingData').VirtualSystemType |
            Should -Be Microsoft:Hyper-V:System:Realized, Microsoft:Hyper-V:Snapshot:Realized
    }

    It 'has integration components while a VM runs' {
        (Get-Computer SQL01).GetRelated('Msvm_HeartbeatComponent').OperationalStatus[0] | Should -Be 2
        (Get-Computer APP).GetRelated('Msvm_HeartbeatComponent') | Should -BeNullOrEmpty
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        $exchange = Get-CimInstance @hyperV Msvm_KvpExchangeComponent
        $exchange.SystemName | Should -Be "$((Get-VM SQL01).Id)"
    }

    It 'has shared volumes in root/MSCluster' {
        (Get-CimInstance -Namespace root/MSCluster MSCluster_ClusterSharedVolume).Name | Should -Be C:\ClusterStorage\Volume1
    }
}
