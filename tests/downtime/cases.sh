#!/bin/sh
# What the random histories of run.py do not reach: rare states, notes and the words of verdicts.
# Usage: cases.sh BUILD ROOT WORK
# shellcheck disable=SC2016 # notes have backticks
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
cp "$root/tests/assertions/cluster.scn" .
PATH=$build:$build/tests:$PATH

write() { printf '%s\n' 'include cluster.scn' "$@" >t.scn; }
run() { write "$@" && wsfcsim run t.scn; }
study() { write "$@" && wsfcsim whatif t.scn --no-guesses --out results; }
says() { cp out last && expect 0 '' grep -E "$1" last && cp last out; }
lacks() { cp out last && expect 1 '' grep -E "$1" last && cp last out; }
dead='fault host * crash'
check='check downtime * below 10min'

# --- which VMs are wanted ---
expect 0 '^baseline: no VM outage\.' study 'Start-VM idle' trial 'horizon 1h' 'check downtime idle below 1us'
expect 0 'still down when the trial ends: idle' study 'Start-VM idle' trial 'fault vm idle hangs' 'horizon 1h'
expect 0 '^baseline: no VM outage\.' study 'Stop-VM web -Force' 'advance 1min' trial 'horizon 1h'
expect 0 'still down when the trial ends: web ' study "$dead" 'advance 1h' trial 'horizon 1h'
expect 1 'idle will be down' run 'Start-VM idle' 'advance 1min' "$dead" 'check downtime idle below 1d'
expect 0 '' run 'Start-VM idle' 'advance 1min' 'fault vm idle crash' "$dead" 'check still downtime idle below 1d'
expect 1 'idle will be down' run 'Set-VM idle -AutomaticStartAction Nothing' 'Start-VM idle' 'advance 1min' \
  'Stop-Computer A -Force' 'await settled within 1h' "$check"
expect 0 'still down when the trial ends: web .not enough memory' study 'Stop-ClusterGroup web' trial 'fault memory * taken=60GB' \
  'Start-ClusterGroup web -Wait 0' 'horizon 1h'
expect 0 'still down when the trial ends: web' study 'Stop-ClusterGroup web' trial 'fault storage * lost' \
  'Start-ClusterGroup web -Wait 0' 'horizon 1h'
for lost in host service; do
  expect 0 'still down when the trial ends: web' study 'Stop-ClusterGroup web' trial "fault $lost A crash" \
    'Start-ClusterGroup web -Wait 0' "$dead" 'horizon 1h'
done
set -- 'disk 1 size=20GiB' 'Get-ClusterAvailableDisk | Add-ClusterDisk | Out-Null' \
  'Add-ClusterSharedVolume "Cluster Disk 1" | Out-Null' 'New-VHD C:\ClusterStorage\Volume1\d.vhdx -SizeBytes 90GB | Out-Null' \
  'Add-VMHardDiskDrive web -Path C:\ClusterStorage\Volume1\d.vhdx' 'guest web writes=50GiB' 'advance 1s'
expect 1 'web will be down' run "$@" "$check"
expect 0 'still down when the trial ends: web .paused on a full volume' study trial "$@"

# --- looking ahead ---
expect 0 '' run "$dead for=29d" 'check downtime web below 100d'
expect 1 'web will be down for at least 2592000\.000000 s; the check looks 30 days ahead' run "$dead for=31d" 'check downtime web below 100d'
expect 1 'will be down' study trial "$dead" 'horizon 1min' "$check"
expect 0 '' study trial "$dead" 'operator after=1h' 'horizon 1min' "$check"
# It leaves no trace, also not in the times of random faults.
for line in "$check" 'check within 1h'; do
  write 'fault vm web crash mean=1h' 'fault host A crash for=20min' 'advance 1s' "$line" 'advance 1d'
  wsfcsim run t.scn --db t.db --replace 2>/dev/null | grep digest
  wsfcsim run t.scn --explain 2>/dev/null | grep -v '> check' | cksum
  ! command -v sqlite3 >/dev/null || sqlite3 t.db 'SELECT * FROM v_change' | cksum
done >traces
expect 0 ' 0 differences' cat traces
expect 0 '^0$' sh -c 'sort traces | uniq -u | wc -l'

# --- an early assertion fails a test; a trial gets its note once, and on stderr ---
served() { wsfcsim serve cluster.scn --clock virtual -- "$@"; }
library() { WSFCSIM_SCENARIO=cluster.scn run_lines status "$@"; }
server() { served run_lines status "$@"; }
connected() { write "$@" && served wsfcsim run --connect t.scn; }
piped() { printf '%s\n' "$@" | wsfcsim shell cluster.scn; }
piped_to_server() { printf '%s\n' "$@" | served wsfcsim shell; }
trial() { study trial "$@"; }
count_notes() { note=$1 && shift && "$@" 2>notes >/dev/null && grep -c "$note" notes; }
early='await role web State Online within 1min'
for interface in run library server connected piped piped_to_server; do
  expect 1 'not proved: this holds, but .*`await settled' "$interface" 'fault host A crash' "$early"
