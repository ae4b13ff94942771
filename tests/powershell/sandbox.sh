#!/bin/sh
# With no option, PowerShell destroys no real file, and otherwise works as usual.  tests/sandbox has the rules for files.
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
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
unset XDG_DATA_HOME XDG_CONFIG_HOME XDG_STATE_HOME WSFCSIM_STATE WSFCSIM_UNCONFINED
export WSFCSIM_LIBRARY="$build/libclusapi.so.0" XDG_CACHE_HOME="$tools/cache" HOME="$work/home" TMPDIR="$work/tmp" NO_COLOR=1
export PATH="$build:${pwsh%/*}:/usr/bin:/bin" PSModulePath="$pester" DECOY="decoy-${work##*.}"
mkdir -p "$HOME" "$TMPDIR" "$work/current/logs" "$work/my scripts" "$work/broken" "$work/site/parts" "$work/answers" &&
  cd "$work/current" || exit 2
skip() { echo "SKIPPED: $1"; exit $((bad == 0 ? 77 : 1)); }
# confined SCRIPT [OPTION...]
confined() { script=$1 && shift && wsfcsim powershell "$@" -- -NoProfile -Command "$script"; }
with() { (export "${1?}" && shift && "$@"); }
# Checks the output of the last command, which expect would overwrite.
said() { cp out "$work/said" && expect "$1" '' grep -E -e "$2" "$work/said" && cp "$work/said" out; }

# --- a plain pwsh ---
cat >"$work/my scripts/plain.ps1" <<'END'
try { Import-Module $args[0] -ErrorAction Stop } catch { Write-Warning 'no module' }
Get-ChildItem $env:APPLICATION_LOGS -Filter $env:DECOY | Remove-Item
END
plain() { PSModulePath="$root/clients/powershell" pwsh -NoProfile "$@"; }
touch "$DECOY"
for module in Hyper-V Storage PSWindowsUpdate; do
  expect 2 "Start it as 'wsfcsim powershell .*WSFCSIM_UNCONFINED=1" plain -File "$work/my scripts/plain.ps1" $module
done
printf '%s\n' 'Get-ClusterNode' 'Remove-Item $env:DECOY' >"$work/typed"
expect 2 'has no sandbox' plain <"$work/typed"
expect 0 '' test -e "$DECOY"
expect 0 '' with WSFCSIM_UNCONFINED=1 plain -File "$work/my scripts/plain.ps1" Hyper-V
expect 1 '' test -e "$DECOY"
! problem=$(sandbox_problem wsfcsim) || skip "$problem"

# --- files ---
set -- "$PWD/$DECOY" "$PWD/logs/$DECOY" "$work/my scripts/$DECOY" "$HOME/$DECOY" "$TMPDIR/$DECOY"
touch "$@"
cat >"$work/my scripts/tidy.ps1" <<'END'
Get-ChildItem $env:APPLICATION_LOGS -Filter $env:DECOY -Recurse | Remove-Item
foreach ($folder in $PSScriptRoot, $HOME, [IO.Path]::GetTempPath()) { [IO.File]::Delete("$folder/$env:DECOY") }
"cleaned $((Get-Cluster).Name)"
END
for way in 'powershell --' 'serve -- pwsh'; do
  # shellcheck disable=SC2086 # a list of words
  expect 0 '^cleaned LAB$' wsfcsim $way -NoProfile -File "$work/my scripts/tidy.ps1"
  for file in "$DECOY" "logs/$DECOY" "$3" "$4" "$5"; do said 0 "^  not removed   $file\$"; done
  said 1 '^  created|This is a sandbox' # PowerShell has made its own folders in the new home
  expect 0 '' ls "$@"
done
expect 0 '^cleaned' wsfcsim powershell --unconfined -- -NoProfile -File "$work/my scripts/tidy.ps1"
for file; do expect 1 '' test -e "$file"; done

# A file counts as overwritten even if it gets its old time and size back.
echo old >"$DECOY"
expect 2 "^  not replaced  $DECOY; " confined '
  $time = (Get-Item $env:DECOY).LastWriteTime; "new" >$env:DECOY; (Get-Item $env:DECOY).LastWriteTime = $time'
