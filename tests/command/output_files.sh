#!/bin/sh
# No output destroys a file that it should not replace (docs/output-files.md).
# Usage: output_files.sh FAILING_WSFCSIM ROOT WORK (see injected_failures.c)
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work/temporary"
cd "$work" || exit 2
export TMPDIR="$work/temporary"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/earlier_results.sh
. "$root/tests/support/earlier_results.sh"
cp "$root/studies/one-more-host.scn" study.scn
cp "$root/studies/one-machine.inc" .
cp one-machine.inc included.scn
without_space() { (trap '' XFSZ && ulimit -f 0 && "$@" 2>&1) | cat; }
expect 0 'too large' without_space "$wsfcsim" run included.scn --rewrite
cp out refusal && expect 1 '' grep rewritten refusal
expect 0 rewritten "$wsfcsim" run included.scn --rewrite
echo 'include included.scn' >main.scn
study() { "$wsfcsim" whatif study.scn --no-guesses --trials 4 "$@"; }
shell() {
  line=$1
  shift
  echo "$line" | "$wsfcsim" shell main.scn "$@"
}
save() { shell "save $1"; }
junit() { "$wsfcsim" run main.scn --junit "$1"; }
html() { "$wsfcsim" conformance --html "$1"; }

# kept PATH PATTERN COMMAND...: the command fails with this message and leaves PATH unchanged.
kept() {
  path=$1
  shift
  rm -rf before
  cp -RL "$path" before
  expect 2 "$@"
  expect 0 '' diff -r before "$path"
}

# --- single files ---
echo 'date,ticket' >notes.txt
expect 0 '' "$wsfcsim" run main.scn --db closed.db
for writer in save junit; do
  kept notes.txt 'exists and is not' $writer notes.txt
  kept closed.db 'cannot be written' $writer closed.db
  expect 2 'log or lock file' $writer closed.db-wal
  : >$writer.own
  ln -s $writer.target $writer.link
  for allowed in $writer.own $writer.own $writer.link /dev/null; do
    expect 0 '' $writer "$allowed"
  done
  expect 0 '' test -s $writer.target
  expect 0 '^(language 1|<)' $writer /dev/stdout
done
expect 0 '' html codes.html
expect 0 '' html codes.html
kept junit.own 'is not a conformance report' html junit.own
kept main.scn 'is not a JUnit report' junit main.scn

ln -s included.scn symbolic.scn
ln included.scn hard.scn
ln -s . here
for name in included.scn ./included.scn temporary/../included.scn here/included.scn symbolic.scn hard.scn; do
  kept included.scn 'is an input' save $name
done
: >known.txt
kept known.txt 'is an input' "$wsfcsim" run main.scn --known-differences known.txt --junit known.txt

for suffix in '' -wal -shm -journal -owner; do
  rm -f lab.db*
  expect 2 'database' "$wsfcsim" run main.scn --db lab.db --junit "here/lab.db$suffix"
  expect 2 'database' shell "save here/lab.db$suffix" --db lab.db
  expect 0 HV02 sh -c "echo Get-ClusterNode | '$wsfcsim' shell --db lab.db"
done
expect 2 'of another database' "$wsfcsim" run main.scn --db lab.db-wal

cp notes.txt HV01_cluster.log
expect 1 'HV01_cluster.log.* is not a cluster log' shell 'Get-ClusterLog -Destination .'
expect 1 '^-a----.* HV02_cluster.log' shell 'Get-ClusterLog -Destination .'
expect 0 '' cmp notes.txt HV01_cluster.log

# --- save replaces only its own files, and keeps what somebody may have edited ---
cp included.scn mine.scn
{ echo 'language 1' && cat included.scn; } >mine-with-language.scn
printf 'My notes quote\n# Saved by wsfcsim 0.11.0\n' >quoting.txt
for name in main.scn mine.scn mine-with-language.scn quoting.txt; do
  kept $name "is not a session that 'save' wrote" save $name
done
kept mine.scn 'is not a session' "$wsfcsim" serve main.scn -- sh -c "echo 'save mine.scn' | '$wsfcsim' shell"
for old in "$root"/tests/vectors/release-*/scenarios/saved*.scn; do
  rm -f old.scn* && cp "$old" old.scn
  expect 0 'the old file is now .*/old.scn.~1~' save old.scn
  expect 0 '' cmp "$old" old.scn.~1~
