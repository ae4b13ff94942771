#!/bin/sh
# What `check` and `await` accept, what --rewrite keeps, and the notes and exit codes that go with them.
# Usage: assertions.sh BUILD ROOT WORK
# shellcheck disable=SC2016 # $null is PowerShell's, and notes have backticks
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
cp "$root/tests/assertions/cluster.scn" .
PATH=$build:$PATH

write() { printf '%s\n' 'include cluster.scn' "$@" >t.scn; }
run() { write "$@" && wsfcsim run t.scn; }
typed() { printf '%s\n' "$@" | wsfcsim shell cluster.scn; }
program() { WSFCSIM_SCENARIO=cluster.scn "$build/tests/run_lines" status "$@"; }
has() { cp out last && expect 0 "$1" cat last; }
lacks() { cp out last && expect 1 '' grep -E "$1" last && cp last out; }
start='control "Virtual Machine web" CLUSCTL_RESOURCE_VM_START_MIGRATION text=B'

# --- --rewrite ---
write 'Get-ClusterNode A' 'check group web OwnerNode B' 'await group web OwnerNode B within 1min'
expect 1 '^t.scn:3: not recorded: check failed: OwnerNode of web is A$' wsfcsim run t.scn --rewrite
has '^t.scn: 1 rewritten, 2 not$'
expect 1 ', 2 differences' wsfcsim run t.scn
write 'check group web OwnerNode B' ---- 'it fails'
expect 0 '1 rewritten$' wsfcsim run t.scn --rewrite
expect 0 ', 0 differences' wsfcsim run t.scn
for line in 'check downtime web below 1s' 'await quiet within 1h' 'Stop-VM web' '# a comment' 'chekc vm web VmState 2' \
  '$null = Stop-VM web' '(Get-Cluster).Name' 'include other.scn' 'check resource "Virtual Machine web State Offline' \
  'fualt host B crash' 'Assert-Wsfcsim check node A State Up' 'Suspend-ClusterNod B' 'Stop-WM web' 'Stop-VM "web' \
  'Get-ADComputer A' '$vm = Get-VM'; do
  write 'Get-ClusterNode A' "$start" ---- 'ERROR_SUCCESS (0)' "$line"
  cp t.scn before.scn
  expect 1 '^t.scn:6: .* are commands .* an empty line must end the output' wsfcsim run t.scn
  expect 1 '^t.scn:6: .* an empty line must end the output' wsfcsim run t.scn --rewrite
  expect 0 '' cmp before.scn t.scn
done
write 'check group web OwnerNode B' ---- 'check failed: OwnerNode of web is A' 'check node A State Up'
expect 1 '^t.scn:5: .* an empty line must end' wsfcsim run t.scn --rewrite
write "$start" ---- 'ERROR_SUCCESS (0)' 'web-2 A Online' 'no such command'
expect 0 '^t.scn:6: removed from the expected output: no such command$' wsfcsim run t.scn --rewrite
write 'Stop-VM web' ---- 'Stop-VM : an earlier error' '' 'show vm web' ---- 'an earlier text'
expect 0 '2 rewritten$' wsfcsim run t.scn --rewrite
printf 'Get-ClusterNode A\n----\nold\n' >part.scn
write 'include part.scn'
expect 1 '^part.scn:1: not recorded: the output differs, but the file is included' wsfcsim run t.scn --rewrite
printf 'include cluster.scn\r\nGet-ClusterNode A\r\ncheck node A State Up\r\n' >windows.scn
expect 0 '1 rewritten' wsfcsim run windows.scn --rewrite
expect 1 '' grep -v "$(printf '\r')\$" windows.scn
expect 0 ', 0 differences' wsfcsim run windows.scn

# --- values that can never match ---
expect 2 "^t.scn:2:27: no group has the State 'Faild'.* expected Online, Offline, Failed, " run 'check group web State not Faild'
expect 2 "there is no host 'ZZZ'.* the hosts are A, B$" run 'check group web OwnerNode not ZZZ'
for line in 'never group web State Faild' 'never role * State 17' 'never vm web VmState Of' 'vm web Heartbeat not Okay' \
  'never vm web ComputerName A.wsfcsim.test' 'group web PossibleOwners not C' 'node A Powered not Ture' \
  'resource "Virtual Machine web" MigrationState not Done' 'network LM Role not Clients' 'node A VMs not many' \
  'cluster LAB WitnessState not Faild' 'never vm web VmState Off after node A State Pasued' \
  'never vm web VmState Off while node A State Pasued' 'group web State not Faild as "It runs"'; do
  expect 2 'could never fail' run "check $line"
