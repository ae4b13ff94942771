# Functions that stand in front of PowerShell's own cmdlets. They have the cmdlets' parameters, which completion and
# Pester's mocks depend on.

# Returns the binding attribute and the parameters of a cmdlet, as the start of a function.
function Get-ProxyHead([type]$cmdlet) {
    $metadata = [System.Management.Automation.CommandMetadata]::new($cmdlet)
    $proxy = [System.Management.Automation.ProxyCommand]
    "$($proxy::GetCmdletBindingAttribute($metadata)) param($($proxy::GetParamBlock($metadata)))"
}

# Returns the definition of a function that runs $before, which may change $arguments, and then the cmdlet.
function Get-ProxyFunction([string]$module, [string]$name, [scriptblock]$before) {
    [scriptblock]::Create(@"
        function $name {
            # .ForwardHelpTargetName $module\$name
            # .ForwardHelpCategory Cmdlet
            $(Get-ProxyHead (Get-Command "$module\$name").ImplementingType)
            begin { [Wsfcsim.HostCommands]::InheritPreferences(`$PSCmdlet, `$ExecutionContext) }
            process {
                `$arguments = @{} + `$PSBoundParameters
                foreach (`$common in [System.Management.Automation.Cmdlet]::CommonParameters) {
                    `$arguments.Remove(`$common) # the function applies it
                }
                $before
                try { `$result = $module\$name @arguments } catch { `$PSCmdlet.ThrowTerminatingError(`$_) }
                `$result
            }
        }
"@)
}

. (Get-ProxyFunction Microsoft.PowerShell.Management Start-Process {
        if ([Wsfcsim.HostCommands]::IsRemote) { throw 'A simulated node runs no programs.' }
    })

. (Get-ProxyFunction Microsoft.PowerShell.Utility Get-Date {
        if (-not ($arguments.ContainsKey('Date') -or $arguments.ContainsKey('UnixTimeSeconds'))) {
            $arguments['Date'] = [Wsfcsim.HostClock]::Now()
        }
    })

. (Get-ProxyFunction Microsoft.PowerShell.Utility New-TimeSpan {
        if ($arguments.ContainsKey('Start') -xor $arguments.ContainsKey('End')) {
            $arguments[$arguments.ContainsKey('End') ? 'Start' : 'End'] = [Wsfcsim.HostClock]::Now()
        }
    })

$invokeHead = (Get-ProxyHead ([Microsoft.PowerShell.Commands.InvokeCommandCommand])).
    Replace('${ComputerName}', '[Wsfcsim.ComputerNames()]${ComputerName}')
$invokeBody = {
    begin {
        [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext)
        $given = [System.Collections.Generic.List[object]]::new()
    }
    process { if ($PSBoundParameters.ContainsKey('InputObject')) { $given.Add($InputObject) } }
    end {
        $null = $PSBoundParameters.Remove('InputObject')
        if ([Wsfcsim.HostCommands]::IsAnySimulated($ComputerName)) {
            if ($FilePath) {
                $ScriptBlock = [scriptblock]::Create((Get-Content -Raw -LiteralPath $FilePath -ErrorAction Stop))
            }
            $VerbosePreference = 'Continue' # the block's own preference has already selected its messages
            [Wsfcsim.HostCommands]::Invoke(
                $PSCmdlet, $ComputerName, $ScriptBlock, $ArgumentList, $given.ToArray(), $HideComputerName)
        }
        elseif ($given.Count) { $given | Microsoft.PowerShell.Core\Invoke-Command @PSBoundParameters }
        else { Microsoft.PowerShell.Core\Invoke-Command @PSBoundParameters }
    }
}
. ([scriptblock]::Create("function Invoke-Command { $invokeHead $invokeBody }"))
