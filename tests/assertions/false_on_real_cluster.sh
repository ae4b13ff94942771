#!/bin/sh
# A false check or await never passes with --backend win32: it differs, or the scenario is not run.
# The forms, properties and deeds come from the language's own tables, so that a new one is tried too.
# Usage: false_on_real_cluster.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work/false" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
cp "$root/tests/assertions/cluster.scn" .
PATH=$build:$PATH

real() { wsfcsim run --backend win32 --library "$build/libclusapi.so.0" "$@"; }
write() { printf '%s\n' 'include cluster.scn' "$@" >t.scn; }

# --- the lines, each of which is false after the move ---
move='Move-ClusterVirtualMachineRole web -Node B | Out-Null'
cat >lines <<'END'
check ever group web OwnerNode A
check never group web OwnerNode B
check for 1h group web OwnerNode B
check held 1h group web OwnerNode B
check downtime web below 1us
check commands without "Move-"
check within 1us
check group web OwnerNode A as "The VM has not moved."
check group * State not Online
await node ? State not Up within 10ms
END
# These are false only after a line that a real cluster cannot run, so here they must be the reason for NOT RUN.
cat >always_true <<'END'
check faults happened
await quiet within 1s
await settled within 1s
await repaired within 1s
END

# value_of KIND NAME PROPERTY
value_of() {
  write "$move" "check $1 $2 $3 987654"
  wsfcsim run t.scn | sed -n 's/^  + check failed: .* is //p' | sed 's/^empty$//'
}

# add_properties KIND NAME [COMMON_PROPERTY]: the error for an unknown property lists the others.
add_properties() {
  write "check $1 $2 Unknown 1"
  listed=$(wsfcsim run t.scn 2>&1 | sed -n "s/.*'Unknown': expected //p" | sed 's/\(, or \)\{0,1\}a common.*//; s/,//g')
  for property in $listed ${3-}; do
    for claim in 987654 "not \"$(value_of "$1" "$2" "$property")\""; do
      printf '%s\n' "check $1 $2 $property $claim" "await $1 $2 $property $claim within 10ms" >>lines
    done
  done
}
add_properties cluster LAB SameSubnetThreshold
add_properties node A NodeWeight
add_properties network LM Role
add_properties group web Priority
add_properties role web
add_properties resource '"Virtual Machine web"' OfflineAction
add_properties vm web

sed -n 's/^DEED([A-Z_]*, "\([a-z-]*\)", \([^,]*\),.*/\1 \2/p' "$root/sim/scenario/commands/deeds.def" >deeds
while read -r deed kinds; do
  case $deed:$kinds in
  moved:*) echo 'check never moved group web' ;;
  added:*) echo 'check never added node A' ;;
  *NODE*) echo "check ever $deed node A" ;;
  *) echo "check ever $deed vm web" ;;
  esac
done <deeds >>lines
expect 0 '' test "$(wc -l <deeds)" -ge 17 -a "$(wc -l <lines)" -ge 250

# Each word that can follow `check` or `await` in their usage has a line.
for command in check await; do
  sed -n "/^COMMAND(\"$command\"/,/\",\$/p" "$root/sim/scenario/language/commands.def" | sed '1d; s/^ *"//; s/",\{0,1\}$//' |
    tr -d '\n' | sed "s/^$command //; s/ | /;/g" | tr ';' '\n' | cut -d ' ' -f 1 | tr '|' '\n' | sort -u >forms
  expect 0 '' test "$(grep -c . forms)" -ge 8
  while read -r form; do
    expect 0 '' grep -q "^$command $form " lines always_true
  done <forms
done

count=0
while IFS= read -r line; do
  count=$((count + 1))
  printf '%s\n' 'include ../cluster.scn' "$move" "$line" >"false/$count.scn"
done <lines
wsfcsim run false --tap >simulated.tap 2>notes
expect 0 "^$count\$" grep -c '^not ok ' simulated.tap
expect 0 "^$count\$" grep -cE '^# +\+ (check failed: |not within )' simulated.tap
expect 2 "^# $count scenarios .*: 0 passed, [1-9][0-9]+ differ, [1-9][0-9]+ not run;" real false --allow-changes --tap --junit false.xml
cp out real.tap
expect 0 "^$count\$" grep -c '^not ok ' real.tap
expect 0 "^$count\$" grep -cE '^# +\+ |^# NOT RUN false/[0-9]+.scn:3: this use of (check|await) requires' real.tap
expect 0 "^$count\$" grep -cE '<(failure|error) ' false.xml
while IFS= read -r line; do
  write "$line"
  expect 2 '^NOT RUN t.scn:2: this use of ' real t.scn
done <always_true

# --- what cannot be read has no other value either ---
for subject in 'group typo State' 'node A Typo' 'vm idle VmState'; do
  for line in "check $subject not 1" "await $subject not 1 within 10ms"; do
    write "$line"
    expect 1 ' is ERROR_' real t.scn
  done
done