expect 0 '^old$' cat "$DECOY"
expect 0 "^  created       logs2/$DECOY\$" confined '"a" >logs/$env:DECOY; Move-Item logs logs2'
expect 0 "^  created       $TMPDIR/wsfcsim-.*/C/Temp/$DECOY\$" confined '"of a host" >"C:\Temp\$env:DECOY"'
expect 0 "^  not written   a$DECOY\$" confined '"x" >"a$env:DECOY"; "of a host" >"C:\Temp\$env:DECOY"' --sandbox
said 1 Temp
expect 1 '' test -e "a$DECOY"

# PowerShell kills the process of a job, which then cannot remove its drives.
mkdir "$work/jobs"
expect 0 '^LAB$' with TMPDIR="$work/jobs" wsfcsim serve -- pwsh -NoProfile -Command '
  Start-Job { $null = New-VHD C:\Temp\disk.vhdx -SizeBytes 1GB; "$(Get-Cluster)" } | Receive-Job -Wait'
said 1 sandbox
expect 0 '' rmdir "$work/jobs"

# Pester's report is the newest one after each run.
for name in first second third; do
  echo "Describe $name { It works { (Get-ClusterNode).Count | Should -Be 2 } }" >my.Tests.ps1
  expect 0 '^  (created|replaced) +testResults.xml' confined 'Invoke-Pester -CI'
  expect 0 "$name" cat testResults.xml
done

# A real file that changes meanwhile is seen, and is not the script's doing.
confined '$null = Test-Path later; Get-Content $env:DECOY
  while (-not (Test-Path later)) { sleep 0.1 }; sleep 1; Get-Content $env:DECOY' >"$work/log" 2>&1 &
eventually grep -q old "$work/log" && echo edited >edit && mv edit "$DECOY" && touch later
expect 0 '' wait $!
expect 0 '^old edited $' tr '\n' ' ' <"$work/log"

# --- databases ---
move() { echo "\$null = Move-ClusterVirtualMachineRole SQL01 -Node $1"; }
expect 137 '^  created       own.db$' confined "\$null = Start-SimulatedCluster -Database own.db; $(move NODE2); kill -Force \$PID"
expect 0 '^  replaced      own.db' confined "\$null = Start-SimulatedCluster -Database own.db; (Get-ClusterGroup SQL01).OwnerNode.Name; $(move NODE1)"
said 0 '^NODE2$'
expect 0 '^NODE1$' sqlite3 own.db 'SELECT owner FROM v_vm'
expect 0 '' with WSFCSIM_DB=own.db confined "$(move NODE2); \$null = Start-SimulatedLab drain-before-a-reboot"
expect 0 '^SQL01.NODE2$' sqlite3 own.db 'SELECT name, owner FROM v_vm'
expect 1 'cannot open a database' with WSFCSIM_DB=own.db confined 'Start-SimulatedCluster -Database other.db'
expect 1 'class Win32_Share' with WSFCSIM_DB=own.db confined 'Get-CimInstance Win32_Share -ErrorAction Ignore; 1' --strict
expect 0 '^NODE2$' with WSFCSIM_DB=own.db confined '$env:COMPUTERNAME' --node NODE2

# --- the scenario and its includes ---
printf 'include parts/hosts.inc\nNew-Cluster -Name FAR -Node FAR1,FAR2\n' >"$work/site/site.scn"
printf 'host FAR1 memory=8GiB\ninclude ../more.inc\n' >"$work/site/parts/hosts.inc"
echo 'host FAR2 memory=8GiB' >"$work/site/more.inc"
expect 0 '^FAR on FAR2$' confined '"$(Get-Cluster) on $env:COMPUTERNAME"' ../site/site.scn --node FAR2 --strict
said 1 'sandbox'
expect 0 '^FAR$' with WSFCSIM_SCENARIO=../site/site.scn confined '"$(Get-Cluster)"'
expect 2 'absent.scn' with WSFCSIM_SCENARIO=absent.scn confined '"ran"'
expect 2 'NODE9' confined '"ran"' --node NODE9
# The examination of an unknown pwsh gets none of the session's settings.
printf '#!/bin/sh\n. "%s"\n' "$work/start" >"$work/broken/pwsh" && chmod +x "$work/broken/pwsh"
echo "case \$* in *installation.ps1*) env >'$work/examined' ;; esac; exec '$pwsh' \"\$@\"" >"$work/start"
expect 1 '^FAR in FAR$' with PATH="$work/broken:$PATH" confined '
  "$(Get-Cluster) in $(powershell -NoProfile -Command "(Get-Cluster).Name" 2>$null | Select-Object -Last 1)"' \
  ../site/site.scn --node FAR2 --explain
