#!/bin/sh
# Restore files: what a run that is cut off leaves, and what `wsfcsim restore` makes of it.
# Usage: restore_files.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # functions are called through expect
set -u
. "$2/tests/real_cluster/standing_cluster.sh"
export WSFCSIM_CALL=0
file=state/restore/PAYROLL-1.restore
run() {
  "$wsfcsim" run --backend win32 --library "$library" --allow-changes --restore "$@"
}
restore() {
  "$wsfcsim" restore --library "$library" "$@"
}
colleague() {
  printf '%s\n' "$@" 'advance 5min' | "$wsfcsim" shell --db cluster.db >colleague.txt 2>&1
}

# quiet COMMAND...: mine.scn, in which the commands print nothing.
quiet() {
  printf '%s\n' "$@" | sed '/^\(await\|(\|Remove-\)/!s/$/ | where Name -eq none/' >mine.scn
}

# killed COMMAND...: runs them on a new cluster, and is killed when it has seen their results.
killed() {
  stand "$production"
  rm -rf state
  quiet "$@" '(Get-ClusterGroup SQL01).Description = "end"' 'Add-ClusterGroup Last'
  expect 137 "^The earlier state of PAYROLL is saved in /.*/$file$" \
    with AT="CreateClusterGroup:$(grep -c '^Add-ClusterGroup ' mine.scn)" THEN=kill -- \
    run --allow-destructive PAYROLL mine.scn
}

# --- a kill ---
killed '(Get-ClusterGroup APP).Priority = 3000' 'Add-ClusterGroup Mine' 'Stop-ClusterGroup APP' \
  'Move-ClusterVirtualMachineRole SQL01 -Node NODE2' 'Set-ClusterOwnerNode -Group APP -Owners NODE2'
expect 0 '^-rw------- ' ls -l $file
cp $file good
capture >left.scn
expect 2 "^  state/restore/PAYROLL-1.restore$" restore
expect 2 '--allow-changes permits it' restore $file
expect 0 "^  group 'APP': Priority 2000 -> 3000$" restore $file --dry-run
expect 2 'may only read the cluster' with READ_ONLY=1 -- restore $file --allow-changes
expect 2 "names 'LAB', but the file is for 'PAYROLL'" restore $file --allow-destructive LAB
expect 2 'holds the state before another run' run --restore-file $file mine.scn
expect 2 'exists and is not a restore file' run --restore-file left.scn mine.scn
expect 2 'not a device' run --restore-file /dev/null mine.scn

head -c 5000 good >shortened
sed '$d' good >no-checksum
sed 's/^item NODE1$/item NODE3/' good >edited
sed '1s/1$/2/' good >later
for damaged in shortened no-checksum edited later; do
  expect 2 "^wsfcsim: restore: $damaged: .*damaged.*nothing was changed$" restore $damaged --allow-changes
done
expect 2 'expected a restore file' restore mine.scn --allow-changes

for other in 's/PAYROLL/SALES/:has another name' 's/NODE/HV/g:has other nodes' '1s/.*/seed 7/:groups have other IDs'; do
  sed "${other%:*}" "$production" >other.scn
  expect 2 "is not that cluster: .*${other#*:}" \
    with WSFCSIM_DB=other.db WSFCSIM_SCENARIO=other.scn -- restore $file --allow-changes --force
  rm other.db*
done
capture >after.scn
expect 0 '' cmp left.scn after.scn

expect 0 'All of this was restored' restore $file --allow-changes
is_as_before
expect 0 '^$' echo "$(ls state/restore)"
expect 0 '^No change of the run is left' restore good --allow-changes

# --- a kill just after a change; a restoration that is killed, or fails ---
quiet '(Get-ClusterGroup APP).Priority = 3000' 'Add-ClusterGroup Mine' 'Stop-ClusterGroup APP' \
  'Move-ClusterVirtualMachineRole SQL01 -Node NODE2'
for call in ClusterGroupControl CreateClusterGroup OfflineClusterGroup MoveClusterGroupEx; do
  expect 137 '' with AFTER=$call -- run --restore-file mine mine.scn
  expect 0 'All of this was restored' restore mine --allow-changes
  is_as_before
done
expect 137 '' with AT=MoveClusterGroupEx:2 THEN=kill -- run --restore-file mine mine.scn
expect 0 'All of this was restored' restore mine --allow-changes
is_as_before
expect 3 "^The earlier state is kept for 'wsfcsim restore' in /.*/mine$" \
  with DEVIATE=keeps-groups -- run --restore-file mine mine.scn
expect 0 "^  group 'Mine': created$" restore mine --allow-changes
is_as_before
expect 137 '' with AT=GetClusterNotify:200 THEN=kill -- \
  "$wsfcsim" verify --library "$library" --allow-changes --vm SQL01 --restore-file mine
