#!/bin/sh
# run --backend win32 on a cluster that belongs to somebody: permissions, dry run, restoring, names.
# Usage: safe_runs.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # functions are called through expect
set -u
. "$2/tests/real_cluster/standing_cluster.sh"
. "$root/tests/support/comparable_scenarios.sh"
copy_comparable_scenarios "$build" "$root"
scenarios=$PWD/scenarios
run() {
  "$wsfcsim" run --backend win32 --library "$library" "$@"
}

# write COMMAND...: mine.scn, with the output that the commands have on the standing cluster.
write() {
  { cat standing.scn && echo && printf '%s\n' "$@"; } >mine.scn
  "$wsfcsim" run --rewrite mine.scn >/dev/null
  sed '/^Add-ClusterGroup -Name APP/,/^Start-ClusterGroup -Name APP/d; s/-Name PAYROLL/-Name LAB/' \
    standing.scn >opening.scn
  awk 'BEGIN { first = ARGV[2]; delete ARGV[2] } $0 == first { on = 1 } on' mine.scn "$1" >rest.scn
  sed '/^Add-ClusterVirtualMachineRole/q' opening.scn | cat - rest.scn >mine.scn
}

# As is_as_before, for a cluster in which objects were created again: they are listed last.
has_the_same_lines() {
  sort before.scn >before.txt
  capture | sort >after.txt
  expect 0 '' diff before.txt after.txt
}

# --- dropping the result of a command does not hide that it changes the cluster ---
stand "$production"
for line in "\$null = Stop-ClusterGroup APP" 'Stop-ClusterGroup APP | Out-Null'; do
  echo "$line" >mine.scn
  expect 2 'changes the cluster; --allow-changes permits it' run mine.scn
done
is_as_before

# --- all shipped scenarios ---
stand "$production"
expect 2 '; (1[5-9]|[2-9][0-9]) changed the cluster' run --allow-changes --restore "$scenarios"
but_not 'NOT RESTORED|^Other changes|unusable'
also '^  the cluster: SameSubnetThreshold 20 -> 120$'
also "^  group 'APP': owner NODE1 -> NODE2$"
also 'group/deleting.scn:.* deletes an existing object; --allow-destructive PAYROLL permits it$'
also 'new-names.scn:.* renames an existing object'
also 'a-witness-in-the-cloud.scn:.* changes the quorum configuration'
also 'a-node-is-evicted-and-added.scn:.* evicts a node'
also 'the-highest-functional-level.scn:.* changes the functional level'
is_as_before
expect 0 ': 5 passed.* 5 changed the cluster' with DEVIATE=parentheses -- run --allow-changes "$scenarios/real-cluster"
is_as_before

export WSFCSIM_CALL=0 # faster: calls that only read then write nothing to the database

# --- checks read texts through ClusAPI ---
{ sed '/^Add-ClusterGroup/,$d' "$production" && printf '%s\n' 'check resource "File Share Witness" SharePath \\files\pay*' \
  'check resource "Virtual Machine SQL01" OwnerGroup SQL01' 'check resource "Virtual Machine SQL01" OwnerNode NODE*'; } >texts.scn
"$wsfcsim" run --rewrite texts.scn >/dev/null
sed '/^Set-ClusterQuorum/,/^$/d' texts.scn >reads.scn
expect 0 ': 1 passed' run reads.scn

# --- an opening without a witness needs none, however it says so ---
# shellcheck disable=SC2016 # a constant of PowerShell
for choice in -NoWitness -NodeMajority '-Cluster LAB -NoWitness' '-NoWitness:$true'; do
  printf '%s\n' 'host A memory=8GiB' 'New-Cluster -Name LAB -Node A' "Set-ClusterQuorum $choice" 'check node A State Up' >lone.scn
  "$wsfcsim" run --rewrite lone.scn >/dev/null
  rm -f lone.db*
  expect 0 ': 1 passed' with WSFCSIM_DB=lone.db WSFCSIM_SCENARIO=lone.scn -- run lone.scn
done
# shellcheck disable=SC2016 # a constant of PowerShell
sed 's/:$true/:$false -FileShareWitness share/' lone.scn >witness.scn
expect 2 'the cluster has no witness' with WSFCSIM_DB=lone.db WSFCSIM_SCENARIO=lone.scn -- run witness.scn

# --- a dry run ---
expect 2 '^  .*documented-ranges.scn:[0-9]+: \(Get-Cluster\).SameSubnetDelay = 2000$' \
  with CALLS=calls -- run --dry-run "$scenarios/properties/documented-ranges.scn" "$scenarios/nodes"
