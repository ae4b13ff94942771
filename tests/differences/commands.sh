#!/bin/sh
# What MS-CMRP refuses, or an older level lacks, is a gap only if the user has asked for it.
# Usage: commands.sh WSFCSIM CALLS_PROGRAM LIBCLUSAPI
set -u
wsfcsim=$1 program=$2 library=$3
# shellcheck source=tests/support/expect.sh
. "$(dirname "$0")/../support/expect.sh"
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT

# use_level LEVEL: writes cluster.scn.
use_level() {
  level=$1
  cat >cluster.scn <<END
level $level
host A memory=64GiB
host B memory=64GiB
host C memory=64GiB
network LAN bandwidth=10Gbit
disk 1 size=10GiB
vm WEB on A memory=4GiB
New-Cluster -Name LAB -Node A,B,C -StaticAddress 10.0.0.9 | Out-Null
Add-ClusterVirtualMachineRole WEB | Out-Null
Get-ClusterAvailableDisk | Add-ClusterDisk | Out-Null
Add-ClusterSharedVolume "Cluster Disk 1" | Out-Null
Add-ClusterGroup App | Out-Null
Add-ClusterResource Service -Group App -ResourceType "Generic Service" | Out-Null
advance 1min
END
}

# meets GAP LINE...: the lines record only this gap, or none for '', in a scenario and through a strict server.
meets() {
  gap=$1
  shift
  printf '%s\n' "\$ErrorActionPreference = 'Ignore'" "$@" >lines.txt # some lines are refused
  { cat cluster.scn && printf '%s\n' "$@" 'show gaps'; } >lines.scn
  expect 0 '' "$wsfcsim" run lines.scn --rewrite --allow-gap "behaviour $gap"
  if [ -z "$gap" ]; then
    expect 0 '^No gaps' tail lines.scn
    expect 0 '' "$wsfcsim" serve cluster.scn --strict -- "$wsfcsim" shell <lines.txt
  else
    expect 0 "^behaviour $gap +1$" tail lines.scn
    expect 1 "behaviour +$gap" "$wsfcsim" serve cluster.scn --strict -- "$wsfcsim" shell <lines.txt
    expect 0 '' "$wsfcsim" serve cluster.scn --strict --allow-gap "behaviour $gap" -- "$wsfcsim" shell <lines.txt
  fi
}

# strictly ARGUMENT...: wsfcsim uses the library as if it were a real cluster, and fails if that records a gap.
# shellcheck disable=SC2317 # called through expect
strictly() { WSFCSIM_STRICT=1 WSFCSIM_SCENARIO=cluster.scn "$wsfcsim" "$@" --library "$library"; }

for pair in '2008:2008 R2' 2012:2012 '2013:2012 R2' 2016:2016 2019:2019 2022:2022; do
  use_level "${pair#*:}"
  expect 0 '' env WSFCSIM_SCENARIO=cluster.scn "$program" "${pair%%:*}"
  expect 0 '' "$wsfcsim" serve cluster.scn -- "$program" "${pair%%:*}"
done

# The calls that cmdlets and tools make for themselves.
pin='Set-ClusterOwnerNode -Resource "Virtual Machine WEB" -Owners A'
for level in '2008 R2' '2012 R2' 2022; do
  use_level "$level"
  meets '' 'Suspend-ClusterNode C' 'Resume-ClusterNode C' 'Add-ClusterGenericServiceRole -ServiceName S -Name Role' \
    'Start-ClusterGroup App' 'Move-ClusterGroup App' 'Stop-ClusterResource Service' 'Move-ClusterVirtualMachineRole WEB -IgnoreLocked' \
    'Move-ClusterSharedVolume "Cluster Disk 1"' 'Stop-ClusterResource "Cluster Disk 1"' 'Start-ClusterResource "Cluster Disk 1"' \
    'Remove-ClusterSharedVolume "Cluster Disk 1"' 'Move-ClusterVirtualMachineRole WEB -Cancel -AsInPowerShell' 'Stop-Cluster -Force'
  meets '' "$pin" 'shutdown A' 'advance 1h' 'Suspend-ClusterNode C' 'shutdown B' 'advance 1h'
  printf 'Stop-VM WEB\nMove-VM WEB B\nGet-ClusterGroup WEB\n' >typed.txt
  expect 0 'WEB +B' "$wsfcsim" serve cluster.scn --strict -- "$wsfcsim" shell <typed.txt
  for tool in capture verify; do
    expect 0 '' "$wsfcsim" serve cluster.scn --strict -- "$wsfcsim" "$tool" --library "$library"
    expect 0 '' strictly "$tool"
  done
  expect 0 'were restored' strictly verify --allow-changes --vm WEB
