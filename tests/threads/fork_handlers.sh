#!/bin/sh
# A fork handler of the program never deadlocks with the library's, whenever it was registered.
# Usage: fork_handlers.sh BUILD WORK
set -u
build=$1 work=$2
# shellcheck source=tests/support/expect.sh
. "$(dirname "$0")/../support/expect.sh"
mkdir -p "$work" && cd "$work" || exit 2
export WSFCSIM_ALLOW_GAP='command own'
for moment in before-loading before-call after-call; do
  set -- "$build/tests/fork_handlers" "$build/libclusapi.so.0" $moment
  expect 0 '' "$@"
  expect 0 '' "$build/wsfcsim" serve -- "$@"
done
[ "$bad" = 0 ]
