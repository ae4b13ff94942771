#!/bin/sh
# The journal, submissions and shards of 0.2.0 keep their results.
# Usage: stored_work.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work/class"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
old=$root/tests/vectors/release-0.2.0

# The variable must not decide for data that has defaults of its own.
export WSFCSIM_DEFAULTS=0.3

expect 0 'wsfcsim 0.2.0.* replayed by its times, and the digests cannot be compared' \
  "$wsfcsim" replay "$old/server.journal"
grep -q '^9f90c3df215ba30b$' out || expect 0 'the digest that the server of 0.2.0 ended with' cat out

for name in shell server powershell; do
  expect 0 '^1 submission: 1 solved' "$wsfcsim" lab grade "$old/submissions/$name.txt" --labs "$old/move.scn"
done
expect 1 'not solved .*OwnerNode of SQL01 is NODE1' \
  "$wsfcsim" lab grade "$old/submissions/unfinished.txt" --labs "$old/move.scn"

awk '/^wsfcsim submission/ { close(file); file = "class/" ++count ".txt" } { print >file }' "$old/course-submissions.txt"
expect 0 '^52 submissions: 52 solved' "$wsfcsim" lab grade class

expect 0 'total VM downtime averages 12.0 h' "$wsfcsim" whatif --merge "$old/part1" "$old/part2" --out merged
expect 0 '"defaults": "0.2"' cat merged/summary.json

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
