#!/bin/sh
# What-if questions about hosts that form no cluster, and about a cluster that has no VM.
# Usage: incomplete_clusters.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

printf 'host %s memory=64GiB\n' A B C >hosts.scn
printf '%s\n' 'include hosts.scn' 'vm V on A memory=8GiB' >no-cluster.scn
printf '%s\n' 'include hosts.scn' 'New-Cluster -Name LAB -Node A,B,C' >no-vm.scn
printf '%s\n' 'include no-vm.scn' 'vm V on A memory=8GiB' 'Remove-Cluster -Force' >removed.scn

for question in --all --lose=each --lose=any:2 --size --headroom=4GiB --mobility; do
  for file in no-cluster.scn removed.scn; do
    expect 2 '^wsfcsim: whatif: .*there is no cluster: expected New-Cluster$' "$wsfcsim" whatif "$file" "$question"
  done
done
expect 2 'no cluster node is up' "$wsfcsim" whatif no-cluster.scn --patch
for question in --all --lose=each --size --headroom=4GiB --mobility --patch --year; do
  expect 2 'there is no virtual machine to study' "$wsfcsim" whatif no-vm.scn "$question"
done

# These two questions need no cluster.
expect 0 'V \(not clustered\)' "$wsfcsim" whatif no-cluster.scn --lose A --no-guesses
expect 0 '^baseline: ' "$wsfcsim" whatif no-cluster.scn --year --trials 1 --no-guesses

# Without a horizon, the commands of this trial end after its second year.
printf '%s\n' 'include no-vm.scn' 'question year' trial 'advance 10min' >no-horizon.scn
expect 0 '^baseline: no VM outage' "$wsfcsim" whatif no-horizon.scn

[ "$bad" = 0 ]
