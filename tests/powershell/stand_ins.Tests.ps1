# Each block runs on NODE1 in a runspace of its own, so its stand-ins end with it.
BeforeAll {
    function Test-Block([scriptblock]$block, [string]$value, [string]$gap) {
        Clear-SimulatedGap
        "$(Invoke-Command NODE1 $block -ErrorAction Stop)" | Should -Be $value
        (Get-SimulatedGap).Name -join '; ' | Should -Be $gap
    }
    $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
}

Describe 'A stand-in' {
    AfterEach { Clear-SimulatedGap }

    It 'gives "<value>" and the gap "<gap>" in <block>' -ForEach @(
        @{ block = { Set-StandIn -Property VirtualMachine.NumaNodesCount 2 -ComputerName NODE2; (Get-VM WEB01 -ComputerName NODE2).NumaNodesCount }; value = '2' }
        @{ block = { Set-StandIn -Property VirtualMachine.NumaNodesCount 2 -ComputerName NODE2; (Get-VM).NumaNodesCount }; gap = 'VirtualMachine.NumaNodesCount' }
        @{ block = { Set-StandIn -Property VirtualMachine.Name { $_.Name + '!' }; (Get-VM).Name }; value = 'SQL01!' }
        @{ block = { Set-StandIn -Property ClusterNode.Model R1 -ComputerName NODE2; (Get-ClusterNode NODE2).Model }; value = 'R1' }
        @{ block = { Set-StandIn -Property MSFT_NetAdapter.DriverVersion 1.2; (Get-NetAdapter | Select-Object *).DriverVersion }; value = '1.2' }
        @{ block = { Set-StandIn -Property Service.CanShutdown $true; (Get-Service vmms).CanShutdown }; value = 'True' }
        @{ block = { Set-StandIn -Property 'Network Name.DnsSuffix' a; (Get-ClusterResource 'Cluster Name' | Get-ClusterParameter DnsSuffix).Value }; value = 'a' }
        @{ block = { Set-StandIn -Property Win32_OperatingSystem.Debug $true; (Get-WmiObject Win32_OperatingSystem Debug -Filter 'Debug = TRUE').Debug }; value = 'True' }
        @{ block = { Set-StandIn -Property Win32_Processor.LoadPercentage 9; (Get-CimInstance Win32_Processor -Filter 'LoadPercentage < 10')[0].LoadPercentage }; value = '9' }
        @{ block = { Update-TypeData -TypeName Win32_ComputerSystem -MemberType ScriptProperty -MemberName BootupState -Value { $this.Name }; (Get-CimInstance Win32_ComputerSystem).BootupState }; value = 'NODE1' }
        @{ block = { Set-StandIn -Class Fan @{ Id = 1; Size = 1 }, @{ Id = 2; Size = 8GB }; (Get-WmiObject -Namespace root/vendor -Query 'SELECT * FROM Fan WHERE Size > 5').Id }; value = '2' }
        @{ block = { Set-StandIn -Class Win32_Share @{ Name = 'a' }; (Get-CimInstance Win32_Share).Path }; gap = 'Win32_Share.Path' }
        @{ block = { Set-StandIn -Class Win32_Share @{ Name = 'a' }; $null = Get-CimInstance Win32_Share | Select-Object Name, Caption }; gap = 'Win32_Share.Caption' }
        @{ block = { Set-StandIn -Class Win32_Share @{ Name = 'a' }; Get-CimInstance Win32_Share | Where-Object AllowMaximum }; gap = 'Win32_Share.AllowMaximum' }
        @{ block = { Set-StandIn -Class Fan @{ Id = 1 } -ComputerName node1.wsfcsim.test; (Get-CimInstance Fan).Id; (Get-WmiObject -List Fa*).Name; (Get-CimClass Fa*).CimClassName }; value = '1 Fan Fan' }
        @{ block = { Set-StandIn -Service Off @{ Status = 'Stopped'; StartType = 'Disabled' }; try { Start-Service Off -ErrorAction Stop } catch { "$((Get-Service Off).Status)" } }; value = 'Stopped' }
        @{ block = { Set-StandIn -Class Win32_Share @(); Get-CimInstance Win32_Share -Filter 'Type = 0' } }
        @{ block = { Set-StandIn -Class Win32_Share @() -ComputerName NODE2; Get-CimInstance Win32_Share -ErrorAction Ignore }; gap = 'Win32_Share' }
        @{ block = { Set-StandIn -Service Wa @{ DisplayName = 'A b' }; (Get-Service W*).Name; Stop-Service 'A b'; (Get-CimInstance Win32_Service -Filter "Name = 'Wa'").State }; value = 'Winmgmt WinRM Wa Stopped' }
        @{ block = { Set-StandIn -Service Wb $null; Get-Service Wb -ErrorAction Ignore } }
        @{ block = { Set-StandIn -Registry HKLM:\A\B\C $null; Test-Path HKLM:\A\B\C; Get-Item HKLM:\A\B\C -ErrorAction Ignore; Test-Path HKLM:\D\E }; value = 'False False'; gap = 'HKLM:\D\E' }
    ) { Test-Block $block $value $gap }

    It 'is no gap in the result of a remote block' {
        Clear-SimulatedGap
        (Invoke-Command NODE1 { Set-StandIn -Property VirtualMachine.CPUUsage 7; Get-VM }).CPUUsage | Should -Be 7
        Get-SimulatedGap | Should -BeNullOrEmpty
    }

    It 'for the registry gives "<value>" and the gap "<gap>" in <block>' -ForEach @(
        @{ block = { Test-Path hklm:\a\b\, HKLM:\A, HKLM:\A\B\Gone\C }; value = 'True True False' }
        @{ block = { (Get-Item HKLM:\A\B).GetValue('x'); Get-ItemPropertyValue HKLM:\A\B Y; (Get-ItemProperty Registry::HKEY_LOCAL_MACHINE\A\B).X }; value = '3 2 3' }
        @{ block = { (Get-ChildItem HKLM:\A\B | Get-ItemProperty).Z; (Get-ItemProperty HKLM:\A\B\*).PSChildName }; value = '4 C' }
        @{ block = { (Get-ItemProperty HKLM:\A\B).None; Get-ItemProperty HKLM:\A\B None -ErrorAction Ignore } }
        @{ block = { (Get-ItemProperty HKLM:\A\B\C).psobject.Properties.Name -notlike 'PS*' }; value = 'Z' }
        @{ block = { Test-Path HKLM:\A\Other }; value = 'False'; gap = 'HKLM:\A\Other' }
        @{ block = { (Get-ItemProperty HKLM:\A\B).Other }; gap = 'HKLM:\A\B, value Other' }
        @{ block = { (Get-ChildItem HKLM:\A).Name }; value = 'HKEY_LOCAL_MACHINE\A\B'; gap = 'HKLM:\A' }
        @{ block = { Set-ItemProperty HKLM:\A\B X 9; Get-ItemPropertyValue HKLM:\A\B X, Y }; value = '9 2' }
        @{ block = { try { Rename-ItemProperty HKLM:\A\B X W -ErrorAction Stop } catch { 1 } }; value = '1'; gap = 'changing the registry' }
    ) {
        $keys = {
            Set-StandIn -Registry HKLM:\A\B @{ X = 3 } -ComputerName NODE1
            Set-StandIn -Registry HKLM:\A\B @{ X = 1; Y = 2; None = $null }
            Set-StandIn -Registry HKLM:\A\B\C @{ Z = 4 }
            Set-StandIn -Registry HKLM:\A\B\Gone $null
        }
        Test-Block ([scriptblock]::Create("$keys $block")) $value $gap
    }
}

