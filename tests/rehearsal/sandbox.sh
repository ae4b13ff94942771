#!/bin/sh
# With no option, a rehearsed command changes no file. All files are the test's own. tests/sandbox has the listeners.
# Usage: sandbox.sh BUILD ROOT POWERSHELL
# shellcheck disable=SC2016 # the rehearsed commands expand their variables
set -u
build=$1 root=$2 tools=$3
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
unset XDG_DATA_HOME XDG_CONFIG_HOME WSFCSIM_UNCONFINED
export WSFCSIM_LIBRARY="$build/libclusapi.so.0" XDG_CACHE_HOME="$tools/cache" HOME="$work/home" TMPDIR="$work/tmp" NO_COLOR=1
export PATH="$build:${pwsh%/*}:/usr/bin:/bin"
module=$HOME/.local/share/powershell/Modules/Mine
mkdir -p "$module" "$TMPDIR" "$work/current" "$work/my scripts" && cd "$work/current" || exit 2
skip() { echo "SKIPPED: $1"; exit $((bad == 0 ? 77 : 1)); }
# A command that touches no node is not judged, so the exit code is 2.
confined() { wsfcsim rehearse --only healthy -- "$@"; }

! problem=$(sandbox_problem wsfcsim) || skip "$problem"
expect 2 '^agent: none$' env SSH_AUTH_SOCK="$HOME/socket" wsfcsim rehearse --only healthy -- sh -c 'echo "agent: ${SSH_AUTH_SOCK-none}"'

# --- files ---
set -- "$PWD/old.log" "$HOME/old.log" "$work/my scripts/old.log" "$module/old.log"
touch -t 200101011200 "$@"
ln -s "$HOME" home
cat >"$work/my scripts/tidy.sh" <<'END'
rm -f old.log home/old.log "${0%/*}/old.log" ~/old.log ~/.local/share/powershell/Modules/Mine/old.log
[ -e old.log ] || [ -e "${0%/*}/old.log" ] || echo tidied
END
expect 2 '^tidied$' confined sh "$work/my scripts/tidy.sh"
expect 2 '^2001$' confined date -r old.log +%Y
expect 2 '^locked$' confined sh -c 'mkdir -p a/b && ln -s ~ a/b/home && chmod 0 a/b a . && echo locked'
cd "$HOME" || exit 2
expect 2 '^removed$' confined sh -c 'rm old.log && echo removed'
cd "$work/current" || exit 2
expect 0 '' ls "$@"
expect 2 '' wsfcsim rehearse --unconfined -- sh "$work/my scripts/tidy.sh"
for file; do expect 1 '' test -e "$file"; done

# --- the command's process ---
expect 2 'code 7' confined sh -c 'exit 7'
expect 2 'asks a question' confined sh -c 'read -r answer'
expect 2 '^HV2' confined wsfcsim remote HV2 -- hostname

# --- every run starts with the same files, and has the user's modules ---
echo 'function Get-MyNode { "HV2" }' >"$module/Mine.psm1"
cat >"$work/my scripts/once.ps1" <<'END'
$ErrorActionPreference = 'Stop'
$null = New-Item done, "$PSScriptRoot/done", ~/done, "$env:TMPDIR/done" # fails if one exists
Restart-Computer -ComputerName (Get-MyNode) -Force
END
expect 1 '^5 findings in 5 runs|^4 findings in 4 runs' wsfcsim rehearse --junit report.xml -- pwsh -File "$work/my scripts/once.ps1"
expect 0 '<failure' cat report.xml

# --- it shows the files above the current folder, works with a wrapper of pwsh, and adds the options that a script needs ---
mkdir -p "$work/project/scripts" "$work/project/lib" "$work/wrapper" "$work/hidden"
echo "exec '$pwsh' \"\$@\"" >"$work/hidden/start"
printf '#!/bin/sh\n. "%s"\n' "$work/hidden/start" >"$work/wrapper/pwsh" && chmod +x "$work/wrapper/pwsh"
echo HV2 >"$work/project/lib/nodes.txt"
cat >"$work/project/scripts/list.ps1" <<'END'
$ErrorActionPreference = 'Stop'
if ([Environment]::MachineName -in (Get-ClusterNode -Cluster PROD).Name) { throw 'Not on a node.' }
$name = Get-Content $PSScriptRoot/../lib/nodes.txt
if (Get-WURebootStatus $name -Silent) { $null = Suspend-ClusterNode $name -Cluster PROD -Drain -Wait }
END
cd "$work/project/scripts" || exit 2
expect 0 'need --restart-pending, so' env PATH="$work/wrapper:$PATH" wsfcsim rehearse --only healthy -- pwsh -File list.ps1
expect 2 '--management-computer -- pwsh' wsfcsim rehearse --unconfined -- pwsh -File list.ps1
expect 2 'crashed or was killed \(signal 9,' confined sh -c 'kill -KILL $$'
# A signal that comes before the first run, while PowerShell is examined, leaves no folder either.
printf '#!/bin/sh\nkill $PPID\nexit 1\n' >"$work/wrapper/pwsh"
expect 130 'interrupted' env PATH="$work/wrapper:$PATH" wsfcsim rehearse -- pwsh -File list.ps1
expect 0 '^$' echo "$(find "$TMPDIR" -name 'wsfcsim-*')"
[ "$bad" = 0 ]
