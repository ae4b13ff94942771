#!/bin/sh
# Rehearses Update-Nodes.ps1, which docs/install-windows.md offers, with its scheduled tasks.
# Usage: update_nodes.sh BUILD ROOT POWERSHELL
set -u
root=$2
# shellcheck source=tests/rehearsal/workplace.sh
. "$root/tests/rehearsal/workplace.sh"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

expect 1 '' wsfcsim rehearse --strict --management-computer -- pwsh -NoProfile -File "$root/tests/rehearsal/Update-Nodes.ps1"
tr -s '\n ' '  ' <out >report
expect 0 'healthy ok Restarted HV1, HV2 and HV3 in 68 min' cat report
expect 0 'full FINDING .* HV1 was restarted while it ran SQL-VM1 \(Update-Nodes.ps1:7\).* stuck FINDING' cat report
expect 0 'last-vote FINDING .* HV1 was restarted, and the cluster lost quorum \(Update-Nodes.ps1:7\)' cat report
expect 0 'stays-off note HV1 does not come back. Still waiting after 3 h \(Update-Nodes.ps1:7\)' cat report
expect 0 'slow ok .* 3 findings in 6 runs' cat report
[ "$bad" = 0 ]
