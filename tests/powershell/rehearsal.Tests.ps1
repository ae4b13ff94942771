Describe 'wsfcsim rehearse' {
    BeforeAll {
        $folder = "$PSScriptRoot/../rehearsal"
        function Invoke-Rehearsal {
            $programs = "$(Split-Path $env:WSFCSIM_LIBRARY):$(Split-Path $env:WSFCSIM_TEST_PWSH)"
            (env "PATH=${programs}:$env:PATH" wsfcsim rehearse $folder/cluster.scn @args 2>&1) -join "`n"
        }
    }

    It 'judges <Script>' -ForEach @(
        @{
            Script = 'careful.ps1'; Code = 0
            Output = 'healthy *ok*full *ok*gave up*last-vote *ok*refused*stays-off *ok*gave up*No finding in 4 runs.'
        }
        @{
            Script = 'trusts-the-drain.ps1'; Code = 1
            Output = 'healthy *ok*full *FINDING*HV1 was restarted while it ran SQL01 (trusts-the-drain.ps1:5)*' +
            'last-vote *FINDING*lost quorum (trusts-the-drain.ps1:5)*stays-off *note*Still waiting after 3 h*'
        }
        @{
            Script = 'ignores-the-others.ps1'; Code = 1
            Output = 'healthy *ok*full *note*left HV1 paused*last-vote *FINDING*lost quorum*stays-off *FINDING*HV1 is Down*'
        }
    ) {
        Invoke-Rehearsal '--' pwsh -NoProfile -File $folder/$Script PROD | Should -BeLike $Output
        $LASTEXITCODE | Should -Be $Code
    }

    It 'prints what the README shows, without a gap' {
        $shown = [regex]::Match((Get-Content -Raw $folder/../../README.md), '(?s)trusts-the-drain.ps1 PROD\n(.+?)\n```').Groups[1].Value
        $shown | Should -BeLike '*FINDING*'
        $output = Invoke-Rehearsal --strict '--' pwsh -NoProfile -File $folder/trusts-the-drain.ps1 PROD
        $output | Should -Not -BeLike '*not modelled*'
        $output | Should -BeLike "$($shown -replace '\n', '*')*"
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
