#!/bin/sh
# Scenarios on a loaded ClusAPI library, which is what --backend win32 is.
# Usage: backend.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
library=$(ls "$build"/libclusapi.so "$build"/clusapi.dll 2>/dev/null)
wsfcsim=$build/wsfcsim
run() {
  "$wsfcsim" run --backend win32 --library "$library" "$@"
}

# --- the simulator's own suite, on the simulator as a library ---
expect 2 '^5 scenarios on wsfcsim [0-9.]*: 1 passed, 0 differ, 4 not run; ' run "$root/scenarios/start-here"
expect 2 'live-migration.scn:32: show has an expected output, ' run "$root/scenarios/start-here"
expect 2 'tour-2.*:28: fault requires a simulated cluster$' run "$root/scenarios/start-here"
expect 2 'tour-3.*:34: switch is a setting after the opening$' run "$root/scenarios/start-here"
expect 2 '^not ok 4 - .*tour-2.*.scn$' run --tap "$root/scenarios/start-here"
expect 2 '' run --junit out.xml "$root/scenarios/start-here"
expect 0 '<error .* message="NOT RUN .*requires a simulated cluster' cat out.xml
expect 0 ' 0 differ, 0 not run; ' run "$root/scenarios/real-cluster"

. "$root/tests/support/comparable_scenarios.sh"
copy_comparable_scenarios "$build" "$root"
expect 2 '^5 scenarios .*: 3 passed, 0 differ, 2 not run; [0-9]* commands compared, 4 left out' run scenarios/start-here
expect 2 ': 1[0-9][0-9] passed, 0 differ, 4 known to differ, [0-9]* not run; ' \
  run --known-differences "$root/tests/known_differences.txt" scenarios
expect 2 ':[0-9]+: this use of Get-VM requires a simulated cluster$' run scenarios/cmdlets/objects-are-filtered-and-formatted.scn

# --- a cluster of somebody else's is changed only where that is allowed ---
move=scenarios/start-here/live-migration-by-cmdlet.scn
sed '/^# /d; /^Move-Cl/,$d' "$move" >theirs.scn
# theirs.scn only declares a cluster, so no command follows its opening.
expect 0 ': 1 passed' run theirs.scn
expect 2 ':28: Move-ClusterVirtualMachineRole changes the cluster; --allow-changes permits it$' \
  env WSFCSIM_SCENARIO=theirs.scn "$wsfcsim" run --backend win32 --library "$library" "$move"
expect 0 ': 1 passed' env WSFCSIM_SCENARIO=theirs.scn "$wsfcsim" run --backend win32 --library "$library" --allow-changes "$move"
for line in '(Get-ClusterGroup SQL01).Priority = 3000' '(Get-ClusterGroup SQL01).Priority=3000' \
  '(Get-ClusterGroup SQL01).Priority =3000' '(Get-Cluster).DrainOnShutdown= 0'; do
  printf '\n%s\n' "$line" | cat theirs.scn - >assigns.scn
  expect 2 'changes the cluster; --allow-changes permits it$' \
    env WSFCSIM_SCENARIO=theirs.scn "$wsfcsim" run --backend win32 --library "$library" assigns.scn
done

# Codes that change the cluster although their "modify" bit is clear, and unknown codes, are not sent.
send() {
  echo "control LAB $1 object=cluster" >code.scn
  shift
  WSFCSIM_SCENARIO=theirs.scn "$wsfcsim" run --backend win32 --library "$library" code.scn "$@"
}
for control in CLUSCTL_CLUSTER_SHUTDOWN 0x0700004D CLUSCTL_RESOURCE_NETNAME_DELETE_CO \
  CLUSCTL_RESOURCE_NETNAME_RESET_VCO CLUSCTL_RESOURCE_STORAGE_RENAME_SHARED_VOLUME \
  CLUSCTL_NODE_INJECT_GEM_FAULT CLUSCTL_CLUSTER_SET_COMMON_PROPERTIES 0x01200029 0x0700FFF1; do
  expect 2 '^NOT RUN .*--allow-changes permits it$' send $control
done
for control in CLUSCTL_CLUSTER_GET_FQDN 0x07000059 CLUSCTL_RESOURCE_TYPE_GET_FLAGS CLUSCTL_GROUPSET_GET_GROUPS; do
  expect 1 ' 0 not run; 1 commands compared' send $control
done
expect 1 ' 0 not run; 1 commands compared' send CLUSCTL_CLUSTER_SHUTDOWN --allow-changes

# --- a wrong expectation is a difference; one that is known is none, until it has gone ---
cat >wrong.scn <<'END'
host NODE1 memory=64GiB
host NODE2 memory=64GiB
network LAN bandwidth=10Gbit
vm SQL01 on NODE1 memory=4GiB
New-Cluster -Name LAB -Node NODE1,NODE2
Add-ClusterVirtualMachineRole -VMName SQL01
check group SQL01 OwnerNode NODE1
(Get-ClusterGroup SQL01).Priority
----
2001

