#!/bin/sh
# With --sandbox, a PowerShell session changes no real file, and otherwise works as usual.
# The scripts delete and write only files whose random name this test has chosen, so a broken sandbox harms nothing else.
# Usage: sandbox.sh BUILD ROOT POWERSHELL
# shellcheck disable=SC2016,SC2317 # the variables are PowerShell's; functions are called through expect
set -u
build=$1 root=$2 tools=$3
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
pester=$(sh "$root/tools/build/pester" "$tools") || { echo "$pester"; exit 77; }
work=$(mktemp -d) && work=$(realpath "$work") || exit 2
trap 'rm -rf "$work"' EXIT
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
unset XDG_DATA_HOME XDG_CONFIG_HOME
export WSFCSIM_LIBRARY="$build/libclusapi.so.0" XDG_CACHE_HOME="$tools/cache" HOME="$work/home" TMPDIR="$work/tmp" NO_COLOR=1
export PATH="$build:${pwsh%/*}:/usr/bin:/bin" PSModulePath="$pester" DECOY="decoy-${work##*.}"
mkdir -p "$HOME" "$TMPDIR" "$work/current/logs" "$work/my scripts" "$work/broken" "$work/site/parts" "$work/answers" &&
  cd "$work/current" || exit 2
skip() { echo "SKIPPED: $1"; exit $((bad == 0 ? 77 : 1)); }
# confined SCRIPT [OPTION...]
confined() { script=$1 && shift && wsfcsim powershell --sandbox "$@" -- -NoProfile -Command "$script"; }
with() { (export "${1?}" && shift && "$@"); }
# Checks the output of the last command, which expect would overwrite.
said() { cp out "$work/said" && expect "$1" '' grep -E -e "$2" "$work/said" && cp "$work/said" out; }

# --- it never runs unconfined ---
[ "$(uname)" = Linux ] || skip 'the sandbox needs Linux'
run='New-Item $env:DECOY'
expect 2 'powershell: --sandbox: WSFCSIM_DB is set' with WSFCSIM_DB=lab.db confined "$run"
expect 2 'powershell: --sandbox: WSFCSIM_SERVER is set' with WSFCSIM_SERVER="$work/socket" confined "$run"
expect 2 'no temporary file' with TMPDIR="$work/absent" confined "$run"
expect 2 'powershell: .*install the package bubblewrap' env PATH="$build:${pwsh%/*}" wsfcsim powershell --sandbox
ln -s /bin/false "$work/broken/bwrap"
expect 2 'powershell: .*cannot make a sandbox here' with WSFCSIM_UNCONFINED=1 with PATH="$work/broken:$PATH" confined "$run"
expect 1 '' test -e "$DECOY"
bwrap --unshare-all --unshare-user --ro-bind / / --proc /proc true || skip 'bubblewrap does not work here'
printf '#!/bin/sh\ncase "$*" in *--info-fd*) set -- --bind /absent /absent "$@" ;; esac\nexec %s "$@"\n' "$(command -v bwrap)" >"$work/bwrap"
chmod +x "$work/bwrap" && mv "$work/bwrap" "$work/broken"
expect 2 'bubblewrap has failed, so nothing was run' with PATH="$work/broken:$PATH" confined "$run"

# --- files ---
set -- "$PWD/$DECOY" "$PWD/logs/$DECOY" "$work/my scripts/$DECOY" "$HOME/$DECOY" "$TMPDIR/$DECOY"
touch "$@"
cat >"$work/my scripts/tidy.ps1" <<'END'
Get-ChildItem $env:APPLICATION_LOGS -Filter $env:DECOY -Recurse | Remove-Item
foreach ($folder in $PSScriptRoot, $HOME, [IO.Path]::GetTempPath()) { [IO.File]::Delete("$folder/$env:DECOY") }
'cleaned'
END
expect 0 '^cleaned$' with WSFCSIM_UNCONFINED=1 wsfcsim powershell --sandbox -- -NoProfile -File "$work/my scripts/tidy.ps1"
said 0 "removed 3 files in the sandbox \($1, $2 and $3\). Your own files are unchanged.$"
said 1 'wrote|This is a sandbox'
expect 0 '' ls "$@"
expect 0 '^cleaned$' wsfcsim powershell -- -NoProfile -File "$work/my scripts/tidy.ps1"
for file; do expect 1 '' test -e "$file"; done

# A file counts as written even if it gets its old time and size back.
echo old >"$DECOY"
expect 0 "wrote 1 file in the sandbox \($PWD/$DECOY\). That is thrown away.$" confined '
  $time = (Get-Item $env:DECOY).LastWriteTime; "new" >$env:DECOY; (Get-Item $env:DECOY).LastWriteTime = $time
  "hidden" >".$env:DECOY"; "of a host" >"C:\Temp\$env:DECOY"; "brief" >"$env:DECOY.lock"; Remove-Item "$env:DECOY.lock"'
