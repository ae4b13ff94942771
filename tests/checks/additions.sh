#!/bin/sh
# A new field of the state, a new column of the engine, a new event, property, log line,
# notification, resource type, switch and duration: each is a line, and leaves every digest and
# every older database as it was.  So does a new cmdlet.  Builds the program of such a source tree.
# Usage: additions.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
mkdir tree
(cd "$root" && tar cf - CMakeLists.txt CMakePresets.json LICENSE clients/powershell docs model packaging \
  scenarios sim tests tools) |
  tar xf - -C tree

# add FILE AFTER ROW: a row behind the first one that matches; @ stands for the next number.
add() {
  file=tree/$1 after=$2 row=$3
  macro=${row%%(*}
  count=$(grep -c -e "^$macro(" -e "^${macro}_CAUSE(" "$file")
  count=$((count + $(awk '/^LOG_START_CAUSE/ { rows += 2 } END { print rows + 0 }' "$file")))
  grep -q -e "$after" "$file" || expect 0 "a row $after in $file" false
  awk -v after="$after" -v row="$(printf '%s' "$row" | sed "s/@/$count/")" \
    '{ print } !done && $0 ~ after { print row; done = 1 }' "$file" >new && cp new "$file"
}

# A number past the last one of the object, whose rows have several macros.
next() {
  sed -n -E "s/^($1)_[A-Z]*\\(([0-9]+),.*/\2/p" tree/model/state/fields.def | sort -n | tail -n 1 |
    awk '{ print $1 + 1 }'
}

add model/state/fields.def '^NODE_FIELD' "NODE_FIELD($(next 'NODE|HOST'), uint32_t, added, added, 7)"
add model/state/fields.def '^GROUP_FIELD' "GROUP_FIELD($(next GROUP), uint64_t, added, added, UINT64_MAX)"
add model/state/fields.def '^CLUSTER_FIELD' "CLUSTER_FIELD($(next CLUSTER), bool, added, added, true)"
add sim/store/schema.def '^FAULT_FIELD' 'FAULT_FIELD(event.value, added, 0)'
add model/state/event.def '^EVENT' 'EVENT(@, ADDED, NODE, node_pause)'
add model/state/property.def '^PROPERTY' 'PROPERTY(@, ADDED, NODE, "Added", NUMBER)'
add model/state/event_log.def '^LOG' 'LOG(@, ADDED, 9999, SYSTEM, ERROR, NODE, node, "Node {node} is an addition.")'
add model/reports/notification.def '^NOTIFICATION' \
  'NOTIFICATION(@, ADDED, NODE, 0, 2, 0x80000000, "", "NODE_ADDED_V2")'
switches=$(cat tree/model/state/*switches.def | grep -c -E '^(SWITCH|RETIRED)\(')
add model/state/switches.def '^SWITCH.29,' "SWITCH($switches, ADDED, \"added\", \"no\", \"yes\")"
add sim/engine/timing.def '^TIMING' 'TIMING(ADDED, "added", 12345)'
add model/properties/properties.def '^PROPERTY.0,' \
  'PROPERTY(@, CLUSTER, CLUSTER_ADDED, "Added", COMMON, READ_WRITE, DWORD, 5, "", 0, 9, WS2022, LASTS)'

# The cmdlet that docs/development/extending.md adds: its rows, each after the name of its file, and its function.
page=$root/docs/development/extending.md
awk '/^# (sim|clients)\// { file = "tree/" $2; getline; print >>file }' "$page"
sed -n '/^#include "sim.scenario.cmdlets.hyperv.hardware_cmdlet.h"$/,/^}$/p' "$page" >tree/sim/scenario/cmdlets/hyperv/added.c

if ! { cmake -S tree -B build -G Ninja -DCMAKE_C_COMPILER=gcc -DCMAKE_BUILD_TYPE=None -DCMAKE_C_FLAGS=-O0 \
  -DWSFCSIM_UNITS=ON &&
  cmake --build build --target wsfcsim libclusapi; } >log 2>&1; then
  tail -n 40 log
  exit 1
fi
added=$work/build/wsfcsim
(cd "$root" && "$added" run --digests scenarios) >printed # some outputs list the additions
expect 0 'the listed digests' sh "$root/tools/digests" --read printed
expect 0 'databases of older formats' sh "$root/tests/command/formats.sh" "$added" "$root" "$work/formats"

# A database of the program without the additions, cut off and gone on with; and the other way round.
scenario=$root/scenarios/start-here/live-migration.scn
expect 0 '' "$wsfcsim" run "$scenario" --db lab.db
expect 0 '' "$added" run "$scenario" --db lab.db --continue
expect 0 '^7$' sqlite3 lab.db 'SELECT DISTINCT added FROM node'
expect 0 '^-1$' sqlite3 lab.db 'SELECT DISTINCT added FROM cluster_group'
expect 2 'written by a newer wsfcsim' "$wsfcsim" run "$scenario" --db lab.db --continue

printf '%s\n' 'host A memory=8GiB' 'vm SMALL on A memory=1GiB' 'vm BIG on A memory=2GiB' >cmdlet.scn
printf '%s\n' 'Get-VMLargest -Comp A | Stop-VM -TurnOff' 'advance 1min' 'check vm BIG VmState Disabled' | cat cmdlet.scn - >piped.scn
expect 0 ' 0 differences' "$added" run piped.scn
# shellcheck disable=SC2016 # PowerShell's variables
printf '%s\n' 'Get-VMLargest A | Get-VMMemory | % { "$($_.VMName) has $($_.Startup / 1GB)" }' >typed.txt
expect 0 '^BIG has 2$' sh -c "'$added' shell cmdlet.scn <typed.txt"

where='scenarios and the console'
if pwsh=$(sh "$root/tools/build/pwsh" "$root/build/powershell"); then
  where='scenarios, the console and PowerShell'
  expect 0 '' tree/tools/powershell_tables --accept
  expect 0 '^BIG has 2$' env WSFCSIM_LIBRARY="$work/build/libclusapi.so.0" WSFCSIM_SCENARIO=cmdlet.scn WSFCSIM_UNCONFINED=1 \
    PSModulePath="$work/tree/clients/powershell" XDG_CACHE_HOME="$work/cache" "$pwsh" -NoProfile -Command "$(cat typed.txt)"
fi

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ] || exit 1
echo "13 additions leave digests and databases as they were; the cmdlet works in $where"
