#!/bin/sh
# Unusual but legal clusters in whatif and explore.  every_subcommand.sh searches for more of them.
# Usage: legal_clusters.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

printf '%s\n' 'host N1 memory=64GiB' 'host N2 memory=64GiB' 'host N3 memory=64GiB' 'network LAN bandwidth=10Gbit' \
  'New-Cluster -Name C -Node N1,N2,N3' 'vm SQL on N1 memory=4GiB' 'Add-ClusterVirtualMachineRole SQL' >cluster.inc
given() { printf '%s\n' 'include cluster.inc' "$@" >case.scn; }

# Twice the duration makes the line invalid, in a trial or in the set-up of an arm.
flapping='fault partition N1 N2,N3 cut every=30s for=15s'
for place in trial 'arm flapping'; do
  given "$place" "$flapping" 'horizon 10min'
  expect 0 '^Sensitivity: the result holds at half and double the assumed VM boot time\.$' "$wsfcsim" whatif case.scn
  expect 0 'at 200 % .* failed: case.scn:3: ' "$wsfcsim" whatif case.scn --shard 1/1 --out shard
  expect 0 '^Warning: 1 trial failed, 1 of them in the sensitivity check' "$wsfcsim" whatif --merge shard
done

given 'fault host N3 crash' 'advance 10min'
expect 0 'Caution: .*N3' "$wsfcsim" whatif case.scn --patch --parallel 1,4
given 'fault host N3 crash in 15min'
expect 1 '^Patching .* does not update N3 \(a fault prevents the restart\)' "$wsfcsim" whatif case.scn --patch --check
"$wsfcsim" whatif case.scn --patch --study | sed 's/^reboot N2/reboot N9/' >misspelt.scn
expect 2 'misspelt.scn:[0-9]+: .*N9' "$wsfcsim" whatif misspelt.scn

given "$(seq -f 'New-ClusterFaultDomain -Name Rack%g -Type Rack' 7)"
expect 0 ' 0 violations' "$wsfcsim" explore case.scn --depth 1

# A VM loses its volume during a live migration.
given 'disk 1 size=1TiB' 'Get-ClusterAvailableDisk | Add-ClusterDisk' 'advance 1min' \
  'Add-ClusterSharedVolume "Cluster Disk 1"' 'volume "Cluster Disk 1" holds SQL'
printf '%s\n' 'level 2012 R2' 'include case.scn' >volume.scn
expect 0 ' 0 violations' "$wsfcsim" explore volume.scn --events drain --depth 3

# The queue has moves of two priorities.
cat >priorities.scn <<'END'
host N1 memory=16GiB
host N2 memory=64GiB
host N3 memory=32GiB
host N4 memory=48GiB
New-Cluster -Name C -Node N1,N2,N3,N4
vm V13 on N4 memory=12GiB
Add-ClusterVirtualMachineRole -VMName V13
(Get-ClusterGroup V13).Priority = 3000
vm F14 on N1 memory=6GiB dynamic=yes demand=1GiB
Add-ClusterVirtualMachineRole -VMName F14
vm F15 on N3 memory=16GiB
vm F20 on N3 memory=6GiB
vm F22 on N4 memory=3GiB
Add-ClusterVirtualMachineRole -VMName F22
vm F23 on N3 memory=8GiB
vm F28 on N1 memory=3GiB
Add-ClusterVirtualMachineRole -VMName F28
vm F29 on N1 memory=2GiB dynamic=yes demand=1GiB
Add-ClusterVirtualMachineRole -VMName F29
END
expect 0 ' 0 violations' "$wsfcsim" explore priorities.scn --events drain --depth 3
[ "$bad" = 0 ]
