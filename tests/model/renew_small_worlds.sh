#!/bin/sh
# Writes the present numbers of states of the closed worlds into small_worlds.def.
# Usage: renew_small_worlds.sh SMALL_WORLD_TEST
set -eu
table=$(dirname "$0")/small_worlds.def
unset WSFCSIM_TEST_LEVEL
output=$("$1" --filter 'small_world/closed_*' 2>&1) && exit 0
echo "$output"
edits=$(echo "$output" | sed -n 's|.*small_worlds.def:\([0-9]*\): found \([0-9]*\) .*|\1s/([0-9]*,/(\2,/|p')
[ -n "$edits" ]
renewed=$(sed -e "$edits" -e 's/^WORLD(0,/WORLD(OPEN,/' "$table")
printf '%s\n' "$renewed" >"$table"
