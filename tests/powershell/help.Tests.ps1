# Get-Help for the commands of the module Wsfcsim. The text is in clients/powershell/Wsfcsim/help.txt.
BeforeDiscovery {
    $commands = (Get-Module Wsfcsim).ExportedCommands.Values | Where-Object CommandType -NE Alias |
        ForEach-Object { @{ Name = $_.Name; Category = "$($_.CommandType)" } }
}

BeforeAll {
    # The parameter names of each parameter set, with ! after a mandatory one and @ after a positional one.
    function Format-ParameterSet([string[]]$Words) { ($Words | Sort-Object) -join ' ' }
    Push-Location $TestDrive
}

AfterAll {
    Pop-Location
    $null = Start-SimulatedCluster
    Clear-SimulatedGap
}

Describe 'The help of <Name>' -ForEach $commands {
    AfterEach { Remove-StandIn }

    It 'has a description, the parameters, and examples that run on the default cluster' {
        $help = Get-Help "Wsfcsim\$Name" -Category $Category -Full
        "$($help.description.Text)" | Should -Not -BeNullOrEmpty -Because 'help.txt must describe the command'
        @($help.examples.example.code) -match "\b$Name\b" | Should -Not -BeNullOrEmpty -Because 'it needs an example'

        # PowerShell knows the syntax of a function. That of a cmdlet is written in the help file.
        if ($Category -eq 'Cmdlet') {
            [string[]]$written = foreach ($set in $help.syntax.syntaxItem) {
                Format-ParameterSet @(foreach ($one in $set.parameter) {
                        $one.name + ($one.required -eq 'true' ? '!' : '') + ($one.position -ne 'named' ? '@' : '')
                    })
            }
            [string[]]$actual = foreach ($set in (Get-Command "Wsfcsim\$Name").ParameterSets) {
                Format-ParameterSet @(foreach ($one in $set.Parameters) {
                        if ($one.Name -in [System.Management.Automation.Cmdlet]::CommonParameters) { continue }
                        $one.Name + ($one.IsMandatory ? '!' : '') + ($one.Position -ge 0 ? '@' : '')
                    })
            }
            ($written | Sort-Object -Unique) -join '; ' | Should -Be (($actual | Sort-Object -Unique) -join '; ')
        }
        if ($Name -match 'Simulated|Wsfcsim|StandIn') {
            ($help.parameters.parameter | Where-Object { $_ -and -not $_.description }).name |
                Should -BeNullOrEmpty -Because "the module's own cmdlets describe each parameter"
        }

        # An example must not reach PowerShell's own Restart-Computer, or a program of this computer.
        if ($Category -eq 'Function') { (Get-Command $Name).Source | Should -Be Wsfcsim }
        $ErrorActionPreference = 'Stop'
        foreach ($code in $help.examples.example.code) {
            $null = Start-SimulatedCluster -Clock virtual
            $output = & ([scriptblock]::Create($code)) 2>&1 3>&1
            $output.Where({ $_ -is [System.Management.Automation.ErrorRecord] }) | Should -BeNullOrEmpty -Because $code
        }
    }
}

Describe 'A module of Windows that exports cmdlets of Wsfcsim again, such as Storage,' {
    It 'has their help too' {
        [string]$folder = Split-Path (Get-Module Wsfcsim).ModuleBase
        [string[]]$modules = (Select-String windows_module.ps1 $folder/*/*.psm1 -List).Filename -replace '\.psm1$'
        $modules | Should -Contain Storage
        # In another process, because these imports would change the module of each cmdlet for later tests.
        $lacking = & ($env:WSFCSIM_TEST_PWSH ?? 'pwsh') -NoProfile -NonInteractive -Command "
            (Import-Module $($modules -join ', ') -PassThru).ExportedCmdlets.Keys |
                Where-Object { -not (Get-Help `$_).examples.example.code }
            'checked'"
        $lacking | Should -Be checked
    }
}