done
for line in 'group web State not 2' 'group web State not failed' 'group web State not Fail*' 'group web OwnerNode not b' \
  'group web Description not Faild' 'group web StatusInformation not 257' 'vm web VmState not Unknown' \
  'cluster LAB Witness not ZZZ' 'group web GroupType VirtualMachine' 'vm web SharedDisk not 7' 'node A Powered not 0'; do
  expect 0 '' run "check $line"
done
expect 1 'State of web is Online' run 'check group web State Faild'
expect 1 'State of web is Online' run 'check group web State not On*'
write 'check group web OwnerNode not C' 'host C memory=1GB'
expect 0 '' wsfcsim run t.scn
expect 0 '' wsfcsim serve -- wsfcsim run --connect t.scn
expect 0 '' wsfcsim serve t.scn -- true
expect 0 '' env WSFCSIM_SCENARIO=t.scn "$build/tests/run_lines" status 'check node C Powered True'
expect 0 '' sh -c "printf '%s\n' 'advance 1s' undo | wsfcsim shell t.scn"
expect 1 "^22 .* there is no host 'C'" program 'check group web OwnerNode not C'
{ cat cluster.scn && printf '%s\n' 'task "Wait."' 'advance 1s' 'check never group web State Faild'; } >lab.scn
expect 0 "^lab.scn:12: note: no group has the State 'Faild'" wsfcsim run lab.scn
expect 0 'check failed' sh -c "printf '%s\n' 'lab lab.scn' 'check node A State Down' 'check node A State not Dwon' | wsfcsim shell"

# --- a lab's deeds suggest a VM's resource ---
for line in 'never stopped resource web' 'ever stopped resource web' 'never stopped group web after stopped resource web'; do
  { cat cluster.scn && printf '%s\n' 'task "Wait."' 'advance 1s' "check $line"; } >lab.scn
  expect 1 "; did you mean 'Virtual Machine web'[?]" wsfcsim run lab.scn
  expect 2 "^not met: .*; did you mean 'Virtual Machine web'[?]" sh -c "printf '%s\n' 'lab lab.scn' grade | wsfcsim shell"
done

# --- values of a wrong form ---
for line in 'vm web LastMigration not Failed' 'never vm web LastMigration Succeeded' 'vm web LastMigration not B' \
  'vm web LastMigration not "A to C"' 'vm web LastMigration not "A to B to A"' 'vm web Version not 9' 'vm web Version not old' \
  'vm web SharedDisk not Failed' 'cluster LAB DiskNumbers not None' 'resource "Virtual Machine web" Resiliency not Mirror' \
  'group web PossibleOwners not "A, C"' 'group web OwnerNode not "A, B"' 'vm web ComputerName not ""' 'node A VMs not None' \
  'vm web Heartbeat not Unknown' 'node A DrainStatus not Unknown' 'group web StatusInformation not None'; do
  expect 2 'could never fail' run "check $line"
done
expect 0 'note: .*could never fail' run 'task "Wait."' 'check vm web LastMigration not Failed'
for line in 'vm web LastMigration not "a TO b"' 'vm web LastMigration not "* to B"' 'vm web Version not 5.0' \
  'cluster LAB DiskNumbers not "1, 2"' 'resource "Virtual Machine web" Resiliency not "dual parity"' \
  'group web PreferredOwners not "B, A"' 'group web PossibleOwners not ""' 'node A State not Unknown' \
  'never vm web MigrationNetwork LM' 'never vm web MigrationState Failure'; do
  expect 0 '' run "check $line"
  lacks note
done
expect 0 '' run 'check vm web LastMigration not "A to C"' 'host C memory=1GB'

# --- `await` compares as `check` does ---
expect 0 '' run 'await role web State On* within 1s' 'await vm w* VmState Run* within 1s' 'check within 1ms'
expect 0 '' run 'Suspend-ClusterNode A -Drain | Out-Null' 'await group * OwnerNode B* within 1h' 'check node A VMs 1'
expect 1 'not within 1s: VmState of idle is Disabled$' run 'await vm * VmState Running within 1s'
expect 1 '^wsfcsim: line 2: this wait has failed: await node B State Down within 1s$' \
  typed 'show time' 'await node B State Down within 1s'

