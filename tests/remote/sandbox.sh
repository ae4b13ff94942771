#!/bin/sh
# `wsfcsim remote` with a real PowerShell: files, disks, time and restarts across commands, and the sandbox.
# Each start of PowerShell costs a second, so one script has many checks.  Usage: sandbox.sh BUILD ROOT POWERSHELL WORK
# shellcheck disable=SC2016 # the lines are for PowerShell
set -u
allowed_gaps='HKLM:\Software\Other;waiting for the restart of the own computer'
# shellcheck source=tests/remote/real_hosts.sh
. "$2/tests/remote/real_hosts.sh"
on() { wsfcsim remote "$1" --status-file status -- "$2"; }

# checks NAME COMMAND...: the command runs that script of host_checks.ps1, which it reads from its input.
checks() {
  { printf '$Part = "%s"\n' "$1" && cat "$root/tests/remote/host_checks.ps1"; } >checks.ps1
  shift
  expect 0 '^all passed$' "$@" -NoProfile -Command '& ([scriptblock]::Create([Console]::In.ReadToEnd()))' <checks.ps1
}

expect 7 '^NODE2$' on NODE2 'powershell -Command "Get-ClusterNode $env:COMPUTERNAME | % { $_.Name }; exit 7"'
tell 'disk 1 size=100GiB' 'Get-ClusterAvailableDisk | Add-ClusterDisk' 'advance 1min' \
  'Add-ClusterSharedVolume "Cluster Disk 1"' >/dev/null
checks first env WSFCSIM_NODE=NODE2 wsfcsim-pwsh
expect 194 '^hello a b$' on NODE2 'del /q c:\LAB\erased.* && powershell -File %TEMP%\UPLOADED.ps1 -Name "a b"'
expect 0 '^exit 3010$' tail -n 1 status
checks second wsfcsim-pwsh

expect 255 'connection to NODE2 was lost' wsfcsim remote NODE2 -- 'powershell "Restart-Computer -Force -Wait; Write-Output survived"'
cp out restarted
expect 1 '' grep survived restarted
expect 255 'does not answer' wsfcsim remote NODE2 -- hostname
tell 'advance 5min' >/dev/null
checks restarted env WSFCSIM_NODE=NODE2 wsfcsim-pwsh
expect 0 '' on NODE1 'C:\Windows\System32\shutdown.exe /r /t 600 /c "a b"'
expect 0 'HKLM:.Software.Other' tell 'show gaps'

tell reset
checks session wsfcsim powershell --
if problem=$(sandbox_problem wsfcsim); then
  [ "$bad" = 0 ] || exit 1
  skip "all but the sandbox passed; $problem"
fi

echo secret >secret
mkdir -p modules/Mine
echo 'function Get-Mine { "mine" }' >modules/Mine/Mine.psm1
printf '@{ Work = "%s"; Root = "%s"; Port = %s }\n' "$work" "$root" "${WSFCSIM_TCP##*:}" >modules/Mine/caller.psd1
checks confined env WSFCSIM_MODULE_PATH=modules wsfcsim-pwsh 7<secret
[ "$bad" = 0 ]