also '^    destructive: this command evicts a node; --allow-destructive PAYROLL permits it$'
also '^Dry run of .* Nothing was changed.$'
expect 1 '' grep -vE '^(Open|Close|Get)|Enum|Control$' calls
is_as_before

# --- without --restore the changes stay, and are listed ---
expect 0 'documented-ranges.scn changed the cluster:$' run --allow-changes "$scenarios/properties/documented-ranges.scn"
also "^  group 'SQL01': GroupStartDelay 0 -> 1800000$"
but_not restored
expect 0 'SameSubnetThreshold = 120' capture

# --- the first difference ends a scenario that changes things, but not one that reads ---
stand "$production"
printf '%s\n' 'Add-ClusterGroup -Name APP' 'Stop-ClusterGroup -Name APP' >clash.scn
expect 1 'stopped at this difference' run --allow-changes clash.scn
also ' 1 commands compared'
echo 'include clash.scn' >includes.scn
expect 1 'stopped at this difference' run --allow-changes includes.scn
is_as_before
printf '%s\n' Get-ClusterNode Get-ClusterGroup >reads.scn
expect 1 '^reads.scn:2: ' run reads.scn

# --- what needs --allow-destructive is refused before the first command ---
for line in 'Remove-ClusterGroup APP -RemoveResources' 'remove-clusterresource -Name led*' \
  'Get-ClusterGroup | Remove-ClusterGroup' 'Get-ClusterGroup APP | Get-ClusterResource | Remove-ClusterResource' \
  'Remove-ClusterNode NODE3' 'Set-ClusterQuorum -NoWitness' 'Update-ClusterFunctionalLevel' \
  '(Get-Cluster).Name = "X"' '(Get-ClusterGroup -Name "APP").Name="X"' '(Get-ClusterNode NODE3).NodeWeight = 0' \
  'Get-ClusterResource "Cluster Name" | Set-ClusterParameter Name X' \
  'Get-ClusterResource "File Share Witness" | Set-ClusterParameter SharePath \\a\b' \
  'control PAYROLL CLUSCTL_CLUSTER_SHUTDOWN object=cluster' 'control "Cluster Name" CLUSCTL_RESOURCE_NETNAME_DELETE_CO'; do
  printf '%s\n' '(Get-ClusterGroup APP).Priority = 1000' "$line" >harm.scn
  expect 2 '^NOT RUN harm.scn:2: .*--allow-destructive PAYROLL permits it$' run --allow-changes harm.scn
done
expect 2 '^NOT RUN .*--allow-destructive' run --allow-changes --map LAB=PAYROLL "$scenarios/group/new-names.scn"
expect 2 "names 'LAB', but the cluster is 'PAYROLL'" run --allow-destructive LAB "$scenarios/group/new-names.scn"
is_as_before

# A name permits nothing: not that of a capture, and LAB only for the library's default cluster.
{ cat before.scn && echo && echo 'Remove-ClusterNode NODE2 -Force'; } >captured.scn
expect 2 '^NOT RUN captured.scn:.*--allow-destructive PAYROLL permits it$' run --allow-changes captured.scn
expect 2 'contains the cluster of another scenario than captured.scn' \
  with WSFCSIM_SCENARIO=captured.scn -- run --allow-changes captured.scn
is_as_before
echo 'Remove-ClusterNode NODE2 -Force' >evicts.scn
expect 2 '^NOT RUN .*--allow-destructive LAB' with WSFCSIM_DB=lab.db FOREIGN=1 -- run --allow-changes evicts.scn
expect 0 "^  node 'NODE2': evicted$" with WSFCSIM_DB=lab.db -- run --allow-changes evicts.scn
for other in '' '/NODE3 /d; s/,NODE3//; s/SQL01/DB/'; do
  sed "s/PAYROLL/LAB/; $other" "$production" >lab.scn
  rm lab.db*
  expect 2 '^NOT RUN .*--allow-destructive LAB' with WSFCSIM_DB=lab.db WSFCSIM_SCENARIO=lab.scn -- run --allow-changes evicts.scn
done

# What the words of a command do not show is refused when it is sent.
write 'Add-ClusterGroup -Name Mine' 'Stop-ClusterResource Ledger' 'Move-ClusterResource Ledger -Group Mine' \
  'Remove-ClusterGroup Mine -RemoveResources'
