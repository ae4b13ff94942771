#!/bin/sh
# Data outlasts a correction of defaults.  NEXT is this program with the rows of next_defaults.def.
# SLOWER has another value in timing.def itself, and stands for any version whose rules take longer.
# Usage: changed_defaults.sh WSFCSIM NEXT SLOWER ROOT WORK
set -u
wsfcsim=$1 next=$2 slower=$3 root=$4 work=$5
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
export WSFCSIM_STATE="$work/state"
old=$root/tests/vectors/release-0.2.0
lab=$old/move.scn
newest=$("$wsfcsim" --version | sed 's/.* \([0-9]*\.[0-9]*\)\..*/\1/')
move='Move-ClusterVirtualMachineRole SQL01 -Node NODE2'
cluster=$(sed -n '/^task/q; /^[a-z]* .*=\|^New-\|^Add-/p' "$lab")

say() {
  program=$1
  shift
  printf '%s\n' "$@" | "$program" shell ${database:+--db "$database"}
}

# shows PROGRAM EXPECTED LINE...: after the lines, the changed defaults have the expected values.
shows() {
  program=$1 expected=$2
  shift 2
  say "$program" "$@" 'Add-ClusterGroup G' 'Add-ClusterResource -Name R -ResourceType "Generic Service" -Group G' \
    'show host NODE1' '(Get-ClusterResource R).RestartDelay' '(Get-Cluster).QuarantineThreshold' \
    '(Get-Cluster).AutoBalancerLevel' '(Get-Cluster).Description' \
    'Get-ClusterResource | where Name -like Next* | Format-Table Name' >said 2>&1
  expect 0 "^$expected \$" sh -c "grep -E '^([0-9]+|next|Next Service)\$' said | tr '\n' ' '"
}
before='500 3 1' after='700 5 2 next Next Service'

# New clusters get the corrections of their level, unless a line or the variable says otherwise.
shows "$wsfcsim" "$before" "$cluster"
shows "$next" "$after" "$cluster"
shows "$next" '700 3 2 next Next Service' 'level 2019' "$cluster"
for record in "$root"/tests/vectors/release-*; do # a new row never belongs to a release that is recorded
  shows "$next" "$before" "defaults ${record##*-}" "$cluster"
done
shows "$next" "$after" 'defaults 0.2' undo "$cluster"
shows "$next" "$after" "$cluster" 'Remove-ClusterGroup SQL01 -RemoveResources -Force' 'Remove-Cluster -Force' \
  'New-Cluster -Name AGAIN -Node NODE1,NODE2'
shows "$next" "$before" 'defaults 0.2' "$cluster" 'Remove-ClusterGroup SQL01 -RemoveResources -Force' \
  'Remove-Cluster -Force' 'New-Cluster -Name AGAIN -Node NODE1,NODE2'
export WSFCSIM_DEFAULTS=0.2
shows "$next" "$before" "$cluster"
shows "$next" "$after" "defaults $newest" "$cluster"
expect 0 '^Total *: 11.210583 s' say "$next" "$cluster" "$move" 'show migration SQL01'
unset WSFCSIM_DEFAULTS
expect 0 '^Total *: 11.310583 s' say "$next" "$cluster" "$move" 'show migration SQL01'
database=next.db
expect 0 '' say "$next" "$cluster"
expect 0 '^1$' sqlite3 next.db "SELECT value FROM setting WHERE name = 'switch.progress-after-success'"
expect 2 'written by a newer wsfcsim: it has defaults' say "$wsfcsim" Get-Cluster

# A database from just before the change keeps its defaults, also for the objects that it gets later.
database=before.db
expect 0 '' say "$wsfcsim" "$cluster"
cp before.db slower.db
shows "$next" "$before"
expect 0 '^Total *: 11.210583 s' say "$next" "$move" 'show migration SQL01'
database=slower.db
expect 0 '^Total *: 11.210583 s' say "$slower" "$move" 'show migration SQL01'

# The databases of the releases show the same values as in this version, and continue to the same digest.
for stored in "$root"/tests/vectors/format-*/migrating.db "$root"/tests/vectors/format-*/two-sides.db; do
  for program in "$wsfcsim" "$next" "$slower"; do
    rm -f t.db*
    cp "$stored" t.db
    chmod u+w t.db
    world=$(dirname "$stored")/world.scn
    expect 0 "digest $(grep -A 2 '^show digest$' "$world" | tail -n 1)\$" "$program" run "$world" --db t.db --continue
    database=t.db
    say "$program" 'Get-Cluster | Format-List *' 'Get-ClusterResource | Format-List *' >"values-${program##*/}" 2>&1
    expect 0 '' cmp "values-${wsfcsim##*/}" "values-${program##*/}"
  done
  expect 0 '^RestartDelay *: 500' cat "values-${next##*/}"
done
database=

# A saved session, a journal and submissions, from 0.2.0 and from just before the change.
expect 0 '' sh "$root/tests/upgrading/stored_work.sh" "$next" "$root" "$work/stored"
expect 0 '' env WSFCSIM_DEFAULTS=0.2 sh -c "printf '%s\n' '$cluster' '$move' 'show migration SQL01' 'save saved.scn' |
  '$wsfcsim' shell"
expect 0 ' 0 differences' env WSFCSIM_DEFAULTS=0.3 "$next" run saved.scn
expect 0 '' sh -c "printf '%s\n' '$move' 'Move-ClusterVirtualMachineRole SQL01 -Node NODE1' '$move' 'submit server.txt' |
  '$wsfcsim' serve '$lab' --clock virtual --journal journal -- '$wsfcsim' shell"
for program in "$next" "$slower"; do
  expect 0 'digests cannot be compared' "$program" replay journal
  grep -q 'lab solved' out || expect 0 'lab solved' cat out
  expect 0 ': 1 solved' "$program" lab grade server.txt --labs "$lab"
done
expect 1 '^4 submissions: 3 solved, 1 not solved' "$slower" lab grade "$old/submissions" --labs "$lab"
expect 0 'digests cannot be compared' "$slower" replay "$old/server.journal"

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
