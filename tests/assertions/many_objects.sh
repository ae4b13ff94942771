#!/bin/sh
# Checks of the history, wildcards of faults and pipelines reach every VM of the largest cluster.
# Usage: many_objects.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
PATH=$build:$build/tests:$PATH
export WSFCSIM_STATE="$work/state"

# cluster VMS: v1 to vVMS, on 16 hosts
cluster() {
  seq -f 'host H%g memory=2TiB' 0 15
  echo 'network LAN bandwidth=10Gbit'
  seq "$1" | awk '{ printf "vm v%d on H%d memory=1GiB\n", $1, $1 % 16 }'
  echo "New-Cluster -Name LAB -Node $(seq -f 'H%g' -s , 0 15) | Out-Null"
  echo 'Get-VM | Add-ClusterVirtualMachineRole | Out-Null'
}
cluster 8000 >largest.scn
cluster 1500 >large.scn
cluster 100 >hundred.scn

# said PATTERN: the last command has printed such a line too.
said() { grep -qE -e "$1" out || expect 0 "$1" echo 'the line is missing'; }

# --- only the last VM breaks the checks, and each of them finds it ---
cat >last.scn <<'END'
include largest.scn
Suspend-ClusterNode H1 -Drain -Wait | Out-Null
check downtime * below 10s
check never vm * VmState Off
check for 1min vm v* VmState Running
Get-ClusterGroup | Start-ClusterGroup | Out-Null
Stop-VM v8000 -TurnOff
advance 30s
check never vm * VmState Off
check downtime * below 10s
Resume-ClusterNode H1 | Out-Null
check never resumed node H1 while vm v* VmState Running
check never resumed node H1 unless vm v* VmState Running
END
expect 1 ' 3 differences' wsfcsim run last.scn
said '^  \+ check failed: VmState of v8000 became Off at '
said '^  \+ check failed: v8000 did not run for 30\.0+ s'
said '^  \+ check failed: H1 was resumed unless VmState of v\* was Running'

# The check looks ahead for each VM of a crashed host.
printf '%s\n' 'include large.scn' 'fault host H11 crash' 'check downtime * below 1h' 'check downtime v149? below 1min' >crash.scn
expect 1 ' 1 difference' wsfcsim run crash.scn
said 'check failed: v1499 will be down for at least 60\.0+ s'

# The event log decides which place of a removed object is used again, so the history needs it then.
{
  echo 'include hundred.scn'
  seq 140 | sed 's/.*/New-ClusterGroupSet S& | Out-Null\nRemove-ClusterGroupSet S&/'
  seq 12200 | sed 's/.*/Add-ClusterGroup G& | Out-Null\nRemove-ClusterGroup G& -Force/'
  echo 'check never role v* State Failed'
} >reused.scn
expect 0 ' 0 differences' wsfcsim run reused.scn

# --- a lab watches each object, also after undo and under a new name ---
cat >lab.scn <<'END'
title "Many VMs"
include hundred.scn
task "Pause H0."
Suspend-ClusterNode H0 | Out-Null
check node H0 State Paused
check downtime * below 10s
check never moved role v*
END
in_lab() { rm -rf state && printf '%s\n' "$@" 'Suspend-ClusterNode H0' grade | wsfcsim lab start lab.scn; }
expect 0 'v100 did not run' in_lab 'Stop-VM v100 -TurnOff' 'advance 30s'
expect 0 ': lab solved' in_lab 'Stop-VM v100 -TurnOff' 'advance 30s' undo undo
expect 0 'other was moved' in_lab "(Get-ClusterGroup v100).Name = 'other'" 'Move-ClusterVirtualMachineRole other -Node H1'

# --- pipelines, and wildcards in -VMName ---
rows() { printf '%s\n' "$1" | wsfcsim shell --json large.scn | sed 's/\\n/\n/g' | grep -c "$2"; }
expect 0 '^1500$' rows 'Get-VM | Get-ClusterGroup' '^v[0-9]* .* Online'
expect 0 '^1500$' rows 'Get-ClusterGroup v* | Get-VM' '^v[0-9]* *Running'
expect 0 '^1500$' rows 'Get-ClusterGroup | Get-ClusterResource | Get-VM' '^v[0-9]* *Running'
expect 0 '^1500$' rows 'Get-VMProcessor -VMName *' '^v[0-9]'

# --- faults ---
cat >faults.scn <<'END'
include largest.scn
fault vm * crash in 1h
fault vm * hangs mean=3000d for=1h
fault vm v* application
advance 2h
check ever vm v* VmState Off
fault vm * crash in 1h
fault vm * crash in 2h
END
expect 2 "faults.scn:8:10: '\*' matches 8000 objects, but only 1024 more faults can be queued" wsfcsim run faults.scn
cp out last && expect 1 '' grep 'check failed' last

# A database keeps them.
stored() { echo 'fault vm * crash in 1h' | wsfcsim shell large.scn --db faults.db; }
expect 0 '' stored
reopened() { printf '%s\n' 'advance 2h' 'check ever vm v* VmState Off' | wsfcsim shell --db faults.db; }
expect 0 '' reopened

# A stored fault still outlasts a shorter one of the same host.
crashed() { echo 'fault host H3 crash mean=1s for=10h' | wsfcsim shell hundred.scn --db crash.db; }
expect 0 '' crashed
overlapped() {
  printf '%s\n' 'advance 1min' 'fault host H3 crash in 1s for=1min' 'advance 1h' 'check node H3 State Down' |
    wsfcsim shell --db crash.db
}
expect 0 '' overlapped

[ "$bad" -eq 0 ]
