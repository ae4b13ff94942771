#!/bin/sh
# wsfcsim explore, as a user types it: exit codes, what it prints, and bad input.
# Usage: explore.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"

cat >two.scn <<'SCENARIO'
host A memory=8GiB
host B memory=8GiB
New-Cluster -Name LAB -Node A,B -AdministrativeAccessPoint None
(Get-Cluster).QuarantineThreshold = 0
SCENARIO
echo 'host A memory=8GiB' >none.scn
echo 'hots A' >bad.scn
three=$root/scenarios/quorum/three-nodes-to-explore.scn

expect 0 '^closed: .*[0-9]+ states, [0-9]+ transitions, 0 violations$' "$wsfcsim" explore two.scn
expect 0 '^events: host$' "$wsfcsim" explore two.scn
cp out first
expect 0 '' "$wsfcsim" explore two.scn
cmp first out || bad=$((bad + 1))
expect 0 '^complete to depth 4; .* 0 violations$' "$wsfcsim" explore "$three" --depth 4
expect 0 '^events: host,witness,migration$' "$wsfcsim" explore "$three" --depth 1
expect 0 '^complete to depth 3; ' "$wsfcsim" explore "$three" --depth 3 \
  --events service,stop,pause,drain,vm,storage,network,link
expect 0 '^complete to depth 4; .* 0 violations$' "$wsfcsim" explore \
  "$root/scenarios/spaces-direct/three-nodes-to-explore.scn" --depth 4 --events host,drain,drive
expect 2 'the cluster has no storage pool' "$wsfcsim" explore two.scn --events drive
expect 3 'more than 50 states: every sequence of up to [1-9][0-9]* events' "$wsfcsim" explore "$three" --states 50

expect 0 '^3 events, 0 violations$' "$wsfcsim" explore two.scn --replay 'fault host B crash; NODE_LOST B;fault host B return'
expect 2 "'fault host C crash': expected an event" "$wsfcsim" explore two.scn --replay 'NODE_LOST A; fault host C crash'
expect 2 'and --events cannot be combined' "$wsfcsim" explore two.scn --events host --replay 'NODE_LOST A'

expect 2 'expected a scenario' "$wsfcsim" explore
expect 2 "not 'none.scn' too" "$wsfcsim" explore two.scn none.scn
expect 2 'missing.scn' "$wsfcsim" explore missing.scn
expect 2 'bad.scn:1: ' "$wsfcsim" explore bad.scn
expect 2 'none.scn: expected a scenario that creates a cluster' "$wsfcsim" explore none.scn
expect 2 'the cluster has no witness' "$wsfcsim" explore two.scn --events witness
expect 2 "'fire': expected one or more of host," "$wsfcsim" explore two.scn --events host,fire
expect 2 'from 1 to' "$wsfcsim" explore two.scn --depth 0
expect 2 'from 1 to 2000000000' "$wsfcsim" explore two.scn --states 1e9
expect 2 'expected event kinds' "$wsfcsim" explore two.scn --events
expect 2 'expected events' "$wsfcsim" explore two.scn --replay
expect 2 "unknown option '--fast'" "$wsfcsim" explore two.scn --fast
expect 0 '^note: no live migration is tried' "$wsfcsim" explore "$root/scenarios/start-here/live-migration.scn" --events migration
[ "$bad" = 0 ]
