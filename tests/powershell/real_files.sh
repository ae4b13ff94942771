#!/bin/sh
# What a script means for a host deletes no real file, and stops no real process. The scripts do delete, so they run
# only in the test's own sandbox: without privileges, and with nothing writable but an empty /tmp.  In there they run
# with WSFCSIM_UNCONFINED=1, because the sandbox of wsfcsim would save the files that the guard lets through.
# Usage: real_files.sh BUILD ROOT POWERSHELL.  Exits with 77 and the reason if there is no PowerShell or sandbox.
# shellcheck disable=SC2016,SC2317 # the variables are PowerShell's; functions are called through expect
set -u
build=$1 root=$2 tools=$3 work=$3/real_files
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
pester=$(sh "$root/tools/build/pester" "$tools") || { echo "$pester"; exit 77; }
export PATH="$build:${pwsh%/*}:$PATH" XDG_CACHE_HOME="$tools/cache" WSFCSIM_LIBRARY="$build/libclusapi.so.0" NO_COLOR=1
export PSModulePath="$root/clients/powershell:$pester"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
export WSFCSIM_UNCONFINED=1

# The checkout may itself be below /tmp.
in_sandbox() {
  bwrap --unshare-all --unshare-user --uid 65534 --gid 65534 --cap-drop ALL --die-with-parent --ro-bind / / --proc /proc --dev /dev \
    --tmpfs /tmp --ro-bind "$root" "$root" --ro-bind "$build" "$build" --ro-bind "$tools" "$tools" --ro-bind "${pwsh%/*}" "${pwsh%/*}" \
    --dir /tmp/decoy-home --dir /tmp/decoy-start --chdir /tmp/decoy-start --setenv HOME /tmp/decoy-home --setenv TMPDIR /tmp \
    --setenv WSFCSIM_STATE /tmp/state --setenv WSFCSIM_TEST_SANDBOX 1 "$@" </dev/null
}
bubblewrap_works || { sandbox_problem wsfcsim; exit 77; }
expect 0 '' pwsh -NoProfile -Command 'Import-Module Wsfcsim' # it compiles the modules, which the sandbox could not keep

cases=$root/tests/powershell/Test-RealFiles.ps1
right='^all [0-9]{2,} cases are right, and the decoys of [0-9]{3,} folders'
judged() { in_sandbox sh "$root/tests/powershell/look_at_decoys.sh" "$@"; }
met='deleting in*;path *;VMHost.NumaStatus;VirtualMachine.HardDrives;Win32_Share;*-Process;stopping a process of a host'
expect 0 "$right" judged wsfcsim powershell --allow-gap "$met" -- -NoProfile -File "$cases"
expect 0 "$right" judged env WSFCSIM_ALLOW_GAP="$met" pwsh -NoProfile -Command "Import-Module Hyper-V; & '$cases'"

# The guard also holds in the sandbox of wsfcsim.  This script can delete only its own decoy.
if ! sandbox_problem wsfcsim; then
  decoy=$(mktemp decoy-XXXXXXXX)
  expect 1 '^kept: True$' env -u WSFCSIM_UNCONFINED wsfcsim powershell -- -NoProfile -Command \
    "Set-Location C:\\App; Remove-Item $decoy; 'kept: ' + (Test-Path '$PWD/$decoy')"
fi

# A rehearsal, the way out, and the patterns that are none.
harm='$null = New-Item /tmp/decoy-start/a -Force; Set-Location C:\App; Remove-Item *; "kept: $(Test-Path a)" >/tmp/result'
result() { in_sandbox sh -c '"$@" -NoProfile -Command "$0"; cat /tmp/result' "$harm" "$@"; }
gap='deleting in the real current folder'
expect 0 '^kept: True$' result wsfcsim rehearse -- pwsh
expect 0 "^  feature $gap, at line 1$" result wsfcsim powershell --
advised=$(sed -n "s/^  --allow-gap '\(.*$gap.*\)'\$/\1/p" out)
for pattern in '*' 'feature *' 'deleting in*' "$advised"; do
  expect 0 '^kept: True$' result wsfcsim powershell --allow-gap "$pattern" --
done
expect 0 '^kept: False$' result wsfcsim powershell --allow-gap other --allow-gap "$gap" --
expect 0 '^kept: False$' result env WSFCSIM_ALLOW_GAP="feature $gap" wsfcsim powershell --

expect 0 '^failed: 0, passed: 2$' in_sandbox wsfcsim powershell -- -NoProfile -Command '
  Import-Module Pester -MaximumVersion 5.99
  $result = Invoke-Pester -PassThru -Output Detailed -Container (New-PesterContainer -ScriptBlock {
    Describe "after a failed change of folder" {
      It "deletes in TestDrive" {
        Push-Location $TestDrive; $null = New-Item a; Set-Location C:\App -ErrorAction Ignore
        Get-ChildItem | Remove-Item; "a" | Should -Not -Exist; Pop-Location
      }
      It "calls a mock" {
        $null = New-Item a; Set-Location C:\App -ErrorAction Ignore
        Mock Remove-Item { }; Remove-Item *; Should -Invoke Remove-Item -Times 1 -ParameterFilter { $Path -eq "*" }
      }
    }
  })
  "failed: $($result.FailedCount + $result.FailedBlocksCount), passed: $($result.PassedCount)"'
[ "$bad" = 0 ]
