#!/bin/sh
# A change that was reported as done is in the database, also while the process exits.
# Usage: late_writes.sh BUILD WORK
set -u
build=$1 work=$2 here=$(cd "$(dirname "$0")" && pwd)
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$here/../support/expect.sh"

for ending in threads later-library flush; do
  expect 0 '^Late0$' env WSFCSIM_DB=$ending.db "$build/tests/late_writes" $ending
  grep '^Late' out | sort >reported
  expect 1 '' test -e $ending.db-wal
  sqlite3 $ending.db 'SELECT name FROM v_group' | sort >stored
  comm -23 reported stored >lost
  expect 1 '' grep . lost
done
[ "$bad" = 0 ]