done
mkdir saves
lists() { expect 0 "^$1\$" sh -c 'cd saves && echo *'; }
expect 0 '' shell "$(printf '%s\n' 'save saves/a' 'save saves/b' 'advance 1s' 'save here/saves/a' 'save saves/a')"
lists 'a b'
{ echo '# my note' && sed 's/$/\r/' saves/a; } >edited && cp edited saves/a
expect 0 '' sh -c "printf '%s\n' 'save saves/a' 'advance 1s' 'save saves/a' | '$wsfcsim' shell saves/a"
lists 'a a.~1~ b'
expect 0 '' cmp edited saves/a.~1~
# An edit between two saves of one shell, which keeps the size.
{
  echo 'save saves/c'
  eventually test -s saves/c >&2
  sed 's/HV01/HV09/' saves/c >edited && cat edited >saves/c
  echo 'save saves/c'
} | "$wsfcsim" shell main.scn >out
expect 0 '' cmp edited saves/c.~1~
rm saves/b saves/c*
kept saves 'cannot be written' env FAIL_RENAME=1 sh -c "echo 'save saves/a' | '$wsfcsim' shell main.scn"
cp saves/a saves/a.~5~
expect 0 'a.~6~' env FAIL_LINKS=1 sh -c "echo 'save saves/a' | '$wsfcsim' shell main.scn"
expect 0 '' cmp saves/a.~5~ saves/a.~6~
lists 'a a.~1~ a.~5~ a.~6~'

# --- no earlier report stays green ---
is_green() { grep -q 'failures="0" errors="0"' "$1" 2>/dev/null; }
# withdraws COMMAND...: it fails, and green/junit.xml is no longer the copy of $green.
withdraws() {
  mkdir -p green && cp "$green" green/junit.xml
  expect 0 '' is_green green/junit.xml
  expect 2 '' "$@"
  expect 1 '' test "$(is_green green/junit.xml && echo green)"
}
green=junit.own
for command in run rehearse; do
  for mistake in absent --unknown '--seed x' '--time-limit x'; do
    # shellcheck disable=SC2086 # an option and its value
    withdraws "$wsfcsim" $command $mistake --junit green/junit.xml
  done
  kept notes.txt '' "$wsfcsim" $command --unknown --junit notes.txt
done
withdraws sh -c "ulimit -f 0 && exec '$wsfcsim' run main.scn --junit green/junit.xml"
withdraws "$wsfcsim" verify --unknown --out green
withdraws "$wsfcsim" verify --vm SQL01 --out green
cp notes.txt green/report.html
withdraws "$wsfcsim" verify --out green
expect 0 '' cmp notes.txt green/report.html
cp junit.own green/junit.xml
expect 0 '' "$wsfcsim" run --junit green/junit.xml --help
expect 0 '' is_green green/junit.xml
mkfifo slow.scn
"$wsfcsim" run slow.scn --junit green/junit.xml &
exec 3>slow.scn # waits until the run reads its scenario
kill -KILL $!
wait $! 2>/dev/null
exec 3>&-
expect 0 'errors="1"' cat green/junit.xml
expect 0 '^1$' sh -c "echo earlier >log && '$wsfcsim' run main.scn --junit /dev/stdout >>log && grep -c '<?xml' log"

# Nor is a report green because a subfolder was skipped in silence.
mkdir -p plain/more linked
cp included.scn plain && cp included.scn linked
{ cat included.scn && echo 'check node HV01 State Down'; } >plain/more/red.scn
ln -s ../plain/more linked/more
ln -s .. plain/more/circle
for types in 0 1; do
  expect 1 '^2 scenarios' env FAIL_TYPES=$types "$wsfcsim" run plain
  expect 0 'linked/more: note: a link to a folder is skipped' env FAIL_TYPES=$types "$wsfcsim" run linked
done
expect 1 'red.scn' "$wsfcsim" run linked/more
expect 1 'linked/more: note: a link to a folder is skipped' "$wsfcsim" lab grade linked

# --- result folders and shards ---
for name in trials.csv outages.csv failed-trials.csv summary.json results.db report.html; do
  mkdir "with-$name"
  cp notes.txt "with-$name/$name"
  kept "with-$name" "$name cannot be written" study --out "with-$name"
done
cp closed.db with-results.db/results.db
kept with-results.db 'is not a database of what-if results' study --out with-results.db
kept study.scn 'is an input' study --shard 1/2 --out .
mkdir other
cp study.scn other
kept other "is not a shard's copy" study --shard 1/2 --out other
for shard in 1 1 2; do
  expect 0 '' study --shard $shard/2 --out part$shard
