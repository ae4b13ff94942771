#!/bin/sh
# A trial skips the retries of a VM for which no host has room, and resumes them when one has.  A simulation of every
# retry gives the same figures, but a retry takes some seconds, so a range allows for its later turn.
# Usage: whatif_stranded.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

# study LINE...: BIG fits only on A.  The lines follow the cluster, and $level and $hosts vary it.
level=2022 hosts=''
study() {
  {
    printf '%s\n' "level $level" 'network LAN bandwidth=10Gbit'
    printf 'host %s memory=64GiB\n' A B C
    printf '%s\n' 'vm BIG on A memory=48GiB' 'vm VB on B memory=24GiB' 'vm VC on C memory=24GiB' "$hosts"
    printf '%s\n' 'New-Cluster -Name LAB -Node A,B,C' 'Set-ClusterQuorum -FileShareWitness \\fs\witness'
    printf 'Add-ClusterVirtualMachineRole %s\n' BIG VB VC
    printf '%s\n' "$@"
  } >study.scn
}
ask() { "$wsfcsim" whatif study.scn --no-guesses "$@"; }
column() { sqlite3 results/results.db "SELECT $1 FROM trial"; }
# gives PATTERN: the study's outages, minutes of downtime, VMs that are down at the end, and whether it had few steps.
gives() {
  expect 0 '' ask --out results
  expect 0 "^$1\$" column "outages, down / 60000000, unplaced, iif(events < 3000, 'few', 'many')"
}
crash='fault host A crash'
operator='operator after=1h'
add_d='Add-ClusterNode -Name D'

# --- while there is no room ---

for last in 'horizon 30d' 'advance 30d'; do
  study trial "$crash" "$last"
  gives '1\|43200\|1\|few'
done
for setting in '' 'switch retry-on-failure=once' \
  '(Get-ClusterResource "Virtual Machine BIG").RetryPeriodOnFailure = 4294967295' \
  '(Get-ClusterResource "Virtual Machine BIG").RestartAction = 0' \
  'Set-ClusterOwnerNode -Resource "Virtual Machine BIG" -Owners A'; do
  study "$setting" trial "$crash" "$operator" 'horizon 365d'
  gives '1\|525600\|1\|few'
done
study "$crash" 'advance 1d' trial "$operator" 'horizon 30d' 'check role BIG State Failed'
gives '1\|43200\|1\|few'

# The memory of D is free, but BIG cannot use it.
hosts='host D memory=64GiB
vm VD on D memory=4GiB'
for obstacle in 'Suspend-ClusterNode D' 'Set-ClusterOwnerNode -Resource "Virtual Machine BIG" -Owners A,B,C' \
  'Add-ClusterVirtualMachineRole VD
(Get-ClusterGroup VD).AntiAffinityClassNames = Apart
(Get-ClusterGroup BIG).AntiAffinityClassNames = Apart
(Get-Cluster).ClusterEnforcedAntiAffinity = 1'; do
  study "$add_d" "$obstacle" trial "$crash" "$operator" 'horizon 30d'
  gives '1\|43200\|1\|few'
done

# --- when room appears ---

study "$add_d" 'Suspend-ClusterNode D' trial "$crash" 'advance 10d' 'Resume-ClusterNode D' 'horizon 30d'
gives '1\|14400\|0\|few'
hosts=''
study trial "$crash for=10d" "$operator" 'horizon 30d'
gives '1\|14400\|0\|few'

# Preemption makes room, although no memory becomes free.
study trial "$crash" 'advance 10d' '(Get-ClusterGroup BIG).Priority = 3000' 'await role BIG State Online within 11min'
gives '2\|1440[0-9]\|2\|few'

# When D crashes, BIG goes to a paused node, where it is Failed but waits for nothing.  The operator's next try on D lets
# it start as soon as A is back.
hosts='host D memory=8GiB'
study "$add_d" 'Suspend-ClusterNode B' 'Suspend-ClusterNode C' trial "$crash for=14730min" 'fault host D crash in 5d for=1d' \
  "$operator" 'horizon 30d'
gives '1\|14730\|0\|few'
hosts=''

# On 2008 R2, only a retry finds the room.  It needs a failover, which has to wait for the next FailoverPeriod.
level='2008 R2'
study trial "$crash for=243h" 'horizon 30d'
gives '1\|147[67][0-9]\|0\|few'
study trial "$crash for=243h" "$operator" 'horizon 30d'
gives '1\|14640\|0\|few'
level=2022

# --- what is not skipped ---

study trial "$crash" 'advance 100min' 'await role BIG State Pending within 11min'
expect 0 '' ask
study trial "$crash" 'advance 3h' 'await role BIG State Pending within 11min'
expect 1 'does not hold' ask
study "$crash" 'advance 10d' 'await role BIG State Pending within 11min'
expect 0 '' "$wsfcsim" run study.scn --rewrite

# Each try of the operator takes a running role along, which has a blackout.
hosts='vm MATE on B memory=1GiB'
study 'Add-ClusterVirtualMachineRole MATE' 'New-ClusterAffinityRule -Name R -RuleType SameNode' \
  'Add-ClusterGroupToAffinityRule -Name R -Groups BIG,MATE' 'Set-ClusterAffinityRule -Name R -Enabled 1' \
  trial "$crash" "$operator" 'horizon 3d'
gives '73\|4320\|1\|few'
hosts=''

# --- a trial that runs again ---

# A check of the history replays the skipped time.
study trial "$crash for=10d" 'advance 5d' 'check never role VB State Failed' 'advance 10d' 'check downtime BIG below 241h'
expect 0 '' ask
study trial "$crash for=10d" 'advance 15d' 'check downtime BIG below 239h'
expect 1 'does not hold' ask

study trial 'fault host * crash mean=30d for=5d spread=1.0' "$operator" 'horizon 90d'
expect 0 '' ask --trials 6 --jobs 3 --out parallel
expect 0 '' ask --trials 6 --jobs 1 --out results
expect 0 '' cmp parallel/trials.csv results/trials.csv
expect 0 "digest $(sqlite3 :memory: '.import --csv results/trials.csv t' 'SELECT digest FROM t LIMIT 1 OFFSET 4')\\)" ask --replay 4

echo "$bad failed"
[ "$bad" = 0 ]
