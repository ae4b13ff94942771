#!/bin/sh
# A database and a study keep the lines omitted, doubt and processor-load of their scenario.
# Usage: database_cautions.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"
export WSFCSIM_STATE="$work/state"

# answer FILE QUESTION: everything that whatif prints except the file's name, and its exit code.
answer() {
  # shellcheck disable=SC2086 # the question has several words
  { "$wsfcsim" whatif "$1" $2 --check 2>&1; echo "exit code $?"; } | sed "s/whatif $1/whatif FILE/"
}

# alike SCENARIO DATABASE QUESTION
alike() {
  answer "$1" "$3" >of-scenario
  answer "$2" "$3" >of-database
  expect 0 '' diff of-scenario of-database
}

# say DATABASE LINE...
say() {
  database=$1
  shift
  printf '%s\n' "$@" | "$wsfcsim" shell --db "$database"
}

lose() { "$wsfcsim" whatif "$1" --lose each --check --no-guesses; }
cautions() { sqlite3 "$1" 'SELECT count(*) FROM caution'; }

table vms.csv Name,ComputerName,State,MemoryAssigned,ProcessorCount 'APP,HV1,Running,8 GB,2' BIG,HV2,Running,,2 OLD,HV2,Off,,2
table sized.csv Name,ComputerName,State,MemoryAssigned 'APP,HV1,Running,8 GB'
table hosts.csv 'Name,MemoryCapacity,LogicalProcessorCount,CPU usage %' 'HV1,128 GB,32,80' 'HV2,128 GB,32,80' 'HV3,128 GB,32,80'
needs vms.csv hosts.csv
"$wsfcsim" import vms.csv hosts.csv >imported.scn 2>notes
echo 'migration performance=compression' >>imported.scn # else only a scenario gets that default
lines=$(grep -cE '^(omitted|doubt|processor-load) ' imported.scn)
left_out='1 VM is left out \(the files give no memory size\): BIG\.'

# --- the same answers ---
expect 0 '' "$wsfcsim" run imported.scn --db run.db
expect 1 "^$left_out.*the processor load in the files" lose run.db
for question in '--lose each --no-guesses' '--patch --no-guesses' '--year --trials 4 --no-guesses' --size \
  '--size --growth 20% --host-memory 64GiB' '--headroom 8GiB' --mobility '--all --trials 4'; do
  alike imported.scn run.db "$question"
done
for file in imported.scn run.db; do
  expect 1 'VM is left out' "$wsfcsim" whatif $file --all --host-memory 64GiB --trials 4 --check --out new-hosts
  for question in lose patch mobility; do
    expect 0 'is left out' sqlite3 :memory: "SELECT json_extract(readfile('new-hosts/summary.json'), '\$.$question.verdict.headline')"
  done
  for question in '--headroom 8GiB' '--size --host-memory 64GiB'; do
    # shellcheck disable=SC2086 # the question has several words
    "$wsfcsim" whatif $file $question --study >printed.scn 2>notes
    expect 1 "^$left_out" lose printed.scn
  done
done
"$wsfcsim" whatif run.db --lose each --study >printed.scn
expect 1 "^$left_out" "$wsfcsim" whatif printed.scn --check --no-guesses

# --- "Not checked" ---
"$wsfcsim" import sized.csv hosts.csv >sized.scn 2>notes
expect 0 '' "$wsfcsim" run sized.scn --db sized.db
for files in 'sized.csv hosts.csv' sized.scn sized.db; do
  # shellcheck disable=SC2086 # $files has several words
  {
    expect 3 '^Not checked' "$wsfcsim" whatif $files --mobility --check
    expect 0 '^Not checked' "$wsfcsim" whatif $files --mobility
    expect 0 '^Not checked' "$wsfcsim" whatif $files --all --check --trials 40
  }
done

# --- each way to make a database ---
# With the default clock, a server on a busy computer would save a later moment, which has other heartbeats.
expect 0 '' "$wsfcsim" serve imported.scn --clock virtual --db served.db -- true
expect 0 '' "$wsfcsim" shell imported.scn --db shell.db </dev/null
expect 0 '' sqlite3 run.db '.backup copy.db'
echo 'save saved.scn' | "$wsfcsim" shell imported.scn >out
echo 'save served.scn' | "$wsfcsim" serve imported.scn --clock virtual -- "$wsfcsim" shell >out 2>&1
for file in served.db shell.db copy.db saved.scn served.scn; do
  alike imported.scn $file '--lose each --no-guesses'