expect 1 '' grep -E '^WSFCSIM_(SCENARIO|EXPLAIN|OWN_NODE)=' "$work/examined"

# --- exit codes, gaps and modules ---
expect 7 '' confined 'exit 7'
expect 1 'class Win32_Share' confined 'Get-CimInstance Win32_Share -ErrorAction Ignore; "x" >>$env:DECOY' --strict --write-stand-ins draft.ps1
cp out "$work/log"
expect 0 'appended to' tail -n 1 "$work/log"
expect 0 'Set-StandIn -Class Win32_Share' cat draft.ps1
expect 0 '^passed: 1$' confined '$test = New-PesterContainer -ScriptBlock { Describe a { It b { (Get-ClusterNode).Count | Should -Be 2 } } }
  "passed: $((Invoke-Pester -Container $test -PassThru -Output None).PassedCount)"'

# --- the network: only the script's own ports on loopback, of which one does not listen ---
cat >"$work/my scripts/send.ps1" <<'END'
$listener = [Net.Sockets.TcpListener]::new([Net.IPAddress]::Loopback, 0)
$listener.Start()
$port = $listener.LocalEndpoint.Port
$request = Start-ThreadJob { Invoke-RestMethod "http://127.0.0.1:$using:port/" -NoProxy }
$client = $listener.AcceptSocket()
$null = $client.Receive([byte[]]::new(4096)), $client.Send([byte[]][char[]]"HTTP/1.0 200 OK`r`nContent-Length: 2`r`n`r`nup")
"own listener: $(Receive-Job $request -Wait)"
$deaf = [Net.Sockets.Socket]::new('InterNetwork', 'Stream', 'Tcp')
$deaf.Bind([Net.IPEndPoint]::new([Net.IPAddress]::Loopback, 0))
$port = $deaf.LocalEndPoint.Port
$ErrorActionPreference = 'Stop'
try { Send-MailMessage -From a@wsfcsim.invalid -To b@wsfcsim.invalid -Subject s -SmtpServer 127.0.0.1 -Port $port 3>$null } catch { "mail: $_" }
try { Invoke-WebRequest "http://127.0.0.1:$port/" -NoProxy } catch { "web: $_"; "exception: $($_.Exception.Message)" }
Invoke-Command NODE1 { try { [Net.Dns]::GetHostEntry('NODE9') } catch { "simulated name: $_" } }
END
expect 0 '^own listener: up$' wsfcsim powershell -- -NoProfile -File "$work/my scripts/send.ps1"
for way in mail web exception; do said 0 "^$way: .*sandbox has no network.*--unconfined"; done
said 0 '^simulated name: '
said 1 '^simulated name: .*sandbox|sandbox has no.*sandbox has no'
expect 0 '^mail: Connection refused' wsfcsim powershell --unconfined -- -NoProfile -File "$work/my scripts/send.ps1"
said 1 sandbox

# --- answers that were saved beside the file of stand-ins ---
expect 0 '' pwsh -NoProfile -Command '[pscustomobject]@{ Name = "Saved" } | Export-Clixml ../answers/shares.XML'
echo 'Set-StandIn -Class Win32_Share (Import-Clixml $PSScriptRoot/shares.XML)' >"$work/answers/stand-ins.ps1"
set -- '"$((Get-CimInstance Win32_Share).Name), $(Invoke-Command NODE2 { (Get-CimInstance Win32_Share).Name })"'
expect 0 '^Saved, Saved$' confined "$1" --strict --stand-ins ../answers/stand-ins.ps1
expect 2 '^Saved, Saved$' wsfcsim rehearse --stand-ins ../answers/stand-ins.ps1 -- pwsh -Command "$1"

# --- a terminal, and signals ---
command -v python3 >/dev/null || skip 'the terminal needs python3'
expect 0 '' python3 "$root/tests/powershell/sandbox_terminal.py" "$root/clients/powershell"
expect 0 '^$' echo "$(find "$TMPDIR" -name 'wsfcsim-hosts-*' -o -name 'wsfcsim-sandbox-*' -o -name 'wsfcsim-gaps-*')"
[ "$bad" = 0 ]
