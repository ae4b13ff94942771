#!/bin/sh
# The story of a Pester test has its changes, checks and failures, and none of the modules' other calls.
# Usage: pester_story.sh BUILD ROOT WORK (the folder of tools/build/pwsh)
set -u
build=$1 root=$2 work=$3 bad=0
pwsh=$(sh "$root/tools/build/pwsh" "$work") || { echo "$pwsh"; exit 77; }
pester=$(sh "$root/tools/build/pester" "$work") || { echo "$pester"; exit 77; }
PATH=$(dirname "$pwsh"):$PATH
export WSFCSIM_LIBRARY="$build/libclusapi.so.0" PSModulePath="$root/clients/powershell:$pester" XDG_CACHE_HOME="$work/cache"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible "$build/wsfcsim"
run="Import-Module FailoverClusters, Wsfcsim; Invoke-Pester '$root/tests/story/red.ps1'"
expected='OpenClusterGroup
ClusterGroupControl
fault
Move-ClusterVirtualMachineRole
check'

for command in 'powershell --explain --' 'serve --explain -- pwsh'; do
  # shellcheck disable=SC2086 # a list of words
  story=$("$build/wsfcsim" $command -NoProfile -NonInteractive -Command "$run" 2>&1 >/dev/null)
  printf '%s\n' "$story"
  told=$(printf '%s\n' "$story" | sed -n 's/^.\{12\} > \([A-Za-z-]*\).*/\1/p')
  case $story in
  *'NODE2 has 1 GiB free'*) [ "$told" = "$expected" ] && continue ;;
  esac
  echo "$command: expected the reason, and only these commands: $expected"
  bad=1
done
exit $bad
