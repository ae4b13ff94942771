#!/bin/sh
# wsfcsim verify: on the simulator, on a standing cluster, and on a library that misbehaves.
# Usage: conformance_kit.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # functions are called through expect
set -u
. "$2/tests/real_cluster/standing_cluster.sh"
verify() {
  "$wsfcsim" verify --backend win32 --library "$library" "$@"
}
all() {
  verify --allow-changes --vm SQL01 "$@"
}

# in_memory COMMAND...: on a new copy of the standing cluster, where its end does not matter.
in_memory() (
  unset WSFCSIM_DB
  export WSFCSIM_SCENARIO=standing.scn
  "$@"
)

# The checks of the last `expect` that differ are exactly these.
differ() {
  sed -n 's/^DIFFERS  \([^:]*\):.*/\1/p' out >found
  printf '%s\n' "$@" >planted
  cp out last
  expect 0 '' diff planted found
  cp last out
}
everything='^([6-9][0-9]|1[0-9][0-9]) checks on .*: \1 agree, 0 differ, 0 not run$'

# --- the simulator ---
expect 0 "$everything" "$wsfcsim" verify --allow-changes --vm SQL01
expect 0 '^not run  role/.* it needs --allow-changes$' "$wsfcsim" verify

# --- a standing cluster, twice in a row, also with other names ---
export WSFCSIM_CALL=0 # faster: calls that only read then write nothing to the database
stand renamed.scn
for _ in 1 2; do
  expect 0 "$everything" verify --allow-changes --vm 'Test VM'
  is_as_before
done
stand "$production"
for _ in 1 2; do
  expect 0 "$everything" all --out reports/first
  also '^All changes were restored.$'
  is_as_before
done
expect 0 'Library: .*libdeviant_clusapi.so \(wsfcsim ' cat reports/first/report.html
also '^switch vm-migration-codes=accept$'
expect 0 '<testsuites name="wsfcsim" tests="[0-9]+" failures="0" errors="0" time' cat reports/first/junit.xml

# --- without permission, and with an account that may only read ---
expect 0 ': [56][0-9] agree, 0 differ' with CALLS=calls -- verify
expect 1 '' grep -vE '^(Open|Close|Get)|Enum|Control$|^ClusterReg(Query|Close)|^CreateClusterNotifyPort$' calls
expect 0 ': [56][0-9] agree, 0 differ' with READ_ONLY=1 -- verify
expect 2 'this account may only read the cluster' with READ_ONLY=1 -- all
is_as_before

# --- the kit can fail ---
expect 1 ' 5 differ, 0 not run$' with DEVIATE='small-buffer group-not-found circle state-order start-when-off' -- all --out reports/first
differ buffers/too-small errors/group-not-found dependencies/circle migration/state-order migration/vm-is-off
also 'MigrationState was 2, 1, 3, 0$'
is_as_before
expect 0 'tests="[0-9]+" failures="5" errors="0"' cat reports/first/junit.xml
expect 0 '5 differ' cat reports/first/report.html
also '<b>START_MIGRATION returned ERROR_SUCCESS \(0\); expected ERROR_INVALID_STATE \(5023\)</b>'
expect 1 '' with DEVIATE='owner-order any-node no-cancel' -- in_memory all
differ moves/preferred-owners migration/wrong-node migration/cancel

# --- switches: the report has the cluster's values, as lines that a scenario accepts ---
expect 0 '' in_memory all
grep '^switch ' out >defaults
expect 0 '^7$' grep -cE '=(accept|busy|invalid-parameter|yes|reset|top-level|no)$' defaults
printf 'switch %s\n' vm-migration-codes=accept start-while-migrating=invalid-state start-to-owner=success \
  group-move-shows-pending=no progress-after-success=keep group-state=all-resources parallel-migrations-2022=yes >others
cat "$production" others >standing.scn
expect 0 "$everything" in_memory all
grep '^switch ' out >observed
expect 0 '' diff others observed
echo 'switch vm-migration-codes=invalid-function' | cat "$production" - >standing.scn
expect 0 '^switch vm-migration-codes=invalid-function$' in_memory all
also '^agrees   migration/group-move$'
also '^not run  migration/wrong-node and the next 1: .* does not support START_MIGRATION$'
also ' 0 differ, 2 not run$'
expect 1 'checked with MoveClusterGroupEx' with DEVIATE='state-order no-cancel' -- in_memory all
differ migration/state-order migration/cancel