# --- results that the words of a check do not suggest ---
drain='Suspend-ClusterNode A -Drain -Wait | Out-Null'
expect 1 '^  \+ not proved: the owner of web has changed, .* `check never group web OwnerNode B`\. ' \
  run "$drain" 'check never moved group web'
expect 1 'not proved: the owner of web has changed' run 'fault host A crash' 'advance 1h' 'check never moved vm web'
expect 1 'not proved: the state of web has changed, but `stopped` .* `check never vm web VmState Unknown`\. ' \
  run 'fault host A crash' 'advance 1h' 'check never stopped role web'
expect 1 'VmState of web became Unknown' run 'fault host A crash' 'advance 1h' 'check never vm web VmState Unknown'
expect 0 '' run "$drain" 'check never moved vm idle' 'check never stopped vm web' 'check never paused vm web'
lacks note
expect 0 '' run 'task "Drain A."' "$drain" 'check never moved group web' 'check node A State Paused'
lacks note
expect 1 '^t.scn:2: note: OwnerNode of web was A from the start; `ever` needs a change' run 'check ever role web OwnerNode A'
expect 1 '^t.scn:2: note: OwnerNode of web was A from the start; .* `never` also counts' run 'check never role web OwnerNode A'
expect 1 'note: OwnerNode of web was A from the start' run "$drain" 'check ever role web OwnerNode A'
expect 1 '' run "$drain" 'check never role web OwnerNode B' 'check ever role web State Failed'
lacks note
for check in 'role web State Online' 'downtime web below 1s' 'never vm web VmState Off'; do
  expect 0 '^t.scn: note: this lab has no goal' run 'task "Move web."' "$drain" "check $check"
done
expect 0 '' run 'task "Move web."' "$drain" 'check role web State Online' 'check ever role web OwnerNode B'
lacks note

# --- history without a task ---
expect 0 '' run "$start | Out-Null" 'await quiet within 1h' 'check downtime web below 1s' 'check never group web State Failed' \
  'check never group * State Failed' 'check never node * State Down' 'check ever vm web MigrationState Move' \
  'check downtime * below 1s' 'check for 1ms group web OwnerNode B' 'check never stopped vm web'
expect 1 'web did not run for 0\.[0-9]* s' run "$start | Out-Null" 'await quiet within 1h' 'check downtime web below 100ms'
expect 0 '' run 'advance 1h' 'Start-VM idle' 'advance 1h' 'check downtime idle below 1s'
expect 1 'VmState of idle became Off at 0' run 'advance 1h' 'Start-VM idle' 'check never vm * VmState Off'
expect 0 '' typed 'Stop-VM web' undo 'check never vm web VmState Off'
expect 0 '' program 'timing setup=1s' 'migration rounds=3' "$start" 'await quiet within 1h' 'check within 20s' \
  'check downtime web below 1s' 'check ever moved group web'

# Each call of a program takes WSFCSIM_CALL milliseconds.
expect 1 '^668 check within 1500ms' env WSFCSIM_CLOCK=virtual WSFCSIM_CALL=1000 "$build/tests/run_lines" status \
  'check within 500ms' 'check within 1500ms' 'check within 1500ms'

# --- faults that have not happened ---
expect 0 "^t.scn:2: note: the fault 'host B crash' has not happened: .* web enters the phase 'stopped'" \
  run 'fault host B crash when web enters stopped' 'fault host A crash in 5min' 'advance 1min'
has "^t.scn:3: note: the fault 'host A crash' has not happened: it is due in 240s$"
expect 1 "^668 .*'migration web fails' has not happened" program 'fault migration web fails=5' 'check faults happened'
expect 1 "'host B crash' has not happened: it was not possible" \
  program 'fault host B crash in 1s' 'fault host B crash' 'advance 2s' 'check faults happened'
