# The cmdlets of Windows PowerShell that write classic event logs. They succeed on a host that answers, and keep nothing.
$parameters = @{
    Write = '[Parameter(Mandatory)][string]$LogName, [Parameter(Mandatory)][string]$Source,
        [Parameter(Mandatory)][Alias("ID", "EID")][ValidateRange(0, 65535)][int]$EventId,
        [Diagnostics.EventLogEntryType]$EntryType, [Parameter(Mandatory)][string]$Message, [int16]$Category, [byte[]]$RawData'
    New = '[Parameter(Mandatory)][string]$LogName, [Parameter(Mandatory)][string[]]$Source'
    Limit = '[Parameter(Mandatory)][string[]]$LogName, [long]$MaximumSize, [string]$OverflowAction, [int]$RetentionDays'
    Remove = '[string[]]$LogName, [string[]]$Source'
}
foreach ($verb in $parameters.Keys) {
    . ([scriptblock]::Create("function $verb-EventLog {
        [CmdletBinding(SupportsShouldProcess)] param($($parameters[$verb]), [Alias('CN')][string[]]`$ComputerName)
        [Wsfcsim.HostCommands]::InheritPreferences(`$PSCmdlet, `$ExecutionContext)
        if (`$ComputerName) { `$null = [Wsfcsim.HostCommands]::Targets(`$PSCmdlet, `$ComputerName) }
    }"))
}