# --- hosts that are busy with another migration ---
cp "$root/tests/real_cluster/busy_host.scn" standing.scn
expect 0 ' 0 differ, 2 not run$' with AT=MoveClusterGroupEx:1 THEN=migration -- in_memory all
sed 's/^switch .*/switch start-without-slot=busy/' "$root/tests/real_cluster/busy_host.scn" >standing.scn
expect 0 "$everything" with AT=MoveClusterGroupEx:2 THEN=migration -- in_memory all
also '^All changes were restored.$'
printf '%s\n' 'Move-ClusterVirtualMachineRole BIG -Node NODE3 -Wait 0' >>standing.scn
expect 0 "$everything" in_memory all

# --- other clusters ---
for level in '2008 R2' 2012 2025; do
  echo "level $level" | cat - "$production" >standing.scn
  expect 0 " level $level: (9[0-9]|1[0-9][0-9]) agree, 0 differ" in_memory all
done
sed 's/^host NODE2 memory=64GiB/host NODE2 memory=1GiB/' "$production" >standing.scn
expect 0 '^not run  migration/start: the test VM cannot migrate to NODE2' in_memory all
stand "$production" 'Stop-ClusterNode NODE2'
expect 0 "$everything" all
also '^The node NODE2 is Down, and is not used.$'
is_as_before
echo 'Suspend-ClusterNode NODE3' >>standing.scn
expect 0 '^not run  moves/to-another-node: it needs a second node' in_memory all
sed 's/NODE3/"<i>\&"/' "$production" >standing.scn
expect 0 '' in_memory verify --out reports/text
expect 0 'Nodes: NODE1, NODE2, &#60;i&#62;&#38;' cat reports/text/report.html

# --- Ctrl-C and a lost connection ---
stand "$production"
expect 130 '^not run  failures/.* the run was interrupted$' with AT=FailClusterResource:3 THEN=interrupt -- all --out reports/early
is_as_before
expect 0 'errors="1"' cat reports/early/junit.xml
expect 130 '^All changes were restored.$' with AT=MoveClusterGroupEx:1 THEN=interrupt -- all
is_as_before
for moment in ClusterEnumEx:1 AddClusterResourceDependency:4 MoveClusterGroupEx:1; do
  expect 2 'the connection to the cluster was lost: RPC_S_SERVER_UNAVAILABLE' with AT=$moment THEN=lose:2 -- all
  also ' 0 differ'
  is_as_before
done
# One failed call anywhere is neither a difference nor a reason to leave something behind.
with CALLS=everything -- in_memory all >/dev/null
sort everything | uniq -c | awk '!/Close/ { print $2 ":" int($1 / 2) + 1; print $2 ":" $1 }' | sort -u >moments
while read -r moment; do
  with AT="$moment" THEN=lose:1 -- in_memory all >out 2>&1 </dev/null
  but_not '^DIFFERS|NOT RESTORED|ERROR_OBJECT_ALREADY_EXISTS'
done <moments
expect 3 "^  group 'wsfcsim-verify-scratch': created \(ERROR_ACCESS_DENIED, 5\)$" with DEVIATE=keeps-groups -- in_memory verify --allow-changes

# --- what a killed run leaves ---
expect 137 '' with AT=FailClusterResource:2 THEN=kill -- all
expect 0 'is left from an earlier run' verify
expect 0 'Check its test VM SQL01, which was running on NODE1' verify --allow-changes
is_as_before
expect 137 '' with AT=MoveClusterGroupEx:1 THEN=kill -- all
expect 0 '^vm SQL01 on NODE2' capture
expect 0 "$everything" all
also 'Its test VM SQL01 runs on NODE1 again.$'
is_as_before
stand "$production" 'Add-ClusterGroup wsfcsim-verify-scratch' \
  'Add-ClusterResource -Name Theirs -Group wsfcsim-verify-scratch -ResourceType "Generic Service"' 'Stop-ClusterGroup SQL01'
expect 2 "has the resource 'Theirs', which is not the kit's" verify --allow-changes
is_as_before

# --- bad arguments ---
stand "$production" 'Stop-ClusterGroup SQL01'
expect 2 'the test VM SQL01 is Offline; start it first' all
expect 2 "'APP': expected the name of a clustered VM's role" verify --allow-changes --vm APP
expect 2 'requires --allow-changes' verify --vm SQL01
expect 2 'the cluster cannot be opened' verify --cluster NOWHERE
mkdir theirs && echo 'my notes' >theirs/report.html
expect 2 'report.html' verify --allow-changes --out theirs
but_not '^agrees'
expect 0 '^my notes$' cat theirs/report.html
is_as_before
finish 'the kit finds deviations, and restores the cluster'
