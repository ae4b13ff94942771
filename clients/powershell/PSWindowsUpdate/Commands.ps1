# PSWindowsUpdate for simulated hosts (docs/testing/windows-update.md). The work is done by windows_update_cmdlets.c.

# The property of an update that each parameter is matched with. "Not" before its name reverses a parameter.
$filters = @{
    KBArticleID = 'KB'; UpdateID = 'UpdateID'; Title = 'Title'; Severity = 'MsrcSeverity'; UpdateType = 'Type'
    Category = 'Categories'; RootCategories = 'Categories'
}

# Real updates have other titles and categories, so a parameter that leaves an update out is a gap.
function IsWanted($Update, $Given) {
    foreach ($parameter in $Given.Keys) {
        $property = $filters[$parameter -replace '^Not']
        if (-not $property -or -not $Given[$parameter]) { continue }
        $text = $property -eq 'Categories' ? $Update.Categories.Name : $property -eq 'Type' ? 'Software' : $Update.$property
        if (($text -match ($Given[$parameter] -join '|')) -eq $parameter.StartsWith('Not')) {
            [Wsfcsim.Gaps]::Record('Parameter', "Get-WindowsUpdate -$parameter")
            return $false
        }
    }
    -not ($Given['IgnoreRebootRequired'] -and $Update.InstallationBehavior.RebootBehavior)
}

function Get-WindowsUpdate {
    # .SYNOPSIS
    # Lists, downloads or installs the updates of simulated hosts.
    [CmdletBinding(SupportsShouldProcess, ConfirmImpact = 'High', PositionalBinding = $false)]
    param(
        [Parameter(Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][object[]]$ComputerName,
        [switch]$Install, [switch]$Download, [switch]$AcceptAll, [switch]$AutoReboot, [switch]$IgnoreReboot,
        [string[]]$KBArticleID, [string[]]$UpdateID, [string]$Title, [string[]]$Category, [string[]]$Severity,
        [string[]]$NotKBArticleID, [string[]]$NotUpdateID, [string]$NotTitle, [string[]]$NotCategory, [string[]]$NotSeverity,
        [string[]]$RootCategories, [ValidateSet('Driver', 'Software')][string]$UpdateType, [string]$Criteria,
        [switch]$IgnoreRebootRequired,
        # These cannot change the result here.
        [switch]$MicrosoftUpdate, [switch]$WindowsUpdate, [string]$ServiceID, [switch]$ForceDownload, [switch]$ForceInstall,
        [Alias('Silent')][switch]$IgnoreUserInput, [switch]$WithHidden, [switch]$AutoSelectOnly, [int]$RecurseCycle,
        # These exist for mocks.
        [Wsfcsim.NotModelled()][switch]$SendReport, [Wsfcsim.NotModelled()][hashtable]$PSWUSettings,
        [Wsfcsim.NotModelled()][switch]$SendHistory, [Wsfcsim.NotModelled()][datetime]$ScheduleJob,
        [Wsfcsim.NotModelled()][switch]$Hide, [Wsfcsim.NotModelled()][datetime]$ScheduleReboot,
        [Wsfcsim.NotModelled()][string]$DeploymentAction, [Wsfcsim.NotModelled()][switch]$IsAssigned,
        [Wsfcsim.NotModelled()][switch]$IsPresent, [Wsfcsim.NotModelled()][switch]$BrowseOnly,
        [Wsfcsim.NotModelled()][switch]$AutoSelectOnWebSites, [Wsfcsim.NotModelled()][int]$RevisionNumber,
        [Wsfcsim.NotModelled()][string[]]$CategoryIDs, [Wsfcsim.NotModelled()][switch]$IsInstalled,
        [Wsfcsim.NotModelled()][switch]$IsHidden, [Wsfcsim.NotModelled()][switch]$ShowPreSearchCriteria,
        [Wsfcsim.NotModelled()][long]$MaxSize, [Wsfcsim.NotModelled()][long]$MinSize,
        [Wsfcsim.NotModelled()][switch]$Debuger
    )
    begin {
        [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext)
        $calledAs = $MyInvocation.InvocationName -like '*-*' ? $MyInvocation.InvocationName : $MyInvocation.MyCommand.Name
        $installs = $Install -or $calledAs -match '(Install-WindowsUpdate|Get-WUInstall)$'
        $downloads = $installs -or $Download -or $calledAs -like '*Download-WindowsUpdate'
        if ($AcceptAll) { $ConfirmPreference = 'None' }
        elseif (-not $PSBoundParameters.ContainsKey('Confirm')) { $ConfirmPreference = $PSCmdlet.GetVariableValue('ConfirmPreference') }
        $line = -not $installs ? 'Get-WindowsUpdate -Download' : $AutoReboot ? 'Install-WindowsUpdate -AutoReboot' : 'Install-WindowsUpdate'
    }
    process {
        if (-not [Wsfcsim.HostUpdates]::FindsPending($Criteria)) { return }
        foreach ($name in [Wsfcsim.HostUpdates]::Targets($PSCmdlet, $ComputerName)) {
            $offered = [Wsfcsim.HostUpdates]::Send($PSCmdlet, 'Get-WindowsUpdate', $name)
            $wanted = @(foreach ($update in $offered) { if (IsWanted $update $PSBoundParameters) { $update } })
            if (-not $downloads) { $wanted; continue }
            $accepted = @($wanted.Where({ [Wsfcsim.Unattended]::ShouldProcess($PSCmdlet, $name, $_.Title) }))
            if (-not $accepted) { continue }
            if ($installs -and $accepted.Count -lt $offered.Count) {
                [Wsfcsim.Gaps]::Record('Feature', 'installing only some of the updates of a host')
            }
            if ($installs -and $name -ne [Wsfcsim.Library]::Computer) {
                if ([Wsfcsim.HostTasks]::MayRun) {
                    PSWindowsUpdate\Invoke-WUJob $name -Script "$line -AcceptAll" -RunNow -Confirm:$false
                    $accepted.ForEach({ $_.Result = 'Accepted'; $_ })
                    continue
                }
                [Wsfcsim.Gaps]::Record('Behaviour', 'waiting for PSWindowsUpdate to install on another computer')
            }
            [Wsfcsim.HostUpdates]::Send($PSCmdlet, $line, $name).Where({ $_.KB -in $accepted.KB })
            if ($installs -and -not ($AutoReboot -or $IgnoreReboot)) { [Wsfcsim.HostUpdates]::NoteRestartQuestion($name) }
        }
    }
}

function Get-WURebootStatus {
    # .SYNOPSIS
    # Returns whether simulated hosts wait for a restart.
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Position = 0, ValueFromPipeline, ValueFromPipelineByPropertyName)][object[]]$ComputerName,
        [switch]$Silent, [switch]$AutoReboot,
        [Wsfcsim.NotModelled()][switch]$SendReport, [Wsfcsim.NotModelled()][hashtable]$PSWUSettings,
        [Wsfcsim.NotModelled()][datetime]$ScheduleReboot, [Wsfcsim.NotModelled()][switch]$CancelReboot,
        [Wsfcsim.NotModelled()][switch]$Debuger
    )
    begin { [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext) }
    process {
        foreach ($name in [Wsfcsim.HostUpdates]::Targets($PSCmdlet, $ComputerName)) {
            $line = 'Get-WURebootStatus'
            if ($Silent) { $line += ' -Silent' }
            if ($AutoReboot -and $PSCmdlet.ShouldProcess($name, 'Restart')) { $line += ' -AutoReboot' }
            [Wsfcsim.HostUpdates]::Send($PSCmdlet, $line, $name)
            if (-not ($Silent -or $AutoReboot)) { [Wsfcsim.HostUpdates]::NoteRestartQuestion($name) }
        }
    }
}