expect 2 'mine.scn:[0-9]+:1: this command deletes an existing object' run --allow-changes --restore mine.scn
also "^  resource 'Ledger': group APP -> Mine$"
echo 'Stop-ClusterGroup APP -Cluster OTHER' >other.scn
expect 2 'connects to another cluster; the run may change only PAYROLL$' run --allow-changes other.scn
is_as_before

# --- Ctrl-C, a lost connection, a colleague, and what cannot be undone ---
stand "$production"
write 'Add-ClusterGroup -Name Mine' 'Move-ClusterVirtualMachineRole SQL01 -Node NODE2' 'Stop-ClusterGroup SQL01'
for signal in interrupt terminate; do
  expect 130 '^mine.scn: interrupted$' with AT=GetClusterNotify:2 THEN=$signal -- run --allow-changes --restore mine.scn mine.scn
  also "^  group 'SQL01': owner NODE1 -> NODE2$"
  but_not 'Offline'
  is_as_before
done
expect 1 'All of this was restored' with AT=MoveClusterGroupEx:1 THEN=lose:3 -- run --allow-changes --restore mine.scn
is_as_before
expect 2 'may only read the cluster|ERROR_ACCESS_DENIED' with READ_ONLY=1 -- run --allow-changes --restore mine.scn
expect 2 'cannot be read: .*nothing was changed$' with AT=ClusterResourceOpenEnum:1 THEN=lose:1 -- run --allow-changes mine.scn
is_as_before
expect 0 '^Other changes during mine.scn' with AT=OfflineClusterGroup:1 THEN=colleague -- run --allow-changes --restore mine.scn
expect 0 '^Add-ClusterGroup -Name Theirs$' capture
also '^\(Get-ClusterGroup APP\).Priority = 3000$'
but_not Mine
expect 3 "^  group 'Mine': created \(ERROR_ACCESS_DENIED, 5\)$" with DEVIATE=keeps-groups -- run --allow-changes --restore mine.scn mine.scn
also 'the remaining scenarios were not started$'
stand "$production"
expect 1 "^  group 'Mine': created$" with AT=MoveClusterGroupEx:1 THEN=lose:100000 -- run --allow-changes mine.scn
also "^  group 'SQL01': may have changed; its owner was NODE1$"

# --- a server without MoveClusterGroupEx: the control code moves the VM back ---
stand "$production"
write 'control "Virtual Machine SQL01" CLUSCTL_RESOURCE_VM_START_MIGRATION text=NODE2' \
  'await group SQL01 OwnerNode NODE2 within 5min' 'await group SQL01 State Online within 5min'
expect 0 "^  group 'SQL01': owner NODE1 -> NODE2$" with REFUSE=MoveClusterGroupEx WITH=1745 -- \
  run --allow-changes --restore mine.scn
is_as_before

# --- names ---
stand renamed.scn
expect 2 'no scenario could run .* use --map' run --allow-changes "$scenarios/real-cluster"
expect 0 ': 5 passed' run --allow-changes --map NODE1=HV01,node2=HYPERV-B --map 'SQL01=Test VM, LAN=Cluster Network 1' "$scenarios/real-cluster"
sed 's/^Scratch NODE2/Scratch NODE1/' "$scenarios/real-cluster/an-empty-role-is-moved.scn" >wrong.scn
expect 1 '^  \+ Scratch hyperv-b ' run --allow-changes --restore --map 'NODE1=HV01,NODE2=hyperv-b,LAN=LM' wrong.scn
is_as_before
for map in NODE1 NODE1= =HV01 'NODE1=a,' 'NODE1=a=b' 'NODE1=HV*' ''; do
  expect 2 'expected NAME=NAME' run --map "$map" reads.scn
done
expect 2 "'node1' is mapped twice" run --map NODE1=a,node1=b reads.scn
expect 2 "two names are mapped to 'A'" run --map NODE1=a --map NODE2=A reads.scn
expect 2 'require --backend win32' "$wsfcsim" run --dry-run reads.scn
expect 2 'requires --allow-changes' run --restore reads.scn

# --- with that permission it is done; --restore undoes it ---
stand "$production"
write 'Remove-ClusterGroup APP -RemoveResources' '(Get-ClusterGroup SQL01).Name = "DB"' \
  '(Get-ClusterNetwork LM).Name = "Fast"' 'Remove-ClusterNode NODE3' \
  'Set-ClusterQuorum -CloudWitness -AccountName a -AccessKey hush' '(Get-Cluster).Name = "NEW"'
