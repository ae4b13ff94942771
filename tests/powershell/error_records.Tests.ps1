# Error IDs, categories and exception types, beyond those that tests/recordings has.
BeforeAll {
    function Get-Failure([scriptblock]$block) {
        $ErrorActionPreference = 'Stop'
        try { $null = & $block } catch { $_ }
    }
}

Describe 'An error record' -ForEach @(
    @{ Run = { Start-ClusterResource absent }; Code = 5007; Category = 'ObjectNotFound'; Type = 'ClusterCmdletException'
        Id = 'ClusterObjectNotFound,Microsoft.FailoverClusters.PowerShell.StartClusterResourceCommand' }
    @{ Run = { Get-ClusterSharedVolume absent }; Code = 5945; Category = 'ObjectNotFound'; Type = 'ClusterCmdletException'
        Id = 'ClusterObjectNotFound,Microsoft.FailoverClusters.PowerShell.GetClusterSharedVolumeCommand' }
    @{ Run = { Get-Cluster absent }; Code = 1722; Category = 'ConnectionError'; Type = 'ClusterCmdletException'
        Id = 'ClusterRpcConnection,Microsoft.FailoverClusters.PowerShell.GetClusterCommand' }
    @{ Run = { Stop-VM absent }; Code = 0; Category = 'ObjectNotFound'; Type = 'VirtualizationException'
        Id = 'ObjectNotFound,Microsoft.HyperV.PowerShell.Commands.StopVM' }
    @{ Run = { Set-VMProcessor SQL01 -Count 7 }; Code = 5023; Category = 'InvalidOperation'; Type = 'VirtualizationException'
        Id = 'InvalidState,Microsoft.HyperV.PowerShell.Commands.SetVMProcessor' }
    @{ Run = { Resize-VHD C:\absent.vhdx -SizeBytes 1GB }; Code = 0; Category = 'ObjectNotFound'; Type = 'VirtualizationException'
        Id = 'ObjectNotFound,Microsoft.Vhd.PowerShell.Cmdlets.ResizeVhd' }
) {
    It 'of <Run> is that of Windows' {
        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        $failure = Get-Failure $Run
        $failure.FullyQualifiedErrorId, "$($failure.CategoryInfo.Category)", $failure.Exception.GetType().Name, $failure.Exception.ErrorCode |
            Should -Be $Id, $Category, $Type, $Code
    }
}

Describe 'The name of a VM in place of its resource' {
    BeforeAll {
        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        (Get-ClusterResource 'Virtual Machine WEB01').Name = 'SCVMM WEB01'
    }

    It 'gets a hint from <Run>' -ForEach @(
        @{ Run = { Get-ClusterResource SQL01 }; Meant = 'Virtual Machine SQL01' }
        @{ Run = { Get-ClusterResource web01 }; Meant = 'SCVMM WEB01' }
        @{ Run = { Stop-ClusterResource SQL01 }; Meant = 'Virtual Machine SQL01' }
        @{ Run = { Get-ClusterOwnerNode -Resource SQL01 }; Meant = 'Virtual Machine SQL01' }
        @{ Run = { Get-ClusterResourceDependency SQL01 }; Meant = 'Virtual Machine SQL01' }
        @{ Run = { Add-ClusterResourceDependency Share SQL01 }; Meant = 'Virtual Machine SQL01' }
        @{ Run = { Set-ClusterResourceDependency Share '[Disk] and [SQL01]' }; Meant = 'Virtual Machine SQL01' }
    ) {
        (Get-Failure $Run).Exception.Message | Should -BeLike "*; did you mean '$Meant'[?] (ERROR_RESOURCE_NOT_FOUND, 5007)"
    }

    It 'gives no hint for <_>, and runs no part of it' -ForEach 'Files', 'SQL`*', "x'; Stop-VM SQL01 -TurnOff; '", "x`nStop-VM SQL01 -TurnOff" {
        $name = $_
        (Get-Failure { Get-ClusterResource $name }).Exception.Message | Should -BeLike '*no resource has this name (ERROR_*'
        (Get-VM SQL01 -ComputerName NODE1).State | Should -Be Running
    }
}

Describe 'An error of a remote script block' {
    It 'keeps its ID' {
        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        Invoke-Command NODE2 { Stop-VM absent } -ErrorVariable failures -ErrorAction SilentlyContinue
        $failures[0].FullyQualifiedErrorId | Should -Be 'ObjectNotFound,Microsoft.HyperV.PowerShell.Commands.StopVM'
    }
}

Describe 'The scenario language' {
    It 'answers with the same table' {
        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        $answer = [Wsfcsim.Library]::Run('Start-ClusterGroup absent')
        $id = $answer.Errors[0].GetType().GetProperty('Id', [Reflection.BindingFlags]'NonPublic, Instance')
        $id.GetValue($answer.Errors[0]) | Should -Be ClusterObjectNotFound
    }
}