. $PSScriptRoot/Jobs.ps1

# The other commands of the manifest are gaps. Their parameters exist for mocks.
$parameters = & $PSScriptRoot/Parameters.ps1
$parameters['Hide-WindowsUpdate'] = $parameters['Show-WindowsUpdate'] =
    (${function:Get-WindowsUpdate}.Ast.Body.ParamBlock.Parameters -join ', ').Replace('[Wsfcsim.NotModelled()]', '')
$definitions = foreach ($command in $parameters.Keys) {
    "function $command {
        [CmdletBinding(SupportsShouldProcess)] param($($parameters[$command]))
        [Wsfcsim.HostCommands]::InheritPreferences(`$PSCmdlet, `$ExecutionContext)
        [Wsfcsim.HostCommands]::RefuseCommand(`$PSCmdlet)
    }"
}
. ([scriptblock]::Create($definitions -join "`n"))

# Each alias also has a private function of its name, which ReplaceableModules.cs gives to Pester's Mock.
foreach ($alias in 'Get-WUList', 'Get-WUInstall', 'Install-WindowsUpdate', 'Download-WindowsUpdate', 'UnHide-WindowsUpdate') {
    $command = $alias -like 'UnHide-*' ? 'Show-WindowsUpdate' : 'Get-WindowsUpdate'
    [Wsfcsim.ReplaceableModules]::AddAlias($ExecutionContext.SessionState, $alias, $command)
}