done

use_level '2008 R2'
meets 'too new for the level: ResumeClusterNodeEx' 'Suspend-ClusterNode C' 'Resume-ClusterNode C -Failback Immediate'
meets 'too new for the level: CreateClusterGroupEx' 'Add-ClusterGroup Files -GroupType FileServer'
use_level 2019
meets 'too new for the level: CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE' 'Move-ClusterVirtualMachineRole WEB -IgnoreAffinityRule'

use_level 2022
forced='a forced drain of a role that cannot move'
meets "$forced" "$pin" 'Suspend-ClusterNode A -ForceDrain -Wait'
meets "$forced" 'Get-ClusterResource "Virtual Machine WEB" | Set-ClusterParameter OfflineAction 2' 'Suspend-VM WEB' 'advance 1s' \
  'Suspend-ClusterNode A -ForceDrain -Wait'
meets '' "$pin" 'Suspend-ClusterNode A -Drain -Wait' 'Suspend-ClusterNode B -ForceDrain -Wait'
meets '' 'Move-ClusterVirtualMachineRole WEB -Wait 0' 'advance 2s' 'Suspend-ClusterNode A -ForceDrain -Wait'
meets '' "$pin" 'Invoke-CauRun -Force -ForcePauseAndDrain'
for option in -Drain -ForceDrain; do
  meets 'draining the last node that is Up' 'Suspend-ClusterNode B' 'Stop-ClusterNode C' "Suspend-ClusterNode A $option"
done
meets '' 'Suspend-ClusterNode B' 'Suspend-ClusterNode C' 'Suspend-ClusterNode A'

for context in 4 none; do
  meets 'a move with IGNORE_RESOURCE_STATUS and QUEUE_ENABLED' "move WEB flags=5 context=$context"
done
meets '' 'move WEB flags=11' 'advance 1min' 'move WEB flags=14'
meets 'moving a stopped VM without -MigrationType' 'Stop-VM WEB' 'advance 1min' 'Move-ClusterVirtualMachineRole WEB'
meets '' 'Stop-VM WEB' 'advance 1min' 'Move-ClusterVirtualMachineRole WEB -MigrationType Quick' 'Move-ClusterGroup WEB'

for line in 'Start-ClusterGroup' 'Stop-ClusterGroup' 'Set-ClusterOwnerNode -Owners B -Group'; do
  meets 'changing the group of a Cluster Shared Volume' "$line \"Cluster Disk 1\""
done
locked='moving a resource out of or into a locked group'
other='Add-ClusterResource Other -Group "Available Storage" -ResourceType "Generic Service"'
meets "$locked" 'fault resource Service lock' "$other" 'Move-ClusterResource Other -Group App'
meets "$locked" 'fault resource Service lock' 'Move-ClusterResource Service -Group "Available Storage"'
meets '' "$other" 'Move-ClusterResource Other -Group App'

for line in 'Get-ClusterResourceType' 'Remove-ClusterResourceType' 'Add-ClusterResource X -Group App -ResourceType'; do
  meets 'a resource type that only Windows has' "$line \"file server\""
  meets '' "$line \"File Sever\""