done
kept part1 'holds shard 1' study --shard 2/2 --out part1
kept part1 'holds shard 1' "$wsfcsim" whatif --merge part1 part2 --out here/part1
expect 0 '' study --out results
kept results 'holds the results' study --shard 1/2 --out results

# Five old files are moved aside and five new ones installed; any of these renames can fail.
for FAIL_RENAME in 1 2 3 4 5 6 7 8 9 10; do
  export FAIL_RENAME
  kept results 'the trials are kept in' study --seed 9 --out results
done
unset FAIL_RENAME
on_full_disk() (ulimit -f 16 && "$@")
expect 2 'the trials are kept in' on_full_disk study --seed 9 --out results
rescued=$(sed -n 's/.*the trials are kept in \([^:]*\):.*/\1/p' out)
expect 0 '' diff -r before results
expect 0 '' "$wsfcsim" whatif --merge "$rescued" --out results
expect 0 '' study --seed 9 --out direct
expect 0 '' diff -r direct results

# --- incomplete results keep the earlier ones; see injected_failures.c for FAIL_TRIALS ---
# has_kept NUMBER ORIGINAL: the files partial/*.oldNUMBER are those of that folder, and no others.
has_kept() {
  rm -rf restored && mkdir restored
  for file in partial/*.old"$1"; do cp "$file" "restored/$(basename "$file" ".old$1")"; done
  expect 0 '' diff -r "$2" restored
}
# keeps CODE FAILURE ARGUMENT...: a complete run, and then one with this failure.
keeps() {
  ending=$1 failure=$2
  shift 2
  rm -rf partial complete
  expect 0 '' "$wsfcsim" whatif "$@" --out partial
  cp -R partial complete
  expect "$ending" 'kept as partial/\*\.old0$' env FAIL_TRIALS="$failure" "$wsfcsim" whatif "$@" --out partial
  has_kept 0 complete
}
cp "$root/tests/assertions/cluster.scn" small.scn
keeps 130 t2 small.scn --all --trials 3
keeps 130 i2 small.scn --year --trials 3 --no-guesses
keeps 130 t1 small.scn --lose each --no-guesses
keeps 130 i3 study.scn --trials 4 --no-guesses --shard 1/2
printf '%s\n' 'include small.scn' trial 'fault host A crash' 'horizon 1h' >crash.scn
expect 0 '' "$wsfcsim" whatif crash.scn --no-guesses --shard 1/1 --out whole
keeps 130 t1 --merge whole # it repeats the trial for its story
keeps 130 t3 study.scn --trials 4 --no-guesses --jobs 2
keeps 3 k2 study.scn --trials 4 --no-guesses --jobs 2
keeps 130 i1 study.scn --trials 4 --no-guesses # no trial has finished
expect 0 '' test ! -e partial/report.html
# Each further set gets a number of its own, even for a file that the first set lacks.
expect 130 '\*\.old1$' env FAIL_TRIALS='e1 t3' "$wsfcsim" whatif study.scn --trials 4 --no-guesses --out partial
expect 130 '\*\.old2$' env FAIL_TRIALS=t3 "$wsfcsim" whatif study.scn --trials 4 --no-guesses --out partial
expect 0 '' test -s partial/failed-trials.csv.old2
expect 0 '' study --seed 9 --out partial
expect 0 '' test ! -e partial/summary.json.old3
has_kept 0 complete
expect 130 '' env FAIL_TRIALS=t3 "$wsfcsim" whatif study.scn --trials 4 --no-guesses --out first
cp out answer && expect 1 '' grep 'kept as' answer

# --- files of version 0.1.0 merge as they did, and can be replaced ---
old=$root/tests/vectors/whatif-0.1.0
cp -R "$old" old
expect 0 '^Sensitivity' "$wsfcsim" whatif --merge old/part1 old/part2 --out old/results
same_tables "$old/results" old/results
same_database "$old/results" old/results
expect 0 '^0$' sqlite3 :memory: "SELECT count(*) FROM (
  SELECT fullkey, atom FROM json_tree(CAST(readfile('$old/results/summary.json') AS TEXT)) WHERE path <> '\$.answer'
  EXCEPT SELECT fullkey, atom FROM json_tree(CAST(readfile('old/results/summary.json') AS TEXT)))"
expect 0 '' "$wsfcsim" whatif old/part1/study.scn --trials 2 --shard 2/2 --out old/part2
expect 2 'belongs to another .*version' "$wsfcsim" whatif --merge old/part1 old/part2
[ "$bad" = 0 ]
