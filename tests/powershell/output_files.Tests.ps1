# Test-Cluster follows the rules for output files (docs/output-files.md).
Describe 'The validation report' {
    BeforeAll { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }

    It 'replaces an earlier report' {
        $report = Test-Cluster -ReportName $TestDrive/own 3>$null
        Add-Content $report 'earlier'
        $text = Get-Content -Raw (Test-Cluster -ReportName $TestDrive/own 3>$null)
        $text | Should -Match 'Test Result'
        $text | Should -Not -Match 'earlier'
    }

    It 'does not replace another page' {
        Set-Content $TestDrive/notes.htm '<p>notes</p>'
        { Test-Cluster -ReportName $TestDrive/notes -ErrorAction Stop } | Should -Throw '*is not a validation report*'
        Get-Content $TestDrive/notes.htm | Should -Be '<p>notes</p>'
    }
}
