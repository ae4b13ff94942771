#!/bin/sh
# For each row of the fault matrix, the check, the study and the lab page agree with v_migration on the outcome.
# Usage: migration_outcome.sh WSFCSIM PRINT_OUTCOME ROOT WORK
set -u
wsfcsim=$1 print_outcome=$2 page=$3/docs/generated/fault-matrix.md work=$4
# shellcheck source=tests/support/fault_matrix.sh
. "$3/tests/support/fault_matrix.sh"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
read_fault_matrix "$page"
write_clusters 400MiB/s || exit 2
bad=0

# agree READER WHAT-IT-SAYS EXPECTED
agree() {
  [ "$2" = "$3" ] && return
  bad=$((bad + 1))
  echo "$fault in $phase: v_migration has $outcome, so $1 should say '$3', but says '$2'"
}

# Prints how many of the two checks of a successful migration hold.
print_checks() {
  { cat lines && printf 'check vm SQL01 %s\n' 'LastMigration "SOURCE to DESTINATION"' 'MigrationNetwork Migration'; } |
    "$wsfcsim" shell >shell.txt 2>&1
  echo $((2 - $(grep -c 'check failed: .* is None' shell.txt)))
}

try_row() {
  printf '%s\n' "$start" "advance $(delay_of "$phase")" "$fault" 'advance 15min' >steps
  cat "$storage.inc" steps >lines
  rm -f row.db* && "$wsfcsim" shell --db row.db <lines >log 2>&1
  outcome=$(sqlite3 row.db 'SELECT outcome FROM v_migration') && echo "$outcome" >>outcomes
  if [ "$outcome" = Succeeded ]; then checks=2 counts='1|0'; else checks=0 counts='0|1'; fi
  if [ "$outcome" = Lost ]; then word=Failed; else word=$outcome; fi

  agree 'the checks' "$(print_checks)" "$checks"

  { cat "$storage.inc" && echo trial && cat steps; } >study.scn
  rm -rf results && "$wsfcsim" whatif study.scn --no-guesses --out results >log 2>&1
  agree 'the study' "$(sqlite3 results/results.db 'SELECT migrations, migrations_failed FROM trial')" "$counts"

  "$print_outcome" SQL01 <lines >page.txt
  agree 'the panel' "$(sed -n 1p page.txt)" "$word"
  # The properties give the logged event of a failure that the cluster remembers.
  agree 'the properties' "$(sed -n '2 { s/.* failed.*/Failed/; p; }' page.txt)" "$word"
}

while IFS='|' read -r phase fault storage; do try_row; done <rows
grep -q "All $(wc -l <outcomes) rows" "$page" || { echo 'rows of the page were left out' && exit 1; }

# The matrix ends before the last phase, in which the destination owns the role already.
phase=Owned storage=volume
cut -d '|' -f 2 rows | uniq >faults
while read -r fault; do try_row; done <faults

sort outcomes | uniq -c
[ "$bad" = 0 ] && [ "$(sort -u outcomes | xargs)" = 'Canceled Failed Lost Succeeded' ]
