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
