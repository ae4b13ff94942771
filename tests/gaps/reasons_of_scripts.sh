#!/bin/sh
# The four reasons fail PowerShell, Pester's reports agree, and no second process or database hides a failure.
# Usage: reasons_of_scripts.sh BUILD ROOT POWERSHELL WORK
# shellcheck disable=SC2016,SC2317 # the lines are for PowerShell, and expect calls the functions
set -u
build=$1 root=$2 tools=$3 work=$4
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh" && exit 77; }
pester=$(sh "$root/tools/build/pester" "$tools") || { echo "$pester" && exit 77; }
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
export PATH="$build:$build/tests:${pwsh%/*}:$PATH" XDG_CACHE_HOME="$tools/cache" WSFCSIM_LIBRARY="$build/libclusapi.so.0" NO_COLOR=1
export LC_ALL=C.UTF-8 XDG_STATE_HOME="$work/state"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
# shellcheck source=tests/gaps/crossing.sh
. "$root/tests/gaps/crossing.sh"
# shellcheck source=tests/gaps/reasons.sh
. "$root/tests/gaps/reasons.sh"
confine_if_possible
cp "$root/tests/gaps/lab.scn" .

# PowerShell would wrap the text of an error.
echo 'Import-Module Wsfcsim; try { Get-Content lines | Assert-Wsfcsim } catch { "$_"; exit 1 }' >t.ps1
session() { wsfcsim powershell "$set_up" "$@" -- -NoProfile -NonInteractive -File t.ps1; }
served() { wsfcsim serve "$set_up" "$@" -- pwsh -NoProfile -NonInteractive -File t.ps1; }
plain() {
  WSFCSIM_UNCONFINED=1 WSFCSIM_SCENARIO=$set_up PSModulePath="$root/clients/powershell" pwsh -NoProfile -NonInteractive -File t.ps1
}
for interface in session served plain; do cross_reasons "$interface" own-message; done

ps() { wsfcsim powershell "$set_up" -- -NoProfile -NonInteractive -Command "$1" </dev/null; }

# --- a cluster that is replaced ---
expect 1 'has not happened' ps "Assert-Wsfcsim $unmet; Start-SimulatedCluster lab.scn"
{ cat lab.scn && echo "$unmet"; } >armed.scn
set_up=armed.scn
expect 0 '' ps 'Get-Date; Start-SimulatedCluster lab.scn'
set_up=lab.scn

# --- a prompt is no test ---
printf '%s\n' "Assert-Wsfcsim $unmet" 'Assert-Wsfcsim fault host NODE1 crash' "Assert-Wsfcsim $online" >typed.ps1
expect 0 'note: this holds' python3 "$root/tests/gaps/at_terminal.py" wsfcsim powershell lab.scn -- -NoProfile -NoExit -File typed.ps1

# --- a second process ---
stop='Stop-ClusterGroup SQL01'
for child in "pwsh -NoProfile -Command '$stop'" "run_lines status '$stop'"; do
  test="$child; Assert-Wsfcsim check downtime SQL01 below 1s"
  expect 1 '^  wsfcsim serve ' ps "$test"
  expect 1 'SQL01 will be down|SQL01 did not run' wsfcsim serve lab.scn -- wsfcsim powershell -- -NoProfile -Command "$test"
done
expect 0 '' ps "pwsh -NoProfile -Command 'Import-Module FailoverClusters'
  pwsh -NoProfile -Command 'Start-SimulatedCluster lab.scn; $stop'
  wsfcsim powershell lab.scn -- -NoProfile -Command '$stop'; exit \$LASTEXITCODE"

# --- a named scenario is never skipped in silence ---
expect 0 '' ps 'Start-SimulatedCluster lab.scn -Database test.db; Move-ClusterGroup SQL01 -Node NODE2'
expect 1 'already contains a cluster.*leave out the scenario' ps 'Start-SimulatedCluster lab.scn -Database test.db; 1'
expect 0 '' ps 'Start-SimulatedCluster -Database test.db; Assert-Wsfcsim check role SQL01 OwnerNode NODE2'
for unconfined in "${WSFCSIM_UNCONFINED-}" 1; do
  continued() { WSFCSIM_UNCONFINED=$unconfined WSFCSIM_DB=test.db wsfcsim powershell "$1" -- -NoProfile -Command "$2"; }
  expect 0 '' continued lab.scn 'Assert-Wsfcsim check role SQL01 OwnerNode NODE2'
  expect 2 'another scenario than' continued armed.scn 1
done

# --- the session's own computer ---
{ cat lab.scn && echo 'host MGMT memory=8GiB'; } >managed.scn
expect 0 '^MGMT NODE1$' wsfcsim powershell managed.scn --node MGMT -- -NoProfile -Command \
  '$null = Start-SimulatedCluster managed.scn; $own = $env:COMPUTERNAME; $null = Start-SimulatedCluster; "$own $env:COMPUTERNAME"'
echo 'param($ComputerName = $env:COMPUTERNAME) (Get-VM -ComputerName $ComputerName -ErrorAction Stop).Name' >own.ps1
expect 0 '^SQL01$' wsfcsim serve -- pwsh -NoProfile -File own.ps1
printf '%s\n' '#Requires -Modules Storage' 'exit 1' >requires.ps1
expect 1 '' wsfcsim serve -- pwsh -NoProfile -File requires.ps1

# --- the reports of Pester ---
cp "$root/tests/gaps/Report.Tests.ps1" .
report() {
  PSModulePath=$1 wsfcsim powershell lab.scn -- -NoProfile -Command "Import-Module Pester -MinimumVersion $2
    \$result = Invoke-Pester -Configuration @{ Run = @{ PassThru = \$true }; Output = @{ Verbosity = 'None' }
      TestResult = @{ Enabled = \$true; OutputFormat = 'JUnitXml'; OutputPath = 'pester-$2.xml' } }
    \$result.Tests | ForEach-Object { \"\$(\$_.Result): \$(\$_.Name)\" }"
}
for version in 5.0 6.0; do
  [ "$version" = 5.0 ] || pester=$(sh "$root/tools/build/pester" "$tools" 6.3.1) || { echo "not tested: Pester 6: $pester" && break; }
  expect 1 'the run fails' report "$pester" "$version"
  cp out results
  expect 0 '^5$' grep -c '^Failed: fails' results
  expect 0 '^4$' grep -c '^Passed: passes' results
  expect 0 '<failure .*class Win32_PageFileUsage' cat "pester-$version.xml"
done
[ "$bad" = 0 ]
