#!/bin/sh
# The four reasons fail a scenario, a shell, a program and a server's command, and the exceptions do not (docs/gaps.md).
# Usage: reasons_of_programs.sh BUILD ROOT WORK
# shellcheck disable=SC2016,SC2317 # inner shells expand the variables, and expect calls the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/gaps/crossing.sh
. "$root/tests/gaps/crossing.sh"
# shellcheck source=tests/gaps/reasons.sh
. "$root/tests/gaps/reasons.sh"
PATH=$build:$build/tests:$PATH
cp "$root/tests/gaps/lab.scn" .

as_file() { { echo "include $set_up" && cat lines; } >t.scn; }
serve() { wsfcsim serve "$set_up" --clock virtual "$@"; }
run() { as_file && wsfcsim run t.scn "$@"; }
explained() { run --explain "$@"; }
connected() { as_file && wsfcsim serve --clock virtual "$@" -- wsfcsim run --connect t.scn; }
piped() { wsfcsim shell "$set_up" "$@" <lines; }
piped_to_server() { serve "$@" -- wsfcsim shell <lines; }
linked() { WSFCSIM_SCENARIO=$set_up run_lines status "$(cat lines)"; }
served() { serve "$@" -- run_lines status "$(cat lines)"; }
lacks() { cp out last && expect 1 '' grep -E "$1" last; }

for interface in run explained connected piped piped_to_server; do cross_reasons "$interface"; done
for interface in linked served; do cross_reasons "$interface" own-message; done

# --- reports ---
lines "$unmet" "$online"
expect 1 'has not happened.*[(]t.scn:2[)]$' run --junit report.xml
expect 0 '<failure .*has not happened' cat report.xml
expect 1 '^not ok 1' run --tap
lines 'fault host NODE1 crash' "$online"
expect 1 '^t.scn:3: not recorded: not proved' run --rewrite
expect 0 '"failed":true' piped --json
expect 1 '' env GAP_KIND=function GAP_LINE=- gap_suite --xml=report.xml --tap=report.tap
expect 0 '^not ok - vendor::meets_a_gap' cat report.tap
expect 0 '^ok - vendor::meets_none' cat report.tap
expect 0 '<failure .*function BackupClusterDatabase' cat report.xml
expect 1 'Passing: 1 . Failing: 1' env GAP_KIND=function GAP_LINE=- wsfcsim serve -- gap_suite
harmless='Set-VMProcessor SQL01 -RelativeWeight 200'
expect 0 'Passing: 2 ' env GAP_KIND=behaviour GAP_LINE="$harmless" wsfcsim serve -- gap_suite
expect 1 'Passing: 1 . Failing: 1' env GAP_KIND=behaviour GAP_LINE="$harmless" wsfcsim serve --strict -- gap_suite

# --- a description of a cluster is no test, but what is added to it is one ---
period='(Get-ClusterGroup SQL01).ResiliencyPeriod = 3600'
{ cat lab.scn && echo "$period"; } >real.scn
WSFCSIM_SCENARIO=real.scn wsfcsim capture --library "$build/libclusapi.so" >captured.scn 2>/dev/null
expect 0 'ResiliencyPeriod' wsfcsim run captured.scn
for set_up in captured.scn real.scn; do
  interfaces='piped piped_to_server linked served'
  [ "$set_up" = real.scn ] || interfaces="$interfaces run connected"
  for interface in $interfaces; do
    lines "$online"
    expect 0 '' "$interface"
    lines '(Get-ClusterGroup SQL01).ResiliencyPeriod = 60'
    expect 1 'the run fails' "$interface"
  done
done
expect 0 "part of the cluster's description" sh -c "echo 'run captured.scn' | wsfcsim shell"
expect 1 'the run fails' sh -c "echo 'run real.scn' | wsfcsim shell"
echo "$period" >period.scn
expect 0 '' wsfcsim serve lab.scn -- sh -c 'wsfcsim shell period.scn </dev/null'
{ cat captured.scn && printf '\n%s\n' "$online"; } >edited.scn
expect 1 'the run fails' wsfcsim run edited.scn
set_up=lab.scn

