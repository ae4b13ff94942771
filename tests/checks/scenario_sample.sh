#!/bin/sh
# Runs the scenarios, or a sample of one in OF; the test "reports" always runs all.
# Usage: scenario_sample.sh WSFCSIM ROOT OF
set -eu
# shellcheck source=tests/support/sample.sh
. "$2/tests/support/sample.sh"
find "$2/scenarios" -name '*.scn' | LC_ALL=C sort | sampled_lines "$(one_in "$3" "$3")" | tr '\n' '\0' | xargs -0 "$1" run
