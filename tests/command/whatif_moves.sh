#!/bin/sh
# A study answers questions about live migrations and drains, and no arm wins because its moves did not succeed.
# Usage: whatif_moves.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

# The times below are worked out without compression.  whatif_compression.sh tests the default.
cat >three.inc <<'END'
host HV1 memory=64GiB
host HV2 memory=64GiB
host HV3 memory=64GiB
network LAN bandwidth=10Gbit
vm SQL on HV1 memory=24GiB
New-Cluster -Name LAB -Node HV1,HV2,HV3 -NoStorage
Add-ClusterVirtualMachineRole SQL
migration performance=tcp
END

# ask LINES ARGUMENT...: runs a study whose lines are separated by semicolons.  The next functions look at its results.
ask() {
  echo "level 2022;include three.inc;$1" | tr ';' '\n' >s.scn && shift
  expect 0 '' "$wsfcsim" whatif s.scn --out results "$@" && cp out answer
}
says() { expect 0 "$1" cat answer; }
never() { expect 1 '' grep -E -e "$1" answer; }
summary() { expect 0 "$2" sqlite3 :memory: "SELECT json_extract(readfile('results/summary.json'), '\$.$1')"; }
headline() { summary conclusion "$1"; }
columns() { expect 0 "^$2$" sqlite3 results/results.db "SELECT $1 FROM trial WHERE arm = 0"; }

start='control "Virtual Machine SQL" CLUSCTL_RESOURCE_VM_START_MIGRATION'
live='Move-ClusterVirtualMachineRole SQL -Node'
quick='Move-ClusterVirtualMachineRole SQL -MigrationType Quick -Node'
drain='Suspend-ClusterNode HV1 -Drain'
back='Resume-ClusterNode HV1 -Failback Immediate'
slow='fault network LAN bandwidth=1Gbit'
busy="$slow;guest SQL dirty-rate=150MiB/s"
web='vm WEB on HV1 memory=4GiB;Add-ClusterVirtualMachineRole WEB'

# --- times and their reasons ---
# 24 GiB need 219.7 s at 94 % of 1 Gbit/s, and 22.0 s at 10 Gbit/s.  The fixed steps add less than 4 s.
ask "arm 1G;$slow;arm 10G;trial;$live HV2;horizon 1h"
headline '^The arms have the same downtime: .* migration takes 223.2 s with "1G" and 25.8 s with "10G"\.$'
says '^1G: .* Longest live migration: 223.2 s\.'
says '^  The live migration of SQL took 223.2 s\. It sent 24 GiB at 112 MiB/s over LAN, with TCP/IP\. The copy ended after 1 pass'
never 'write rate' # SQL writes nothing
# WEB takes half of the network for 73.2 s, so SQL sends 24 GiB in 256.3 s.
ask "$slow;$web;trial;Move-ClusterVirtualMachineRole WEB -Node HV2 -Wait 0;$live HV3"
says 'SQL took 259.8 s\. It sent 24 GiB at 96 MiB/s'
ask "guest SQL dirty-rate=1MiB/s;trial;$live HV2"
says 'holds at half and double the assumed VM memory write rate'

ask "arm compression;migration performance=compression;arm SMB;migration performance=smb;arm TCP;trial;$drain -Wait;horizon 1h"
headline 'drain takes 14.9 s with "compression", 91.6 s with "SMB" and 25.8 s with "TCP"\.$'
summary 'arms[1].migration_reasons[0]' 'SMBBandwidthLimitFactor allows 25 %'
summary 'arms[1].longest_drain_hours' '^0\.02545'

ask "$busy;arm live;trial;$live HV2;arm quick;trial;$quick HV2"
headline '^"quick" is better than "live": the total VM downtime is 13.0 s instead of 219.7 s'
says '^live: 1 VM outage of 219.7 s \(SQL\)'
says 'because the guest changes its memory faster than the migration sends it'
says '^Note: Saving and restoring .* in "quick"\..* timing save=.* restore='
expect 0 'because the guest changes' "$wsfcsim" whatif s.scn --replay 0

# Every migration counts, and not only a VM's last one.  The longest blackout may be another VM's.
ask "trial;$slow;$live HV2;fault network LAN bandwidth=10Gbit;fault port HV3 blocked;$live HV3;$live HV3;$live HV1"
columns 'migrations, migrations_failed, moves_refused, longest_migration / 1000000' '2\|2\|0\|223'
says 'The live migration of SQL took 223.2 s'
ask "$web;$slow;vm LOG on HV1 memory=1GiB dirty-rate=1GiB/s;Add-ClusterVirtualMachineRole LOG;trial;$drain -Wait"
says '^  The live migration of SQL took'
says '^  The live migration of LOG took .* faster than the migration sends it'
never 'migration of WEB'

