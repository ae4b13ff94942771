#!/bin/sh
# Work in the labs of a release survives changes of the course.
# Usage: earlier_labs.sh WSFCSIM NEXT ROOT WORK.  NEXT is wsfcsim with the course of next_release.
# shellcheck disable=SC2317 # expect calls the functions
set -u
wsfcsim=$1 next=$2 root=$3 work=$4
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
vectors=$root/tests/vectors/release-0.2.0/labs
export WSFCSIM_STATE="$work/state"

# typed LINES PROGRAM ARGUMENT...
typed() {
  lines=$1
  shift
  printf '%s\n' "$lines" | "$@"
}

use_state() {
  rm -rf state && cp -R "$vectors/$1" state
}

# check_kept PROGRAM RELEASE DIGESTS: the program can grade an empty submission for each listed lab.
check_kept() {
  rm -rf released && mkdir released
  grep -v '^#' "$3" >listed
  while read -r name digest; do
    printf 'wsfcsim submission 1\ntrainee: T\nlab: %s\ndigest: %s\nprogram: %s\nhints: 0\nsolution shown: no\n\n0.000000 end\n' \
      "$name" "$digest" "$2" >"released/$name.txt"
  done <listed
  "$1" lab grade released --format csv >grades 2>notes
  result=0
  while read -r name _; do
    grep -q "^\"T\",\"$name\",not solved," grades && continue
    echo "The lab $name is no longer that of $2, so trainees would lose their work. Keep its released text:"
    echo "  tools/keep_labs $name"
    grep -F "released/$name.txt" grades
    result=1
  done <listed
  return $result
}

# --- the built-in course ---
for digests in "$root"/tests/vectors/release-*/labs/digests.txt; do
  release=${digests%/labs/digests.txt}
  check_kept "$wsfcsim" "${release##*release-}" "$digests" || bad=$((bad + 1))
done
use_state built-in
expect 0 ' solved +start-an-offline-role ' "$wsfcsim" lab list
expect 0 '^Ann +start-an-offline-role +solved ' "$wsfcsim" lab grade state/solved
expect 0 'repeated; 6 of 8 checks' typed continue "$wsfcsim" lab start drain-before-a-reboot

# --- that check fails for a changed, a renamed and a removed lab whose text was not kept ---
digest_of() {
  sed -n 's/^digest: //p' "$vectors/finished/solved/$1.txt"
}
for name in reworded changed renamed removed; do
  echo "$name $(digest_of $name)"
done >digests
expect 0 '' check_kept "$next" 0.2.0 digests
printf 'reworded %s\nold-name %s\ngone 0000000000000001\n' "$(digest_of removed)" "$(digest_of renamed)" >digests
for name in reworded old-name gone; do
  expect 1 "tools/keep_labs $name" check_kept "$next" 0.2.0 digests
done

# --- submissions ---
expect 0 '^5 submissions: 5 solved' "$next" lab grade "$vectors/finished/solved" "$vectors/from-a-server.txt"
cp out table
expect 0 '^Bob +changed +solved +2 of 2 ' cat table
expect 0 'changed.txt: graded against an earlier version' cat table
expect 1 '' grep 'reworded.txt: graded against' table
expect 1 '^4 submissions: 0 solved, 4 not solved' "$next" lab grade "$vectors/unfinished"
# A trainer's lab hides the built-in ones of its name, but not the trainer's other versions.
own=$root/tests/labs/next_release changed=$vectors/finished/solved/changed.txt
expect 1 'changed +other version' "$next" lab grade "$changed" --labs "$own"
expect 0 'changed +solved' "$wsfcsim" lab grade "$changed" --labs "$own" --labs "$vectors/course"
expect 0 'new-name +solved' "$wsfcsim" lab grade "$vectors/finished/solved/renamed.txt" --labs "$own"
# The digest of an easier lab does not solve this one.
sed 's/^lab: .*/lab: changed/' "$vectors/finished/solved/reworded.txt" >edited.txt
expect 1 'changed +other version' "$next" lab grade edited.txt

# --- progress ---
use_state finished
expect 0 '^3 of 3 labs solved' "$next" lab list
expect 0 '^ +solved +removed ' "$next" lab list
# A trainer's lab with other checks may be that of another course.
expect 0 '^2 of 3 labs solved.*changed.scn$' "$wsfcsim" lab list --labs "$own"
use_state unfinished
expect 0 '' "$next" lab list
cp out list
expect 0 '^4$' grep -c ' started ' list
for name in reworded changed new-name removed; do
  expect 0 '2 of 2 goals reached' typed "continue
Suspend-ClusterNode B
submit $name.txt" "$next" lab start $name
  expect 0 ' solved +2 of 2 +1 ' "$next" lab grade $name.txt
  expect 1 '' grep -e '^defaults' -e '^program: 0.2.0' $name.txt
done
use_state unfinished
expect 0 '^You left an earlier version of this lab unfinished' typed '' "$next" lab start changed
expect 0 '^Pause A, B and C2' typed 'continue
lab changed' "$next" lab start changed
use_state unfinished
expect 0 '1 of 3 goals reached' typed 'Suspend-ClusterNode B
submit new.txt' "$next" lab start changed
expect 0 '' typed 'continue
lab changed
submit afresh.txt' "$next" lab start removed
expect 0 '' cmp "$vectors/unfinished/started/changed.txt" "state/started/changed.$(digest_of changed).txt"
rm -r state
expect 1 '' sh -c "'$next' lab list | grep removed"

# --- the page gets the earlier versions; clients/web/tests/earlier_work.test.ts uses them ---
mkdir -p bin/web
cp "$next" bin/next
cp -R "$root/clients/web/sandboxes" bin/web
cp "$root/tests/vectors/format-2/world.scn" bin/web/sandboxes/sixteen-hosts.scn
sed "s/{{kind}}/lab/; s/{{version}}/$("$next" --version | cut -d ' ' -f 2)/" "$root/clients/web/page.html" >bin/web/lab-page.html
expect 0 ' 3 labs and ' bin/next lab page --out page.html
expect 0 "\"name\":\"removed\",[^}]*\"digest\":\"$(digest_of removed)\",[^}]*\"earlier\":true" cat page.html

echo "$bad failed"
[ "$bad" = 0 ]
