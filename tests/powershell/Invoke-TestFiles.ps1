# Runs Pester's files one by one. A file fails if it leaves a gap in the record that allowed_gaps.txt does not name for it.
param([Parameter(Mandatory)] [string[]] $TestPaths)

$ErrorActionPreference = 'Stop'
Import-Module Pester -MinimumVersion 5.0 -MaximumVersion 5.99
Import-Module FailoverClusters, Hyper-V, Wsfcsim
$ErrorActionPreference = 'Continue'

function Get-UnexpectedGap([string[]] $Patterns) {
    Wsfcsim\Get-SimulatedGap | ForEach-Object { "$($_.Kind) $($_.Name)" } | Where-Object {
        $gap = $_
        -not ($Patterns | Where-Object { $gap -like $_ })
    }
}

$passedTests = $testProblems = 0
foreach ($testFile in Get-ChildItem $TestPaths -Filter *.Tests.ps1) {
    $testName = $testFile.Name.Split('.')[0]
    $allowedGaps = @(Get-Content $PSScriptRoot/allowed_gaps.txt) -like "${testName}: *" -replace '^\S+ '
    $env:WSFCSIM_ALLOW_GAP = $allowedGaps -join ';' # any other gap fails its test, unless that test clears it
    $testResult = Invoke-Pester $testFile.FullName -PassThru -Output Normal
    $unexpectedGaps = @(Get-UnexpectedGap $allowedGaps)
    $unexpectedGaps | ForEach-Object { "not in allowed_gaps.txt: ${testName}: $_" }
    Wsfcsim\Clear-SimulatedGap
    $passedTests += $testResult.PassedCount
    $testProblems += $testResult.FailedCount + $testResult.FailedBlocksCount + $testResult.FailedContainersCount + $unexpectedGaps.Count
}
"$passedTests tests"
exit [int]($testProblems -gt 0 -or $passedTests -eq 0)