done
expect 0 '^1$' count_notes 'note: this holds, but .*`await settled' trial 'fault host A crash' "$early" "$early"
expect 0 '^1$' count_notes 'web is still down.*`operator`, the check does not look ahead' \
  trial 'operator after=1h' "$dead" 'advance 1min' "$check"
expect 0 '' trial 'operator after=1h' 'fault host A crash' 'advance 1h' "$check"
lacks 'this holds'
expect 1 '"output":"not proved: this holds, but .*"failed":true' served run_lines json 'fault host A crash' "$early"
expect 0 '' trial 'operator after=1h' 'Stop-VM web -Force' 'advance 1min' "$check"
lacks 'this holds'
expect 0 '' run 'task "Wait."' "$dead" "$check"

# --- await not, and a crash just after a migration ---
expect 0 '' run 'fault host A crash' 'await role web OwnerNode not A within 10min' 'check role web OwnerNode B'
expect 1 'not within 10min: OwnerNode is A' run "$dead" 'await role web OwnerNode not A within 10min'
expect 2 "no role has the State 'Onlin'" run 'await role web State not Onlin within 1min'
for fault in 'fault host B crash' 'fault vm web crash'; do
  set -- 'Move-ClusterVirtualMachineRole web -Node B -Wait 0 | Out-Null' 'await role web OwnerNode B within 1min' "$fault" 'advance 1h'
  expect 0 '' run "$@" 'check vm web LastMigration "A to B"'
done

# --- warnings and conclusions of a study ---
expect 0 '^Warning: stopped: no VM runs' study 'arm running' 'arm stopped' 'Stop-ClusterGroup web' trial 'horizon 1h'
expect 0 '^Warning: more: big has no role, and stays' study 'arm today' 'arm more' 'vm big on A memory=9GB' trial \
  'Suspend-ClusterNode A -Drain -Wait' 'Resume-ClusterNode A'
lacks '^Warning: today'
expect 0 '^Warning: 13: the trial ended while' study "$(seq -f 'arm %g' 12)" trial 'advance 1s' 'arm 13' trial \
  'advance 1s' 'fault network LM down'
expect 0 'the trial ended while' study 'vm old on B memory=1GB' trial 'Stop-VM old' 'advance 1min' 'fault network LM down'
expect 0 '^No arm is better for every VM' study 'vm b on B memory=1GB' 'vm c on B memory=1GB' 'arm one' trial 'Stop-VM web -Force' \
  'arm two' trial 'fault host B crash' 'horizon 1h'
set -- 'arm long' 'arm short' '(Get-Cluster).ResiliencyDefaultPeriod = 30' trial 'fault host A crash mean=10d for=1h' 'horizon 365d'
# web fails over once, because it does not fail back.  The isolation accounts for the difference of 210 s.
means='"conclusion": "The mean VM downtime per trial is 295.. s with .*long.* and 85.. s with .*short[^.]*\.'
expect 0 '' study "$@" 'measure downtime'
expect 0 "$means There are too few long outages to test" cat results/summary.json
expect 0 '' study "$@"
expect 0 "$means Only the share of trials with a long outage was tested" cat results/summary.json

# --- the built-in questions ---
write 'fault network LM bandwidth=1Gbit' 'guest web dirty-rate=300MiB/s'
expect 1 '^Patching causes downtime: web is down .* blackout' wsfcsim whatif t.scn --patch --cau --check
expect 0 'horten the blackouts: use a faster network' wsfcsim whatif t.scn --all --trials 2 --no-guesses
lacks "^Nothing|'trial'"
expect 0 '^Patching causes no downtime.* Caution: at the assumed .* blackout .* 62\.9 s; ' wsfcsim whatif \
  "$root/tests/vectors/estate/vms.csv" "$root/tests/vectors/estate/hosts.csv" --patch --network 1Gbit --parallel 16 --check --no-guesses
printf '%s\n' 'network LAN bandwidth=10Gbit' "$(seq -f 'host H%g memory=64GB' 4)" 'New-Cluster -Name LAB -Node H1,H2,H3,H4' \
  "$(seq 4 | sed 's/.*/vm V& on H& memory=24GB/')" 'Get-VM | Add-ClusterVirtualMachineRole' >t.scn
expect 0 '^3 hosts are needed.* Memory decides' wsfcsim whatif t.scn --size
says '150 % +losing H. ends quorum'
[ "$bad" = 0 ]
