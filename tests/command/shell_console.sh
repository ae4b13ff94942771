#!/bin/sh
# PowerShell in the shell: from a pipe, in a lab, on a server and at a terminal.
# Usage: shell_console.sh WSFCSIM ROOT
# shellcheck disable=SC2016 # the variables are PowerShell's
set -u
wsfcsim=$1 root=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
live=$root/scenarios/start-here/live-migration.scn
export XDG_STATE_HOME="$work/state"
export LSAN_OPTIONS="suppressions=$root/tests/support/libedit_leaks.txt:print_suppressions=0"

# shell LINES [ARGUMENTS]
shell() {
  lines=$1
  shift
  printf '%s\n' "$lines" | "$wsfcsim" shell "$@"
}

owners='Get-ClusterGroup | ? { $_.Name -like "SQL*" } | % { "$($_.Name) on $($_.OwnerNode)" }'
expect 0 '^SQL01 on NODE2$' shell "$owners" "$live"

# --- a table has all columns that fit, and names the loss of the others ---
columns() { echo '$h = [ordered]@{}; 1..'"$1"' | % { $h["c$_"] = $_ }; [pscustomobject]$h | Format-Table *'" ${2-}"; }
expect 0 '^ 1  2  3 .* 14  15$' shell "$(columns 15)"
expect 0 '^WARNING: .* its last 8 of 40 columns' shell "$(columns 40)"
expect 0 '^c1 .* c40$' shell "$(columns 40 -Wrap)"
expect 0 '^WARNING: .* its last 2 of 130 columns' shell "$(columns 130 -Wrap)"
printf '%s\n' 'host A memory=8GiB' 'New-Cluster L -Node A | Out-Null' 'Get-ClusterNode | Format-Table * -Wrap' >wide.scn
expect 1 ' DynamicWeight .* StatusInformation' "$wsfcsim" run wide.scn
sed 's/ -Wrap//' wide.scn >cut.scn
expect 1 '^cut.scn:3: note: the table has no room for its last' "$wsfcsim" run cut.scn

# --- statements of several lines ---
expect 0 '^sum 6$' shell '$sum = 0
foreach ($n in 1..3) {
  if ($n -gt 3) {
    continue
  }

  $sum += $n
}
if ($sum -eq 0) { "none" }
else { "sum $sum" }'
expect 0 '^last$' shell 'if ($true) { "last" }'
expect 0 '^nodes: 2$' shell '$nodes = Get-ClusterNode |
  Sort-Object `
    Name
"nodes: $($nodes.Count)"' "$live"
expect 2 'line 3, column 3: .*unset' shell '"first"
foreach ($n in 1) {
  $unset
}
"never"'
expect 1 '' grep -q never out
expect 2 'line 2' shell 'foreach ($n in 1) {
  $n'
expect 1 '^goes on$' shell 'Get-ClusterNode NOWHERE
"goes on"' "$live"

# --- the transcript has single commands, and undo takes back a whole text ---
expect 0 '^up: a a$' shell 'Get-ClusterNode | % { $_.Description = "a" }
Get-ClusterNode | % { Suspend-ClusterNode $_.Name }
save loop.scn
undo
"up: $((Get-ClusterNode | ? State -eq Up).Description)"' "$live"
expect 0 '^2$' grep -c '^Suspend-ClusterNode .*NODE' loop.scn
expect 1 '' grep -F '$_' loop.scn
expect 0 '0 differences' "$wsfcsim" run loop.scn

# --- in a lab ---
expect 0 'checks are met' shell 'lab isolated-not-dead
Get-ClusterNode | ? { $_.State -ne "Up" } | % { Start-ClusterNode $_.Name }
await node NODE1 State Up within 1min
grade
submit work.txt trainee=Ann'
expect 0 'Ann' "$wsfcsim" lab grade work.txt
expect 2 'a submission cannot hold more commands' shell "lab isolated-not-dead
$(yes 'advance 1ms' | head -n 19980)"'
while ($true) { Start-Sleep 1 }'

# --- where the scenario language stays ---
expect 2 '"ok":false' shell '$a = 1' --json

# --- help ---
expect 0 'Get-Help' shell help
expect 0 'Reverses the last' shell 'help undo'
expect 0 'FileShareWitness .*FS01' shell 'help Set-ClusterQuorum -Examples'

# --- on a server ---
printf '%s\n' "$owners" >owners.txt
expect 0 '^SQL01 on NODE2$' "$wsfcsim" serve "$live" -- sh -c '"$0" shell <owners.txt' "$wsfcsim"

# --- at a terminal (util-linux has `script`, which gives one) ---
# keys KEYS TEXT: types the keys, and waits until the terminal shows the text.
keys() {
  printf '%b' "$1"
  tries=0
  until grep -q "$2" terminal || [ $((tries += 1)) -gt 1200 ]; do sleep 0.1; done
}

if command -v script >/dev/null 2>&1; then
  : >terminal
  {
    keys '' ' s> '
    keys 'foreach ($n in 1) {\r' '>> '
    keys '}; $turns = 0; while ($true) { if (++$turns -eq 100000) { Write-Host "turn $turns" } }\r' 'turn 100000'
    keys '\003' 'stopped; '
    keys '"kept $($turns -ge 100000)"\r' 'kept True'
    keys 'exit\r' .
  } | TERM=xterm script -qefc "exec '$wsfcsim' shell" /dev/null >terminal 2>&1
  expect 0 '>> ' cat terminal
  expect 0 'kept True' cat terminal
else
  echo 'no script(1): the terminal is not tried'
fi

[ "$bad" = 0 ]
