#!/bin/sh
# wsfcsim serve and replay, with real clients.  Usage: serve.sh BUILD ROOT WORK
# shellcheck disable=SC2016 # the server's command expands the variables
set -u
build=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
PATH=$build:$build/tests:$PATH
server=
trap '[ -z "$server" ] || kill -9 "$server" 2>/dev/null' EXIT

# start ARGUMENTS...: a server in the background, whose variables are then in the file env.
start() {
  rm -f env
  wsfcsim serve --ready env "$@" &
  server=$!
  while [ ! -e env ] && kill -0 "$server" 2>/dev/null; do sleep 0.05; done
}

stop() {
  kill "-$1" "$server"
  wait "$server" 2>/dev/null
  stopped=$? server=
}

attached() {
  sh -c '. ./env; exec "$@"' sh "$@"
}

say() {
  printf '%s\n' "$@" | attached wsfcsim shell
}

# --- programs share a cluster ---
expect 0 '^SQL01 NODE2 +Online' wsfcsim serve -- sh -c 'move_vm SQL01 NODE2 && echo Get-ClusterGroup SQL01 | wsfcsim shell'
expect 0 '^waited$' wsfcsim serve --journal waits -- sh -c '
  echo await group SQL01 OwnerNode NODE2 within 10min | wsfcsim shell >awaited &
  until grep -q await waits; do sleep 0.05; done
  move_vm SQL01 NODE2 && wait $! && test ! -s awaited && echo waited'
expect 0 '^vm SQL01 on NODE2' wsfcsim serve -- sh -c 'move_vm SQL01 NODE2 && wsfcsim capture'
expect 0 'NODE1_cluster.log' wsfcsim serve -- sh -c 'mkdir logs && cd logs && echo Get-ClusterLog -Destination . | wsfcsim shell'
expect 0 '' test -s logs/NODE1_cluster.log -a ! -e NODE1_cluster.log

# --- the command and the options ---
expect 7 '' wsfcsim serve -- sh -c 'exit 7'
expect 127 'no-such-program cannot be started' wsfcsim serve -- no-such-program
expect 143 '' wsfcsim serve -- sh -c 'kill $PPID; exec sleep 600'
expect 2 'put -- before a command' wsfcsim serve sh true
expect 2 'expected slept, virtual' wsfcsim serve --clock fast
expect 2 'expected an IP address' wsfcsim serve --listen 127.0.0.1
printf '# a comment\nhost A memory=1GiB\nhots B\n' >wrong.scn
expect 2 'wrong.scn:3: unknown command' wsfcsim serve wrong.scn --db never.db -- true
expect 1 '' test -e never.db
expect 2 'cannot be written' wsfcsim serve --journal wrong.scn -- true
expect 2 'cannot be written' wsfcsim serve --ready wrong.scn -- true
expect 2 'already in use' wsfcsim serve --socket wrong.scn -- true
expect 0 'hots' cat wrong.scn
expect 1 'WSFCSIM_SERVER and WSFCSIM_DB are both set' wsfcsim serve -- env WSFCSIM_DB=x.db move_vm SQL01 NODE2
expect 1 'error 1722' env WSFCSIM_SERVER=./nobody move_vm SQL01 NODE2
expect 2 'requires WSFCSIM_SERVER' wsfcsim run --connect wrong.scn

# --- TCP ---
tcp='WSFCSIM_SERVER=$WSFCSIM_TCP; move_vm SQL01 NODE2'
expect 0 'SQL01 is on NODE2' wsfcsim serve --listen 127.0.0.1:0 -- sh -c "$tcp"
expect 1 'WSFCSIM_TOKEN is missing or wrong' wsfcsim serve --listen 127.0.0.1:0 -- sh -c "WSFCSIM_TOKEN=wrong; $tcp"

# --- HTTP ---
if command -v curl >/dev/null && wsfcsim serve --http 127.0.0.1:0 -- true; then
  post='curl -s --noproxy "*" -H "Content-Type: application/json" -d "{\"line\":\"Get-ClusterNode\"}" $WSFCSIM_URL/api/command'
  expect 0 '"values":\[\{"Name":"NODE1"[^]]*\},\{"Name":"NODE2"' wsfcsim serve --http 127.0.0.1:0 -- sh -c "$post"' -f --oauth2-bearer $WSFCSIM_TOKEN'
  expect 0 '^401$' wsfcsim serve --http 127.0.0.1:0 -- sh -c "$post -w '%{http_code}'"
fi

# --- the journal ---
for run in 1 2; do
  wsfcsim serve --clock virtual --journal j -- sh -c 'move_vm SQL01 NODE2; echo show digest | wsfcsim shell' | tail -n 1 >"digest$run"
done
expect 0 '' cmp digest1 digest2
expect 0 '"dwControlCode":"CLUSCTL_RESOURCE_VM_START_MIGRATION"' cat j
replays=true
wsfcsim replay j 2>&1 | grep -q 'this build cannot' && replays=false
if $replays; then
  expect 0 "^$(cat digest1)\$" wsfcsim replay j
  sed '$s/"time_us":/&1/' j >later
  expect 1 'the server ended with the digest' wsfcsim replay later
  sed 2d j >gap
  expect 2 'gap:2: an entry is missing' wsfcsim replay gap
  { sed '$d' j; printf '{"entry":2,"ki'; } >half
  expect 0 'did not end the journal' wsfcsim replay half
  expect 2 'wrong.scn:1: expected a journal' wsfcsim replay wrong.scn