expect 0 'All of this was restored' run --allow-destructive payroll --restore mine.scn --allow-gap 'renaming the cluster'
also "^  node 'NODE3': evicted$"
also "^  group 'SQL01': renamed to 'DB'$"
also '^  the cluster: witness File Share Witness -> Cloud Witness$'
has_the_same_lines
stand "$production"
sed 's/-Name LAB/-Name PAYROLL/' mine.scn >ours.scn
expect 2 '^NOT RUN .*--allow-destructive PAYROLL' run --allow-changes ours.scn

# Sets, rules, owners, checkpoints and private properties that were there before.
stand "$production" 'New-ClusterGroupSet Tier' 'Add-ClusterGroupToSet -Name Tier -Group APP' \
  'New-ClusterAffinityRule -Name Apart -RuleType DifferentNode' 'Add-ClusterGroupToAffinityRule -Name Apart -Groups APP' \
  'Set-ClusterOwnerNode -Group APP -Owners NODE3,NODE1' 'Suspend-ClusterNode NODE3'
write 'Remove-ClusterGroupFromSet -Name Tier -Group APP' 'Add-ClusterGroupToAffinityRule -Name Apart -Groups SQL01' \
  'Set-ClusterOwnerNode -Group APP -Owners NODE2' 'Set-ClusterOwnerNode -Resource Ledger -Owners NODE1,NODE2' \
  'Get-ClusterResource Ledger | Set-ClusterParameter -Name Extra -Value 5 -Create' 'Resume-ClusterNode NODE3' \
  'control Ledger CLUSCTL_RESOURCE_ADD_REGISTRY_CHECKPOINT text=Software' 'Stop-ClusterGroup SQL01' \
  'Add-ClusterResource -Name Base -Group APP -ResourceType "Generic Service"' 'Start-ClusterResource Base' \
  'Add-ClusterResourceDependency -Resource Ledger -Provider Base' 'Suspend-ClusterNode NODE1 -Drain'
sed 's/,NODE3$//' mine.scn >two.scn
expect 0 'All of this was restored' run --allow-changes --restore two.scn --allow-gap 'registry and crypto checkpoints'
also "^  group set 'Tier': groups APP -> \(none\)$"
also "^  resource 'Ledger': registry checkpoints \(none\) -> Software$"
is_as_before

# Volumes and the role of a VM.
stand "$production" 'disk 1 size=10GiB' 'disk 2 size=10GiB' 'Get-ClusterAvailableDisk | Add-ClusterDisk' 'advance 1min' \
  'Add-ClusterSharedVolume "Cluster Disk 1"' 'advance 1min'
for lines in 'Suspend-ClusterResource "Cluster Disk 1" -RedirectedAccess;Add-ClusterSharedVolume "Cluster Disk 2"' \
  'Remove-ClusterSharedVolume "Cluster Disk 1";Remove-ClusterGroup SQL01 -RemoveResources'; do
  write "${lines%;*}" "${lines#*;}"
  expect 0 'All of this was restored' run --allow-destructive PAYROLL --restore mine.scn
  has_the_same_lines
done

# --- the simulator's own suite ---
# On the cluster that the library builds, every scenario has permission, and all is undone.
run_built() (
  unset WSFCSIM_DB WSFCSIM_CALL
  run "$@"
)
built() {
  run_built --known-differences "$root/tests/known_differences.txt" "$@" "$scenarios"
}
expect 2 ' 0 differ, .* [7-9][0-9] changed the cluster' built --allow-changes --restore
# Names of other lengths move the columns. A few scenarios print or send names as bytes.
expect 2 ': [7-9][0-9] passed' built --map 'NODE1=z-host,NODE2=B,SQL01=Test VM,LAN=Cluster Network 9'

# Each scenario on a standing copy of its own opening. Here `capture` judges what was restored, so
# that a setting that the snapshot overlooks is noticed.
count=0
for file in $(built --dry-run | sed -n 's/ would change the cluster .*//p'); do
  first=$(run_built --dry-run "$file" | sed -n '2s/^  [^:]*:\([0-9]*\):.*/\1/p')
  ! grep -q '^include ' "$file" || continue
  head -n "$((first - 1))" "$file" >opening.scn
  stand opening.scn
  name=$(sed -n 's/.*New-Cluster -Name \([^ ]*\).*/\1/p' before.scn)
  run --allow-destructive "$name" --restore "$file" >result 2>&1
  expect 1 '' grep -A 9 '^NOT RESTORED' result
  has_the_same_lines
  [ "$got" = 0 ] || echo "  in $file"
  ! grep -q 'changed the cluster[:,]' result || count=$((count + 1))
done
expect 0 '' test "$count" -ge 60
finish "the owner's cluster is safe; $count scenarios were restored"
