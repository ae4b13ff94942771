#!/bin/sh
# Every scenario has its expected output and its listed digest.  One process runs them all, because starting
# a process costs more than most scenarios do.  Usage: all_scenarios.sh ROOT [EMULATOR...] WSFCSIM
set -eu
cd "$1"
shift
output=$(mktemp)
trap 'rm -f "$output"' EXIT
"$@" run --digests scenarios </dev/null >"$output" 2>&1 || { grep -v ' 0 differences, ' "$output" | tail -n 60; exit 1; }
tools/digests --read "$output"
