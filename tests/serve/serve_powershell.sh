#!/bin/sh
# PowerShell as a client of a server.  Usage: serve_powershell.sh BUILD ROOT POWERSHELL WORK
#   POWERSHELL  the folder in which tests/powershell/powershell.sh keeps pwsh and Pester
# shellcheck disable=SC2016 # PowerShell expands the variables
set -u
build=$1 root=$2 tools=$3 work=$4
mkdir -p "$tools"
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
PATH=$build:$(dirname "$pwsh"):$PATH
export WSFCSIM_LIBRARY="$build/libclusapi.so.0" XDG_CACHE_HOME="$tools/cache" NO_COLOR=1
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible

expect 0 '^Paused$' wsfcsim serve -- wsfcsim powershell -- -NoProfile -Command \
  '$null = Start-Job { Suspend-ClusterNode NODE1 -Drain -Wait } | Wait-Job; (Get-ClusterNode NODE1).State'
cp out job
expect 1 '' grep -i warning job

# The session's handles survive a reset by another client.
cat >script.ps1 <<'END'
$null = Suspend-ClusterNode $env:COMPUTERNAME
'reset' | wsfcsim shell
"$env:COMPUTERNAME $((Get-ClusterNode NODE2).State) $args"
exit 5
END
expect 5 '^NODE2 Up two words$' wsfcsim serve -- wsfcsim powershell --node node2 -- -NoProfile -File script.ps1 'two words'
expect 2 "no host 'NODE9'" wsfcsim powershell --node NODE9 -- -NoProfile -Command Get-ClusterNode

# The page shows what a trainee does in PowerShell, in a lab that the page has started.  The script also acts as
# the page, so it needs the HTTP port.
if wsfcsim serve --http 127.0.0.1:0 -- true 2>/dev/null; then
  expect 0 '^Ada .* solved' wsfcsim serve --http 127.0.0.1:0 --clock paused -- sh -c \
    'wsfcsim powershell --unconfined -- -NoProfile -File "$0" && wsfcsim lab grade work.txt --labs move.scn' "$root/tests/serve/watched_lab.ps1"
fi

for tests in cmdlets cim sides waiting jobs; do
  wsfcsim serve -- sh "$root/tests/powershell/powershell.sh" "$root" "$WSFCSIM_LIBRARY" "$tools" "$root/tests/powershell/$tests.Tests.ps1"
  case $? in
    0) ;;
    77) [ "$bad" = 0 ] && exit 77 ;;
    *) bad=$((bad + 1)) ;;
  esac
done
[ "$bad" = 0 ]