# Only the blackouts above 2 s count, however many shorter ones there are.
ask "arm six;trial;$live HV2;$live HV1;$live HV2;$live HV1;$live HV2;$live HV1;arm one;trial;$live HV2"
headline '^The arms have the same downtime: .* The trial takes 155.0 s with "six" and 25.8 s with "one"\.$'

# --- how moves end ---
while IFS='|' read -r lines counts; do
  ask "$lines" --no-guesses
  columns "printf('%d %d %d %d %d %d %d', migrations, migrations_failed, migrations_unfinished, moves_refused,
    drains_failed, drains_unfinished, longest_drain > 0)" "$counts"
done <<END
trial;fault host HV1 crash when SQL enters copying memory after 2s;$live HV2 -Wait 0;horizon 1h|0 1 0 0 0 0 0
trial;$live HV9;$quick HV9;$start text=HV9;Start-ClusterGroup NONE;horizon 1h|0 0 0 3 0 0 0
trial;fault port * blocked;$drain -Wait|0 1 0 0 1 0 0
trial;fault host HV1 crash in 10s;$drain;horizon 1h|0 1 0 0 1 0 0
trial;$drain;advance 5s;Resume-ClusterNode HV1;horizon 10min|1 0 0 0 1 0 0
trial;$drain;horizon 10s|0 0 1 0 0 1 0
trial;$quick HV2 -Wait 0;horizon 1s|0 0 1 0 0 0 0
trial;$quick HV2 -Wait 0;horizon 5s|0 0 1 0 0 0 0
trial;Stop-ClusterNode HV1|1 0 0 0 0 0 1
trial;Stop-Cluster -Force;horizon 1h|0 0 0 0 0 0 .
$web;Set-VMHost -ComputerName HV1 -MaximumVirtualMachineMigrations 1;trial;$drain;horizon 2s|0 0 2 0 0 1 0
$web;Set-VMHost -ComputerName HV1 -MaximumVirtualMachineMigrations 1;Move-ClusterVirtualMachineRole WEB -Node HV2 -Wait 0;trial;$start text=HV2;$start text=HV2;horizon 1min|1 2 0 0 0 0 0
END

ask "arm 1G;$slow;arm 10G;trial;$start text=HV2;horizon 2min"
says '^Warning: 1G: the trial ended with 1 unfinished migration \(SQL\)\. Set a longer horizon\.$'
headline '^Caution: a move did not finish in "1G"\. The arms have the same downtime'
ask "$slow;trial;$drain;horizon 2min"
never 'drain time|Longest drain'

# --- which arm is better ---
# Each row has the common lines, the trial of the arm "good", that of "bad", and the end of the headline.
while IFS='|' read -r common good worse moves; do
  for arms in "arm good;trial;$good;arm bad;trial;$worse" "arm bad;trial;$worse;arm good;trial;$good"; do
    ask "$common;$arms" --no-guesses
    headline "(No arm is better|The arms have the same downtime).* \"bad\" has $moves\\."
  done
done <<END
horizon 1h|$start text=HV2|fault port HV2 blocked;$start text=HV2|1 failed live migration \(SQL\)
$busy|$live HV2|fault port HV2 blocked;$live HV2|1 failed live migration \(SQL\)
$busy|$drain -Wait|fault port * blocked;$drain -Wait|1 failed live migration \(SQL\) and 1 failed drain \(HV1\)
$busy;horizon 1h|$live HV2|$live HV2 -Wait 0;advance 1min;fault vm SQL crash|1 failed live migration \(SQL\)
$busy;horizon 25min|$live HV2|advance 20min;$live HV2 -Wait 0|1 unfinished migration \(SQL\)
$busy;horizon 20min|$live HV2 -Wait 0|$live HV9|1 refused move \($live HV9\)
horizon 1h|$quick HV2|$quick HV9|1 refused move \($quick HV9\)
horizon 5s|$quick HV2 -Wait 0|$quick HV9|1 refused move \($quick HV9\)
horizon 5s|$quick HV2 -Wait 0|$live HV2 -Wait 0|1 unfinished migration \(SQL\)
horizon 1h|$quick HV2|$quick HV9 -ErrorAction Ignore|1 refused move \($quick HV9 -ErrorAction Ignore\)
$busy;horizon 1h|$live HV2 -Wait 0|fault memory HV2 taken=60GiB;$quick HV2 -Wait 0|1 failed move \(SQL\)
$drain -Wait;$busy;horizon 1h|$back|fault resource "Virtual Machine SQL" lock;$back|1 failed move \(SQL\)
$busy;$web;horizon 1h|fault migration WEB fails=0x80004005;$drain|fault migration SQL fails=0x80004005;$drain|1 failed live migration \(SQL\) and 1 failed drain \(HV1\)
END