END
echo 'wrong.scn | win32 | for the test | none | 2026-11-27' >known.txt
expect 1 '^  - 2001$' run wrong.scn
expect 0 '^wrong.scn: known to differ: for the test [(]known.txt:1[)]$' run --known-differences known.txt wrong.scn
sed 's/$/\r/' known.txt | iconv -f UTF-8 -t UTF-16 >redirected.txt
expect 0 '^wrong.scn: known to differ: for the test' run --known-differences redirected.txt wrong.scn
sed 's/2001/2000/' wrong.scn >right.scn
sed 's/^wrong/right/' known.txt >known-right.txt
expect 0 ': 1 passed, 0 differ, 0 not run; 2 commands compared' run right.scn
expect 1 '^right.scn: known to differ, but does not' run --known-differences known-right.txt right.scn
for row in 'wrong.scn | win32 | a reason' 'wrong.scn | linux | a | b | 2026-11-27' 'wrong.scn | win32 | a | b | today' \
  'wrong.scn | win32 | | b | 2026-11-27' 'a | win32 | b | c | 2026-11-27 | d'; do
  printf '# a comment\n\n%s\n' "$row" >bad.txt
  expect 2 'bad.txt:3: expected' run --known-differences bad.txt right.scn
done
expect 2 'nowhere.txt: No such file' run --known-differences nowhere.txt right.scn

# --- a cluster that is there already must have what the opening says ---
other() {
  printf '%s\n' "$@" 'New-Cluster -Name OTHER -Node NODE1,NODE2' 'Add-ClusterVirtualMachineRole -VMName SQL01' >other.scn
  WSFCSIM_SCENARIO=other.scn run right.scn
}
nodes='host NODE1 memory=64GiB
host NODE2 memory=64GiB'
lan='network LAN bandwidth=1Gbit'
expect 0 ': 1 passed' other "$nodes" "$lan" 'vm SQL01 on NODE1 memory=1GiB'
expect 2 "^NOT RUN right.scn:3: the cluster has no network 'LAN'" other "$nodes" 'network W bandwidth=1Gbit' 'vm SQL01 on NODE1 memory=1GiB'
expect 2 "^NOT RUN right.scn:4: the role 'SQL01' is on NODE2; the scenario requires it on NODE1" \
  other "$nodes" "$lan" 'vm SQL01 on NODE2 memory=1GiB'
expect 2 "^NOT RUN right.scn:4: the role 'SQL01' is Offline; the scenario requires it Online" \
  other "$nodes" "$lan" 'vm SQL01 on NODE1 memory=1GiB off'
expect 2 "^NOT RUN right.scn:4: the cluster has no virtual machine role 'SQL01'" env WSFCSIM_SCENARIO=/dev/null sh -c "
  printf 'host NODE1 memory=1GiB\nhost NODE2 memory=1GiB\nnetwork LAN bandwidth=1Gbit\nNew-Cluster -Name C -Node NODE1,NODE2\n' >bare.scn
  WSFCSIM_SCENARIO=bare.scn '$wsfcsim' run --backend win32 --library '$library' right.scn"
printf 'host NODE1 memory=64GiB\n%s\nvm SQL01 on NODE1 memory=1GiB\nNew-Cluster -Name C -Node NODE1\n%s\n' "$lan" \
  'Add-ClusterVirtualMachineRole -VMName SQL01' >one.scn
expect 2 "^NOT RUN right.scn:5: node 'NODE2' is not in the cluster" env WSFCSIM_SCENARIO=one.scn \
  "$wsfcsim" run --backend win32 --library "$library" right.scn
sed 's/^host NODE1/level 2019\n&/' right.scn >older.scn
expect 2 "^NOT RUN older.scn:1: the cluster's functional level is 2022" env WSFCSIM_SCENARIO=wrong.scn \
  "$wsfcsim" run --backend win32 --library "$library" older.scn

# --- a cluster by its name, and what cannot be had ---
expect 0 ': 1 passed' run --cluster LAB right.scn
expect 2 'the cluster cannot be opened: ' run --cluster NOWHERE right.scn
expect 2 'nowhere.so cannot be loaded: ' "$wsfcsim" run --backend win32 --library ./nowhere.so right.scn
expect 2 'ERROR_CALL_NOT_IMPLEMENTED [(]120[)]$' "$wsfcsim" run --backend win32 --library "$build/tests/libincomplete_clusapi.so" right.scn
expect 2 "unknown command 'hots'" sh -c "printf 'hots A memory=1GiB\n' >hots.scn; '$wsfcsim' run --backend win32 --library '$library' hots.scn"
expect 2 'expected sim or win32' "$wsfcsim" run --backend linux right.scn
expect 2 'require --backend win32' "$wsfcsim" run --allow-changes right.scn
expect 2 'require a simulated cluster' run --seed 3 right.scn

# --- waiting takes the cluster's own time ---
cat >waits.scn <<'END'
host NODE1 memory=64GiB
host NODE2 memory=64GiB
network LAN bandwidth=10Gbit
vm SQL01 on NODE1 memory=4GiB dirty-rate=40MiB/s
New-Cluster -Name LAB -Node NODE1,NODE2
Add-ClusterVirtualMachineRole -VMName SQL01
move SQL01 node=NODE2
----
ERROR_IO_PENDING (997): the request was accepted and is in progress

await group SQL01 OwnerNode NODE2 within 1min
await vm SQL01 MigrationState None within 1min
await group SQL01 State Offline within 2s
----
not within 2s: State is Online

await group SQL02 State Offline within 1s
----
not within 1s: State is ERROR_GROUP_NOT_FOUND

END
expect 0 ': 1 passed' run waits.scn
expect 0 ': 1 passed' env WSFCSIM_CLOCK=20x WSFCSIM_SCENARIO=waits-lab.scn sh -c "
  sed -n 1,6p waits.scn >waits-lab.scn; '$wsfcsim' run --backend win32 --library '$library' --allow-changes waits.scn"
[ "$bad" = 0 ] && echo 'scenarios run on a loaded library'
[ "$bad" = 0 ]
