# What Windows refuses before a cmdlet runs is a gap: an empty argument, and a local command on a node that is down.
BeforeAll {
    $family = 'an empty argument that Windows refuses'

    # Returns the exit code, followed by the output.
    function Invoke-Strict([string] $Script, [string[]] $Options) {
        Set-Content $TestDrive/script.ps1 $Script
        $program = Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim
        $path = "PATH=$(Split-Path $env:WSFCSIM_TEST_PWSH):$env:PATH"
        $output = env $path $program powershell $PSScriptRoot/cluster.scn --strict @Options -- -NoProfile -File $TestDrive/script.ps1 2>&1
        "$LASTEXITCODE $output"
    }
}

Describe 'An empty argument' {
    BeforeEach {
        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        Clear-SimulatedGap
    }

    It 'is a gap for each listed parameter' {
        $rows = Import-Csv (Resolve-Path $PSScriptRoot/../../clients/powershell/data/*/parameters.csv) |
            Where-Object validation | Sort-Object cmdlet, parameter -Unique
        $rows | Should -HaveCount 403
        $missed = foreach ($row in $rows) {
            Clear-SimulatedGap
            # The invalid argument after it keeps the cmdlet from running, and from asking for its mandatory parameters.
            $arguments = [ordered]@{ $row.parameter = $null; OutBuffer = -1 }
            try { & $row.cmdlet @arguments } catch { $null = $_ }
            $name = "${family}: $($row.cmdlet) -$($row.parameter)"
            if ((Get-SimulatedGap $family).Name -ne $name) { $name }
        }
        $missed | Should -BeNullOrEmpty
    }

    It 'is a gap in <_>, which goes on' -ForEach @(
        { Get-ClusterNode -Cluster '' }, { Get-VM -ComputerName $null }, { Get-ClusterGroup @() ; 1 },
        { Get-ClusterGroup SQL01, '' -ErrorAction Ignore }, { Get-ClusterGroup SQL01 | Move-ClusterGroup -Node $null },
        { Get-ClusterGroup -Name (Get-ClusterNode | Where-Object State -eq Joining) },
        { Move-VMStorage SQL01 -VirtualMachinePath C:\ClusterStorage\Volume1\New -Vhds @(); 1 }
    ) {
        & $_ | Should -Not -BeNullOrEmpty
        (Get-SimulatedGap $family).Count | Should -Be 1
    }

    It 'is no gap in <_>' -ForEach @(
        { Set-VMDvdDrive -VMName SQL01 -Path $null -ErrorAction Ignore }, { Set-VM SQL01 -Notes '' }, { Get-VM -CimSession @() },
        { Get-ClusterNode | Get-ClusterGroup | Where-Object GroupType -eq VirtualMachine | Get-VM | Get-VMNetworkAdapter }
    ) {
        $null = & $_
        Get-SimulatedGap $family | Should -BeNullOrEmpty
    }

    It 'does not stop a script whose default is empty before the import' {
        Set-Content $TestDrive/plain.ps1 'param($Computer = $env:COMPUTERNAME) (Get-VM -ComputerName $Computer -ErrorAction Stop).Name'
        env -u COMPUTERNAME $env:WSFCSIM_TEST_PWSH -NoProfile -File $TestDrive/plain.ps1 2>$null | Should -Contain SQL01
        $LASTEXITCODE | Should -Be 0
    }
}

Describe 'A script whose own node is down' {
    BeforeAll {
        $script = @'
function Count { (Get-SimulatedGap 'using the cluster without a local Cluster service' | Measure-Object Count -Sum).Sum + 0 }
$role = Get-ClusterGroup SQL01
$null = Stop-ClusterNode $env:COMPUTERNAME
$null = Get-ClusterNode -Cluster NODE2 | Get-ClusterGroup; $null = Get-VM -ComputerName $null
Count
$null = Get-ClusterNode; $null = Get-Cluster .; $null = $role | Get-ClusterResource
$null = Get-CimInstance -Namespace root/MSCluster MSCluster_Node; $role.Priority = 1000
$null = Start-ClusterNode $env:COMPUTERNAME; Step-SimulatedTime 1min; $null = Get-ClusterNode
Count
'@
    }

    It 'meets a gap with --node, where it names no other node' {
        Invoke-Strict $script '--node', 'NODE1', '--allow-gap', $family | Should -BeLike '1* 0 5 wsfcsim: *script.ps1:6*'
    }

    It 'meets none without --node' {
        Invoke-Strict $script '--allow-gap', $family | Should -BeLike '0* 0 0 wsfcsim: *'
    }
}
