# Functions that stand in front of PowerShell's own cmdlets. They have the cmdlets' parameters, which completion and
# Pester's mocks depend on.

# Returns the binding attribute and the parameters of a cmdlet, as the start of a function.
$getHead = {
    param([string]$module, [string]$name)
    $assembly = $module -eq 'Microsoft.PowerShell.Core' ? [psobject].Assembly :
    [System.Reflection.Assembly]::Load($module.Replace('PowerShell.', 'PowerShell.Commands.'))
    $type = $assembly.GetType("Microsoft.PowerShell.Commands.$($name.Replace('-', ''))Command", $true, $true)
    $metadata = [System.Management.Automation.CommandMetadata]::new($type)
    $proxy = [System.Management.Automation.ProxyCommand]
    "$($proxy::GetCmdletBindingAttribute($metadata)) param($($proxy::GetParamBlock($metadata)))"
}

# Returns the definition of a function that runs $before, which may change $arguments, then the cmdlet, and then
# $after, which may change $result.
$getProxy = {
    param([string]$module, [string]$name, [scriptblock]$before, [scriptblock]$after)
    [scriptblock]::Create(@"
        function $name {
            $(& $getHead $module $name)
            begin { [Wsfcsim.HostCommands]::InheritPreferences(`$PSCmdlet, `$ExecutionContext) }
            process {
                `$arguments = @{} + `$PSBoundParameters
                foreach (`$common in [System.Management.Automation.Cmdlet]::CommonParameters) {
                    `$arguments.Remove(`$common) # the function applies it
                }
                $before
                try { `$result = $module\$name @arguments } catch { `$PSCmdlet.ThrowTerminatingError(`$_) }
                $after
                `$result
            }
        }
"@)
}

. (& $getProxy Microsoft.PowerShell.Management Start-Process {
        if ([Wsfcsim.HostPrograms]::Has($FilePath)) {
            if (-not $PSCmdlet.ShouldProcess($FilePath)) { return }
            $ended = [Wsfcsim.HostPrograms]::Start($FilePath, $ArgumentList)
            if ($ended.ExitCode) { Write-Warning $ended.Message }
            return $ended | Where-Object { $PassThru }
        }
        # PowerShell hands a program that it does not find to the desktop, without an error.
        if ([Wsfcsim.HostCommands]::IsRemote -or -not
            ((Get-Command $FilePath -CommandType Application -ErrorAction Ignore) -or [System.IO.Path]::Exists($FilePath))) {
            [Wsfcsim.Gaps]::Record('Command', $FilePath)
        }
        if ([Wsfcsim.HostCommands]::IsRemote) { throw 'A simulated node runs no programs.' }
    })

. (& $getProxy Microsoft.PowerShell.Utility Start-Sleep {
        if ([Wsfcsim.SkippedSleep]::Pass($arguments)) { return }
    })

. (& $getProxy Microsoft.PowerShell.Utility Get-Date {
        if (-not ($arguments.ContainsKey('Date') -or $arguments.ContainsKey('UnixTimeSeconds'))) {
            $arguments['Date'] = [Wsfcsim.HostClock]::Now()
        }
    })

. (& $getProxy Microsoft.PowerShell.Utility New-TimeSpan {
        if ($arguments.ContainsKey('Start') -xor $arguments.ContainsKey('End')) {
            $arguments[$arguments.ContainsKey('End') ? 'Start' : 'End'] = [Wsfcsim.HostClock]::Now()
        }
    })

. ([scriptblock]::Create(@"
    function Measure-Command {
        $(& $getHead Microsoft.PowerShell.Utility Measure-Command)
        begin { `$watch = [Wsfcsim.Windows.HostStopwatch]::new() }
        process {
            `$watch.Start()
            `$null = Microsoft.PowerShell.Utility\Measure-Command -Expression `$Expression -InputObject `$InputObject
            `$watch.Stop()
        }
        end { `$watch.Elapsed }
    }
"@))

# Outside Windows these cmdlets turn C:\VMs into C:/VMs, which no longer equals the path that Hyper-V reports.
foreach ($name in 'Join-Path', 'Split-Path') {
    . (& $getProxy Microsoft.PowerShell.Management $name {
            # There, Join-Path also fails for a network path that does not name its provider.
            $given = "$($arguments['Path'] ?? $arguments['LiteralPath'])"
            $hasRoot = $given -like '\*' -and ($given -like '\\*' -or [Wsfcsim.WindowsPaths]::IsOnCurrentDrive($given))
            $isQualified = $arguments.ContainsKey('ChildPath') -and $hasRoot -and -not $IsWindows
            if ($isQualified) {
                $arguments['Path'] = $Resolve ? $Path.ForEach({ [Wsfcsim.WindowsPaths]::ForDotNet($_) }) :
                ($Path -replace '^(?=\\\\)', 'FileSystem::')
            }
        } {
            if ($isQualified -and -not $Resolve) { $result = $result -replace '^FileSystem::(?=//)' -replace '/', '\' }
            if ($given -match '^[A-Z]:' -or ($hasRoot -and -not $Resolve)) {
                $result = $result.ForEach({ $_ -is [string] ? $_.Replace('/', '\') : $_ })
            }
        })
}

. (& $getProxy Microsoft.PowerShell.Management Test-Connection {
        $simulated, $others = $TargetName.Where({ [Wsfcsim.Connections]::IsSimulated($_) }, 'Split')
        foreach ($target in $simulated) { [Wsfcsim.Connections]::Test($PSCmdlet, $target) }
        if ($others.Count) {
            $arguments['TargetName'] = $others
            Microsoft.PowerShell.Management\Test-Connection @arguments # called here, so that -Repeat streams
        }
        return
    })

. (& $getProxy Microsoft.PowerShell.Core New-PSSession {
        if ([Wsfcsim.HostCommands]::RefusesGuest($PSCmdlet)) { return }
        if ($PSCmdlet.ParameterSetName -eq 'ComputerName' -and
            [Wsfcsim.HostCommands]::TakesRemoteCommand($PSCmdlet, $ComputerName ?? '.')) {
            return [Wsfcsim.PersistentSession]::Open($PSCmdlet, $ComputerName, $Name)
        }
    })

. (& $getProxy Microsoft.PowerShell.Core Get-PSSession {
        ($found = [Wsfcsim.PersistentSession]::Select($PSCmdlet))
        if (($found -and $arguments.Count) -or [Wsfcsim.HostCommands]::IsAnySimulated($ComputerName)) { return }
    })

. (& $getProxy Microsoft.PowerShell.Core Remove-PSSession {
        $named = @($Session ?? [Wsfcsim.PersistentSession]::Select($PSCmdlet))
        $simulated, $others = $named.Where({ [Wsfcsim.PersistentSession]::Of($_) }, 'Split')
        foreach ($one in $simulated) {
            if ($PSCmdlet.ShouldProcess($one.Name)) { [Wsfcsim.PersistentSession]::Of($one).Close() }
        }
        if ($others.Count) { $arguments['Session'] = $others } elseif ($simulated.Count) { return }
    })

$invokeHead = (& $getHead Microsoft.PowerShell.Core Invoke-Command).
    Replace('${ComputerName}', '[Wsfcsim.ComputerNames()]${ComputerName}')
$invokeBody = {
    begin {
        [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext)
        $given = [System.Collections.Generic.List[object]]::new()
    }
    process { if ($PSBoundParameters.ContainsKey('InputObject')) { $given.Add($InputObject) } }
    end {
        $null = $PSBoundParameters.Remove('InputObject')
        if ([Wsfcsim.HostCommands]::RefusesGuest($PSCmdlet)) { return }
        $simulated, $others = ($Session ?? @()).Where({ [Wsfcsim.PersistentSession]::Of($_) }, 'Split')
        if ($simulated.Count -or [Wsfcsim.HostCommands]::TakesRemoteCommand($PSCmdlet, $ComputerName)) {
            if ($others.Count) { throw 'Sessions to simulated and to real computers need separate calls.' }
            if ($FilePath) {
                $ScriptBlock = [scriptblock]::Create((Get-Content -Raw -LiteralPath $FilePath -ErrorAction Stop))
            }
            $VerbosePreference = 'Continue' # the block's own preference has already selected its messages
            if ($AsJob) { [Wsfcsim.CommandJob]::Begin($PSCmdlet, $JobName, $ScriptBlock) }
            foreach ($one in $simulated) {
                [Wsfcsim.PersistentSession]::Of($one).Invoke(
                    $PSCmdlet, $ScriptBlock, $ArgumentList, $given.ToArray(), $HideComputerName)
            }
            if (-not $simulated.Count) {
                [Wsfcsim.HostCommands]::Invoke(
                    $PSCmdlet, $ComputerName, $ScriptBlock, $ArgumentList, $given.ToArray(), $HideComputerName)
            }
            [Wsfcsim.CommandJob]::End($PSCmdlet)
        }
        elseif ($given.Count) { $given | Microsoft.PowerShell.Core\Invoke-Command @PSBoundParameters }
        else { Microsoft.PowerShell.Core\Invoke-Command @PSBoundParameters }
    }
}
. ([scriptblock]::Create("function Invoke-Command { $invokeHead $invokeBody }"))