expect 1 "'link A B cut' has not happened" program 'fault link A B mean=3000d' 'advance 1s' 'check faults happened'
expect 0 '' run 'fault migration-to B fails=5 in 1s' 'advance 1s' "$start | Out-Null" 'await quiet within 1h' \
  'fault network LM down in 1s every=1min for=1s' 'fault port B blocked for=1h' 'shutdown B restart in 1h' 'advance 10s' \
  'check faults happened'
lacks note
for phase in setup 'setting up' 'copying memory' '"Data Transfer"' Blackout 'move: sent' finishing; do
  expect 0 '' program "fault heartbeat web lost when web enters $phase after 1ms" "$start" 'advance 1min' 'check faults happened'
done
expect 1 '^668 .* web became Failure' program 'fault network LM down when web enters blackout' "$start" 'advance 1min' \
  'check ever vm web MigrationState Move' 'check never vm web MigrationState Failure'

# --- refusals ---
echo 'Suspend-ClusterNode NODE9' >part.scn
expect 1 "^part.scn:1: note: this line was refused: Suspend-ClusterNode : .*'NODE9'" run 'include part.scn'
expect 1 '^5042 Suspend-ClusterNode NODE9: Suspend-ClusterNode : ' program 'Suspend-ClusterNode NODE9'
expect 1 '^5023 .*ERROR_INVALID_STATE' program 'Stop-VM web' "$start"
expect 1 '^5013 .*ERROR_GROUP_NOT_FOUND' program 'move nothing'
expect 1 '^4320 Get-VM nothing: Get-VM : ' program 'Get-VM nothing'
expect 1 "^22 fault host NODE9 crash: there is no host 'NODE9'" program 'fault host NODE9 crash'
expect 1 '^22 expected a command' program ''
expect 1 '^668 check node B State Down: ' program "$(printf '# two lines\r\ncheck node B State Down\r\nnonsense')"
expect 0 '' program 'move web node=B'
expect 0 '"refused":false.*"failed":false,"succeeded":false' \
  sh -c "'$build/tests/run_lines' json 'move nothing' || true"
expect 0 'ERROR_GROUP_NOT_FOUND' typed 'move nothing'
expect 1 '^0.000000 s' typed 'check node A State Down' 'show time'
expect 1 '^wsfcsim: line 2: check failed: State of A is Up$' typed 'show time' '$text = check node A State Down'
expect 1 '^check failed' typed 'check node A State Down'
lacks wsfcsim:
expect 2 'expected await KIND NAME PROPERTY \[not\] VALUE within' run 'await vm web VmState Off'
lacks "'vm'"
expect 2 'in quotes' run 'check never vm web MigrationState Data Transfer'
expect 2 'unknown command' typed 'check node A State Down' nonsense
write 'check node A State Down' ---- 'check failed: State of A is Up'
expect 0 '' sh -c 'echo "check node A State Up" | wsfcsim shell t.scn'
expect 1 '' typed 'check node A State Down' 'save saved.scn'
expect 0 ', 0 differences' wsfcsim run saved.scn

# --- words that wsfcsim prints ---
expect 0 '' run 'Suspend-ClusterNode B | Out-Null' 'check node B State Paused' '$NULL=Resume-ClusterNode B' \
  'check node B State Up' 'Get-VM | where State -eq Off | out-null' 'show role web | Out-Null' \
  '(Get-VM web).State' ---- Running '' '(Get-VM).Count' ---- 2 '' '(Get-VM -Name web).MemoryStartup' ---- 8589934592
expect 1 "^  \+ Suspend-ClusterNode : .*'Z'" run '$null = Suspend-ClusterNode B,Z'
lacks 'Paused'
expect 1 '\+ check failed' run 'check node A State Down | Out-Null'
expect 1 '\+ ERROR_GROUP_NOT_FOUND' run 'move nothing | Out-Null'
expect 2 "no property 'Stat'" run '(Get-VM web).Stat'
expect 2 'Set-VM changes' run '(Get-VM web).Notes = x'
expect 2 'needs PowerShell' run '$vm = Get-VM web'
expect 2 "did you mean 'check'" run 'assert group web State Online'
expect 2 "did you mean 'advance'" run 'wait 10s'
if ! ldconfig -p 2>/dev/null | grep -q 'libclusapi\.so '; then
  expect 2 'needs Windows.* --library' env LD_LIBRARY_PATH= wsfcsim run cluster.scn --backend win32
fi
[ "$bad" = 0 ]
