#!/bin/sh
# --keep-powershell with a real PowerShell: the same results as without it, what a command leaves behind, and every
# end of the kept process.  Usage: kept.sh BUILD ROOT POWERSHELL WORK
# shellcheck disable=SC2016,SC2317 # the lines are for PowerShell, and expect calls the functions
set -u
allowed_gaps='HKLM:\Kept'
# shellcheck source=tests/remote/real_hosts.sh
. "$2/tests/remote/real_hosts.sh"
export WSFCSIM_KEEP_POWERSHELL=1 WSFCSIM_SSH_SHELL=powershell
on() { wsfcsim-ssh "${2:-NODE1}" "$1" | tr -d '\r'; }

# A mark in .NET's own data lasts as long as the process.
mark() { on '[AppDomain]::CurrentDomain.SetData("mark", "kept")'; }
is_marked='[AppDomain]::CurrentDomain.GetData("mark") ?? "new"'

# The processes of this test's sandboxes have the server's private folder in their environment.
folder=$(WSFCSIM_KEEP_POWERSHELL=0 on 'Split-Path (Split-Path $env:WSFCSIM_DRIVES)')
none_is_left() {
  for _ in $(seq 600); do
    grep -qs "WSFCSIM_DRIVES=$folder/" /proc/[0-9]*/environ || return 0
    sleep 0.05
  done
  return 1
}

# --- the same results ---
script='$input; "é"; @{ a = 1 } | ConvertTo-Json; Write-Host host; [Console]::OpenStandardOutput().WriteByte(10)
  Write-Error wrong; (Get-ClusterNode).Name; $null = Get-Item HKLM:\Kept -ErrorAction Ignore; exit 3010'
printf 'in\r\n\303\251\r\n{\r\n  "a": 1\r\n}\r\nhost\n\nWrite-Error: wrong\r\nNODE1\r\nNODE2\r\n194\n' >wanted
for keeps in 0 1 1; do
  { echo in | WSFCSIM_KEEP_POWERSHELL=$keeps wsfcsim-ssh NODE1 "$script" 2>&1; echo $?; } >got
  expect 0 '' cmp wanted got
done
expect 0 'HKLM:.Kept +3 ' tell 'show gaps'

# --- what stays, and what does not ---
mark
expect 0 '' on '$env:LEFT = 1; $global:left = 1; $env:USERNAME = "x"; [Environment]::CurrentDirectory = "/"; cd C:\Temp
  $null = [Diagnostics.Process]::Start("/bin/sh", "-c `"setsid sleep 6001 & sleep 6001`""); /bin/mkdir -p /tmp/left/$PID'
expect 0 '^kept Administrator Administrator Administrator$' \
  on "\"\$($is_marked)\$env:LEFT\$left \$env:USERNAME \$(Split-Path -Leaf \$PWD) \$((Get-Item ([Environment]::CurrentDirectory)).Name)\""
expect 1 '' sh -c 'grep -qsa "^sleep.6001" /proc/[0-9]*/cmdline || exit 1'
tell 'Suspend-ClusterNode NODE2' >/dev/null
expect 0 '^Paused$' on '"$((Get-ClusterNode NODE2).State)"'
expect 0 '^new$' on "$is_marked" NODE2
if is_confined; then
  expect 0 '^False False$' on "\"\$(Test-Path /tmp/left) \$([bool](Get-Item '$folder/kept-*'))\""
  if WSFCSIM_UNCONFINED=1 WSFCSIM_KEEP_POWERSHELL=0 WSFCSIM_SSH_SHELL=cmd wsfcsim-ssh NODE1 exit 2>/dev/null; then
    expect 0 '^new$' env WSFCSIM_UNCONFINED=1 sh -c 'wsfcsim-ssh NODE1 "$0" | tr -d "\r"' "$is_marked"
  fi
else
  rm -rf /tmp/left
fi

# start: a command that runs until it is ended.
start() {
  rm -f started
  wsfcsim-ssh NODE1 '"started"; [Threading.Thread]::Sleep(600000)' >started 2>/dev/null &
  command=$!
  for _ in $(seq 2400); do [ -s started ] && break; sleep 0.05; done
}

# --- its ends ---
start
expect 0 '^new$' on "$is_marked"
kill -9 "$command"
wait "$command" 2>/dev/null
expect 0 '^new$' on "$is_marked"
expect 5 '' wsfcsim-ssh NODE1 '[Environment]::Exit(5)'
start
tell 'fault host NODE1 crash' 'fault host NODE2 crash' >/dev/null
expect 255 '' wait "$command"
expect 0 '' none_is_left
tell reset
mark
tell reset
expect 0 '' none_is_left
[ "$bad" = 0 ]
