#!/bin/sh
# Unloading the library, strict mode beside a thread, a signal during a wait, and Valgrind.
# Usage: guest.sh BUILD WORK [valgrind]
set -u
build=$1 work=$2 here=$(cd "$(dirname "$0")" && pwd)
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$here/../support/expect.sh"
library=$build/libclusapi.so.0

if [ "${3-}" = valgrind ]; then
  command -v valgrind >/dev/null || { echo 'there is no valgrind'; exit 77; }
  grep -q __VALGRIND_MAJOR__ /usr/include/valgrind/valgrind.h || { echo "Valgrind's headers are missing"; exit 77; }
  set -- valgrind -q --leak-check=full --error-exitcode=9 "$build/tests/guest" "$library" unset-bytes
  expect 0 '' "$@"
  expect 0 '' "$build/wsfcsim" serve -- "$@"
else
  expect 0 '' "$build/tests/guest" "$library" unload
  expect 0 '' env WSFCSIM_DB=unloaded.db "$build/tests/guest" "$library" unload-at-exit
  expect 0 '' test -s unloaded.db -a ! -e unloaded.db-wal
  expect 0 '' env WSFCSIM_ALLOW_GAP=BackupClusterDatabase "$build/tests/guest" "$library" gap
  expect 1 'function BackupClusterDatabase' env WSFCSIM_DB=strict.db "$build/tests/guest" "$library" gap
  expect 0 '' test -s strict.db -a ! -e strict.db-wal

  WSFCSIM_DB=signal.db "$build/tests/guest" "$library" signal 2>progress &
  guest=$!
  eventually grep -qs waiting progress
  eventually grep -q '^State:.S' "/proc/$guest/status"
  kill "$guest"
  wait "$guest"
  expect 0 '' test $? = 0 -a -s signal.db -a ! -e signal.db-wal
fi
[ "$bad" = 0 ]
