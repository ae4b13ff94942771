#!/bin/sh
# `wsfcsim rehearse` with commands that only migrate VMs.  Usage: movers.sh WSFCSIM MOVER ROOT WORK quick|real-minute
# Most of them wait in real time, so they run side by side.
# shellcheck disable=SC2016 # the rehearsed shell expands the variables
set -u
wsfcsim=$1 mover=$2 root=$3 work=$4
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
cp "$root/tests/rehearsal/movers.scn" cluster.scn
export wsfcsim mover
# shellcheck source=tests/rehearsal/trials.sh
. "$root/tests/rehearsal/trials.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"

# lines CODE PATTERN SCRIPT [OPTION...]: in the script, `tell LINE...` sends lines to the cluster.
lines() {
  code=$1 pattern=$2 script='tell() { printf "%s\n" "$@" | "$wsfcsim" shell; }; '$3
  shift 3
  trial "$code" "$pattern" cluster.scn "$@" -- sh -c "$script"
}

clients() {
  for wait in infinite timed sleep listener; do
    trial 0 'healthy ok WEB arrived .* stuck ok .* source-lost ok .* another computer .* No finding in 3 runs\. wsfcsim: note: [^:]*$' \
      cluster.scn -- "$mover" "$wait" ended checked
    trial 1 'stuck ok .* source-lost FINDING .* success \(exit code 0\), but WEB is on HV1, not on HV2\..* 1 finding' \
      cluster.scn -- "$mover" "$wait" ended state
  done
  trial 0 'healthy ok WEB arrived after [23]' cluster.scn --only healthy -- "$mover" spin ended checked
  lines 0 'healthy ok WEB arrived after [23][.0-9]* s' 'tell "Move-ClusterVirtualMachineRole WEB HV2 -Wait 0" "advance 2min"' --only healthy
  trial 0 'No finding in 3 runs' cluster.scn -- "$mover" infinite ended retry
  trial 1 'stuck FINDING .* success .* source-lost FINDING' cluster.scn -- "$mover" infinite ended ignored
  trial 1 'stuck FINDING .* No migration is under way any more, but the command still waits' \
    cluster.scn -- "$mover" infinite arrived checked
  trial 2 'healthy ERROR The command only starts a migration.* WEB\. So it is not judged' \
    cluster.scn -- "$mover" none ended ignored
  trial 0 'fault service HV1 crash when WEB enters data transfer' cluster.scn --only source-lost -- "$mover" infinite ended checked
  trial 2 'full skipped' cluster.scn --only full -- "$mover" infinite ended checked
}

clusters() {
  # A refusal on the healthy cluster, and a migration that hangs.
  { cat cluster.scn && echo 'fault resource "Virtual Machine WEB" lock'; } >locked.scn
  trial 1 'healthy FINDING .* WEB is on HV1, not on HV2.* stuck skipped' locked.scn -- "$mover" infinite ended ignored
  trial 2 'fails on the healthy cluster' locked.scn -- "$mover" infinite ended checked
  { cat cluster.scn && echo 'fault vm WEB hangs when WEB enters data transfer'; } >hangs.scn
  trial 2 'healthy ERROR Still waiting after 3 h' hangs.scn -- "$mover" infinite ended checked
}

scripts() {
  move='tell "Move-ClusterVirtualMachineRole WEB -Node HV2"' check='tell "check group WEB OwnerNode HV2"'
  lines 1 'stuck FINDING .* WEB is on HV1, not on HV2' 'tell "Move-VM WEB -DestinationHost HV2"; true'
  lines 1 'stuck FINDING .* WEB is on HV1\. ' 'tell "Move-ClusterVirtualMachineRole WEB"; true' --only stuck
  lines 0 'healthy ok' "$move"'; tell "Move-ClusterVirtualMachineRole WEB -Node HV3"' --only healthy
  lines 0 'healthy note .* WEB was shut down' "$move"'; tell "Stop-VM WEB" "advance 1min"' --only healthy
  lines 0 'stuck note .* WEB was off for' "$move; $check"' || tell "Move-ClusterGroup WEB -Node HV2"' --only stuck
  lines 0 'stuck note .* crashed or was killed \(signal 11,' "ulimit -c 0; $move; $check"' || kill -SEGV $$' --only stuck
  lines 0 'own note .* WEB arrived' 'tell "Move-ClusterVirtualMachineRole WEB"; tell "check group WEB OwnerNode not HV1" ||
    tell "Stop-ClusterGroup WEB" "Move-ClusterGroup WEB" "Start-ClusterGroup WEB"' --only own --fault 'fault migration WEB fails=0x80070569'
  lines 2 'healthy ok .* no fault could be tried' 'tell "Move-ClusterVirtualMachineRole WEB -Node HV2 -Wait 0" "Move-ClusterVirtualMachineRole WEB -Cancel"'
  lines 2 'migrated no VM' 'tell "Move-ClusterVirtualMachineRole WEB -Node HV1"'
  lines 2 'source-lost skipped This run is for a command that only migrates' "$move"'; tell "Suspend-ClusterNode HV1 -Drain -Wait"' --only source-lost
  lines 1 'stuck FINDING .* HV1 was restarted while it ran WEB' "$move"'; tell "shutdown HV1 restart"' --only stuck
  lines 1 'own FINDING .* WEB is on HV1, not on HV2' "$move; true" --only own --fault 'fault host HV2 crash when WEB enters blackout'
  # No pass rests on a fault that never happened.
  lines 2 'stuck ERROR .* remembers earlier runs' "mkdir moved || exit 0; $move"
  lines 2 'stuck skipped .* The fault never happened' "if mkdir live; then $move;"' else tell "Move-ClusterGroup WEB -Node HV2"; fi' --only stuck
}

