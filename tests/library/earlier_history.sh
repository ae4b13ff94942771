#!/bin/sh
# A check of the history does not pass for what happened before a rename, or before a database was opened.
# Usage: earlier_history.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
cp "$root/tests/library/three.scn" .
PATH=$build:$build/tests:$PATH

write() { printf '%s\n' 'include three.scn' "$@" >t.scn; }
crash='fault host A crash
advance 20min'
downtime='check downtime web below 1s'

# everywhere CODE PATTERN LINE...: in a scenario, a program's own cluster and a server's.
everywhere() {
  wanted=$1 text=$2
  shift 2
  write "$@"
  expect "$wanted" "$text" wsfcsim run t.scn
  expect "$wanted" "$text" env WSFCSIM_SCENARIO=three.scn run_lines status "$@"
  expect "$wanted" "$text" wsfcsim serve three.scn -- run_lines status "$@"
}

# --- renamed objects ---
www='Rename-VM web -NewName www'
everywhere 1 'www did not run for (289|290)\.' "$crash" "$www" 'check downtime www below 1s'
everywhere 1 'www did not run for (289|290)\.' "$crash" "$www" 'check downtime ww* below 1s'
everywhere 1 'VmState of www became Unknown' "$crash" "$www" 'check never vm www VmState Unknown'
everywhere 0 '' "$crash" "$www" 'check ever vm www VmState Unknown' 'check for 10min vm www VmState Running' \
  'check held 1min vm www VmState Unknown' 'check ever node A State Down after vm www VmState Unknown'
for name in www 'ww*'; do
  everywhere 1 'became Paused' 'Suspend-ClusterNode C | Out-Null' "$www" "check never node C State Paused while vm $name VmState Running"
  everywhere 1 'was paused' 'Suspend-VM web' "$www" "check never paused vm $name"
done
everywhere 1 'State of shop became Offline' 'Stop-ClusterGroup web | Out-Null' 'Start-ClusterGroup web | Out-Null' \
  '(Get-ClusterGroup web).Name = "shop"' 'check never role shop State Offline'
everywhere 1 'State of guest became Offline' 'Stop-ClusterGroup web | Out-Null' 'Start-ClusterGroup web | Out-Null' \
  '(Get-ClusterResource "Virtual Machine web").Name = "guest"' 'check never resource guest State Offline'
everywhere 1 'Role of Front became' '(Get-ClusterNetwork LAN).Role = 1' '(Get-ClusterNetwork LAN).Role = 3' \
  '(Get-ClusterNetwork LAN).Name = "Front"' 'check never network Front Role 1'
everywhere 1 'Description of NEW became x' '(Get-Cluster).Description = "x"' '(Get-Cluster).Description = "y"' \
  '(Get-Cluster).Name = "NEW"' 'check never cluster NEW Description x'

# The outages go with the VM, and not with its name.
other='vm db on B memory=1GB'
everywhere 1 'db did not run for (289|290)\.' "$other" "$crash" "$www" 'Rename-VM db -NewName web' 'Rename-VM www -NewName db' \
  "$downtime" 'check downtime db below 1s'
everywhere 0 '' "$crash" "$www" 'vm web on B memory=1GB' "$downtime" 'check never vm web VmState Unknown'
everywhere 0 '' "$other" 'Suspend-VM web' "$www" 'Rename-VM db -NewName web' 'check never paused vm web' 'check ever paused vm www'

# An object that was removed still counts under its name.
everywhere 1 'VmState of db became Off' "$other" 'Stop-VM db -TurnOff' 'Remove-VM db -Force' "$other" 'check never vm db VmState Off'

# --- a database that is opened again ---
write "$crash"
expect 0 '' wsfcsim run t.scn --db lab.db
typed() { printf '%s\n' "$@" | wsfcsim shell --db lab.db; }
served() { printf '%s\n' "$@" | wsfcsim serve --db lab.db -- wsfcsim shell; }
for check in "$downtime" 'check never node A State Down' 'check within 1s' 'check never stopped vm web as "No stop"'; do
  expect 2 v_outage typed '# a comment' 'check role web State Online' "$check"
  expect 2 v_outage served '# a comment' 'check role web State Online' "$check"
  expect 1 '^22 .*v_outage' env WSFCSIM_DB=lab.db run_lines status 'check role web State Online' "$check"
  expect 1 '^22 .*v_outage' wsfcsim serve --db lab.db -- run_lines status "$check"
done
echo "$downtime" >check.scn
expect 2 v_outage wsfcsim shell check.scn --db lab.db </dev/null

# After any call or other line, the history counts from the opening.
expect 0 '' typed 'show time' "$downtime"
expect 0 '' served 'advance 1s' "$downtime"
expect 0 '' env WSFCSIM_DB=lab.db run_lines status 'Get-VM web' "$downtime"
expect 0 '' env WSFCSIM_DB=lab.db set_up_program call "$downtime"
expect 0 '' wsfcsim serve --db lab.db -- set_up_program call "$downtime"
expect 1 'did not run for' typed 'Restart-VM web -Force' 'advance 1min' "$downtime"
expect 0 '' wsfcsim serve --db lab.db -- sh -c "set_up_program open three.scn && run_lines status '$downtime'"
expect 0 '' env WSFCSIM_DB=new.db WSFCSIM_SCENARIO=three.scn run_lines status "$downtime"

# --- the manual's query finds the blackout of a failed migration ---
write 'fault host B crash when web enters blackout' 'Move-ClusterVirtualMachineRole web -Node B -Wait 0 | Out-Null' 'advance 10min'
expect 0 '' wsfcsim run t.scn --db failed.db
query=$(sed -n "s/^\$ sqlite3 incident.db \"\\(.*cause = 'blackout'.*\\)\"\$/\\1/p" "$root/docs/database.md")
expect 0 '^web\|(19|20)\.[0-9]$' sqlite3 failed.db "$query"
expect 0 '^Failed\|$' sqlite3 failed.db 'select outcome, blackout_s from v_migration'
[ "$bad" = 0 ]
