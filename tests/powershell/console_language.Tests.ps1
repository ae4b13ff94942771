# PowerShell is the oracle for the console's language. console.Tests.ps1 does the same with a cluster.
BeforeDiscovery {
    # A package's build has no test programs, and the modules play no part here.
    $script:isBuilt = Test-Path (Join-Path (Split-Path $env:WSFCSIM_LIBRARY) tests/language_lines)
}

Describe 'The language of the console' -Skip:(-not $script:isBuilt) {
    BeforeAll {
        $script:oracle = "$PSScriptRoot/../console/language_oracle.ps1"
        $script:program = Join-Path (Split-Path $env:WSFCSIM_LIBRARY) tests/language_lines
    }

    It 'agrees with PowerShell about the written lines' {
        $lines = (Get-Content "$PSScriptRoot/../console/language_lines.txt") -match '^[^#]'
        $lines.Count | Should -BeGreaterOrEqual 150
        $differences = & $script:oracle -Program $script:program -Lines $lines
        if ($differences) { throw ($differences -join "`n") }
    }

    It 'agrees with PowerShell about generated expressions' {
        # All of these seeds are known to pass, so a failure comes from a change. The script takes any other seed.
        $seed = [long]$env:WSFCSIM_SAMPLE % 64
        Write-Host "      expressions of seed $seed"
        $differences = & $script:oracle -Program $script:program -Expressions 200 -Seed $seed
        if ($differences) { throw "WSFCSIM_SAMPLE=$seed`n$($differences -join "`n")" }
    }

    It 'agrees with PowerShell about each written or generated pattern that it does not refuse' {
        # The seed is fixed, because a few patterns meet faults of .NET's optimiser. The script takes any other seed.
        $written = (Get-Content "$PSScriptRoot/../console/patterns.txt") -match '^[^#]'
        $results = & "$PSScriptRoot/../console/pattern_oracle.ps1" -Program $script:program -Patterns $written -Generated 200
        $wrong = $results.Where({ $_.Verdict -eq 'differs' })
        if ($wrong) { throw ($wrong.ForEach({ "$($_.Pattern) $($_.Verdict): $($_.Detail)" }) -join "`n") }
        $results[0..($written.Count - 1)].Where({ $_.Verdict -eq 'refused' }).Pattern | Should -Be '[[:digit:]]+', 'a++', 'a{,2}', '(?<n>.)(.)\1'
        $results.Where({ $_.Verdict -eq 'agrees' }).Count | Should -BeGreaterThan ($written.Count + 100)
    }
}
