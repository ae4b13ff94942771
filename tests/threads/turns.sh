#!/bin/sh
# The cases of turns.c, linked and served.  Each server's journal must replay to its digest.
# Usage: turns.sh BUILD WORK
set -u
build=$1 work=$2 here=$(cd "$(dirname "$0")" && pwd)
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$here/../support/expect.sh"

# check_case NAME [CLOCK [CLOCK_OF_SERVER]]: the cases mostly wait, so each runs in the background, in a folder of its own.
check_case() {
  mkdir "$1${2-}" && cd "$1${2-}" || exit 2
  expect 0 '' env WSFCSIM_SCENARIO="$here/three.scn" WSFCSIM_CLOCK="${2:-virtual}" timeout 200 "$build/tests/turns" "$1"
  expect 0 '' timeout 200 "$build/wsfcsim" serve "$here/three.scn" --clock "${3:-virtual}" --journal journal -- \
    "$build/tests/turns" "$1"
  expect 0 "^$(sed -n '$s/.*"digest":"\(.*\)".*/\1/p' journal)\$" "$build/wsfcsim" replay journal
  [ "$bad" = 0 ]
}

jobs=
for case in users hopeless passing late downtime history replaced pace 'pace slept slept' 'pace 100x'; do
  # shellcheck disable=SC2086 # words
  check_case $case &
  jobs="$jobs $!"
done
for job in $jobs; do wait "$job" || bad=$((bad + 1)); done
[ "$bad" = 0 ]
