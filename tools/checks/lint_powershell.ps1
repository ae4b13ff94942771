# Runs PSScriptAnalyzer for tools/lint_powershell, from the root of the checkout.
$ErrorActionPreference = 'Stop'
if (-not (Get-Module -ListAvailable PSScriptAnalyzer)) {
    'PSScriptAnalyzer is not installed (Install-Module PSScriptAnalyzer)'
    exit 77
}

$excluded = @(
    'PSAvoidOverwritingBuiltInCmdlets' # the modules replace Restart-Computer and others on purpose
    'PSAvoidUsingComputerNameHardcoded' # the names are those of simulated hosts
    'PSReviewUnusedParameter' # the replacements accept all parameters of the originals
    'PSUseSingularNouns' # matters for exported commands, and Windows has named those
)
$excludedInTests = @(
    'PSUseDeclaredVarsMoreThanAssignments' # does not see that It blocks use the variables of BeforeAll
    # The tests imitate administrators' scripts, including these habits.
    'PSAvoidGlobalVars'
    'PSAvoidUsingWMICmdlet'
    'PSAvoidUsingWriteHost'
    'PSUseShouldProcessForStateChangingFunctions'
    'PSUseUsingScopeModifierInNewRunspaces'
)

$files = Get-ChildItem clients, docs, tests, tools -Recurse -Include *.ps1, *.psm1, *.psd1 |
    Where-Object FullName -NotMatch '/clients/web/node_modules/|/tests/vectors/release-'
$findings = foreach ($file in $files) {
    $rules = $file.FullName.StartsWith((Join-Path $PWD tests)) ? $excluded + $excludedInTests : $excluded
    Invoke-ScriptAnalyzer -Path $file.FullName -ExcludeRule $rules -Severity Warning, Error, ParseError
}
$findings | ForEach-Object { "$($_.ScriptPath):$($_.Line): $($_.RuleName): $($_.Message)" }
"$($files.Count) files"
exit ($findings ? 1 : 0)
