#!/bin/sh
# A rehearsal leaves only the command's own files in the temporary folder.  Usage: litter.sh BUILD ROOT POWERSHELL
set -u
root=$2
[ "$(uname)" = Linux ] || { echo 'only Linux removes these files' && exit 77; }
# shellcheck source=tests/rehearsal/workplace.sh
. "$root/tests/rehearsal/workplace.sh"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
mkdir tmp
export TMPDIR="$PWD/tmp"

# leaves PATTERN: the files, links and empty folders, sorted and in one line.
leaves() {
  expect 0 "^$1\$" echo "$(find tmp -mindepth 1 \( ! -type d -o -empty \) -printf '%P\n' | LC_ALL=C sort | paste -s -d ' ')"
  rm -rf tmp/*
}

# The script and one task are killed at the end, and another task by a restart. The script's files have names like ours.
cat >waits.ps1 <<'END'
'kept' | Set-Content C:\Temp\clock, \\HV2\C$\exit-code
$null = New-VHD C:\Temp\disk.vhdx -SizeBytes 1GB
$null = Test-Path \\nowhere\share\file
foreach ($name in 'HV2', 'HV3') { Invoke-WUJob $name -Script 'Get-Date; Start-Sleep 86400' -RunNow -Confirm:$false }
Restart-Computer HV3 -Force
Start-Sleep 86400
END
if ! sandbox_problem wsfcsim; then # it keeps no file at all
  expect 1 'HV3 was restarted' wsfcsim rehearse --only healthy -- pwsh -NoProfile -File waits.ps1
  leaves ''
fi
export WSFCSIM_UNCONFINED=1
expect 1 'HV3 was restarted' wsfcsim rehearse --only healthy -- pwsh -NoProfile -File waits.ps1
leaves 'wsfcsim-drives-....../host-HV2/C/exit-code wsfcsim-drives-....../local/C/Temp/clock'

# shellcheck disable=SC2016 # PowerShell's variable
expect 2 'exit code 137' wsfcsim rehearse --only healthy -- pwsh -NoProfile -Command '$null = Get-ClusterNode; Stop-Process $PID'
leaves ''

# An interruption ends a .NET program without the modules. The pipe and folder of an ended process are not the rehearsal's.
wsfcsim rehearse -- sh -c "'$pwsh' -NoProfile -Command 'New-Item ready; Start-Sleep 600'; true" >/dev/null 2>&1 &
rehearsal=$!
eventually test -e ready
mkfifo "tmp/clr-debug-pipe-$(sh -c 'echo $$')-1-in"
mkdir tmp/wsfcsim-others
kill "$rehearsal"
wait "$rehearsal"
expect 0 '' test $? = 130
leaves 'clr-debug-pipe-[0-9]+-1-in wsfcsim-others'
[ "$bad" = 0 ]
