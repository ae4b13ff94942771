#!/bin/sh
# After level 2008 R2, the two migration codes give one note in strict mode, with --explain and in a rehearsal.
# They fail nothing.
# Usage: migration_note.sh WSFCSIM MOVE_VM
# START-25
set -u
wsfcsim=$1 program=$2
# shellcheck source=tests/support/expect.sh
. "$(dirname "$0")/../support/expect.sh"
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT
export WSFCSIM_UNCONFINED=1 # a sandbox would first compile the PowerShell modules

# notes COUNT COMMAND...: the command succeeds, prints that many notes, and reports no gap.
notes() {
  count=$1
  shift
  expect 0 '' "$@"
  cp out printed
  expect 0 "^$count notes, 0 gaps," echo "$(grep -c 'According to MS-CMRP' printed) notes, $(grep -c 'not modelled' printed) gaps," "from $*"
}
# shellcheck disable=SC2317 # called through notes
strict() { env WSFCSIM_STRICT=1 "$@"; }

# cluster LEVEL writes cluster.scn, and `script LINE...` writes lines.txt and whole.scn.
cluster() {
  printf '%s\n' "level $1" 'host NODE1 memory=64GiB' 'host NODE2 memory=64GiB' 'host NODE3 memory=64GiB' \
    'network LAN bandwidth=10Gbit' 'vm SQL01 on NODE1 memory=4GiB' 'New-Cluster -Name LAB -Node NODE1,NODE2,NODE3 | Out-Null' \
    'Add-ClusterVirtualMachineRole SQL01 | Out-Null' >cluster.scn
}
script() {
  printf '%s\n' "$@" >lines.txt
  cat cluster.scn lines.txt >whole.scn
  expect 0 '' "$wsfcsim" run whole.scn --rewrite
}
# scenario_notes COUNT: on each way of running the script.  Its expected output was recorded without a note.
scenario_notes() {
  notes 0 "$wsfcsim" run whole.scn
  notes "$1" "$wsfcsim" run whole.scn --explain
  notes "$1" strict "$wsfcsim" run whole.scn --explain
  notes "$1" strict "$wsfcsim" run whole.scn whole.scn
  notes "$1" "$wsfcsim" serve --strict -- "$wsfcsim" run --connect whole.scn
  notes "$1" "$wsfcsim" serve cluster.scn --strict -- sh -c "'$wsfcsim' shell <lines.txt"
}
program_notes() {
  notes "$1" strict WSFCSIM_SCENARIO=cluster.scn "$program" SQL01 NODE2
  notes "$1" "$wsfcsim" serve cluster.scn --strict -- "$program" SQL01 NODE2
  notes "$1" "$wsfcsim" serve cluster.scn -- env WSFCSIM_STRICT=1 "$program" SQL01 NODE2
  notes "$1" strict "$wsfcsim" serve cluster.scn -- "$program" SQL01 NODE2
  notes "$1" "$wsfcsim" rehearse cluster.scn -- "$program" SQL01 NODE2
  notes "$1" strict "$wsfcsim" rehearse cluster.scn -- "$program" SQL01 NODE2
  notes 0 env WSFCSIM_SCENARIO=cluster.scn "$program" SQL01 NODE2
  notes 0 "$wsfcsim" serve cluster.scn -- "$program" SQL01 NODE2
}

start='control "Virtual Machine SQL01" CLUSCTL_RESOURCE_VM_START_MIGRATION text=NODE2'
cancel='control "Virtual Machine SQL01" CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION'
for row in '2008 R2:0' 2012:1 2022:1; do
  cluster "${row%:*}"
  script "$start" "$cancel" 'check vm SQL01 MigrationState Canceled' "$start" 'await group SQL01 OwnerNode NODE2 within 1min'
  scenario_notes "${row#*:}"
  program_notes "${row#*:}"
done

notes 1 strict "$wsfcsim" run whole.scn
expect 0 'MoveClusterGroupEx.*switch vm-migration-codes=invalid-function' cat printed
script "$start" 'clear gaps' 'show gaps'
expect 0 'No gaps have been recorded' cat whole.scn
scenario_notes 1
# A refusal is noted too, because a real server would answer otherwise.
for line in "$cancel" "${start%2}9"; do
  script "$line"
  notes 1 "$wsfcsim" run whole.scn --explain
done

# The same number on the configuration, the cmdlets, and a cluster that already refuses the codes.
script 'control "Virtual Machine Configuration SQL01" CLUSCTL_RESOURCE_VM_CONFIG_UPDATE' \
  'Move-ClusterVirtualMachineRole SQL01 -Node NODE2' 'Move-VM SQL01 -DestinationHost NODE3' 'check group SQL01 OwnerNode NODE3' \
  'Move-ClusterVirtualMachineRole SQL01 -Node NODE1 -Wait 0' 'Move-ClusterVirtualMachineRole SQL01 -Cancel'
scenario_notes 0
script 'switch vm-migration-codes=invalid-function' "$start" "$cancel"
notes 0 "$wsfcsim" run whole.scn --explain

# The scenario that builds a program's cluster is not the program's doing.
script "$start" 'advance 1min'
notes 0 "$wsfcsim" serve whole.scn --strict -- true
exit $((bad > 0))