# --- a value that could never fail gets the simulator's error ---
for claim in 'role web OwnerNode not Z' 'resource "Virtual Machine web" OwnerNode not Z' 'group web OwnerNode not "A, B"' \
  'group web OwnerNode not ""' 'group web State not Faild' 'vm web VmState not Of' 'node A NodeWeight not one' \
  'node A NodeWeight not Unknown' 'resource "Virtual Machine web" RestartThreshold not many'; do
  for line in "check $claim" "check $claim as \"It holds.\"" "await $claim within 10ms"; do
    write "$line"
    wsfcsim run t.scn 2>&1 | grep 'could never fail' >refusal
    expect 2 'could never fail' real t.scn
    cp out real.out
    expect 0 '' grep -qFxf refusal real.out
  done
done
write 'await group later State not Faild within 10ms'
expect 2 'could never fail' real t.scn
for claim in 'group web OwnerNode not b' 'group web OwnerNode not Z*' 'group web State not 17' 'group web State not Unknown' \
  'group web Description not Faild' 'node A NodeWeight not 7'; do
  write "check $claim"
  expect 0 '1 passed' real t.scn
done
write 'host C memory=1GB' 'check group web OwnerNode not C'
expect 0 '1 passed' real t.scn
expect 0 '' wsfcsim run cluster.scn --db nodes.db
echo 'check group web OwnerNode not B' >t.scn # only the cluster knows B
expect 0 '1 passed' env WSFCSIM_DB=nodes.db wsfcsim run t.scn --backend win32 --library "$build/libclusapi.so.0"

# --- a VM's name in place of its resource's gets the simulator's hint ---
for line in 'check resource web State Online' 'await resource WEB State not Failed within 10ms'; do
  write "$line"
  expect 1 " is ERROR_RESOURCE_NOT_FOUND; did you mean 'Virtual Machine web'[?]\$" real t.scn
done
for line in 'check resource typo State Online' 'check resource "Cluster Group" State Online' 'check vm idle VmState Off'; do
  write "$line"
  expect 1 ' is ERROR_RESOURCE_NOT_FOUND$' real t.scn
done
write 'Get-ClusterResource web' 'Move-ClusterVirtualMachineRole "Cluster Group" -Node B' 'Stop-ClusterResource web' \
  'control web CLUSCTL_RESOURCE_GET_NAME' 'Get-ClusterResource typo' \
  "Set-ClusterResourceDependency 'Virtual Machine web' '[Virtual Machine Configuration web] and [web]'" \
  "(Get-ClusterGroup web).Name = 'Shop'" 'Get-ClusterResource web' \
  "(Get-ClusterResource 'Virtual Machine web').Name = 'SCVMM web'" 'Get-ClusterResource Shop'
expect 0 ' rewritten' wsfcsim run t.scn --rewrite
expect 0 '^6$' grep -c 'did you mean' t.scn
expect 0 '1 passed' real t.scn --allow-changes

# --- nothing is changed first ---
expect 0 '' wsfcsim run cluster.scn --db standing.db
write "$move" 'check node B VMs 0'
expect 2 '^NOT RUN t.scn:3: .*check' env WSFCSIM_DB=standing.db wsfcsim run t.scn --backend win32 --library "$build/libclusapi.so.0" --allow-changes
expect 0 '' sh -c "echo 'check group web OwnerNode A' | wsfcsim shell --db standing.db"

# --- what is only shown is left out, but is no evidence ---
write 'show time'
expect 2 '^NOT RUN t.scn:2: show requires a simulated cluster, and the scenario has nothing else to compare$' real t.scn
write 'check group web OwnerNode A' 'show time' 'Get-Disk'
expect 0 '1 passed.* 2 left out' real t.scn
write 'check group web OwnerNode A' 'show time' '----' 'wrong' ''
expect 2 '^NOT RUN t.scn:3: show has an expected output, which only a simulated cluster can show$' real t.scn

# --- a message names the included file ---
echo 'include inner.inc' | cat cluster.scn - >outer.scn
inner() { printf '# A comment.\n\n%s\n' "$1" >inner.inc; }
for line in 'fault host B crash' 'check node A VMs 0' 'show time'; do
  inner "$line"
  expect 2 '^NOT RUN inner.inc:3: ' real outer.scn
done
inner 'hots C'
expect 2 "^inner.inc:3: .*'hots'" real outer.scn
expect 2 'inner.inc:3:1: ' sh -c "echo 'run outer.scn' | wsfcsim shell"
inner 'check group web OwnerNode B'
expect 1 '^inner.inc:3: the output differs' sh -c "echo 'run outer.scn' | wsfcsim shell"
expect 1 'another output in line 3 of inner.inc' wsfcsim run outer.scn --explain
on_standing() { WSFCSIM_DB=standing.db real outer.scn "$@"; }
inner 'Remove-ClusterNode B -Force'
expect 2 '^NOT RUN inner.inc:3: .*--allow-changes permits it' on_standing
expect 2 '^NOT RUN inner.inc:3: .*--allow-destructive LAB permits it' on_standing --allow-changes --map A=A
write 'check group web OwnerNode A'
expect 2 "^NOT RUN cluster.scn:4: the cluster has no network 'Other'" env WSFCSIM_DB=standing.db \
  wsfcsim run t.scn --backend win32 --library "$build/libclusapi.so.0" --map LM=Other
[ "$bad" = 0 ]