# --- refusals in a pipe ---
lines 'move nothing' 'control nothing CLUSCTL_RESOURCE_GET_NAME' "try { $refused -ErrorAction Stop } catch { 'caught' }"
expect 0 '^caught$' piped
lines "$refused" "$online"
expect 0 'was refused' piped --json
lines 'Stop-VM SQL01' 'await settled within 1h' 'guest SQL01 shutdown'
expect 1 'line 3: the run fails' piped

# --- faults that need not happen ---
lines "$unmet"
expect 0 'note: the fault' run
for interface in piped connected; do expect 0 '' "$interface"; done
for interface in linked served; do expect 1 'has not happened' "$interface"; done
lines 'fault link NODE1 NODE2 cut mean=3000d' "$online"
for interface in run connected piped piped_to_server linked served; do expect 0 '' "$interface"; done
lines "$unmet" "$online"
expect 0 '' run --db run.db
expect 0 '' piped --db shell.db
expect 0 '' served --db served.db
expect 0 '' env WSFCSIM_DB=linked.db WSFCSIM_SCENARIO=lab.scn run_lines status "$unmet"
lines 'task "Wait."' "$unmet" 'fault host NODE1 crash' "$online"
for interface in run connected; do expect 0 '' "$interface"; done
wsfcsim serve lab.scn --ready lab.env >server.log 2>&1 &
server=$!
eventually test -s lab.env
expect 0 '' sh -c '. ./lab.env && run_lines status "$1"' sh "$unmet"
kill "$server"
expect 0 '' wait "$server"

# --- a cluster that is replaced ---
on_server() { printf '%s\n' "$@" | wsfcsim serve "$set_up" --clock virtual -- wsfcsim shell; }
expect 1 'has not happened' on_server "$unmet" reset
expect 1 'has not happened' on_server 'snapshot clean' "$unmet" 'restore clean'
expect 0 '' on_server "$unmet" undo
migrated='Move-ClusterVirtualMachineRole SQL01 -Node NODE2 -ErrorAction Ignore'
expect 0 '' on_server "$unmet" 'snapshot armed' 'Suspend-ClusterNode NODE2' 'restore armed' "$migrated"
{ cat lab.scn && echo "$unmet"; } >armed.scn
set_up=armed.scn
expect 0 '' on_server reset "$migrated" reset
expect 1 'has not happened' on_server reset "$moved" reset "$migrated"
expect 1 'has not happened' wsfcsim serve armed.scn -- true

# --- the exit code of a program that fails by itself stays ---
expect 2 'has not happened' env WSFCSIM_SCENARIO=armed.scn run_lines json nonsense

# --- a named scenario is never skipped in silence ---
{ cat lab.scn && echo 'host NODE3 memory=8GiB'; } >other.scn
by_variables() { WSFCSIM_SCENARIO=$1 WSFCSIM_DB=$2 run_lines status "$online"; }
by_server() { wsfcsim serve "$1" --db "$2" -- true; }
by_run() { wsfcsim run "$1" --db "$2"; }
by_shell() { wsfcsim shell "$1" --db "$2" </dev/null; }
for creator in by_variables by_server by_run by_shell; do
  expect 0 '' "$creator" lab.scn "$creator.db"
  expect 0 '' sh -c 'echo "$1" | wsfcsim shell --db "$2"' sh "$moved" "$creator.db"
  expect 1 'another scenario than other.scn.*leave out the scenario' by_variables other.scn "$creator.db"
  lacks 'delete|remove'
  expect 2 'another scenario than other.scn.*leave out the scenario' by_server other.scn "$creator.db"
  expect 0 '' by_server lab.scn "$creator.db"
  expect 0 '' by_variables lab.scn "$creator.db"
  expect 0 '' env WSFCSIM_DB="$creator.db" run_lines status 'check role SQL01 OwnerNode NODE2'
done
gzip -dc "$root/tests/vectors/release-0.12.0/databases/two-sides.db.gz" >unknown.db
expect 0 'which is continued' by_server lab.scn unknown.db
gzip -dc "$root/tests/vectors/release-0.12.0/databases/cautions.db.gz" >known.db
expect 2 'another scenario' by_server lab.scn known.db
[ "$bad" = 0 ]
