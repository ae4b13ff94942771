#!/bin/sh
# Runs the README's first command in a copy of the sources that has no build yet.  That build has no option for
# tests, and CTest must still run the scenarios in it.  Usage: first_run.sh ROOT WORK
set -u
root=$1 work=$2
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
for name in CMakeLists.txt CMakePresets.json LICENSE README.md clients docs model packaging scenarios sim studies tools; do
  cp -Rp "$root/$name" . || exit 2
done

tools/wsfcsim run scenarios/start-here/live-migration.scn --explain --db lab.db || exit 1
expect 0 '^SQL01.NODE2.Enabled$' sqlite3 lab.db 'select name, owner, VmStateName from v_vm'

expect 0 'scenarios .* Passed' ctest --test-dir build/release
printf '\ncheck group SQL01 OwnerNode NODE1\n' >>scenarios/start-here/live-migration.scn
expect 8 'check failed' ctest --test-dir build/release --output-on-failure
[ "$bad" = 0 ]