ask "$busy;arm failed;fault port HV2 blocked;arm live;trial;$live HV2;arm quick;trial;$quick HV2" --no-guesses
headline ' "quick" is better than "live": .* "failed" has 1 failed live migration'
ask "arm failed;trial;fault port HV2 blocked;$start text=HV2;arm crashed;trial;fault host HV1 crash;horizon 1h" --no-guesses
headline '^"failed" is better than "crashed"' # through a failure, which no move has avoided
ask "$busy;arm failed;fault port HV2 blocked;arm live;trial;$live HV2;measure outages above=1min" --trials 10 --no-guesses
headline 'No arm is better.* "failed" has 10 failed live migrations in all trials together\.$'
says '^live, all trials together\..* Longest live migration: 22.0 min\.$'
says '^Difference: .*, but more moves of "failed" did not succeed$'
says '^Caution: .*No arm is better'
cp -r results alone
expect 0 '' "$wsfcsim" whatif s.scn --trials 10 --no-guesses --jobs 2 --out results
expect 0 '' diff -r alone results

ask "$busy;arm a;fault port HV2 blocked;arm b;fault port * blocked;arm live;trial;$live HV2" --no-guesses
headline '^Caution: a line was refused in "a" and "b"\. No arm .* downtime is 219\.7 s with "live" and 0 ms with "a"\.'
ask "arm live;trial;$live HV2;arm quick;trial;$quick HV2 -Wait 0" --no-guesses
says '^quick: 1 VM is still down when the trial ends, but no time passed'
headline 'still down at the end\. '
# Twice the rate makes this blackout a fifth longer, but it stays far below 2 s.
ask "guest SQL dirty-rate=5MiB/s;trial;$live HV2"
never 'depends on'
ask "trial;$quick HV2;$drain -Wait;Suspend-ClusterNode HV2 -Drain -Wait;Resume-ClusterNode HV2 -Failback Immediate;horizon 1h" --no-guesses
columns 'moves_failed + moves_refused + migrations_unfinished' 0
ask "$busy;arm live;trial;$live HV2;arm quick;trial;$quick HV2;measure longest" --trials 200 --no-guesses
headline '^"quick" is better than "live"'
ask 'arm crash;trial;fault host HV1 crash;arm calm;trial;advance 1s;horizon 1h;check downtime SQL below 1s' --no-guesses
says '^Warning: the checks after .* only to the last trial block, that of "calm"'
ask 'arm a;arm b;trial;advance 1s;horizon 1h;check downtime SQL below 1s' --no-guesses
never 'Warning'

# --- what is not modelled, and what is refused ---
ask "migration performance=smb;(Get-Cluster).SetSMBBandwidthLimit = 0;arm one;arm two;network SMB2 bandwidth=10Gbit;trial;$drain -Wait"
says "^Warning: two: the behaviour 'SMB Multichannel' is not modelled"
never '^Warning: one'
headline '^Caution: something is not modelled in "two"\.'
ask 'arm a;arm b;(Get-Cluster).AutoAssignNodeSite = 1;trial;fault host * crash mean=30d for=4h;horizon 30d' --trials 3 --no-guesses
says '^Warning: b, trial 0: .*AutoAssignNodeSite'

limit='(Get-Cluster).MaximumParallelMigrations = 4'
printf '%s\n' 'level 2022' 'include three.inc' "$limit" 'horizon 1h' >s.scn
expect 2 'switch parallel-migrations-2022=yes' "$wsfcsim" whatif s.scn
ask "trial;$limit;advance 1s"
says '^Warning: .*switch parallel-migrations-2022=yes$'
echo "level 2025;include three.inc;$web" | tr ';' '\n' >s.scn
expect 0 '^\(Get-Cluster\).MaximumParallelMigrations = 4$' "$wsfcsim" whatif s.scn --patch --parallel 1,4 --study
expect 0 'fastest option, "4 at a time"' "$wsfcsim" whatif s.scn --patch --parallel 1,4 --no-guesses

echo "$bad failed"
[ "$bad" = 0 ]