Describe 'Without a stand-in' {
    AfterEach { Clear-SimulatedGap }

    It 'there is "<value>" and the gap "<gap>" in <block>' -ForEach @(
        @{ block = { (Get-WmiObject Win32_ComputerSystem -Property Name, BootupState).Name }; value = 'NODE1'; gap = 'Win32_ComputerSystem.BootupState' }
        @{ block = { $env:OS; $env:PROCESSOR_ARCHITECTURE; (Get-Service vm*).Name }; value = 'Windows_NT AMD64 vmms vmcompute' }
        @{ block = { try { Get-ClusterGroupProperty } catch { 1 } }; value = '1' }
        foreach ($name in 'Get-ClusterlessCauRun', 'Get-ClusterSet', 'Get-ClusteredScheduledTask', 'Get-VMHostPartitionableGpu', 'Get-VMDirectVirtualDisk',
            'Get-VMSwitchExternalPortId', 'Initialize-VMShieldingHelperVHD', 'Get-VMAdaptersConnectedToEnabledIntentSwitch') {
            @{ block = [scriptblock]::Create("try { $name } catch { 1 }"); value = '1'; gap = $name }
        }
        @{ block = { Test-Path C:\VMs\a.vmcx }; value = 'False'; gap = 'the configuration files of VMs' }
        @{ block = { Get-WinEvent System -ErrorAction Ignore }; gap = 'other events of the System log' }
        @{ block = { (Get-StoragePool).Size }; value = '0'; gap = 'MSFT_StoragePool.Size' }
        @{ block = { (Get-Volume -Path (Get-ClusterSharedVolumeState -Node NODE1).VolumeName).FileSystem }; value = 'CSVFS' }
        @{ block = {
                Set-VMFirmware Boot -BootOrder (New-VM Boot -Generation 2 | Add-VMDvdDrive -Passthru)
                "$((Get-VMFirmware Boot).BootOrder.BootType),"
                "$((Set-VMFirmware Boot -FirstBootDevice (Get-VMNetworkAdapter Boot) -Passthru).BootOrder.BootType)"
            }; value = 'Drive, Network Drive'; gap = 'the boot order of a VM' }
        @{ block = {
                $names = 1..1000 | ForEach-Object { (Add-ClusterGroup "It's, $_").Name }
                (New-ClusterGroupSet Long -Group $names).GroupNames.Count
                $null = Add-ClusterGroupToAffinityRule Apart -Groups $names[0..99]
                (Get-ClusterAffinityRule Apart).Groups.Count
                $null = Remove-ClusterGroup $names -Force
            }; value = '1000 100' }
        @{ block = { try { New-ClusterGroupSet More -Group (1..1025) -ErrorAction Stop } catch { 1 } }; value = '1'; gap = 'New-ClusterGroupSet -Group with more than 1024 values' }
        @{ block = { try { Set-VM SQL01 -Notes ('x' * (256KB + 1)) -ErrorAction Stop } catch { 1 } }; value = '1'; gap = 'Set-VM -Notes with more than 256 KiB' }
        @{ block = { try { Set-VM SQL01 -NewVMName ('x' * 64KB) -ErrorAction Stop } catch { 1 } }; value = '1'; gap = 'Set-VM -NewVMName with more than 2048 bytes in a value' }
    ) { Test-Block $block $value $gap }
}
