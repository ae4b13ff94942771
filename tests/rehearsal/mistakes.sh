#!/bin/sh
# Judges the judge: plants each mistake of mistakes.txt in a careful script, in three styles and on five clusters.
# The careful script itself also runs on two larger ones.
# Usage: mistakes.sh WORK [PATTERN OF TRIALS], with wsfcsim and pwsh in PATH.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/support/sample.sh
. "$here/../support/sample.sh"
# shellcheck source=tests/rehearsal/planting.sh
. "$here/planting.sh"
# shellcheck source=tests/support/sandbox.sh
. "$here/../support/sandbox.sh"
confine_if_possible
mkdir -p "$1"
cd "$1" || exit 1

wsfcsim rehearse --print-scenario --nodes HV1,HV2 >two.scn
wsfcsim rehearse --print-scenario >three.scn
wsfcsim rehearse --print-scenario --nodes HV1,HV2,HV3,HV4 >four.scn
wsfcsim rehearse --print-scenario --storage s2d >s2d.scn
wsfcsim rehearse --print-scenario --nodes HV1,HV2,HV3,HV4,HV5 >five.scn
wsfcsim rehearse --print-scenario --nodes HV1,HV2,HV3,HV4,HV5 --storage s2d >pool5.scn
grep -v VM1 three.scn >spare.scn

awk -F % '!/^#/ {
  split("Wait Polling Remote", styles, " "); split("two three four spare s2d five pool5", clusters, " ")
  for (s = 1; s <= 3; s++) for (c = 1; c <= ($1 == "none" ? 7 : 5); c++) if (clusters[c] ~ $2) print styles[s] FS clusters[c] FS $0
}' "$here/mistakes.txt" | grep -E -e "${2-.}" | sampled_lines 13 >trials

bad=0
while IFS=% read -r style cluster mistake _ run verdict steps code; do
  plant "$here/three-styles.ps1" "$steps" "$code" >planted.ps1
  wsfcsim rehearse "$cluster.scn" --management-computer ${run:+--only "$run"} -- pwsh -NoProfile -File planted.ps1 "$style" >out 2>&1
  if ! tr '\n' ' ' <out | grep -qE "$run +$verdict" || { [ "$mistake" = none ] && grep -qE '^[a-z-]+ +note' out; }; then
    echo "FAILED: $mistake, $style, $cluster: expected /$verdict/ in:"
    cat out
    bad=$((bad + 1))
  fi
done <trials
echo "$(wc -l <trials) trials, $bad failed"
[ -s trials ] && [ "$bad" = 0 ]
