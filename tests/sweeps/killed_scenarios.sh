#!/bin/sh
# Kills a sample of the scenarios after every commit.  Usage: killed_scenarios.sh BUILD ROOT
set -eu
build=$1 root=$2
# shellcheck source=tests/support/sample.sh
. "$root/tests/support/sample.sh"
# A database does not store the record of gaps.
grep -rL --include='*.scn' '^show gaps' "$root/scenarios" | LC_ALL=C sort | sampled_lines 15 |
  tr '\n' '\0' | xargs -0 "$build/tests/commit_sweep" "$build/commit.db"
