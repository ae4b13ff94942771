# A side that was forced to start beside the one with quorum.
Describe 'A forced side' {
    BeforeEach {
        $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
        $null = Invoke-Wsfcsim 'fault partition NODE1,NODE2,SPARE NODE3'
        Step-SimulatedTime 1min
        $script:forced = Start-ClusterNode NODE3 -FixQuorum
    }

    It 'answers to the name of its node, and on it' {
        $forced.State | Should -Be Joining
        Step-SimulatedTime 1min
        $forced.State | Should -Be Up
        "$((Get-ClusterNode).State)" | Should -Be 'Up Up Down'
        "$((Get-ClusterNode -Cluster NODE3).State)" | Should -Be 'Down Down Up'
        Invoke-Command -ComputerName NODE3 { "$((Get-ClusterNode).State)" } | Should -Be 'Down Down Up'
    }

    It 'keeps its changes when the sides meet, and the other one does not' {
        Step-SimulatedTime 1min
        $null = Add-ClusterGroup NewHere -Cluster NODE3
        $null = Add-ClusterGroup NewThere
        $null = Set-ClusterQuorum -Cluster NODE3 -FileShareWitness '\\FS9\Forced'
        $null = Invoke-Wsfcsim 'fault partition NODE1,NODE2,SPARE NODE3 mended'
        Step-SimulatedTime 3min
        (Get-ClusterGroup New* -Cluster NODE1).Name | Should -Be NewHere
        ((Get-ClusterQuorum).QuorumResource | Get-ClusterParameter SharePath).Value | Should -Be '\\FS9\Forced'
    }

    It 'is stopped alone' {
        Step-SimulatedTime 1min
        Stop-Cluster -Cluster NODE3 -Force
        { Get-ClusterNode -Cluster NODE3 -ErrorAction Stop } | Should -Throw '*1753*'
        (Get-ClusterNode NODE1).State | Should -Be Up
    }
}