expect 0 "^  group 'wsfcsim-verify-scratch': created$" restore mine --allow-changes
is_as_before
expect 0 '^# The earlier state of PAYROLL' run --tap mine.scn
expect 0 '^$' echo "$(ls state/restore)"

# --- a run that still goes on ---
printf '%s\n' '(Get-ClusterGroup APP).Priority = 3000' 'await group APP State Failed within 1min' >waits.scn
WSFCSIM_CLOCK=real "$wsfcsim" run --backend win32 --library "$library" --allow-changes --restore \
  --restore-file busy waits.scn >waits.txt 2>&1 &
while kill -0 $! && [ ! -s busy ]; do sleep 0.1; done
expect 2 'busy is in use' restore busy --allow-changes
kill -9 $!
wait $! 2>/dev/null
expect 0 '' restore busy --allow-changes
is_as_before

# --- no change without the file ---
mkdir blocked.lock
expect 2 'its change cannot be recorded: .*blocked cannot be written' run --restore-file blocked mine.scn
expect 2 'verify: .*blocked cannot be written' "$wsfcsim" verify --library "$library" --allow-changes --restore-file blocked
is_as_before

# --- what others have done since ---
killed '(Get-ClusterGroup APP).Priority = 3000' '(Get-ClusterGroup APP).FailoverPeriod = 9' 'Add-ClusterGroup Mine' \
  'Move-ClusterVirtualMachineRole SQL01 -Node NODE2'
colleague '(Get-ClusterGroup APP).Priority = 1000' '(Get-ClusterGroup APP).Description = "theirs"' \
  'Move-ClusterGroup APP -Node NODE2' '(Get-ClusterGroup APP).Name = "Books"' 'Add-ClusterGroup Theirs' \
  '(Get-ClusterGroup Mine).Priority = 1000' 'Move-ClusterVirtualMachineRole SQL01 -Node NODE3'
expect 3 '^NOT RESTORED without --force' restore $file --allow-changes
sed -n '/^NOT RESTORED/,/^Other/p' out >disputed
for line in "'APP': Priority 2000 -> 1000" "'Mine': created" "'SQL01': owner NODE1 -> NODE3"; do
  expect 0 "$line" cat disputed
done
expect 0 '^vm SQL01 on NODE3' capture
also '^properties groups Unknown Priority=1000$'
but_not 'Books\).Priority'
also '^Add-ClusterGroup -Name Mine'
but_not 'FailoverPeriod ?= ?9'
expect 0 "^  group 'APP': owner NODE1 -> NODE2$" restore $file --allow-changes --force
expect 0 '^vm SQL01 on NODE1' capture
also 'Books\).Description = .?theirs'
also '^Add-ClusterGroup -Name Theirs'
but_not 'Mine|Books\).Priority|Priority=1000'

# --- destructive steps need their permission ---
killed '(Get-ClusterGroup APP).Name = "Books"' 'Remove-ClusterNode NODE3 -Force'
expect 2 'adds a node; --allow-destructive PAYROLL permits it; nothing was changed$' restore $file --allow-changes
expect 0 "^  group 'APP': renamed to 'Books'$" restore $file --allow-destructive PAYROLL
expect 0 'NODE3' capture
but_not Books

# --- preempted roles: one that has to wait for memory, and one that restarts on another node ---
for memory in 20GiB 6GiB; do
  sed "/^vm Files/s/20GiB/$memory/" "$root/tests/real_cluster/full_hosts.scn" >full.scn
  stand full.scn
  quiet 'Start-ClusterGroup Spare' 'await group Spare State Online within 5min'
  expect 0 "^  (group 'Files': owner|resource 'Virtual Machine Files': state)" run mine.scn
  but_not '^Other changes'
  is_as_before
  expect 0 '^Files +HV03 +Online' sh -c "echo Get-ClusterGroup | '$wsfcsim' shell --db cluster.db"
done
stand "$root/tests/real_cluster/full_hosts.scn"
expect 137 '' with AFTER=OnlineClusterGroup -- run --restore-file mine mine.scn
expect 0 "^  resource 'Virtual Machine Files': state Online -> Offline$" restore mine --allow-changes
but_not '^Other changes'
is_as_before

# --- a lost connection; the run tries for ten seconds to get it back ---
stand "$production"
quiet '(Get-ClusterGroup APP).Priority = 3000' 'Move-ClusterVirtualMachineRole SQL01 -Node NODE2'
expect 3 '^The earlier state is kept' with AT=GetClusterNotify:2 THEN=lose:100000 -- run --restore-file mine mine.scn
expect 0 "^  group 'APP': Priority 2000 -> 3000$" restore mine --allow-changes
is_as_before
finish 'a run that is cut off can be undone later'
