# A Pester test that is meant to fail, for pester_story.sh.
Describe 'maintenance' {
    BeforeEach { Start-SimulatedCluster }

    It 'moves SQL01 to NODE2' {
        Get-ClusterResource | Out-String | Out-Null
        Get-ClusterGroup SQL02 -ErrorAction SilentlyContinue
        (Get-ClusterGroup SQL01).Priority = 3000
        Invoke-Wsfcsim fault memory NODE2 taken=63GiB
        Move-ClusterVirtualMachineRole SQL01 -Node NODE2 -ErrorAction SilentlyContinue
        Assert-Wsfcsim check group SQL01 OwnerNode NODE2
    }
}
