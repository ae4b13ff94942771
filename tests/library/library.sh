#!/bin/sh
# libclusapi.so as a program sees it: which names it has, where its cluster comes from, how time goes.
# Usage: library.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
move_vm=$build/tests/move_vm wsfcsim=$build/wsfcsim

# --- names ---
nm -D --defined-only "$build/libclusapi.so" | sed 's/.* //; s/@.*//' | sort >exported
sort "$root/tests/vectors/clusapi-exports.txt" >wanted
expect 1 '' sh -c 'comm -13 exported wanted | grep .'
expect 0 '^WsfcsimVersion$' cat exported
expect 1 '' grep -i 'sqlite\|uv_\|model_' exported

# --- the built-in lab, a scenario, a database ---
expect 0 'SQL01 is on NODE2' "$move_vm" SQL01 NODE2
expect 1 'SQL09: error 5013' "$move_vm" SQL09 NODE2
expect 1 'VM_START_MIGRATION: error 5042' "$move_vm" SQL01 NODE9
printf '%s\n' 'host A memory=8GiB' 'host B memory=8GiB' 'network W bandwidth=1Gbit' \
  'vm V on A memory=1GiB' 'New-Cluster -Name C -Node A,B' 'Add-ClusterVirtualMachineRole -VMName V' >two.scn
expect 0 'V is on B' env WSFCSIM_SCENARIO=two.scn "$move_vm" V B
expect 0 'V is on B' env WSFCSIM_SCENARIO=two.scn WSFCSIM_DB=two.db "$move_vm" V B
expect 0 '^V|B|2$' sqlite3 two.db 'select name, owner, VmState from v_vm'
expect 0 'V is on A' env WSFCSIM_DB=two.db "$move_vm" V A
expect 0 '^V|A|2$' sqlite3 two.db 'select name, owner, VmState from v_vm'

# --- a second process on the same database is told that it cannot be had ---
mkfifo held
"$wsfcsim" shell --db two.db <held >answers 2>&1 &
exec 3>held
echo Get-ClusterGroup V >&3
eventually grep -qs Online answers
expect 1 'V: error 32' env WSFCSIM_DB=two.db "$move_vm" V B
expect 1 'in use by another process' env WSFCSIM_DB=two.db "$move_vm" V B
exec 3>&-
wait
expect 0 'V is on B' env WSFCSIM_DB=two.db "$move_vm" V B

# --- a full disk, and room again: the database has what was acknowledged ---
expect 0 'groups were made' env WSFCSIM_DB=full.db "$build/tests/full_disk"
made=$(grep -o '[0-9]* groups' out)
expect 0 "^$made$" sqlite3 full.db "select count(*) || ' groups' from v_group where name like 'G%'"
# From the first byte on: nothing is made, and a later program finds a new cluster, not half of one.
expect 1 'error 223' env WSFCSIM_DB=none.db sh -c "ulimit -f 16; trap '' XFSZ; '$move_vm' SQL01 NODE2"
expect 0 'SQL01 is on NODE2' env WSFCSIM_DB=none.db "$move_vm" SQL01 NODE2

# --- another program holds a lock ---
sqlite3 two.db <held >locked &
exec 3>held
echo "begin immediate; select 'locked';" >&3
until grep -q locked locked; do sleep 0.1; done
expect 1 'V: error 33' env WSFCSIM_DB=two.db "$move_vm" V A
exec 3>&-
wait
expect 0 'V is on A' env WSFCSIM_DB=two.db "$move_vm" V A

# --- a forked process: told, and nothing of it is written; in memory it has a cluster of its own ---
export ASAN_OPTIONS=detect_leaks=0 # the search for leaks waits for threads that were not forked
expect 0 'keep out' env WSFCSIM_DB=forked.db "$build/tests/forked"
expect 0 '^Available Storage,Cluster Group,Mine,SQL01$' sqlite3 forked.db 'select group_concat(name) from (select name from v_group order by name)'
expect 0 'keep out' "$build/tests/forked"
unset ASAN_OPTIONS

