# Command names that PowerShell has only on Windows. Elsewhere most of them would start a program of this machine.

Set-Alias ac Add-Content
Set-Alias cat Get-Content
Set-Alias compare Compare-Object
Set-Alias cp Copy-Item
Set-Alias cpp Copy-ItemProperty
Set-Alias diff Compare-Object
Set-Alias gsv Get-Service
Set-Alias hostname.exe hostname
Set-Alias kill Stop-Process
Set-Alias ls Get-ChildItem
Set-Alias man help
Set-Alias mount New-PSDrive
Set-Alias mv Move-Item
Set-Alias ps Get-Process
Set-Alias rm Remove-Item
Set-Alias rmdir Remove-Item
Set-Alias sasv Start-Service
Set-Alias sleep Start-Sleep
Set-Alias sort Sort-Object
Set-Alias spsv Stop-Service
Set-Alias start Start-Process
Set-Alias tee Tee-Object
Set-Alias write Write-Output

<#
.SYNOPSIS
Returns the name of the simulated host that this session stands for.
#>
function hostname {
    [CmdletBinding()]
    [OutputType([string])]
    param()
    [Wsfcsim.Library]::Computer
}

<#
.SYNOPSIS
Creates folders with their parents, also on PowerShell drives such as C:.
#>
function mkdir {
    [CmdletBinding(SupportsShouldProcess)]
    [OutputType([System.IO.DirectoryInfo])]
    param(
        [Parameter(Position = 0, ValueFromPipelineByPropertyName)][string[]]$Path,
        [Parameter(ValueFromPipelineByPropertyName)][string]$Name,
        [switch]$Force
    )
    begin {
        [Wsfcsim.HostCommands]::InheritPreferences($PSCmdlet, $ExecutionContext)
        $target = { New-Item -ItemType Directory @PSBoundParameters }.GetSteppablePipeline()
        $target.Begin($PSCmdlet)
    }
    process { $target.Process($_) }
    end { $target.End() }
}

foreach ($verb in 'Connect', 'Disconnect') {
    . ([scriptblock]::Create(@"
        function $verb-PSSession {
            [CmdletBinding(SupportsShouldProcess)]
            param(
                [Parameter(Position = 0, ValueFromPipeline)][System.Management.Automation.Runspaces.PSSession[]]`$Session,
                [string[]]`$Name, [int[]]`$Id, [guid[]]`$InstanceId, [string[]]`$ComputerName,
                [pscredential]`$Credential, [int]`$IdleTimeoutSec, [string]`$OutputBufferingMode
            )
            begin { [Wsfcsim.HostCommands]::InheritPreferences(`$PSCmdlet, `$ExecutionContext) }
            process { [Wsfcsim.PersistentSession]::SetConnected(`$PSCmdlet, `$Session, `$$($verb -eq 'Connect')) }
        }
"@))
}

[Wsfcsim.Windows.TypeNames]::Replace()
