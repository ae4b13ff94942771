# The kinds of pipeline input that Get-VM accepts.
BeforeAll { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }

Describe 'Get-VM' {
    It 'finds a VM by a piped <Kind>' -ForEach @(
        @{ Kind = 'GUID'; Source = { (Get-VM SQL01).Id } }
        @{ Kind = 'object with an Id'; Source = { Get-VM SQL01 | Select-Object Id } }
        @{ Kind = 'name'; Source = { 'SQL01' } }
        @{ Kind = 'VM'; Source = { Get-VM SQL01 } }
        @{ Kind = 'group'; Source = { Get-ClusterGroup SQL01 } }
    ) {
        (& $Source | Get-VM -ErrorAction Stop).Name | Should -Be SQL01
    }

    It 'reports an unknown GUID and continues' {
        $found = [guid]::Empty, (Get-VM SQL01).Id | Get-VM -ErrorAction SilentlyContinue -ErrorVariable failures
        $found.Name | Should -Be SQL01
        "$failures" | Should -BeLike '*unable to find a virtual machine*'
    }
}
