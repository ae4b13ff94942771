# Prints the processor time that one call of some commands takes. tools/bench_tasks runs it.
$ErrorActionPreference = 'Stop'

function Get-ProcessorTime { [Diagnostics.Process]::GetCurrentProcess().TotalProcessorTime.TotalMilliseconds }

# Repeats a command for two seconds of processor time, and returns the milliseconds per call.
function Measure-Call([scriptblock] $Command) {
    [double] $start = Get-ProcessorTime
    [int] $calls = 0
    do {
        if ($null -eq (& $Command)) { throw "No result from: $Command" }
        $calls++
        [double] $used = (Get-ProcessorTime) - $start
    } while ($used -lt 2000)
    $used / $calls
}

[scriptblock[]] $commands = @(
    { Invoke-Command -ComputerName NODE2 { 1 } }
    { Invoke-Command -ComputerName NODE2 { Get-VM | Select-Object Name } }
    { Get-WinEvent *Operational -MaxEvents 1 }
    { Get-CimInstance -Namespace root/MSCluster MSCluster_Resource }
    { Get-CimInstance -Namespace root/MSCluster MSCluster_ResourceGroup }
)
foreach ($command in $commands) {
    $null = Measure-Call $command # .NET compiles and optimises during the first calls
    '{0,8:F1} ms {1}' -f (Measure-Call $command), $command
}
