Describe 'The manual' {
    It 'has a page <_> that works as it is written' -ForEach @(
        'testing/tutorial.md', 'testing/powershell.md', 'testing/powershell-hosts.md', 'testing/rehearsal.md', 'testing/sandbox.md', 'gaps.md',
        'stand-ins.md', 'planning/design.md'
    ) {
        $root = "$PSScriptRoot/../.."
        $programs = "$(Split-Path $env:WSFCSIM_LIBRARY):$(Split-Path $env:WSFCSIM_TEST_PWSH)"
        $output = sh $root/tests/manual/examples.sh $programs $root "$TestDrive/$($_ -replace '\W')" $root/docs/$_
        if ($LASTEXITCODE -eq 77) { Set-ItResult -Skipped -Because "$output" }
        $LASTEXITCODE | Should -Be 0 -Because ($output -join "`n")
    }

    It 'has lines in the README that record no gap' {
        $lines = @(Get-Content $PSScriptRoot/../../README.md) -match '^PS> ' -replace '^PS> '
        $lines | Should -Not -BeNullOrEmpty
        $script = "`$ErrorActionPreference = 'Stop'; Import-Module Wsfcsim; $($lines -join '; ')"
        # What the lines assert must still hold after the cluster has noticed their fault.
        $script += '; Step-SimulatedTime 10min; Assert-Wsfcsim check role SQL01 State Online'
        $output = env -u WSFCSIM_SESSION WSFCSIM_STRICT=1 $env:WSFCSIM_TEST_PWSH -NoProfile -Command $script 2>&1
        $LASTEXITCODE | Should -Be 0 -Because ($output -join "`n")
    }

    It 'has a test for CI that fails without the modules' {
        $tutorial = Get-Content -Raw $PSScriptRoot/../../docs/testing/tutorial.md
        Set-Content $TestDrive/test.ps1 ([regex]::Match($tutorial, '(?s)`test.ps1`:\s+```powershell(.+?)```').Groups[1].Value)
        $output = env PSModulePath= $env:WSFCSIM_TEST_PWSH -NoProfile -File $TestDrive/test.ps1 2>&1
        $LASTEXITCODE | Should -Not -Be 0
        "$output" | Should -BeLike '*FailoverClusters*'
    }
}
