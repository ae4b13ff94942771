#!/bin/sh
# One cheap test for each promise of the README, in its order.  tools/test always runs them.  promises.Tests.ps1 has
# those that need PowerShell, and `always` in tests/queue/parts.cmake names the other tests that belong to them.
# Usage: promises.sh BUILD ROOT WORK
# shellcheck disable=SC2016 # the rehearsed shell expands the variables
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
export PATH="$build:$PATH" WSFCSIM_STATE="$work/state"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible
move_vm=$root/docs/examples/move_vm.scn
has() { cp out last && expect 0 "$1" cat last; }
shell() { lines=$1 && shift && printf '%s\n' "$lines" | wsfcsim "$@"; }

# --- The README's examples print what it shows. ---
expect 0 ' 0 failed$' sh "$root/tests/manual/examples.sh" "$build" "$root" "$work/readme" "$root/README.md"

# --- The figures of the README's table are true. ---
readme_has() { expect 0 '' grep -F "| $1" "$root/README.md"; }
sum_of() { sed -n "s/$1/\\1/p" "$root/docs/generated/$2" | awk '{ sum += $1 } END { print sum }'; }
expect 0 '^ *0 modelled codes lack a scenario' wsfcsim conformance
readme_has "$(sed -n 's/ of them are modelled.$//p' out) of $(sed -n 's/ control codes have a number.$//p' out) control codes, each with a test"
working=$(sum_of '^\([0-9]*\) functions work;.*' clusapi-functions.md)
missing=$(sum_of '.* functions work; \([0-9]*\) return.*' clusapi-functions.md)
readme_has "$working of $((working + missing)) ClusAPI functions, and $(sum_of '^\([0-9]*\) work, .*' powershell-cmdlets.md) cmdlets"
expect 0 ' 0 differ' wsfcsim verify
readme_has "$(sed -n 's/ checks on LAB.*//p' out) checks that compare"

# --- The result is in SQLite, which --durable protects against a power loss. ---
expect 0 '' wsfcsim run "$move_vm" --db kept.db --durable
expect 0 '' shell 'check group SQL01 OwnerNode NODE2' shell --db kept.db
expect 0 ' 0 violations' "$build/tests/storage_sweep" "$move_vm" sweep.db 211

# --- The control code moves a VM of a real cluster, and moves it back.  Our library stands for that cluster. ---
printf '%s\n' 'host HV1 memory=64GiB' 'host HV2 memory=64GiB' 'network Management bandwidth=10Gbit' \
  'vm TestVM on HV1 memory=4GiB' 'New-Cluster -Name PROD -Node HV1,HV2 | Out-Null' \
  'Add-ClusterVirtualMachineRole TestVM | Out-Null' >real.scn
real() {
  WSFCSIM_DB=real.db WSFCSIM_CLOCK=virtual wsfcsim run "$move_vm" --backend win32 \
    --library "$build/tests/libdeviant_clusapi.so" --map NODE1=HV1,NODE2=HV2,SQL01=TestVM,LAN=Management "$@"
}
expect 0 '' wsfcsim run real.scn --db real.db
expect 2 'changes the cluster; --allow-changes permits it' real
expect 0 "group 'TestVM': owner HV1 -> HV2" real --allow-changes --restore
expect 0 '' shell 'check group TestVM OwnerNode HV1' shell --db real.db

# --- A rehearsal says what a command risks under four conditions. ---
expect 1 '^healthy +ok ' wsfcsim rehearse --management-computer -- sh -c \
  'printf "%s\n" "Suspend-ClusterNode HV1 -Drain -Wait" "shutdown HV1 restart" "advance 30min" "Resume-ClusterNode HV1" | wsfcsim shell; true'
has 'HV1 was restarted while it ran SQL-VM1'
has 'HV1 was restarted, and the cluster lost quorum'
has '^stays-off +(note|FINDING) +HV1 does not come back'

# --- The course has as many labs as the README says, and they are graded. ---
expect 0 "^0 of $(sed -n 's/.* \([0-9]*\) graded labs.*/\1/p' "$root/README.md") labs solved" wsfcsim lab list
solution=$(shell solution lab start 1 | sed "1,/^'hint' prints/d; /^\$/,\$d")
expect 0 '^not met: ' shell "$(printf '%s\n' grade 'submit early.txt' "$solution" 'submit late.txt')" lab start 1
expect 1 '^2 submissions: 1 solved, 1 not solved' wsfcsim lab grade early.txt late.txt

# --- What-if questions.  The VMs use 120 GiB, and each of three hosts has 128 GiB. ---
ask() { wsfcsim whatif "$root/tests/rehearsal/cluster.scn" "$@"; }
expect 0 '^Patching causes no downtime' ask --patch --check
expect 0 '^2 hosts are needed for N\+1' ask --size
expect 0 '^3 hosts are needed for N\+1' ask --size --growth 10%
expect 1 'quorum' ask --lose HV1+HV2 --check

# --- Migration times can be calibrated: 1 s for each GiB, after 3 s. ---
printf '%s\n' machine,memory,seconds WEB,4GiB,7 APP,16GiB,19 SQL,64GiB,67 >measured.csv
wsfcsim calibrate measured.csv >calibrated.scn
printf '%s\n' 'New-Cluster -Name LAB -Node HOST1,HOST2 | Out-Null' 'Add-ClusterVirtualMachineRole APP | Out-Null' \
  'move APP node=HOST2 | Out-Null' 'advance 17s' 'check group APP OwnerNode HOST1' \
  'await group APP OwnerNode HOST2 within 4s' >>calibrated.scn
expect 0 '' wsfcsim run calibrated.scn

# --- The same seed gives the same bytes. ---
seeded() {
  printf '%s\n' "seed $1" "include \"$move_vm\"" 'fault link NODE1 NODE2 mean=1h for=1s' 'advance 1d' >seeded.scn
  wsfcsim run seeded.scn --db "$2"
}
seeded 1 first.db >first && seeded 1 second.db >second && seeded 2 other.db >other
# The wall clock decides which instants share a commit, and with that only where the rows lie in the file.
for run in first second other; do expect 0 'INSERT INTO change_log' sqlite3 $run.db .dump && cp out $run.sql; done
expect 0 '' cmp first.sql second.sql
expect 1 '' cmp first.sql other.sql
expect 1 '' cmp first other
[ "$bad" = 0 ]
