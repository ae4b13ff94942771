#!/bin/sh
# Usage: random_changes.sh BUILD ROOT
set -u
# shellcheck source=tests/sandbox/place.sh
. "$2/tests/sandbox/place.sh"
command -v python3 >/dev/null || skip 'this test needs python3'
expect 0 '' python3 "$root/tests/sandbox/random_changes.py" $((${WSFCSIM_SAMPLE:-0} * 1000)) 100
[ "$bad" = 0 ]
