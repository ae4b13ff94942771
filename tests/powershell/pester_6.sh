#!/bin/sh
# The modules with Pester 6: its new assertions and its parallel files, or else the tutorial.
# Usage: pester_6.sh BUILD ROOT WORK [tutorial], where WORK is the folder of tools/build/pwsh
# shellcheck disable=SC2016 # variables of PowerShell
set -u
build=$1 root=$2 work=$3
pwsh=$(sh "$root/tools/build/pwsh" "$work") || { echo "$pwsh"; exit 77; }
pester=$(sh "$root/tools/build/pester" "$work" 6.3.1) || { echo "$pester"; exit 77; }
PATH=$build:$(dirname "$pwsh"):$PATH
export WSFCSIM_LIBRARY="$build/libclusapi.so.0" PSModulePath="$root/clients/powershell:$pester" XDG_CACHE_HOME="$work/cache" NO_COLOR=1
rm -rf "$work/pester-6" && mkdir "$work/pester-6" && cd "$work/pester-6" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible

if [ "${4-}" = tutorial ]; then
  found=$(WSFCSIM_UNCONFINED=1 pwsh -NoProfile -Command '(Import-Module Pester -PassThru).Version.Major')
  [ "$found" = 6 ] || { echo "the tutorial would get the installed Pester $found"; exit 77; }
  exec sh "$root/tests/manual/examples.sh" "$build" "$root" "$PWD/tutorial" "$root/docs/testing/tutorial.md"
fi

# test_file FOLDER/NAME LINE...: writes a file with one test.  In it, "Wait-For FILE" fixes the order of parallel tests.
test_file() {
  mkdir -p "${1%/*}" && file=$1.Tests.ps1 && shift
  printf '%s\n' 'Describe file { It test {' \
    'function Wait-For($file) { foreach ($try in 1..1200) { if (Test-Path $file) { return }; [Threading.Thread]::Sleep(100) }; throw }' \
    "$@" '} }' >"$file"
}
# run FOLDER [SETTINGS]: runs its files in strict mode, and keeps the output in FOLDER/output.
# Pester exits with the number of failed tests.
run() (
  cd "$1" && wsfcsim powershell --strict -- -NoProfile -Command \
    "Import-Module Pester -MinimumVersion 6.0; Invoke-Pester -Configuration @{ Run = @{ Exit = \$true; ${2-} } }" >output 2>&1
  status=$?
  cat output && exit $status
)
parallel='Parallel = $true; ParallelThrottleLimit = 2'

# A file must not replace the cluster that another one is about to check.
test_file overlap/a 'Start-SimulatedCluster; Suspend-ClusterNode NODE1' '1 >paused; Wait-For tried' 'Assert-Wsfcsim check node NODE1 State Up'
test_file overlap/b 'Wait-For paused; Start-SimulatedCluster -ErrorAction SilentlyContinue'
test_file overlap/c 'try { Start-SimulatedLab drain-before-a-reboot } finally { 1 >tried }'
expect 3 'Passed: 0, Failed: 3' run overlap "$parallel"
expect 0 '^2$' grep -c 'a.Tests.ps1:3. Add the line #pester:no-parallel' overlap/output
expect 0 'check node NODE1 State Up.*Paused' cat overlap/output

# When b starts its cluster, a has ended, and its runspace runs c, which needs none.  The last two follow the advice.
test_file apart/a 'Wait-For b-runs; Start-SimulatedCluster; Start-SimulatedCluster'
test_file apart/b '1 >b-runs; Wait-For c-runs' 'try { Start-SimulatedCluster } finally { 1 >tried }'
test_file apart/c '1 >c-runs; Wait-For tried'
test_file apart/d '#pester:no-parallel' 'Start-SimulatedCluster'
test_file apart/e '#pester:no-parallel' 'Start-SimulatedCluster' '(1 | ForEach-Object -Parallel { Start-SimulatedCluster }).Name | Should-Be LAB'
expect 0 'Passed: 5, Failed: 0' run apart "$parallel"

# The message of a failed assertion shows whole objects.  Only the property that a test names is a gap.
test_file messages/node '(Get-ClusterGroup SQL01).OwnerNode | Should-Be OTHER'
test_file messages/vm 'Get-VM SQL01 | Should-BeNull'
test_file messages/list '@{ Nodes = Get-ClusterNode; Host = Get-VMHost } | Should-BeEquivalent @{ Nodes = 1 }'
test_file messages/named '$name = "CsvTimeToWait"; Get-Cluster | Should-All { $_.$name -eq 1 }'
expect 4 'Passed: 0, Failed: 4' run messages
expect 0 '^--allow-gap property Cluster.CsvTimeToWait$' echo "$(grep '^  --allow-gap' messages/output | xargs)"
[ "$bad" = 0 ]