goals() {
  there='tell "Move-ClusterVirtualMachineRole WEB -Node HV2"' back='tell "Move-ClusterVirtualMachineRole WEB -Node HV1"; true'
  missed='FINDING .* WEB is on HV1, not on HV2'
  lines 1 "healthy ok .* stuck $missed.* source-lost $missed" "$there; $back"
  lines 1 "stuck $missed" "$there; $check || { $back; }" --only stuck
  lines 1 "stuck $missed" "$there; $there; $back; $back" --only stuck
  lines 1 "stuck $missed" "$there"'; tell "Move-ClusterGroup WEB -Node HV1"; true' --only stuck
  lines 1 'stuck FINDING .* WEB is on HV1\. ' 'tell "Move-ClusterVirtualMachineRole WEB"; '"$back" --only stuck
  lines 1 "own $missed" "$there; $back" --only own --fault 'fault memory HV2 taken=64GiB'
  lines 0 'own ok' "$there; $check"' || tell "Move-ClusterVirtualMachineRole WEB -Node HV3"' --only own --fault 'fault migration-to HV2 fails=0x80070569'
  for line in 'Move-ClusterVirtualMachineRole FILES01 -Node HV2' 'Get-VM FILES01' 'Get-ClusterResource "Virtual Machine FILES01"'; do
    trial 2 'There is no VM FILES01\..* wsfcsim rehearse --print-scenario -- ' -- sh -c 'echo "$0" | "$wsfcsim" shell; false' "$line"
  done
  trial 2 'There is no VM WEB\..* --print-scenario' -- "$mover" infinite ended checked
}

# A migration that is lost with its source has failed, although it ends in the same phase as a success.
lost_migrations() {
  for victim in host service; do
    for phase in setup 'copying memory' blackout sent finishing; do
      fault="fault $victim HV1 crash when WEB enters $phase"
      printf '%s\n' "$fault" 'Move-ClusterVirtualMachineRole WEB -Node HV2 -Wait 0' 'advance 10min' >steps
      rm -f outcome.db && cat cluster.scn steps | "$wsfcsim" shell --db outcome.db >/dev/null
      case $(sqlite3 outcome.db 'SELECT outcome FROM v_migration') in
      Succeeded) verdict='arrived after [^T]*$' ;;
      Lost | Failed) verdict='arrived after .* The live migration of WEB failed' ;;
      *) verdict='an outcome in v_migration' ;;
      esac
      lines 0 "$verdict" 'tell "Move-ClusterVirtualMachineRole WEB -Node HV2 -Wait 0" "advance 10min"' --only own --fault "$fault"
    done
  done
}

if [ "$5" = quick ]; then
  export WSFCSIM_UNCONFINED=1 # some commands remember earlier runs, and a sandbox would first compile the PowerShell modules
  clients && wait
  clusters && scripts && wait
  goals && lost_migrations
else
  confine_if_possible "$wsfcsim"
  # These may have a time limit of their own, so they are not blamed.
  export WSFCSIM_FAKETIME="$work/missing.so"
  trial 2 'Not judged: the runs stuck and source-lost were cut short\..* Install the package libfaketime' \
    cluster.scn --time-limit 40s -- "$mover" sleep arrived checked 6000
  trial 0 'stuck ok .* No finding in 3 runs\. wsfcsim: note' cluster.scn -- "$mover" listener ended checked
  for wait in timed sleep listener; do
    trial 2 'stuck note .* Still waiting a real minute.* Not judged' cluster.scn --only stuck -- "$mover" "$wait" arrived checked
  done
  trial 2 'stuck note .* Still waiting a real minute.* Not judged' cluster.scn --only stuck -- sh -c 'until "$mover" sleep ended checked; do sleep 1; done'
fi
end_trials
