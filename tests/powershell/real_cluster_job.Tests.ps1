# The job real-cluster of ci.yml.  Its steps that use the package, and its summary, run here as they are written.
# The simulator's library takes the place of Windows.
BeforeAll {
    $root = Join-Path $PSScriptRoot ../..
    $job = (Get-Content -Raw $root/.github/workflows/ci.yml) -replace '(?s)^.*\n  real-cluster:\n(.*?)\n  \w.*$', '$1'
    $scripts = [ordered] @{}
    foreach ($step in [regex]::Matches($job, '(?s)- id: (\S+)\n.*? run: \|?(.*?)(?=\n      - )')) {
        $scripts[$step.Groups[1].Value] = $step.Groups[2].Value.Trim()
    }

    # Returns the lines of the summary.  The steps that are not named have succeeded.
    function Get-Summary([hashtable] $Outcomes = @{}) {
        $steps = [ordered] @{}
        foreach ($id in $scripts.Keys -ne 'summary') { $steps[$id] = @{ outcome = $Outcomes[$id] ?? 'success' } }
        $env:STEPS = ConvertTo-Json $steps
        & ([scriptblock]::Create($scripts['summary']))
        Get-Content $env:GITHUB_STEP_SUMMARY
    }
}

Describe 'The job real-cluster' {
    BeforeEach {
        $folder = New-Item -ItemType Directory (Join-Path $TestDrive (New-Guid))
        Push-Location $folder
        $null = New-Item -ItemType Directory package, results
        $null = New-Item -ItemType SymbolicLink package/wsfcsim -Target (Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim)
        Copy-Item $root/clients/collector/Export-WsfcsimInventory.ps1 package
        $variables = @{
            GITHUB_STEP_SUMMARY = "$folder/summary.md"; STEPS = ''
            WSFCSIM_CLOCK = 'virtual'; WSFCSIM_SCENARIO = "$folder/cluster.scn"; WSFCSIM_STATE = "$folder/state"
        }
        $before = @{}
        foreach ($name in $variables.Keys) {
            $before[$name] = [Environment]::GetEnvironmentVariable($name)
            Set-Item env:$name $variables[$name]
        }
    }

    AfterEach {
        Pop-Location
        foreach ($name in $before.Keys) { Set-Item env:$name $before[$name] }
    }

    It 'runs on one node with vm-migration-codes=<Codes>' -ForEach @(
        @{ Codes = 'invalid-function'; Answer = 'ERROR_INVALID_FUNCTION \(1\): the control code is not supported' }
        @{ Codes = 'accept'; Answer = 'ERROR_CLUSTER_NODE_NOT_FOUND \(5042\), and no migration was possible: no second node' }
    ) {
        (Get-Content $root/tests/real_cluster/one-node.scn) + "switch vm-migration-codes=$Codes" | Set-Content cluster.scn
        $null = Start-SimulatedCluster $env:WSFCSIM_SCENARIO -Clock virtual # for the collector
        $ids = $scripts.Keys | Where-Object { $scripts[$_] -match 'package/' }
        $ids | Should -Be verify, verify-vm, capture, run-capture, collect, import
        foreach ($id in $ids) {
            $scripts[$id] | Should -Not -Match '[;\n]' -Because 'a later command would hide a failure'
            $global:LASTEXITCODE = 0
            $output = & ([scriptblock]::Create($scripts[$id])) *>&1
            $LASTEXITCODE | Should -Be 0 -Because "$id printed $output"
        }
        'results/capture.scn', 'results/import.scn' | Should -FileContentMatch '^vm TestVM on HV1'
        $summary = Get-Summary
        $summary[0] | Should -Match "^\*\*START_MIGRATION returned $Answer"
        $summary | Should -Contain '| collect | success |'
    }

    It 'says which step kept it from trying the control code' {
        (Get-Summary @{ vm = 'failure'; role = 'skipped'; 'verify-vm' = 'skipped' })[0] |
            Should -Be "**START_MIGRATION was not tried: the step 'vm' did not succeed.**"
    }

    It 'says why verify could not try the control code' {
        (Get-Content $root/tests/real_cluster/one-node.scn) + 'Stop-ClusterGroup TestVM | Out-Null' | Set-Content cluster.scn
        $null = & ([scriptblock]::Create($scripts['verify-vm'])) *>&1
        (Get-Summary @{ 'verify-vm' = 'failure' })[0] | Should -Match 'was not tried: the test VM TestVM is Offline'
    }
}
