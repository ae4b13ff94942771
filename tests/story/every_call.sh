#!/bin/sh
# A story adds no crash to any function, and changes no result, last error or errno.
# Usage: every_call.sh EVERY_CALL
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export WSFCSIM_CLOCK=virtual WSFCSIM_ALLOW_GAP='function *;control code *;behaviour *' # it calls everything
"$1" >"$work/silent" 2>/dev/null
WSFCSIM_EXPLAIN=1 "$1" >"$work/told" 2>"$work/story"
grep -q '> DestroyCluster(' "$work/story"
diff "$work/silent" "$work/told"
echo "$(wc -l <"$work/told") calls"
