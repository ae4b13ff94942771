#!/bin/sh
# Checks of the history whose verdicts surprised, in every interface.
# Usage: history_cases.sh BUILD ROOT WORK
# shellcheck disable=SC2016 # notes have backticks
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
PATH=$build:$build/tests:$PATH

echo 'host A memory=64GiB' >first.scn
# The set-up is a part of the history, so each interface gets it as lines.
with_set_up() {
  interface=$1 && shift
  "$interface" 'host B memory=64GiB' 'host C memory=64GiB' 'network LAN bandwidth=10Gbit' 'vm dc1 on A memory=8GiB' \
    'vm dc2 on B memory=8GiB' 'vm web on C memory=8GiB' 'New-Cluster -Name LAB -Node A,B,C | Out-Null' \
    'Set-ClusterQuorum -FileShareWitness \\fs1\witness | Out-Null' 'Get-VM | Add-ClusterVirtualMachineRole | Out-Null' "$@"
}
run() { printf '%s\n' 'include first.scn' "$@" >t.scn && wsfcsim run t.scn; }
piped() { printf '%s\n' "$@" | wsfcsim shell first.scn; }
library() { WSFCSIM_SCENARIO=first.scn run_lines status "$@"; }
server() { wsfcsim serve first.scn --clock virtual -- run_lines status "$@"; }

# gives CODE NOTE LINE...: a NOTE of - means that there must be none.
gives() {
  now=$1 note=$2 && shift 2
  for each in run piped library server; do
    if [ "$note" = - ]; then
      expect "$now" '' with_set_up "$each" "$@"
      cp out last && expect 1 '' grep 'note:' last
    else
      expect "$now" "note: .*$note" with_set_up "$each" "$@"
    fi
  done
}

# unproved REASON LINE...: the last line is a check that holds, but fails until it has the word `still`.
unproved() {
  reason=$1 && shift
  for each in run piped library server; do
    expect 1 "not proved: .*$reason" with_set_up "$each" "$@"
  done
  for line; do
    shift
    set -- "$@" "$(printf '%s\n' "$line" | sed 's/^check /check still /')"
  done
  gives 0 - "$@"
}
drain='Suspend-ClusterNode A -Drain -Wait | Out-Null'
pause='Suspend-ClusterNode A | Out-Null'

# --- a deed reads its conditions before the command ---
gives 1 - 'Stop-VM web -TurnOff' 'advance 1min' 'check never turned-off vm web while vm web VmState Running'
gives 1 - 'Stop-ClusterNode A | Out-Null' 'check never stopped node A unless node A State Paused'
gives 0 - 'Move-ClusterVirtualMachineRole web -Node A | Out-Null' 'check never moved vm web unless vm web MigrationState None'
gives 0 - 'vm new on A memory=1GiB' 'check ever added vm new while node A State Up'
gives 1 - 'Set-ClusterQuorum -NoWitness | Out-Null' \
  'check never removed resource "File Share Witness" while cluster LAB HasWitness True'
gives 1 - 'Get-ClusterNode A,B | Suspend-ClusterNode | Out-Null' 'check never paused node B while node A State Paused'
gives 1 - 'fault host A crash in 1min' 'fault host B crash in 1h' 'advance 2h' 'check never crashed node B while node A Powered False'

# --- each object of a line has its own conditions ---
gives 1 - 'Stop-ClusterNode A,B | Out-Null' 'check never stopped node B while node A State Down'
gives 0 - 'Get-ClusterGroup dc1,web | Stop-ClusterGroup | Out-Null' 'Get-ClusterGroup dc1,web | Start-ClusterGroup | Out-Null' \
  'check never started group web unless role dc1 State Online'

# --- the line that creates an object ---
gives 1 - 'host D memory=64GiB' 'check ever added node D'
gives 1 'D was Up in the line' 'host D memory=64GiB' 'Add-ClusterNode D | Out-Null' 'check ever added node D' 'check ever node D State Up'
gives 0 - 'Remove-ClusterNode A -Force' 'Add-ClusterNode A | Out-Null' 'check ever node A State Up after removed node A'
gives 0 - 'check never started group *'
gives 1 'State of web was Online in the line that created it' 'fault host * crash' 'advance 1h' 'check ever role web State Online'
gives 1 'State of A was Up in the line' 'check ever node A State Up'
gives 1 - 'check ever started vm web'
gives 0 - 'check never started vm web' 'check never changed group web'
gives 0 - 'Stop-ClusterGroup web | Out-Null' 'Start-ClusterGroup web | Out-Null' 'check ever started vm web' \
  'check ever role web State Online' 'check ever changed cluster LAB'