done
meets '' 'Add-ClusterResourceType "File Server" -Dll clusres.dll' 'Add-ClusterResource X -Group App -ResourceType "File Server"'
meets 'an IPv6 migration network' 'Add-VMMigrationNetwork fd00:10::/64'
meets '' 'Add-VMMigrationNetwork 10.0.0:0/24'
meets 'restarting a failed resource on a paused node' 'Suspend-ClusterNode A' 'fault vm WEB crash' 'advance 1min'
meets '' 'Set-ClusterQuorum -FileShareWitness \\files\w' 'fault vm WEB crash' 'advance 1min' 'Suspend-ClusterNode A' \
  'fault resource "File Share Witness" fail' 'advance 2h' 'check resource "File Share Witness" State Online'
set -- 'Suspend-ClusterResource "Cluster Disk 1" -Force'
meets 'a disk in maintenance mode that goes offline' "$1" 'fault host A crash' 'advance 1h'
meets '' "$1" 'Resume-ClusterResource "Cluster Disk 1"' 'Stop-ClusterResource "Cluster Disk 1"'
# An undo repeats the steps before it, but not their gaps.
printf '%s\n' "$1" 'Stop-ClusterResource "Cluster Disk 1"' 'clear gaps' 'Suspend-ClusterNode B' undo 'Suspend-ClusterNode C' >typed.txt
expect 0 '' "$wsfcsim" serve cluster.scn --strict -- "$wsfcsim" shell <typed.txt
set -- 'Set-ClusterOwnerNode -Group WEB -Owners B,A' '(Get-ClusterGroup WEB).AutoFailbackType = 1'
meets 'failback by policy of a role that was not drained' "$@" 'Suspend-ClusterNode B' 'Resume-ClusterNode B -Failback Policy'
meets '' "$@" 'Move-ClusterVirtualMachineRole WEB B' 'Suspend-ClusterNode B -Drain -Wait' 'Resume-ClusterNode B -Failback Policy'
meets '' 'Remove-ClusterSharedVolume "Cluster Disk 1"' 'Add-ClusterGroup Mine' 'Move-ClusterResource "Cluster Disk 1" -Group Mine' \
  'Add-ClusterSharedVolume "Cluster Disk 1"' 'Remove-ClusterSharedVolume "Cluster Disk 1"' 'check group Mine State Offline'
role='Add-ClusterGenericServiceRole -ServiceName S -Name Role -Storage "Cluster Disk 1"'
set -- 'Remove-ClusterSharedVolume "Cluster Disk 1"' 'Move-ClusterGroup "Available Storage" B'
meets '' "$@" 'fault host B crash' "$role" 'advance 1h' "$role" 'check resource "Cluster Disk 1" OwnerGroup Role'
meets '' "$@" 'Suspend-ClusterNode B' "$role"
expect 0 'PAUSED' cat lines.scn
meets '' Enable-ClusterS2D 'New-Volume -FriendlyName D -Size 100GB' 'Remove-ClusterSharedVolume "Cluster Virtual Disk (D)"' \
  'Remove-VirtualDisk -FriendlyName D'
expect 1 '' grep ERROR_ lines.scn
meets 'removing a Cluster Shared Volume that is busy' 'Stop-ClusterResource "Cluster Disk 1" -Wait 0' 'Remove-ClusterSharedVolume "Cluster Disk 1"'

# With both slots of A in use, -IgnoreLocked queues on the simulator.  On a real cluster it must not ask for that.
cat >>cluster.scn <<'END'
vm V1 on A memory=16GiB
vm V2 on A memory=16GiB
Add-ClusterVirtualMachineRole V1 | Out-Null
Add-ClusterVirtualMachineRole V2 | Out-Null
Move-ClusterVirtualMachineRole V1 -Wait 0 | Out-Null
Move-ClusterVirtualMachineRole V2 -Wait 0 | Out-Null
END
meets '' 'Move-ClusterVirtualMachineRole WEB -Node B -IgnoreLocked' 'check group WEB OwnerNode B'
use_level 2022
echo 'Move-ClusterVirtualMachineRole WEB -Node B -IgnoreLocked | Out-Null' >real.scn
expect 0 '' strictly run real.scn --backend win32 --allow-changes
exit $((bad > 0))
