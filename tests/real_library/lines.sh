#!/bin/sh
# No line makes wsfcsim-real change the cluster, and no false check passes.  Usage: lines.sh BUILD ROOT WORK
set -u
. "$2/tests/real_library/served_cluster.sh"
cluster=$root/docs/examples/migration-test/cluster.scn
compile real_lines.c real wsfcsim-real
compile real_lines.c simulated clusapi
holds='check group SQL01 State Online'
echo 'Stop-ClusterGroup SQL01' >stop.scn

# Every command and cmdlet, alone and where an assertion could hide it.
sed -n 's/^\(COMMAND\|CMDLET\)("\([^"]*\)".*/\2/p' "$root/sim/scenario/language/commands.def" \
  "$(find "$build" -name cmdlets.def | head -n 1)" | grep -vx 'check\|await' >words
expect 0 '^Stop-ClusterGroup$' cat words
while read -r word; do
  for command in "$word" "$word SQL01" "$word NODE1"; do
    printf '%s\n' "$command" "\$null = $command" "Get-ClusterGroup SQL01 | $command" "$command | $holds" \
      "$holds; $command" "$holds ($command)" "interrupt after 1s $command"
    [ "$command" = Out-Null ] || printf '%s\n' "$holds | $command"
  done
done <words >others
printf '%s\n' 'include stop.scn' '(Get-ClusterGroup SQL01).Priority = 1000' "$holds | (Get-Cluster).Description = 'x'" >>others
# The lines of all scenarios have valid arguments, and most use this cluster's names.
find "$root/scenarios" -name '*.scn' -exec cat {} + | grep '^[A-Za-z($]' | sort -u >written
grep -v '^check \|^await ' written >>others
grep '^check \|^await ' written | sed 's/ within [0-9.]*[a-z]*$/ within 1ms/' >assertions
# shellcheck disable=SC2016 # PowerShell's subexpression
sed 's/.*/check group $(&) State Online/' words >>assertions
for subject in 'cluster LAB' 'cluster OTHER' 'node NODE1' 'node NODE9' 'group SQL01' 'group SQL*' 'vm SQL01' 'vm NOBODY' \
  "resource 'Virtual Machine SQL01'" 'network LAN'; do
  for property in Name State OwnerNode VmState MigrationState DrainStatus Priority DynamicQuorumEnabled Powered VMs Unknown; do
    for value in LAB Up Online Offline NODE1 NODE2 Running None 0 1 2000 True "''"; do
      printf '%s\n' "check $subject $property $value" "check $subject $property not $value" \
        "check $subject $property $value | Out-Null" "await $subject $property $value within 1ms"
    done
  done
done >>assertions

expect 0 '' served "$cluster" true
wc -l <journal.jsonl >idle
expect 0 '' served "$cluster" sh -c './real <others >others.out && ./real <assertions >assertions.out'
expect 0 "^$(cat idle) " wc -l journal.jsonl
expect 0 "^$(cat others assertions | wc -l) total" sh -c 'wc -l others.out assertions.out | sed "s/^ *//"'

# Any other line is refused, or is invalid.
expect 1 '' grep -v '^536870913	\|^22	' others.out
expect 0 '^536870913	include stop.scn' cat others.out

# The simulator must not find a check false that has passed here, nor true one that has failed or is invalid.
for status in 0 22 668; do
  awk -F '\t' -v status=$status '$1 == status { print $2 }' assertions.out |
    WSFCSIM_SCENARIO=$cluster WSFCSIM_CLOCK=virtual ./simulated >$status.out 2>notes
  expect 0 "^$status	check" cat $status.out
done
# A real cluster may have numbers that the simulator calls impossible.
expect 1 '' sh -c "grep -v '^0	' 0.out | grep -vE \"'([0-9]+|Unknown)', so this check could never fail\""
expect 1 '' grep '^0	' 22.out 668.out
[ "$bad" = 0 ]
