#!/bin/sh
# Runs the scenarios with their digests, or a sample of one in OF without; the test "reports" always runs all.
# Usage: scenario_sample.sh WSFCSIM ROOT OF
set -eu
# shellcheck source=tests/support/sample.sh
. "$2/tests/support/sample.sh"
[ "$(one_in "$3")" != 1 ] || exec sh "$2/tests/checks/all_scenarios.sh" "$2" "$1"
find "$2/scenarios" -name '*.scn' | LC_ALL=C sort | sampled_lines "$3" | tr '\n' '\0' | xargs -0 "$1" run
