Describe 'The manual' {
    It 'has a tutorial for CI that works as it is written' {
        $root = "$PSScriptRoot/../.."
        $programs = "$(Split-Path $env:WSFCSIM_LIBRARY):$(Split-Path $env:WSFCSIM_TEST_PWSH)"
        $output = sh $root/tests/manual/examples.sh $programs $root $TestDrive/ci $root/docs/tutorials/ci.md
        $LASTEXITCODE | Should -Be 0 -Because ($output -join "`n")
    }
}
