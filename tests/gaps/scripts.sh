#!/bin/sh
# Each kind of gap fails a PowerShell script by default, wherever it runs, and the exceptions do not (docs/gaps.md).
# Usage: scripts.sh BUILD ROOT POWERSHELL WORK [alone]
# One script meets all kinds, and the advice must name each.  With "alone", each kind gets a script of its own.
# shellcheck disable=SC2016,SC2317 # the lines are for PowerShell, and expect and cross call the functions
set -u
build=$1 root=$2 tools=$3 work=$4
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh" && exit 77; }
pester=$(sh "$root/tools/build/pester" "$tools") || { echo "$pester" && exit 77; }
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
export PATH="$build:${pwsh%/*}:$PATH" XDG_CACHE_HOME="$tools/cache" WSFCSIM_LIBRARY="$build/libclusapi.so.0" NO_COLOR=1
export ANSIBLE_HOME="$work/home" ANSIBLE_LOCAL_TEMP="$work/home" LC_ALL=C.UTF-8 XDG_STATE_HOME="$work/state"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
# shellcheck source=tests/gaps/crossing.sh
. "$root/tests/gaps/crossing.sh"
confine_if_possible
cp "$root/tests/gaps/lab.scn" .
drain='$null = Suspend-ClusterNode NODE1 -Drain -Wait -ErrorAction Stop; $null = Resume-ClusterNode NODE1'
over_ssh='ansible_connection=ssh ansible_shell_type=powershell ansible_ssh_executable=wsfcsim-ssh'

# Every script hides its errors, and says that it has reached its end.
write_scripts() {
  column 3 | sed 's/.*/try { $null = \& { & } 2>$null } catch { }/' >lines
  { echo 'Import-Module FailoverClusters, Hyper-V, Wsfcsim' && cat lines && echo '"the end"'; } >t.ps1
  { echo 'Describe gaps { It hides {' && cat lines && echo '1 | Should -Be 1 } }'; } >t.Tests.ps1
  { cat lines && echo "$drain"; } >rehearsed.ps1
  { printf '#!powershell\n#Requires -Module Ansible.ModuleUtils.Legacy\n' && cat lines && echo 'Exit-Json @{ }'; } >meet.ps1
}

session() { wsfcsim powershell lab.scn "$@" -- -NoProfile -NonInteractive -File t.ps1; }
served() { wsfcsim serve lab.scn -- wsfcsim powershell "$@" -- -NoProfile -NonInteractive -File t.ps1; }
plain() {
  WSFCSIM_UNCONFINED=1 WSFCSIM_SCENARIO=lab.scn PSModulePath="$root/clients/powershell" pwsh -NoProfile -NonInteractive -File t.ps1
}
pester() {
  PSModulePath=$pester wsfcsim powershell lab.scn "$@" -- -NoProfile -Command 'Invoke-Pester -Configuration @{ Run = @{ Exit = $true } }'
}
rehearsed() { wsfcsim rehearse lab.scn --only healthy "$@" -- pwsh -File rehearsed.ps1; }
play() { wsfcsim serve lab.scn "$@" -- ansible all -i node1, -M . -m meet -T 300 -e "$over_ssh"; }

cross_all() {
  write_scripts
  for interface in session served plain; do
    cross 1 "$interface"
    expect 0 '^the end$' cat failed
  done
  cross 1 pester
  expect 0 'Tests Passed: 0, .*Failed: 1,' cat failed
  cross 2 rehearsed
  command -v ansible >/dev/null || { echo 'not tested: Ansible, which is not installed' && return; }
  cross 1 play
  expect 0 'node1 \| SUCCESS' cat failed
}

all_rows "$root" >all
if [ "${5-}" = alone ]; then
  while read -r row; do
    printf '%s\n' "$row" >rows
    cross_all </dev/null
  done <all
  [ "$bad" = 0 ]
  exit
fi
cp all rows
cross_all </dev/null
expect 0 'not modelled' only_listing plain </dev/null

# --- more gaps than the list shows; their names have characters that a shell or a pattern reads ---
: >rows
printf '%s\n' 'Import-Module Wsfcsim' '1..30 | ForEach-Object { try { & "Get-It$_$([char]39)s;[a]*" } catch { } }' >t.ps1
cross 1 session </dev/null
expect 0 'and 10 more' cat failed

# --- other failures, and what is only listed ---
ps() { wsfcsim powershell "$1" -- -NoProfile -NonInteractive -Command "$2" </dev/null; }
printf '%s\n' 'include lab.scn' 'Set-ClusterOwnerNode -Group SQL02 -Owners NODE1' >refused.scn
expect 1 'the set-up has failed' ps refused.scn 1
expect 1 'these errors were displayed' ps lab.scn 'Invoke-Wsfcsim check role SQL01 OwnerNode NODE2; 1'
expect 0 'no result here depends on it' ps lab.scn 'Set-VMProcessor SQL01 -RelativeWeight 200'
gap='$null = (Get-VM SQL01).SizeOfSystemFiles'
expect 1 'the script itself has failed' ps lab.scn '$env:WSFCSIM_ALLOW_GAP = "Get-Tpm"; Get-Tpm'
allow='$env:WSFCSIM_ALLOW_GAP = "*Size*"'
expect 0 'allowed' ps lab.scn "$allow; $gap"
expect 1 'the run fails' ps lab.scn "$allow; $gap; \$env:WSFCSIM_ALLOW_GAP = ''; $gap"
{ cat lab.scn && printf '%s\n' 'task "Move SQL01."' 'check role SQL01 OwnerNode NODE2'; } >task.scn
expect 0 'SizeOfSystemFiles' ps lab.scn "\$null = Start-SimulatedLab ./task.scn; $gap"
expect 1 'the run fails' ps lab.scn "\$null = Start-SimulatedLab ./task.scn; \$null = Start-SimulatedCluster lab.scn; $gap"
expect 1 'the run fails' sh -c 'echo "$1" | wsfcsim powershell lab.scn' sh "$gap"

# --- a session at a prompt; the command of -NoExit stands for what a person types ---
printf '%s\n' 'Import-Module Hyper-V' "$gap" >typed.ps1
at_terminal() { python3 "$root/tests/gaps/at_terminal.py" "$@"; }
expect 0 'SizeOfSystemFiles' at_terminal wsfcsim powershell lab.scn -- -NoProfile -NoExit -File typed.ps1
expect 0 'SizeOfSystemFiles' at_terminal wsfcsim serve lab.scn -- wsfcsim powershell -- -NoProfile -NoExit -File typed.ps1
export WSFCSIM_UNCONFINED=1 WSFCSIM_SCENARIO=lab.scn PSModulePath="$root/clients/powershell"
expect 0 'SizeOfSystemFiles' at_terminal pwsh -NoProfile -NoExit -File typed.ps1
expect 1 'the run fails' at_terminal pwsh -NoProfile -File typed.ps1
expect 1 'strict mode fails' at_terminal wsfcsim powershell --strict -- -NoProfile -NoExit -File typed.ps1
[ "$bad" = 0 ]
