# The cmdlets of Windows PowerShell that write classic event logs. They succeed on a host that answers, and keep nothing.
$parameters = @{
    Write = '[Parameter(Mandatory)][Alias("LN")][string]$LogName, [Parameter(Mandatory)][Alias("SRC")][string]$Source,
        [Parameter(Mandatory)][Alias("ID", "EID")][ValidateRange(0, 65535)][int]$EventId,
        [Alias("ET")][Diagnostics.EventLogEntryType]$EntryType, [Parameter(Mandatory)][Alias("MSG")][string]$Message,
        [int16]$Category, [Alias("RD")][byte[]]$RawData, [Alias("CN")][string[]]$ComputerName'
    New = '[Parameter(Mandatory)][Alias("LN")][string]$LogName, [Parameter(Mandatory)][Alias("SRC")][string[]]$Source,
        [Alias("CN")][string[]]$ComputerName, [Wsfcsim.NotModelled()][Alias("CRF")][string]$CategoryResourceFile,
        [Wsfcsim.NotModelled()][Alias("MRF")][string]$MessageResourceFile,
        [Wsfcsim.NotModelled()][Alias("PRF")][string]$ParameterResourceFile'
    Limit = '[Parameter(Mandatory)][Alias("LN")][string[]]$LogName, [long]$MaximumSize, [Alias("OFA")][string]$OverflowAction,
        [Alias("MRD")][int]$RetentionDays, [Alias("CN")][string[]]$ComputerName'
    Remove = '[Alias("LN")][string[]]$LogName, [Alias("CN")][string[]]$ComputerName, [Alias("SRC")][string[]]$Source'
}
foreach ($verb in $parameters.Keys) {
    . ([scriptblock]::Create("function $verb-EventLog {
        [CmdletBinding(SupportsShouldProcess)] param($($parameters[$verb]))
        [Wsfcsim.HostCommands]::InheritPreferences(`$PSCmdlet, `$ExecutionContext)
        if (`$ComputerName) { `$null = [Wsfcsim.HostCommands]::Targets(`$PSCmdlet, `$ComputerName) }
    }"))
}
