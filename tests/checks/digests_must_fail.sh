#!/bin/sh
# The comparison of digests must find what is wrong with the list, and write it when asked to.
# Usage: digests_must_fail.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work/tests/vectors" "$work/scenarios/a"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
list=tests/vectors/scenario-digests.txt
digests() { WSFCSIM=$wsfcsim WSFCSIM_ROOT=$work "$root/tools/digests" "$@"; }

printf 'host A memory=8GiB\nadvance 1s\n' >scenarios/a/one.scn
cp scenarios/a/one.scn scenarios/two.scn
: >$list
expect 1 '^a/one.scn: [0-9a-f]{16} has no line yet' digests
expect 0 '^2 scenarios, their digests are written' digests --accept
expect 0 '^2 scenarios, the listed digests' digests
in_one_process() { "$wsfcsim" run --digests scenarios >printed; digests --read printed; }
expect 0 '^2 scenarios, the listed digests' in_one_process
expect 2 'cannot be combined' "$wsfcsim" run --digests --tap scenarios
echo 'host B memory=8GiB' >>scenarios/two.scn
expect 1 '^two.scn: [0-9a-f]{16} instead of [0-9a-f]{16}' digests
expect 1 '^two.scn: [0-9a-f]{16} instead of [0-9a-f]{16}' in_one_process
echo 'hots B' >>scenarios/two.scn
expect 1 '^two.scn: there is no such scenario' in_one_process
rm scenarios/two.scn
expect 1 '^two.scn: there is no such scenario' digests
expect 0 '^1 scenarios' digests --accept
echo 'hots B' >>scenarios/a/one.scn
expect 1 '^a/one.scn has no digest' digests
cp $list before
expect 1 "unknown command 'hots'" digests --accept
expect 0 '' cmp before $list
expect 2 '^usage' digests --rewrite
[ "$bad" = 0 ]
