Describe 'A property that only Windows fills in' {
    AfterEach { Clear-SimulatedGap }

    BeforeAll {
        $null = Start-SimulatedCluster "$PSScriptRoot/cluster.scn"
        $null = Add-ClusterResource Static -Group Files -ResourceType 'IP Address'
        function Get-Instance([string]$Class) { Get-CimInstance "MSCluster_$Class" -Namespace root/MSCluster }
    }

    It 'records "<gap>" after <block>' -ForEach @(
        @{ block = { Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter Address }; gap = 'DHCP lease.Address' }
        @{ block = { Get-ClusterResource Static | Get-ClusterParameter Address, DhcpServer }; gap = '' }
        @{ block = { Get-ClusterResource | Get-ClusterParameter | Out-String }; gap = '' }
        @{ block = { Get-ClusterResource 'Cluster Name' | Get-ClusterParameter Name, Object* }; gap = 'Network Name.ObjectGUID' }
        @{ block = { Get-ClusterSharedVolume | Get-ClusterParameter VirtualDiskId }; gap = 'Physical Disk.VirtualDiskId' }
        @{ block = { Get-ClusterResource Disk | Get-ClusterParameter DiskSignature }; gap = 'DiskSignature as hexadecimal text' }
        @{ block = { Resolve-DnsName LAB }; gap = 'DHCP lease.Address' }
        @{ block = { Resolve-DnsName NODE1 }; gap = '' }
        @{ block = { Get-Instance Resource | ForEach-Object { $_.PrivateProperties.Address } }; gap = 'DHCP lease.Address' }
        @{ block = { (Get-Instance Resource).PrivateProperties | Format-List * | Out-String }; gap = '' }
        @{ block = { (Get-Instance NetworkInterface).Adapter }; gap = 'MSCluster_NetworkInterface.Adapter' }
        @{ block = { (Get-ClusterNetworkInterface).AdapterId }; gap = 'ClusterNetworkInterface.AdapterId' }
    ) {
        Clear-SimulatedGap
        $null = & $block
        (Get-SimulatedGap).Name -join '; ' | Should -Be $gap
    }
}
