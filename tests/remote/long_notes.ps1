# Part of stand_ins.sh. Writes long notes and prints how many of the readings differ. -Reopened only reads the last one.
param([switch]$Reopened)
$ErrorActionPreference = 'Stop'
$long = (-join (1..3000 | ForEach-Object { "$_ it's `"a`" `u{2019}`u{E9}`u{1F600}`r`n`t``*, #;|`n" })).Substring(0, 64KB)
$same = @(
    if (-not $Reopened) {
        foreach ($notes in ('x' * 1023), ('x' * 1024), ("`u{1F600}" * 64KB), ("'" * 64KB), ('x' * 64KB), '', $long) {
            $notes.Equals((Set-VM SQL01 -Notes $notes -Passthru).Notes)
        }
        $long.Equals((Checkpoint-VM SQL01 -SnapshotName Long -Passthru).Notes)
        Invoke-Command NODE1 { Get-VM SQL01 | Set-VM -Notes "new $using:long" }
        "new $long".Equals((Invoke-Command NODE1 { Get-VM SQL01 }).Notes)
        $null = Move-ClusterVirtualMachineRole SQL01 -Node NODE2
        "new $long".Equals((Get-VM SQL01 -ComputerName NODE2).Notes)
        Restore-VMSnapshot -VMName SQL01 -Name Long -ComputerName NODE2 -Confirm:$false
        $null = New-VMSwitch Noted -SwitchType Private -Notes $long
    }
    $long.Equals((Get-VM SQL01 -ComputerName NODE2).Notes)
    $long.Equals((Get-VMSwitch Noted).Notes)
)
"$(($same -eq $false).Count) of $($same.Count) differ"
