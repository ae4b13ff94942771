# Command names that PowerShell has only on Windows. Elsewhere most of them would start a program of this machine.

& $setAlias ac Add-Content
& $setAlias cat Get-Content
& $setAlias compare Compare-Object
& $setAlias cp Copy-Item
& $setAlias cpp Copy-ItemProperty
& $setAlias diff Compare-Object
& $setAlias gsv Get-Service
& $setAlias hostname.exe hostname
& $setAlias kill Stop-Process
& $setAlias ls Get-ChildItem
& $setAlias man help
& $setAlias mount New-PSDrive
& $setAlias mv Move-Item
& $setAlias ps Get-Process
& $setAlias rm Remove-Item
& $setAlias rmdir Remove-Item
& $setAlias sasv Start-Service
& $setAlias sleep Start-Sleep
& $setAlias sort Sort-Object
& $setAlias spsv Stop-Service
& $setAlias start Start-Process
& $setAlias tee Tee-Object
& $setAlias write Write-Output

function hostname {
    [CmdletBinding()]
    [OutputType([string])]
    param()
    [Wsfcsim.Library]::Computer
}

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

function New-PSSessionOption {
    [Diagnostics.CodeAnalysis.SuppressMessageAttribute('PSUseShouldProcessForStateChangingFunctions', '')]
    [CmdletBinding()]
    param(
        [Alias('OpenTimeoutMSec')][int]$OpenTimeout, [Alias('CancelTimeoutMSec')][int]$CancelTimeout,
        [Alias('IdleTimeoutMSec')][int]$IdleTimeout, [Alias('OperationTimeoutMSec')][int]$OperationTimeout,
        [int]$MaximumRedirection, [int]$MaximumReceivedDataSizePerCommand, [int]$MaximumReceivedObjectSize,
        [int]$MaxConnectionRetryCount, [cultureinfo]$Culture, [cultureinfo]$UICulture, [string]$OutputBufferingMode,
        [psprimitivedictionary]$ApplicationArguments, [string]$ProxyAccessType, [string]$ProxyAuthentication,
        [pscredential]$ProxyCredential, [switch]$NoCompression, [switch]$NoMachineProfile, [switch]$NoEncryption,
        [switch]$SkipCACheck, [switch]$SkipCNCheck, [switch]$SkipRevocationCheck, [switch]$UseUTF16,
        [switch]$IncludePortInSPN
    )
    $options = [System.Management.Automation.Remoting.PSSessionOption]::new()
    foreach ($given in $PSBoundParameters.GetEnumerator()) {
        $name = $given.Key -replace '^MaximumRedirection$', 'MaximumConnectionRedirectionCount'
        if ($name -like '*Timeout') { $options.$name = [timespan]::FromMilliseconds($given.Value) }
        elseif ($options.psobject.Properties[$name]) { $options.$name = $given.Value }
    }
    $options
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
