# A user's function, module or mock wins over every command and alias of the modules of replaceable_module.ps1.
BeforeDiscovery {
    $modules = foreach ($body in Select-String replaceable_module $PSScriptRoot/../../clients/powershell/*/*.psm1 -List) {
        $manifest = Import-PowerShellDataFile ($body.Path -replace 'psm1$', 'psd1')
        @{ module = $body.Filename -replace '.psm1$'; commands = $manifest.FunctionsToExport + $manifest.AliasesToExport }
    }
}

BeforeAll {
    # Runs code in a runspace that has imported none of the modules. The user's commands return "my NAME".
    function InNewRunspace([string]$Code) {
        $start = {
            param($module, $commands, $folder)
            $ErrorActionPreference = 'Stop'
            Import-Module Wsfcsim
            $stubs = [scriptblock]::Create($commands.ForEach({ "function $_ { 'my $_' }" }) -join "`n")
            $calls = [scriptblock]::Create($commands -join "`n")
        }
        $shell = [powershell]::Create()
        $before = $env:PSModulePath
        try { $shell.AddScript("$start; $Code").AddParameters(@($module, $commands, "$TestDrive")).Invoke() }
        finally {
            $env:PSModulePath = $before
            $shell.Dispose()
        }
    }
}

Describe '<module>' -ForEach $modules {
    BeforeAll {
        $mine = $commands.ForEach({ "my $_" })
        $text = $commands.ForEach({ "function $_ { 'my $_' }" }) -join "`n"
        $null = New-Item "$TestDrive/same/$module/$module.psm1", "$TestDrive/other/Mine/Mine.psm1" -Force -Value $text
        $null = New-Item "$TestDrive/versions/$module/1.0/$module.psm1" -Force -Value $text
        New-ModuleManifest "$TestDrive/versions/$module/1.0/$module.psd1" -RootModule "$module.psm1" -ModuleVersion 1.0 -FunctionsToExport $commands
        $text = $commands.ForEach({ "function $($_)2 { 'my $_' }; Set-Alias $_ $($_)2" }) -join "`n"
        $null = New-Item "$TestDrive/aliases/Mine/Mine.psm1" -Force -Value $text
        New-ModuleManifest "$TestDrive/aliases/Mine/Mine.psd1" -RootModule Mine.psm1 -FunctionsToExport * -AliasesToExport $commands
        Set-Content "$TestDrive/requires.ps1" "#Requires -Modules $module"
        Set-Content "$TestDrive/using.ps1" "using module $module"
        New-ModuleManifest "$TestDrive/Requires.psd1" -RequiredModules $module
    }

    It 'gives way to commands in <_>' -ForEach @(
        { . $stubs; Import-Module $module; & $calls }
        { Import-Module $module; . $stubs; & $calls }
        { Import-Module $module; . $stubs; Import-Module $module; & $calls }
        { Import-Module $module; . $stubs; Import-Module $module -Force; & $calls }
        { & { . $stubs; Import-Module $module; & $calls } }
        { & { . $stubs; & $folder/requires.ps1; & $calls } }
        { $null = Get-Command $commands; & { . $stubs; & $calls } }
        { Import-Module $module; & { . $stubs; $commands.ForEach({ & (Get-Command $_) }) } }
        { $user = New-Module { Import-Module $args[0] } -ArgumentList $module -Function None; . $stubs; & $user $calls }
        { $commands.ForEach({ Set-StandIn -Command $_ ([scriptblock]::Create("'my $_'")) }); Import-Module $module; & $calls }
        { Import-Module $folder/other/Mine; Import-Module $module; & $calls }
        { Import-Module $module; Import-Module $folder/other/Mine; & $calls }
        { Import-Module $folder/aliases/Mine; Import-Module $module; & $calls }
        { $env:PSModulePath += ":$folder/other"; & $calls }
        { $env:PSModulePath += ":$folder/aliases"; & $calls }
    ) {
        InNewRunspace $_ | Should -Be $mine
    }

    It 'has its commands back after <_>' -ForEach @(
        { Import-Module $module; & { . $stubs; $null = Get-Command $commands } }
        { . $stubs; Import-Module $module; $commands.ForEach({ Remove-Item Function:$_ }) }
        { Import-Module $module; New-Module $module { } | Import-Module; $null = Get-Module }
    ) {
        InNewRunspace "$_; (Get-Command `$commands).ModuleName" | Should -Be (@($module) * $commands.Count)
    }

    It 'leaves only the module of the same name after <_>' -ForEach @(
        { $env:PSModulePath = "$folder/same:$env:PSModulePath" }
        { $env:PSModulePath = "$folder/same:$env:PSModulePath"; Import-Module $module }
        { $env:PSModulePath += ":$folder/same" }
        { $env:PSModulePath += ":$folder/same"; Import-Module $module }
        { $env:PSModulePath += ":$folder/same"; & $folder/requires.ps1 }
        { $env:PSModulePath += ":$folder/same"; & $folder/using.ps1 }
        { $env:PSModulePath += ":$folder/same"; Import-Module $folder/Requires.psd1 }
        { $env:PSModulePath += ":$folder/versions"; Import-Module $module -RequiredVersion 1.0 }
        { $env:PSModulePath += ":$folder/versions"; Import-Module -FullyQualifiedName @{ ModuleName = $module; ModuleVersion = '1.0' } }
        { Import-Module $module; $env:PSModulePath += ":$folder/same"; Import-Module $module }
        { Import-Module $module; Import-Module $folder/same/$module }
        { Import-Module $folder/same/$module; Import-Module $module }
        { Import-Module $module; New-Module $module $stubs | Import-Module }
    ) {
        InNewRunspace "$_; & `$calls; @(Get-Module $module -All).Count; & `$calls" | Should -Be ($mine + 1 + $mine)
    }

    It 'applies the parameters of Import-Module to the module of the same name' {
        InNewRunspace { $env:PSModulePath += ":$folder/same"; (Import-Module $module -PassThru).ModuleBase } |
            Should -Be "$TestDrive/same/$module"
    }

    It 'lets InModuleScope enter the module of the same name' {
        Import-Module $module
        $users = Import-Module $TestDrive/same/$module -PassThru -DisableNameChecking
        try { InModuleScope $module ([scriptblock]::Create($commands -join "`n")) | Should -Be $mine }
        finally { Remove-Module $users }
    }

    Context 'with functions in BeforeAll' {
        BeforeAll {
            Import-Module $module
            foreach ($command in $commands) { . ([scriptblock]::Create("function $command(`$Own) { 'my $command' }")) }
        }

        It 'calls and mocks <_>' -ForEach $commands {
            & $_ | Should -Be "my $_"
            Mock $_ { 'mocked' } -ParameterFilter { $Own -eq 1 }
            & $_ -Own 1 | Should -Be mocked
        }
    }

    Context 'with a mock for each command' {
        BeforeAll { foreach ($command in $commands) { Mock $command ([scriptblock]::Create("'my $command'")) } }

        It 'passes all parameters of <_> to its own mock' -ForEach $commands {
            $common = @([Management.Automation.Cmdlet]::CommonParameters) + 'WhatIf', 'Confirm'
            $samples = @{ SwitchParameter = $true; Hashtable = @{} }
            $given = @{}
            foreach ($parameter in (Get-Command $_).Parameters.Values.Where({ $_.Name -notin $common })) {
                $given[$parameter.Name] = $parameter.Name -eq 'UpdateType' ? 'Driver' : $samples[$parameter.ParameterType.Name] ?? 1
            }
            & $_ @given | Should -Be "my $_"
            Should -Invoke $_ -Exactly 1 -ParameterFilter { -not $given.Keys.Where({ $null -eq $PesterBoundParameters[$_] }) }
        }
    }
}

Describe 'A mock' {
    AfterEach { Clear-SimulatedGap }

    BeforeEach {
        $null = Start-SimulatedCluster $PSScriptRoot/../../scenarios/updating/three-nodes.inc -Clock virtual
        Clear-SimulatedGap
    }
    AfterAll { $null = Start-SimulatedCluster -Clock slept }

    It 'can filter <call>, which is otherwise the gap <gap>' -ForEach @(
        @{ call = { Invoke-WUJob -ComputerName NODE2 -Script { x } -RunNow -Confirm:$false }; filter = { $ComputerName -eq 'NODE2' -and $RunNow }; gap = 'Invoke-WUJob' }
        @{ call = { Get-WUHistory -Last 3 }; filter = { $Last -eq 3 }; gap = 'Get-WUHistory' }
        @{ call = { Uninstall-WindowsUpdate -HotFixID KB1 }; filter = { $KBArticleID -eq 'KB1' }; gap = 'Uninstall-WindowsUpdate' }
        @{ call = { UnHide-WindowsUpdate -KBArticleID KB1 -IsHidden }; filter = { $IsHidden }; gap = 'Show-WindowsUpdate' }
        @{ call = { Install-WindowsUpdate -ScheduleReboot 03:00 }; filter = { $ScheduleReboot.Hour -eq 3 }; gap = 'Get-WindowsUpdate -ScheduleReboot' }
        @{ call = { Get-WURebootStatus -CancelReboot }; filter = { $CancelReboot }; gap = 'Get-WURebootStatus -CancelReboot' }
        @{ call = { New-ScheduledTaskSettingsSet -RunOnlyIfIdle }; filter = { $RunOnlyIfIdle }; gap = 'New-ScheduledTaskSettingsSet -RunOnlyIfIdle' }
        @{ call = { New-ScheduledTaskAction a b -AsJob }; filter = { $PesterBoundParameters.Argument -eq 'b' }; gap = 'New-ScheduledTaskAction -AsJob' }
        @{ call = { Unregister-ScheduledTask a -Session NODE2 -PassThru }; filter = { $CimSession -eq 'NODE2' }; gap = 'Unregister-ScheduledTask -PassThru' }
        @{ call = { New-EventLog a b -MRF c }; filter = { $MessageResourceFile -eq 'c' }; gap = 'New-EventLog -MessageResourceFile' }
    ) {
        $ErrorActionPreference = 'Stop'
        $call | Should -Throw '*is not modelled*'
        Mock (-split $call)[0] { 'mocked' } -ParameterFilter $filter
        & $call | Should -Be mocked
        Get-SimulatedGap | ForEach-Object { "$($_.Name) $($_.Count)" } | Should -Be "$gap 1"
    }

    It 'is not needed to find the gap of a command with wrong arguments' {
        { Get-WUHistory -Last many } | Should -Throw
        (Get-SimulatedGap).Name | Should -Be Get-WUHistory
    }

    It 'of a command also answers for its aliases' {
        Mock Get-WindowsUpdate { 'mocked' }
        Install-WindowsUpdate | Should -Be mocked
        Should -Invoke Install-WindowsUpdate -Exactly 1
    }

    It 'answers <answers> in a file with <mocks>' -ForEach @(
        @{ mocks = 'Mock Install-WindowsUpdate { 2 }'; answers = 2, 2 }
        @{ mocks = 'Mock Get-WindowsUpdate { 1 }; Mock Install-WindowsUpdate { 2 }'; answers = 1, 2 }
        @{ mocks = 'Mock Install-WindowsUpdate { 2 }; Mock -CommandName "Get-WindowsUpdate" { 1 }'; answers = 1, 2 }
    ) {
        . ([scriptblock]::Create($mocks))
        (Get-WindowsUpdate), (Install-WindowsUpdate) | Should -Be $answers
    }

    It 'of an alias leaves other calls to the host' {
        Mock Install-WindowsUpdate { } -ParameterFilter { $AutoReboot }
        (Install-WindowsUpdate -AcceptAll)[-1].Result | Should -Be Installed
    }
}
