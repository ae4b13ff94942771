#!/bin/sh
# Every front end names a failed line of its set-up, and a test fails for it (docs/gaps.md).
# Usage: set_up.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
export WSFCSIM_UNCONFINED=1 # a sandbox would first compile the PowerShell modules
cp "$root/tests/library/three.scn" .
PATH=$build:$build/tests:$PATH

write() { printf '%s\n' 'include three.scn' "$@" >t.scn; }
has() { cp out last && expect 0 "$1" cat last; }
lacks() { cp out last && expect 1 '' grep -E "$1" last && cp last out; }

# each_way CODE PATTERN: each way to give t.scn to a program.
each_way() {
  expect "$1" "$2" wsfcsim serve t.scn -- true
  expect "$1" "$2" wsfcsim serve -- set_up_program open t.scn
  expect "$1" "$2" wsfcsim serve -- set_up_program open t.scn
  expect "$1" "$2" set_up_program open t.scn
  expect "$1" "$2" set_up_program start "$(cat three.scn && sed 1d t.scn)"
  expect "$1" "$2" env WSFCSIM_ALLOW_GAP='*' WSFCSIM_SCENARIO=t.scn run_lines status 'clear gaps' 'show time' 'clear gaps'
  expect "$1" "$2" env WSFCSIM_SCENARIO=t.scn set_up_program call
}

for line in 'check role web OwnerNode B' 'await role web OwnerNode B within 1s' 'check ever role web State Failed' \
  'Suspend-ClusterNode B,Z' 'Stop-VM nothing | Out-Null' 'move nothing'; do
  write "$line"
  expect 1 '^wsfcsim: t.scn:2: ' env WSFCSIM_SCENARIO=t.scn set_up_program call
  expect 1 '"warnings":\["t.scn:2: ' set_up_program open t.scn
  expect 1 '^wsfcsim: serve: warning: ' wsfcsim serve t.scn -- true
  expect 0 '^wsfcsim: warning: t.scn:2: ' wsfcsim explore t.scn --depth 1
  expect 0 'warning: this line of the set-up has failed: t.scn:2' env WSFCSIM_STRICT=0 set_up_program open t.scn
  each_way 1 'the run fails, because this line of the set-up has failed'
  has 'has failed: t.scn:2$'

  # The message has the lines that expect the output.
  sed -n '/^----$/,$p' out >>t.scn
  expect 0 ', 0 differences' wsfcsim run t.scn
  each_way 0 ''
  lacks 'wsfcsim:'
  expect 0 '' wsfcsim explore t.scn --depth 1
  lacks warning
done

write 'check role web OwnerNode B' ---- 'check failed: OwnerNode of web is C'
each_way 1 '^check failed: OwnerNode of web is A$'
write 'Get-ClusterNode' 'move web node=B' 'check role web OwnerNode A'
each_way 0 ''
write "Stop-VM $(seq -s, 30)"
expect 1 'rewrite. then adds the rest' wsfcsim serve t.scn -- true

# --- questions, rehearsals and the lab page ---
write 'check role web OwnerNode B'
echo 'include t.scn' >outer.scn
for question in '--lose each' --patch --size; do
  # shellcheck disable=SC2086 # an option and its value
  wsfcsim whatif outer.scn $question >out 2>&1
  has '^warning: t.scn:2: check failed: OwnerNode of web is A$'
done
wsfcsim lab page t.scn --out page.html >out 2>&1 # it warns even in a build that lacks the page
has 't.scn:2: warning: this line does not hold'
expect 1 '^warning: t.scn:2: check failed' wsfcsim rehearse t.scn --only healthy -- run_lines status \
  'Move-ClusterVirtualMachineRole web -Node B'
expect 1 'set-up has failed: t.scn:2$' wsfcsim rehearse t.scn --only healthy --strict --junit report.xml -- run_lines status \
  'Move-ClusterVirtualMachineRole web -Node B'
expect 0 'failed set-up at t.scn:2' cat report.xml
write 'check role web OwnerNode B' ---- 'check failed: OwnerNode of web is A'
expect 0 '' wsfcsim whatif t.scn --lose each
lacks warning

# A check of the history runs, also among the settings of a study.
write 'Stop-VM web -TurnOff' 'Start-VM web' 'check never vm web VmState Off'
expect 0 'warning: t.scn:4: check failed' wsfcsim whatif t.scn --lose each
expect 1 '^warning: t.scn:4: check failed' wsfcsim rehearse t.scn --only healthy -- run_lines status \
  'Move-ClusterVirtualMachineRole web -Node B'
write 'horizon 1h' 'Stop-VM web -TurnOff' 'Start-VM web' 'check ever vm web VmState Off'
expect 0 '' wsfcsim whatif t.scn
lacks 'does not hold'
write 'horizon 1h' 'arm a' 'check never vm web VmState Off'
expect 2 't.scn:4: no history is kept here' wsfcsim whatif t.scn
[ "$bad" = 0 ]