expect 0 '^old$' cat "$DECOY"
expect 0 "wrote 5 files in the sandbox \(.*, .*, .* and 2 more\). They are thrown away.$" confined '
  "a", "b", "c", "~/", "/tmp/" | ForEach-Object { "x" >"$_$env:DECOY" }'
expect 1 '' test -e "a$DECOY" -o -e "$HOME/$DECOY" -o -e "/tmp/$DECOY"

# A real file that changes meanwhile is not the script's doing. The session reads our standard input.
mkfifo "$work/input"
confined '"ready"; [Console]::In.ReadLine()' <"$work/input" >"$work/log" 2>&1 &
exec 3>"$work/input"
eventually grep -q ready "$work/log" && mv "$DECOY" "$DECOY.new" && echo 'the answer' >&3
exec 3>&-
expect 0 '' wait $!
expect 0 '^ready the answer $' tr '\n' ' ' <"$work/log"

# --- the scenario and its includes, which are outside the copies ---
printf 'include parts/hosts.inc\nNew-Cluster -Name FAR -Node FAR1,FAR2\n' >"$work/site/site.scn"
printf 'host FAR1 memory=8GiB\ninclude ../more.inc\n' >"$work/site/parts/hosts.inc"
echo 'host FAR2 memory=8GiB' >"$work/site/more.inc"
expect 0 '^FAR on FAR2$' confined '"$(Get-Cluster) on $env:COMPUTERNAME"' ../site/site.scn --node FAR2 --strict
said 1 'sandbox'
expect 0 '^FAR$' with WSFCSIM_SCENARIO=../site/site.scn confined '"$(Get-Cluster)"'
expect 2 'absent.scn' with WSFCSIM_SCENARIO=absent.scn confined '"ran"'
expect 2 'NODE9' confined '"ran"' --node NODE9
# The examination of an unknown pwsh gets none of the session's settings.
printf '#!/bin/sh\n. "%s"\n' "$work/start" >"$work/broken/pwsh" && chmod +x "$work/broken/pwsh" && rm "$work/broken/bwrap"
echo "env >'$work/examined'; exec '$pwsh' \"\$@\"" >"$work/start"
expect 0 '^FAR in FAR$' with PATH="$work/broken:$PATH" confined '
  "$(Get-Cluster) in $(powershell -NoProfile -Command "(Get-Cluster).Name" 2>$null | Select-Object -Last 1)"' \
  ../site/site.scn --node FAR2 --explain
expect 1 '' grep -E '^WSFCSIM_(SCENARIO|EXPLAIN|OWN_NODE)=' "$work/examined"

# --- exit codes, gaps and modules ---
expect 7 '' confined 'exit 7'
expect 1 'class Win32_Share' confined 'Get-CimInstance Win32_Share -ErrorAction Ignore; "x" >$env:DECOY' --strict --write-stand-ins draft.ps1
cp out "$work/log"
expect 0 'That is thrown away' tail -n 1 "$work/log"
expect 0 'Set-StandIn -Class Win32_Share' cat draft.ps1
expect 0 '^passed: 1$' confined '$test = New-PesterContainer -ScriptBlock { Describe a { It b { (Get-ClusterNode).Count | Should -Be 2 } } }
  "passed: $((Invoke-Pester -Container $test -PassThru -Output None).PassedCount)"'

# --- answers that were saved beside the file of stand-ins, outside the copies ---
expect 0 '' pwsh -NoProfile -Command '[pscustomobject]@{ Name = "Saved" } | Export-Clixml ../answers/shares.XML'
echo 'Set-StandIn -Class Win32_Share (Import-Clixml $PSScriptRoot/shares.XML)' >"$work/answers/stand-ins.ps1"
set -- '"$((Get-CimInstance Win32_Share).Name), $(Invoke-Command NODE2 { (Get-CimInstance Win32_Share).Name })"'
expect 0 '^Saved, Saved$' confined "$1" --strict --stand-ins ../answers/stand-ins.ps1
expect 2 '^Saved, Saved$' wsfcsim rehearse --sandbox --stand-ins ../answers/stand-ins.ps1 -- pwsh -Command "$1"

# --- a terminal, and signals ---
command -v python3 >/dev/null || skip 'the terminal needs python3'
expect 0 '' python3 "$root/tests/powershell/sandbox_terminal.py"
expect 0 '^$' echo "$(find "$TMPDIR" -name 'wsfcsim-hosts-*' -o -name 'wsfcsim-gaps-*')"
[ "$bad" = 0 ]
