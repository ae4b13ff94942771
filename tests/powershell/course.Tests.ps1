# The solutions of the labs are written for the simulator's own console. Trainees also type them into PowerShell.
BeforeDiscovery {
    $labs = Get-Content "$PSScriptRoot/../../scenarios/labs/course.txt"
}

BeforeAll {
    $clockBefore = $env:WSFCSIM_CLOCK
    $env:WSFCSIM_CLOCK = 'virtual'
    $WarningPreference = 'SilentlyContinue'
    $PSDefaultParameterValues = @{ 'Update-VMVersion:Force' = $true } # a trainee answers its question with Yes
    Push-Location $TestDrive # Get-ClusterLog writes into the current folder

    # Returns the message of the error, if the line has one. The simulator's own commands are in lower case.
    function Invoke-Line([string]$Line) {
        $ErrorActionPreference = 'Stop'
        try {
            $null = $Line -cmatch '^[a-z]' ? (Invoke-Wsfcsim $Line) : (& ([scriptblock]::Create($Line)) | Out-String)
        } catch {
            "$Line => $_"
        }
    }
}

AfterAll {
    Pop-Location
    $env:WSFCSIM_CLOCK = $clockBefore
}

Describe 'The solution in PowerShell' {
    It 'solves <_>, and is refused only where the lab expects it' -ForEach $labs {
        $afterTask = ((Get-Content -Raw "$PSScriptRoot/../../scenarios/labs/$_.scn") -split '(?m)^task ')[-1]
        $refusals = [regex]::Matches($afterTask, '(?m)^\w+-\w+ : ').Count
        Clear-SimulatedGap
        $null = Start-SimulatedLab $_
        $solution = (((Invoke-Wsfcsim solution) -join "`n") -split "`n`n")[0] -split "`n"

        $errors = @($solution | ForEach-Object { Invoke-Line $_ })

        $errors | Should -HaveCount $refusals
        $errors -match 'Win32 error \d' | Should -BeNullOrEmpty
        (Test-SimulatedLab | Where-Object Met -EQ $false).Check | Should -BeNullOrEmpty
        Get-SimulatedGap | Should -BeNullOrEmpty
    }
}
