# The facts that were recorded on real clusters (tests/recordings/README.md).
BeforeAll {
    $folder = "$PSScriptRoot/../recordings"
    $facts = & $folder/compare.ps1
    $accepted = Import-Csv $folder/accepted.csv

    function Format-Fact($fact) { "$($fact.Table) line $($fact.Line) ($($fact.Property)) $($fact.Verdict)" }

    function Format-Score($area, $rows) {
        $counts = 'agrees', 'differs', 'empty' | ForEach-Object { @($rows | Where-Object Verdict -eq $_).Count }
        "| $area | $(@($rows).Count) | $($counts -join ' | ') |"
    }
}

Describe 'The recordings of real clusters' {
    It 'agree, except for the accepted differences' {
        $listed = $accepted | ForEach-Object { Format-Fact $_ }
        $facts | Where-Object { $_.Verdict -ne 'agrees' -and (Format-Fact $_) -notin $listed } |
            ForEach-Object { "$(Format-Fact $_): recorded '$($_.Recorded)', found '$($_.Found)'" } |
            Should -BeNullOrEmpty -Because 'a difference that stays needs a row in tests/recordings/accepted.csv'
    }

    It 'still have each accepted difference' {
        $found = $facts | Where-Object Verdict -ne agrees | ForEach-Object { Format-Fact $_ }
        $accepted | ForEach-Object { Format-Fact $_ } | Where-Object { $_ -notin $found } |
            Should -BeNullOrEmpty -Because 'these rows must be deleted from tests/recordings/accepted.csv'
    }

    It 'have a reason for each accepted difference' {
        $accepted | Where-Object { -not $_.reason } | Should -BeNullOrEmpty
    }

    It 'have the score that the manual gives' {
        $page = Get-Content "$PSScriptRoot/../../docs/generated/evidence.md"
        $score = @($facts | Group-Object Area | ForEach-Object { Format-Score $_.Name $_.Group }) + (Format-Score all $facts)
        $score | Where-Object { $_ -cnotin $page } | Should -BeNullOrEmpty -Because 'the table in docs/generated/evidence.md must have these rows'
    }
}
