Describe 'wsfcsim rehearse' {
    BeforeAll {
        $folder = "$PSScriptRoot/../rehearsal"
        $path = "PATH=$(Split-Path $env:WSFCSIM_LIBRARY):$(Split-Path $env:WSFCSIM_TEST_PWSH):$env:PATH"
        function Invoke-OnBuiltIn { (sh $folder/as_a_user.sh @args) -join "`n" }
        function Invoke-Rehearsal { Invoke-OnBuiltIn $folder/cluster.scn @args }
    }

    It 'finds the mistakes that are planted in a careful script' {
        (env $path sh $folder/mistakes.sh $TestDrive/planted 2>&1) -join "`n" | Should -Match '^[1-9]\d* trials, 0 failed$'
    }

    It 'judges <Script>' -ForEach @(
        @{
            Script = 'careful.ps1'; Code = 0
            Output = 'healthy *ok*full *ok*gave up*stuck *ok*gave up*last-vote *ok*refused*stays-off *ok*gave up*slow *skipped*No finding in 5 runs. 1 run was skipped.'
        }
        @{
            Script = 'trusts-the-drain.ps1'; Code = 1
            Output = 'healthy *ok*full *FINDING*HV1 was restarted while it ran SQL01 (trusts-the-drain.ps1:5)*' +
            'last-vote *FINDING*lost quorum (trusts-the-drain.ps1:5)*stays-off *note*Still waiting after 3 h*'
        }
        @{
            Script = 'ignores-the-others.ps1'; Code = 1
            Output = 'healthy *ok*full *note*left HV1 paused*last-vote *FINDING*lost quorum*stays-off *FINDING*HV2 was restarted while HV1 was down*'
        }
    ) {
        Invoke-Rehearsal --management-computer '--' pwsh -NoProfile -File $folder/$Script PROD | Should -BeLike "*$Output"
        $LASTEXITCODE | Should -Be $Code
    }

    It 'prints what the README shows, without a gap' {
        $readme = Get-Content -Raw $folder/../../README.md
        $readme | Should -BeLike "*`$ cat tests/rehearsal/Restart.ps1`n$(Get-Content -Raw $folder/Restart.ps1)`$ *"
        $shown = [regex]::Match($readme, '(?s)-File tests/rehearsal/Restart.ps1\n(.+?)\n```').Groups[1].Value
        $shown | Should -BeLike '*FINDING*'
        $output = Invoke-OnBuiltIn --strict '--' pwsh -NoProfile -File $folder/Restart.ps1
        $output | Should -Not -BeLike '*not modelled*'
        $output | Should -BeLike "*$($shown -replace '\n(\.\.\.\n)?', '*')*"
    }

    It 'gives the modules to every pwsh before its first line' {
        Set-Content $TestDrive/look.ps1 @'
$look = { (Get-Command Restart-Computer, Stop-Computer).Source -join ' ' }
"own: $(& $look)"
"nested: $(pwsh -NoProfile -Command "$look")"
'@
        $expected = "*own: Wsfcsim Wsfcsim`nnested: Wsfcsim Wsfcsim*"
        Invoke-Rehearsal '--' $env:WSFCSIM_TEST_PWSH -NoProfile -File $TestDrive/look.ps1 | Should -BeLike $expected
        Invoke-Rehearsal '--' $TestDrive/look.ps1 | Should -BeLike $expected
    }

    It 'ends a script that insists on an answer' {
        Invoke-Rehearsal '--' pwsh -NoProfile -Command 'do { $answer = Read-Host Continue } until ($answer -eq "y")' |
            Should -BeLike '*asks a question*'
        $LASTEXITCODE | Should -Be 2
    }
}