# --- other languages ---
if command -v python3 >/dev/null; then
  sanitizer=$(ldd "$build/libclusapi.so" | sed -n 's/.*=> \(.*libasan[^ ]*\) .*/\1/p') # Python has none
  python() {
    env LD_LIBRARY_PATH="$build" LD_PRELOAD="$sanitizer" ASAN_OPTIONS=detect_leaks=0 python3 "$@"
  }
  expect 0 '^SQL01 NODE1 Online$' python "$root/docs/examples/list_roles.py"
  expect 0 '^NODE1 5 0 None 5013 True True$' \
    python "$root/docs/examples/windows_ctypes.py" "$root/tests/library/ctypes_program.py"
  expect 0 '^as on Windows$' python "$root/docs/examples/windows_ctypes.py" "$root/tests/library/ctypes_types.py"
fi

# --- the same calls, the same cluster ---
"$move_vm" SQL01 NODE2 >one && "$move_vm" SQL01 NODE2 >two
expect 0 '' cmp one two

# --- time ---
cat two.scn - >service.scn <<'END'
Add-ClusterGroup -Name APP
Add-ClusterResource -Name Service -Group APP -ResourceType "Generic Service"
Start-ClusterGroup -Name APP
END
expect 0 'Service: 0 after [1-3] s' env WSFCSIM_SCENARIO=service.scn "$build/tests/take_offline_cpp" Service
expect 0 'Service: 0 after [1-3] s' env WSFCSIM_SCENARIO=service.scn WSFCSIM_CLOCK=real "$build/tests/take_offline_cpp" Service
# One that never sleeps sees the same cluster however busy the machine is.
for run in 1 2 3; do "$build/tests/never_sleeps" >calls$run & done
wait
WSFCSIM_CLOCK=virtual "$build/tests/never_sleeps" >calls
for run in 1 2 3; do expect 0 '' cmp calls calls$run; done
# A listening thread follows a migration that another thread has started.
for threads in alone joined infinite timed lines; do
  expect 0 '' "$build/tests/listening_threads" $threads
  expect 0 '' "$wsfcsim" serve -- "$build/tests/listening_threads" $threads
done
expect 0 '^cancel: status 0$' env WSFCSIM_CLOCK=real "$build/tests/cancel_migration"
expect 0 '^cancel: status 0$' "$wsfcsim" serve --clock real -- "$build/tests/cancel_migration"
expect 0 '^cancel: status 0$' "$build/tests/cancel_migration"
expect 0 '^cancel: status 0$' "$wsfcsim" serve -- "$build/tests/cancel_migration"
expect 0 'SQL01 is on NODE2' env WSFCSIM_CLOCK=1000x "$move_vm" SQL01 NODE2
expect 1 'WSFCSIM_CLOCK: expected' env WSFCSIM_CLOCK=fast "$move_vm" SQL01 NODE2
expect 1 'WSFCSIM_CALL: expected' env WSFCSIM_CALL=-1 "$move_vm" SQL01 NODE2

# --- a command that the cluster refuses is told, unless the scenario expects it ---
{ cat two.scn; echo 'Add-ClusterVirtualMachineRole -VMName W'; } >refused.scn
expect 1 'refused.scn:7: Add-ClusterVirtualMachineRole : ' env WSFCSIM_SCENARIO=refused.scn "$move_vm" V B
"$wsfcsim" run refused.scn --rewrite >rewritten 2>&1
WSFCSIM_SCENARIO=refused.scn "$move_vm" V B >moved 2>&1
expect 0 'V is on B' cat moved
expect 1 '' grep 'wsfcsim:' moved

# --- what cannot be had ---
expect 1 'nowhere.scn: No such file' env WSFCSIM_SCENARIO=nowhere.scn "$move_vm" SQL01 NODE2
printf '%s\n' 'host A memory=8GiB' 'hots B memory=8GiB' >wrong.scn
expect 1 'wrong.scn:2: unknown command .hots.' env WSFCSIM_SCENARIO=wrong.scn "$move_vm" V B
expect 1 'SQL01: error 13' env WSFCSIM_SCENARIO=wrong.scn "$move_vm" SQL01 B
printf 'no database' >bad.db
expect 1 'SQL01: error 32' env WSFCSIM_DB=bad.db "$move_vm" SQL01 NODE2
: >empty.scn
expect 1 'the scenario contains no command' env WSFCSIM_SCENARIO=empty.scn "$move_vm" SQL01 NODE2
echo 'seed 4' >no-world.scn
expect 1 'defines no hosts' env WSFCSIM_SCENARIO=no-world.scn "$move_vm" SQL01 NODE2
[ "$bad" = 0 ] && echo 'programs find a cluster'
[ "$bad" = 0 ]