done
for library in "${wsfcsim%/*}"/libclusapi.so.0 "${wsfcsim%/*}"/libclusapi.0.dylib; do
  [ -f "$library" ] || continue
  expect 0 '' env WSFCSIM_SCENARIO=imported.scn WSFCSIM_DB=library.db "$wsfcsim" capture --library "$library"
  expect 1 "^$left_out" lose library.db
done

# --- a database that is opened and changed ---
expect 0 '' "$wsfcsim" run imported.scn --db run.db --continue
expect 0 '' say run.db 'Move-ClusterVirtualMachineRole APP -Node HV3' undo 'advance 1h'
expect 0 '' "$wsfcsim" serve --db run.db -- true
expect 0 "^$lines\$" cautions run.db
expect 1 "^$left_out" lose run.db
expect 0 '' say run.db 'vm BIG on HV2 memory=8GiB off' 'Add-ClusterVirtualMachineRole BIG'
expect 1 "^$left_out" lose run.db
expect 0 '' say run.db 'Start-VM BIG'
expect 0 '^N\+1' lose run.db
expect 0 '' say run.db 'doubt "taken back"' undo "doubt 'the \"\$x\" of O''Neil'" 'doubt "also taken back"' undo
expect 0 "Caution: .*the \"[\$]x\" of O'Neil" lose run.db
echo 'doubt "from a client"' | "$wsfcsim" serve --db run.db -- "$wsfcsim" shell >out 2>&1
expect 0 'Caution: .*from a client' lose run.db
expect 0 "^$((lines + 2))\$" cautions run.db
expect 0 '' "$wsfcsim" run sized.scn --db run.db --replace
expect 0 '^N\+1' lose run.db

# A line before the first host does not fix the level, and is undone like any other.
{ echo 'doubt "early"' && echo 'level 2019' && grep -v '^level' sized.scn; } >early.scn
expect 0 '' "$wsfcsim" run early.scn --db early.db
expect 0 'Caution: early;' lose early.db
expect 0 '' say undone.db 'doubt "first"' 'host A memory=8GiB' undo undo 'doubt "second"' 'host B memory=8GiB'
expect 0 '^doubt "second"$' sqlite3 undone.db 'SELECT group_concat(line) FROM caution'

# A line that whatif could not read is never stored, and the checksum covers the others.
expect 2 'expected omitted "VM" "REASON"' say early.db 'omitted BIG'
sqlite3 copy.db 'DROP TRIGGER caution_DELETE; DELETE FROM caution WHERE id = 1'
expect 2 'checksum' lose copy.db

# --- studies ---
for first in 'include imported.scn' 'database served.db' "database '$PWD/served.db'"; do
  table study.scn "$first" trial 'fault host * crash mean=30d for=1h' 'horizon 30d'
  expect 0 '' "$wsfcsim" whatif study.scn --trials 4 --no-guesses --out results
  head -n "$lines" out >whole
  expect 0 "^Warning: $left_out" head -n 1 whole
  expect 0 '^Warning: the files allow only memory and processor counts' cat whole
  expect 0 '^Warning: the processor load in the files is not simulated: 76.8 ' cat whole
  expect 0 "$left_out" cat results/summary.json
  expect 0 "$left_out" cat results/report.html
  for shard in 1 2; do
    expect 0 '' "$wsfcsim" whatif study.scn --trials 4 --no-guesses --shard $shard/2 --out part$shard
  done
  "$wsfcsim" whatif --merge part1 part2 2>&1 | head -n "$lines" >merged
  expect 0 '' diff whole merged
done
mv served.db moved.db
expect 0 "^Warning: $left_out" "$wsfcsim" whatif --merge part1 part2

table study.scn 'database moved.db' 'arm "without"' 'arm "with"' 'vm BIG on HV2 memory=8GiB' trial 'advance 1min'
expect 0 '^Warning: 1 VM is left out of some arms .*: BIG' "$wsfcsim" whatif study.scn --no-guesses
table study.scn 'include imported.scn' 'vm BIG on HV2 memory=8GiB' trial 'advance 1min'
expect 0 '' "$wsfcsim" whatif study.scn --no-guesses
cp out counted
expect 1 '' grep 'left out.*BIG' counted
[ "$bad" = 0 ]
