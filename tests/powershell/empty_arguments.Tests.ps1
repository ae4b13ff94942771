# What Windows refuses before a cmdlet runs: an empty argument, and a local command on a node that is down.
BeforeAll {
    $invalid = 'ParameterArgumentValidationError'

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

    It 'is refused for each listed parameter' {
        $rows = Import-Csv (Resolve-Path $PSScriptRoot/../../clients/powershell/data/*/parameters.csv) |
            Where-Object validation -Like NotNull* | Sort-Object cmdlet, parameter -Unique
        $rows | Should -HaveCount 403
        $missed = foreach ($row in $rows) {
            $values = @($null)
            if ($row.validation -eq 'NotNullOrEmpty' -and $row.type -match 'string') { $values += '' }
            if ($row.validation -eq 'NotNullOrEmpty' -and $row.type -match 'string(\[|Collection)') { $values += @(), @(''), @('A', $null) }
            foreach ($value in $values) {
                # The invalid argument after it keeps the cmdlet from running, and from asking for its mandatory parameters.
                $arguments = [ordered]@{ $row.parameter = $value; OutBuffer = -1 }
                $refusal = try { & $row.cmdlet @arguments } catch { $_ }
                if ($refusal.FullyQualifiedErrorId -notlike "$invalid,*" -or $refusal.Exception.ParameterName -ne $row.parameter) {
                    "$($row.cmdlet) -$($row.parameter) $(ConvertTo-Json $value -Compress): $refusal"
                }
            }
        }
        $missed | Should -BeNullOrEmpty
        Clear-SimulatedGap # some of these cmdlets are not modelled
    }

    It 'is refused in <_>, before anything is done' -ForEach @(
        { Get-ClusterGroup -Name $null }, { Get-ClusterNode -Cluster '' }, { Get-VM -ComputerName $null }, { Get-ClusterGroup @() },
        { Remove-ClusterGroup Files, '' -RemoveResources -Force }, { Get-ClusterGroup Files | Move-ClusterGroup -Node $null },
        { Get-ClusterGroup -Name (Get-ClusterNode | Where-Object State -eq Joining) | Stop-ClusterGroup },
        { Add-ClusterNode -Name @() }, { Suspend-ClusterNode NODE1 -Drain -TargetNode $null },
        { Suspend-ClusterNode '' -Drain -Wait }, { $null | Get-ClusterGroup | Stop-ClusterGroup }, { '' | Get-VM | Stop-VM -TurnOff },
        { Invoke-Command NODE2 { Get-ClusterGroup $using:null | Stop-ClusterGroup } }
    ) {
        $ErrorActionPreference = 'Stop'
        $before = Invoke-Wsfcsim Get-ClusterGroup
        $_ | Should -Throw -ErrorId "$invalid,*"
        Invoke-Wsfcsim Get-ClusterGroup | Should -Be $before
    }

    It 'in a pipeline leaves the other items to the cmdlet' {
        ('SQL01', '', $null | Get-VM -ErrorAction SilentlyContinue -ErrorVariable failures).Name | Should -Be SQL01
        $failures.FullyQualifiedErrorId -like "$invalid,*" | Should -HaveCount 2
    }

    It 'that is piped selects no object' {
        $commands = Get-Command -Module FailoverClusters -Verb Get -ParameterName Name | Where-Object { $_.Parameters.ContainsKey('InputObject') }
        $commands.Count | Should -BeGreaterThan 6
        $commands.Where({ try { '' | & $_ -ErrorAction Stop } catch { $false } }).Name | Should -BeNullOrEmpty
    }

    It 'is accepted in <_>' -ForEach @(
        { Set-VM SQL01 -Notes '' }, { Get-VM -CimSession @() },
        { Get-ClusterNode | Get-ClusterGroup | Where-Object GroupType -eq VirtualMachine | Get-VM | Get-VMNetworkAdapter },
        {
            Get-CimInstance -Namespace root/MSCluster MSCluster_Node -Filter "Name = 'NODE3'" |
                Invoke-CimMethod -MethodName Pause -Arguments @{ DrainType = 1; TargetNode = '' }
        }
    ) {
        $ErrorActionPreference = 'Stop'
        $_ | Should -Not -Throw
    }
}

Describe 'A script whose own node is down' {
    BeforeAll {
        $script = @'
function Count { (Get-SimulatedGap 'using the cluster without a local Cluster service' | Measure-Object Count -Sum).Sum + 0 }
$role = Get-ClusterGroup SQL01
$null = Stop-ClusterNode $env:COMPUTERNAME
$null = Get-ClusterNode -Cluster NODE2 | Get-ClusterGroup; $null = Get-VM
Count
$null = Get-ClusterNode; $null = Get-Cluster .; $null = $role | Get-ClusterResource
$null = Get-CimInstance -Namespace root/MSCluster MSCluster_Node; $role.Priority = 1000
$null = Start-ClusterNode $env:COMPUTERNAME; Step-SimulatedTime 1min; $null = Get-ClusterNode
Count
'@
    }

    It 'meets a gap with --node, where it names no other node' {
        Invoke-Strict $script '--node', 'NODE1' | Should -BeLike '1* 0 5 wsfcsim: *script.ps1:6*'
    }

    It 'meets none without --node' {
        Invoke-Strict $script | Should -BeLike '0* 0 0'
    }
}
