# Causes of failed migrations, and states that follow from storage.
Describe 'Migrations and volumes' {
    BeforeEach {
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
    }

    It 'names the cause of a failed quick migration' {
        New-VMSwitch Guests -NetAdapterName LAN | Connect-VMNetworkAdapter -VMName SQL01
        { Move-ClusterVirtualMachineRole SQL01 -Node NODE3 -MigrationType Quick -ErrorAction Stop } |
            Should -Throw '*failed to start on node NODE3*virtual switch*'
    }

    It 'names the cause of a failed migration in the error and in both logs' {
        $null = Invoke-Wsfcsim 'fault memory NODE3 taken=63GiB'
        { Move-ClusterVirtualMachineRole SQL01 -Node NODE3 -ErrorAction Stop } | Should -Throw '*memory (0x8007000E)*'
        foreach ($log in 'System', 'Microsoft-Windows-Hyper-V-High-Availability-Admin') {
            $failure = Get-WinEvent -ComputerName NODE1 -FilterHashtable @{ LogName = $log; Id = 21502 }
            $failure.LogName | Should -Be $log
            $failure.ProviderName | Should -Be 'Microsoft-Windows-Hyper-V-High-Availability'
            $failure.Message | Should -Match '0x8007000E'
        }
    }

    It 'says why a ReFS volume is redirected' {
        $null = Invoke-Wsfcsim 'disk 8 size=100GiB filesystem=ReFS'
        $disk = Get-ClusterAvailableDisk | Where-Object Number -EQ 8 | Add-ClusterDisk
        Step-SimulatedTime 1min
        $volume = Add-ClusterSharedVolume $disk.Name
        $state = $volume | Get-ClusterSharedVolumeState -Node NODE2
        "$($state.StateInfo) $($state.FileSystemRedirectedIOReason)" | Should -Be 'FileSystemRedirected FileSystemReFs'
        $null = Suspend-ClusterResource $disk.Name -RedirectedAccess -Force
        [int]($volume | Get-ClusterSharedVolumeState -Node NODE2).FileSystemRedirectedIOReason | Should -Be 1
    }
}
