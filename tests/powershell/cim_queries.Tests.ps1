# The less common forms of CIM queries, and the status of those that fail.
BeforeAll { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }

Describe 'Get-CimInstance' {
    It 'takes -Property <_>' -ForEach '*', 'Name, State' {
        (Get-CimInstance -Namespace root/MSCluster MSCluster_Node -Property $_).State | Should -Be 0, 0, 0
    }

    It 'takes a CIM_DATETIME' {
        $filter = "InstallDate > '20000101000000.000000-480' OR Name = 'NODE2'"
        (Get-CimInstance -Namespace root/MSCluster MSCluster_Node -Filter $filter).Name | Should -Be NODE2
    }

    It 'knows which resources are shared volumes' {
        (Get-CimInstance -Namespace root/MSCluster MSCluster_Resource -Filter 'IsClusterSharedVolume = TRUE').Name |
            Should -Be 'Cluster Disk 1'
    }

    It 'fails with <Name>' -ForEach @(
        @{ Code = 3; Name = 'InvalidNamespace'; Space = 'None'; Query = 'SELECT * FROM None' }
        @{ Code = 5; Name = 'InvalidClass'; Space = 'MSCluster'; Query = 'SELECT * FROM None' }
        @{ Code = 7; Name = 'NotSupported'; Space = 'MSCluster'
            Query = "ASSOCIATORS OF {MSCluster_Node.Name='NODE1'} WHERE ClassDefsOnly" }
        @{ Code = 15; Name = 'InvalidQuery'; Space = 'MSCluster'
            Query = "SELECT * FROM MSCluster_Node WHERE InstallDate > '20001301000000.000000+000'" }
    ) {
        $caught = try { Get-CimInstance -Namespace root/$Space -Query $Query -ErrorAction Stop }
        catch [Microsoft.Management.Infrastructure.CimException] { $_.Exception }
        $caught.StatusCode, "$($caught.NativeErrorCode)" | Should -Be $Code, $Name
    }
}