gives 0 - 'fault host A crash in 1min' 'vm new on A memory=1GiB' 'Add-ClusterVirtualMachineRole new | Out-Null' 'advance 1h' \
  'check ever role new State Online'
gives 0 - 'Remove-ClusterGroup web -RemoveResources -Force' 'vm new on A memory=1GiB' \
  'Add-ClusterVirtualMachineRole new | Out-Null' 'check never changed group new'
gives 0 - 'check never role web State Failed after role web State Online'
unproved 'dc1 .*the line that created' 'advance 1min' 'Stop-ClusterGroup web | Out-Null' 'Start-ClusterGroup web | Out-Null' \
  'check ever role web State Online after role dc1 State Online'
unproved 'dc1 .*the line that created' 'Stop-VM web' 'advance 1min' 'check never vm web VmState Off before role dc1 State Online'

# --- names and flags ---
gives 0 - 'Remove-ClusterGroup web -RemoveResources -Force' 'check never moved group web'
gives 0 - '(Get-ClusterGroup web).Name = "shop"' 'Remove-ClusterGroup shop -RemoveResources -Force' 'check never moved group shop'
gives 1 - '(Get-ClusterGroup web).Name = "shop"' 'Stop-ClusterGroup shop | Out-Null' 'check never stopped group web'
set -- 'advance 1s' 'Remove-ClusterGroup web -RemoveResources -Force'
gives 0 - "$@" 'check never role web State Failed'
gives 1 - "$@" 'check never removed group web while role web State Online'
for misspelt in 'wob State Failed' 'web Stat Failed' 'web State Faild'; do
  expect 2 'there is no group' with_set_up run "$@" "check never role $misspelt"
done
gives 0 - "$@" 'Add-ClusterVirtualMachineRole web | Out-Null' 'check ever removed group web'
set -- 'fault resource "Virtual Machine dc1" lock' 'fault service A crash' 'advance 30s'
gives 1 - "$@" 'check never role dc1 StatusInformation Unmonitored'
gives 1 - "$@" 'check role dc1 StatusInformation not Unmonitored'
gives 0 - "$@" 'check role dc1 StatusInformation Locked' 'check role dc1 StatusInformation Unmonitored'
gives 1 - "$@" 'check role dc1 StatusInformation Queued'

# --- checks that hold, but prove nothing ---
unproved 'the owner of dc1 has changed' "$drain" 'check never moved group dc1'
unproved 'State of A was Paused.*both orders' "$pause" 'advance 1min' 'Suspend-ClusterNode B | Out-Null' 'advance 1h' \
  'check never node A State Paused while node B State Paused'
unproved 'both orders' "$pause" 'Suspend-ClusterNode B | Out-Null' 'Resume-ClusterNode A | Out-Null' \
  'check never node A State Paused while node B State Paused'
unproved 'OwnerNode of dc1 was A' 'advance 1min' "$drain" 'check never role dc1 OwnerNode A while node A State Paused'
unproved 'B was not drained' "$drain" 'check ever drained node *'
gives 0 - "$drain" 'check ever drained node A*'
unproved 'every node that matches \*' "$pause" 'Stop-VM web -TurnOff' 'check never vm web VmState Off while node * State Paused'
unproved 'every node that matches \*' "$pause" 'Stop-VM web -TurnOff' 'check never vm web VmState Off after node * State Paused'
unproved 'no node matches NODE\*' 'Restart-Computer B -Force -Wait' 'check never stopped node NODE*'
unproved 'no node matches NODE\*' 'check never stopped vm web after drained node NODE*'
unproved 'the event after `after`, on node A, has not happened' 'check never stopped vm web after drained node A'

# --- before the first host ---
echo 'check never moved vm web' >alone.scn
expect 1 "there is no vm 'web'" wsfcsim run alone.scn
echo 'check within 1s' >alone.scn
expect 0 ' 0 differences' wsfcsim run alone.scn

# --- two notes of one line ---
expect 1 'not proved: the owner of dc1 .*has yet to act on a fault' \
  with_set_up run "$drain" 'fault host C crash' 'check never moved group dc1'
[ "$bad" = 0 ]