fi

# --- the library's own tests, through a server ---
for program in wrong_calls documented_refusals property_tables database_values notify_event batch_notifications eight_threads failed_calls attached_fork; do
  expect 0 '' wsfcsim serve --journal calls -- "$program"
  if $replays; then expect 0 '' wsfcsim replay calls; fi
done
expect 0 "WsfcsimFailCalls.. has staged nothing: 'Open\*' is neither" failed_calls

# --- scenarios give the same results ---
for scenario in start-here/live-migration cmdlets/get-cluster-log; do
  wsfcsim run "$root/scenarios/$scenario.scn" --seed 5 >alone
  expect 0 '' sh -c 'wsfcsim serve --clock virtual -- wsfcsim run --connect "$1" --seed 5 | cmp - alone' sh "$root/scenarios/$scenario.scn"
done
expect 0 ' 0 differences, [0-9]' wsfcsim serve --clock virtual -- wsfcsim run --connect "$root/scenarios/start-here" "$root/scenarios/labs"

# --- a signal leaves the database whole; after kill -9 the server goes on from it ---
start --db lab.db --socket ./s --clock real
expect 0 '^-rw-------' ls -l env
expect 0 '^srw-------' ls -l s
expect 2 'already in use' wsfcsim serve --socket ./s -- true
expect 0 '' say 'Add-ClusterGroup First'
stop TERM
expect 0 '' test "$stopped" = 0 -a ! -e s -a ! -e env
expect 0 '^First$' sqlite3 lab.db 'select name from v_group'
cp lab.db before.db
start --db lab.db --socket ./s --clock real --journal killed
expect 0 '' say 'timing setup=1h'
mkfifo restarted
attached survivor <restarted >survived 2>&1 &
client=$!
exec 3<>restarted
until grep -q . survived; do sleep 0.05; done
stop KILL
start --db lab.db --socket ./s --clock virtual
echo >&3
wait "$client"
expect 0 '^the wait gave 1722, the old handle 1722, and SQL01 is on NODE2$' cat survived
stop INT
if $replays; then
  expect 2 'name a copy of it' wsfcsim replay killed
  expect 2 'not in the state' wsfcsim replay killed --db lab.db
  expect 0 '^[0-9a-f]{16}$' wsfcsim replay killed --db before.db
fi

# --- labs ---
export WSFCSIM_STATE="$work/state"
cat >pause.scn <<'END'
host A memory=8GiB
host B memory=8GiB
network N bandwidth=10Gbit
New-Cluster -Name C -Node A,B
vm SQL01 on A memory=1GiB
Add-ClusterVirtualMachineRole -VMName SQL01
task "Move SQL01 to B, and pause A."
hint "Drain it."
Suspend-ClusterNode A -Drain -Wait
check group SQL01 OwnerNode B
check node A State Paused
END
start pause.scn --journal lab.journal
expect 0 '^Drain it' say hint
expect 2 '0 of 2 checks are met' say grade
expect 0 '' say 'Suspend-ClusterNode A' 'save paused.scn'
expect 0 ' 0 differences' wsfcsim run paused.scn
expect 0 '' attached move_vm SQL01 B
expect 2 'which a scenario cannot contain' say 'save moved.scn'
expect 0 'with 2 of 2 checks met' say 'submit work.txt trainee=Ada'
expect 0 '^Ada .* solved' wsfcsim lab grade work.txt --labs pause.scn
stop TERM
! $replays || expect 0 'lab solved' wsfcsim replay lab.journal
printf '%s\n' 'lab the-wrong-vote' '(Get-ClusterNode NODE2).NodeWeight = 1' 'fault host NODE1 crash' 'advance 30s' \
  'submit counting.txt trainee=Ada' >counting
expect 0 'with 6 of 7 checks met' wsfcsim serve -- sh -c 'wsfcsim shell <counting'
expect 0 '^Ada .* solved +3 of 3' wsfcsim lab grade counting.txt
first=$(head -n 1 "$root/scenarios/labs/course.txt") second=$(sed -n 2p "$root/scenarios/labs/course.txt")
expect 0 "as $second-Ada.txt" wsfcsim serve -- sh -c "echo next | wsfcsim lab start $first && echo submit trainee=Ada | wsfcsim shell"
sed 's/^host B/hots B/' pause.scn >broken.scn
expect 2 'broken.scn:2: ' wsfcsim serve -- wsfcsim lab start broken.scn

# --- a database that cannot be written stops the server; what was answered is in it ---
i=0
while [ $((i += 1)) -le 500 ]; do echo "Add-ClusterGroup G$i"; done >groups
cp before.db full.db
expect 2 'the server stops' sh -c 'ulimit -f $(($(wc -c <full.db) / 512 + 100)); wsfcsim serve --db full.db -- wsfcsim shell <groups'
expect 0 "^$(grep -c '^G[0-9]' out)\$" sqlite3 full.db "select count(*) from v_group where name glob 'G[0-9]*'"

[ "$bad" = 0 ]
