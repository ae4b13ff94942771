# For the Pester tests that rehearse a script of their own.

# The other arguments are options of the rehearsal.
function Invoke-Script([string] $Text) {
    Set-Content $TestDrive/s.ps1 $Text
    (sh $PSScriptRoot/as_a_user.sh --time-limit 5min @args '--' pwsh -NoProfile -File $TestDrive/s.ps1) -join "`n"
}
