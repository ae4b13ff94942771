#!/bin/sh
# What `await settled` waits for and ignores, and the failure of an assertion that should have used it.
# tests/simulation/settling_test.c checks the wait after random histories.
# Usage: settled.sh BUILD ROOT WORK
# shellcheck disable=SC2016 # notes have backticks
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
cp "$root/tests/assertions/cluster.scn" .
PATH=$build:$PATH

write() { printf '%s\n' 'include cluster.scn' "$@" >t.scn; }
run() { write "$@" && wsfcsim run t.scn; }
lacks() { cp out last && expect 1 '' grep -E "$1" last && cp last out; }
settled='await settled within 1d'

# Every event that a database accepts for a timer has a row.
grep -oh 'EVENT_[A-Z][A-Z_]*' "$root/sim/store/timer_check.c" | sort -u | grep -v KIND_COUNT >events
[ -s events ] || bad=$((bad + 1))
while read -r event; do
  expect 0 '' grep -q "^TIMER(${event#EVENT_}," "$root/sim/requests/pending_work.def"
done <events

# --- what it waits for, and names at its limit ---
expect 0 '' run 'fault host A crash' "$settled" 'check role web OwnerNode B' 'check vm web Heartbeat OK' 'check within 6min'
lacks note
expect 1 "not within 1s: node 'A' is lost, but not yet missed$" run 'fault host A crash' 'await settled within 1s'
expect 1 "not within 2min: node 'A' is isolated$" run 'fault host A crash' 'await settled within 2min'
expect 0 '' run '(Get-Cluster).ResiliencyDefaultPeriod = 7200' 'fault host A crash' "$settled" 'check role web OwnerNode B'
expect 0 '' run 'fault service A hangs' "$settled" 'check node A State Up' 'check ever node A State Down'
expect 0 '' run 'fault partition A B cut' "$settled" 'check ever node B State Down'
expect 0 '' run 'fault storage A lost' "$settled" 'check role web OwnerNode B'
expect 0 '' run '(Get-ClusterResource "Virtual Machine web").RestartDelay = 3000000' 'fault vm web crash' "$settled" \
  'check vm web Heartbeat OK'
expect 1 "not within 1min: vm 'idle' is booting$" run 'timing boot=1h' 'Start-VM idle' 'await settled within 1min'
expect 0 '' run 'shutdown B restart' "$settled" 'check ever node B Powered False' 'check node B State Up'
expect 0 '' run 'shutdown B in 2h' 'fault host B return in 5h' "$settled" 'check node B Powered False' 'advance 3h'
expect 0 '' run 'Move-ClusterVirtualMachineRole web -Node B -Wait 0 | Out-Null' "$settled" 'check role web OwnerNode B'
expect 0 '' run 'updates A 1' 'updates B 1' 'interrupt after 1s Invoke-CauRun -Force | Out-Null' "$settled" \
  'check cluster LAB UpdatingRun not InProgress'
set --
for name in a b c d e; do set -- "$@" "vm v$name on A memory=1GB off" "Start-VM v$name"; done
expect 1 "1s: vm 'va' is booting; vm 'vb' is booting; vm 'vc' is booting; vm 'vd' is booting; and more$" \
  run "$@" 'await settled within 1s'
expect 1 "not within 1h: node 'B' is joining; the cluster has no quorum$" \
  run 'fault witness B lost' 'fault host A crash' 'await settled within 1h'
expect 2 'expected await settled within DURATION' run 'await settled'

# --- what it ignores ---
expect 0 '' run 'fault host A crash in 1s' 'fault network LM down mean=1d for=1min' "$settled" 'check within 1ms' 'advance 1s'
expect 0 '' run 'fault host A crash for=1h' "$settled" 'check node A State Down' 'check within 6min'
expect 0 '' run '(Get-Cluster).QuarantineThreshold = 1' 'fault service B crash for=1min' 'advance 2min' "$settled" \
  'check node B StatusInformation Quarantined'
expect 0 '' run 'fault memory A taken=60GB' 'fault memory B taken=60GB' 'fault vm web crash' "$settled" \
  'check role web State Failed' 'check within 5min' 'fault memory A taken=0B' 'fault memory B taken=0B' \
  'await role web State Online within 2h'

# --- a cluster that is dead ---
printf '%s\n' 'host HV1 memory=64GB' 'host HV2 memory=64GB' 'network LM bandwidth=10Gbit' 'vm SQL on HV1 memory=8GB' \
  'New-Cluster -Name PROD -Node HV1,HV2 | Out-Null' 'Add-ClusterVirtualMachineRole SQL | Out-Null' 'fault host HV1 crash' \
  'await quiet within 1h' 'await group SQL State Online within 10min' 'check group SQL State Online' \
  'check faults happened' >dead.scn
expect 1 "not proved: this holds, but .*'HV1', the host of SQL, is lost.*\`await settled.*\`still\`" wsfcsim run dead.scn
cp out last
expect 0 '^8 9 10 $' sh -c "sed -n 's/^dead.scn:\([0-9]*\): at .*/\1/p' last | tr '\n' ' '"
sed 's/^await /await still /; s/^check group/check still group/' dead.scn >meant.scn
expect 0 ' 0 differences' wsfcsim run meant.scn
lacks note
sed 's/await quiet/await settled/' dead.scn >judged.scn
expect 1 'check failed: State of SQL is ' wsfcsim run judged.scn
lacks note
expect 1 "not proved: this holds, but .*: node 'A', the host of web, is isolated" \
  run 'fault service A crash' 'advance 1min' 'check downtime web below 1s'
expect 0 '' run 'fault host A crash' 'check downtime web below 10min' # it has looked ahead
lacks note
expect 1 'State of web is Online' run 'fault host A crash' 'check still role web State Offline'
expect 0 '' run 'fault service B crash' 'advance 1min' 'check role web State Online'
lacks note
expect 1 'not proved: this holds, but .* do not hear each other' run 'fault partition A B cut' 'check node * State Up'
expect 0 '' run 'fault host A crash' 'check faults happened' 'await node A StatusInformation Isolated within 1min' \
  'check node A Powered False'
lacks note

# --- a server, and a real cluster ---
fast='timing heartbeat=10ms resiliency-period=100ms boot=100ms vm-start=10ms online=10ms offline=10ms address-online=10ms name-online=10ms'
for clock in slept virtual real 1000x watch; do
  expect 0 '' wsfcsim serve cluster.scn --clock "$clock" -- "$build/tests/run_lines" status \
    "$fast" 'fault host A crash' "$settled" 'check role web OwnerNode B' 'check vm web Heartbeat OK'
done
expect 0 '' wsfcsim serve cluster.scn --clock paused -- "$build/tests/run_lines" status "$settled"
write "$settled"
expect 2 ': this use of await requires a simulated cluster' wsfcsim run t.scn --backend win32 --library "$build/libclusapi.so.0"
[ "$bad" = 0 ]
