#!/bin/sh
# Differences from Windows that a ClusAPI program meets, with and without a server, and those of a
# cluster that a question is about.
# Usage: differences.sh WSFCSIM DIFFERENCES_PROGRAM
set -u
wsfcsim=$1 program=$2
# shellcheck source=tests/support/expect.sh
. "$(dirname "$0")/../support/expect.sh"
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT

"$program" >alone 2>/dev/null
"$wsfcsim" serve -- "$program" >served 2>/dev/null
for name in 'cluster property AutoAssignNodeSite' 'local and remote handles in one call' \
  'GetNodeClusterState of an unknown computer' 'a path in SetClusterQuorumResource' \
  'an IPv6 address for a new cluster' 'a second cluster' 'renaming the cluster' 'a condition in a registry batch'; do
  for record in alone served; do
    expect 0 '' grep -F "{\"Kind\":\"behaviour\",\"Name\":\"$name\",\"Count\":1," "$record"
  done
done
expect 0 'CreateCluster: 50' cat alone

expect 1 'behaviour cluster property AutoAssignNodeSite' env WSFCSIM_STRICT=1 "$program"
expect 0 'AutoAssignNodeSite \(allowed\)' env WSFCSIM_STRICT=1 WSFCSIM_ALLOW_GAP='behaviour *' "$program"
expect 1 'fails the run' "$wsfcsim" serve --strict -- "$program"
expect 0 'AutoAssignNodeSite \(allowed\)' "$wsfcsim" serve --strict --allow-gap 'behaviour *' -- "$program"
# Up to 0.5.0 all limits had one name.
seq 65 | sed 's/.*/New-ClusterGroupSet Set& -ErrorAction Ignore/' >sets.txt
for pattern in 'a limit of wsfcsim' 'behaviour a limit of wsfcsim' '*wsfcsim' '*: group sets'; do
  expect 0 'wsfcsim: group sets \(allowed\)' "$wsfcsim" serve --strict --allow-gap "$pattern" -- "$wsfcsim" shell <sets.txt
done
expect 1 'wsfcsim: group sets$' "$wsfcsim" serve --strict --allow-gap '*: groups' -- "$wsfcsim" shell <sets.txt
expect 1 'fails this program, which used the behaviour' "$wsfcsim" serve -- env WSFCSIM_STRICT=1 "$program"

cat >cluster.scn <<'END'
host A memory=64GiB
host B memory=64GiB
host C memory=64GiB
disk 1 size=10GiB
vm WEB on A memory=4GiB
New-Cluster -Name LAB -Node A,B,C
Add-ClusterVirtualMachineRole WEB
(Get-ClusterGroup WEB).ResiliencyPeriod = 600
Set-VMProcessor WEB -Reserve 50
END
"$wsfcsim" run cluster.scn --rewrite >/dev/null

# What describes the starting cluster is not the client's doing, but a verdict names it.
expect 0 '' "$wsfcsim" serve cluster.scn --strict -- true
expect 0 'the simulation ignores them: group property ResiliencyPeriod; Set-VMProcessor -Reserve$' \
  "$wsfcsim" whatif cluster.scn --lose each

# The shell: undo counts nothing again, and neither does a server's client.
lines='(Get-Cluster).BlockCacheSize = 7\nadvance 1s\nSuspend-ClusterNode A\nundo\nshow gaps\n'
expect 0 'BlockCacheSize +1$' sh -c "printf '$lines' | '$wsfcsim' shell cluster.scn"
expect 0 'BlockCacheSize +1$' "$wsfcsim" serve cluster.scn -- sh -c "printf '$lines' | '$wsfcsim' shell"

# A difference that no request causes is counted once.
failover='Set-ClusterOwnerNode -Group WEB -Owners B,A,C\nfault host A crash\n'
lines="${failover}advance 1h\nSuspend-ClusterNode C\nundo\nadvance 1s\nshow gaps\n"
expect 1 'after a node failure +1$' sh -c "printf '$lines' | '$wsfcsim' shell cluster.scn"
expect 0 'after a node failure +1$' "$wsfcsim" serve cluster.scn --allow-gap 'the next preferred owner*' -- sh -c "printf '$lines' | '$wsfcsim' shell"
exit $((bad > 0))
