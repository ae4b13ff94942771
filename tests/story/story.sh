#!/bin/sh
# WSFCSIM_EXPLAIN, and --explain of the shell and the server.
# Usage: story.sh WSFCSIM STORY_PROGRAM [long]
set -u
wsfcsim=$1 program=$2 bad=0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work" || exit 1
export WSFCSIM_CLOCK=virtual

fail() {
  printf '%s: %s\n' "$command" "$1"
  cat story
  bad=1
}

# tell COMMAND...: keeps the story of a command.  Its standard output goes to the file "output".
tell() {
  command=$*
  "$@" >output 2>story
  status=$?
}

# has TEXT...: the story has these texts in this order, however its lines are wrapped.
has() {
  rest=$(tr -s ' \n' '  ' <story)
  for text; do
    case $rest in
    *"$text"*) rest=${rest#*"$text"} ;;
    *) fail "expected \"$text\"" && return ;;
    esac
  done
}

times_told() {
  [ "$(grep -cF -- "$2" story)" = "$1" ] || fail "expected $1 lines with \"$2\""
}

at_most_lines() {
  [ "$(wc -l <story)" -le "$1" ] || fail "expected at most $1 lines"
}

# mistake NAME TEXT...: the story fits a screen, and changes neither the output nor the database.
mistake() {
  name=$1
  shift
  rm -f ./*.db*
  WSFCSIM_DB=silent.db "$program" "$name" >expected 2>/dev/null
  tell env WSFCSIM_EXPLAIN=1 WSFCSIM_DB=told.db "$program" "$name"
  has "$@"
  at_most_lines 24
  cmp -s output expected || fail 'the story has changed the output'
  [ "$(digest_of silent.db)" = "$(digest_of told.db)" ] || fail 'the story has changed the digest'
}

digest_of() {
  "$wsfcsim" serve --db "$1" --clock paused --journal "$1.journal" -- true
  grep -o '"digest":"[^"]*"' "$1.journal" || echo "none in $1"
}

if [ "${3-}" = long ]; then
  tell env WSFCSIM_EXPLAIN=1 "$program" poll 250000
  [ "$status" = 0 ] || fail 'memory grows with the polls'
  at_most_lines 40
  {
    for host in 1 2 3 4; do echo "host H$host memory=1024GiB"; done
    echo 'network LAN bandwidth=10Gbit'
    seq -f 'vm VM%03g on H1 memory=2GiB' 400
    echo 'New-Cluster -Name BIG -Node H1,H2,H3,H4'
    seq -f 'Add-ClusterVirtualMachineRole -VMName VM%03g' 400
  } >drain.scn
  tell env WSFCSIM_EXPLAIN=1 WSFCSIM_SCENARIO=drain.scn "$program" drain
  has 'PauseClusterNodeEx(H1, bDrainNode=1' 'more like: The live migration of'
  at_most_lines 200
  cat story
  exit $bad
fi

# --- a program ---

mistake narrow 'As 8-bit text it is "NODE2"' '= ERROR_INVALID_PARAMETER (87)' '4E 4F 44 45 32 00'
mistake characters '"NOD" (6 bytes, no terminator)) = ERROR_INVALID_PARAMETER'
mistake wchar '"N" (24 bytes)) = ERROR_CLUSTER_NODE_NOT_FOUND (5042)'
mistake owner 'CLUSCTL_RESOURCE_VM_START_MIGRATION, "NODE1") = ERROR_INVALID_PARAMETER' 'NODE1 owns SQL01'
mistake role 'OpenClusterResource(LAB, "SQL01") = NULL, ERROR_RESOURCE_NOT_FOUND' \
  "did you mean 'Virtual Machine SQL01'?" \
  'ClusterResourceControl(NULL,' '= ERROR_INVALID_HANDLE (6)' '! not within 1min'
mistake configuration 'CLUSCTL_RESOURCE_VM_CONFIG_UPDATE, "NODE2") = ERROR_SUCCESS'
mistake full '> fault memory NODE2' '= ERROR_SUCCESS' 'Setting up' '> await' 'NODE2 has 1 GiB free'
mistake back '"NODE2") = ERROR_SUCCESS' 'Finishing' '"NODE1") = ERROR_BUSY (170)' 'still migrating'
mistake apart 'OnlineClusterGroup(SQL01, NULL) = ERROR_NODE_CANT_HOST_RESOURCE' 'Why: Enforced anti-affinity'
mistake others '"a\x0A\x1B[2Jb") = NULL' 'As 8-bit text it is "SQL01"' 'OnlineClusterResource((group) SQL01)' \
  '= Unknown, ERROR_MORE_DATA' '4 bytes, no valid property list' 'BackupClusterDatabase(...)' 'not modelled' \
  'ClusterGetEnumCount(enumeration) = 2 ' 'CloseClusterGroup(SQL01) = TRUE' 'OfflineClusterGroup(closed or invalid handle)' \
  'LAB, CLUSTER_CHANGE_NODE_STATE) = handle' '= WAIT_TIMEOUT'

# With a real clock, a wait is tried many times.
tell env WSFCSIM_EXPLAIN=1 WSFCSIM_CLOCK=real "$program" others
times_told 1 'GetClusterNotify(port)'
times_told 0 'more call'

# A write that fails must not change errno.
"$program" back >expected
command='the story of "back" without a standard error'
WSFCSIM_EXPLAIN=1 "$program" back >output 2>&-
cmp -s output expected || fail 'the story has changed the output'

for off in '' 0; do
  tell env WSFCSIM_EXPLAIN="$off" "$program" back
  at_most_lines 0
done

tell env WSFCSIM_EXPLAIN=1 "$program" exit
has '"NODE2") = ERROR_SUCCESS' 'SQL01 from NODE1 to NODE2: Setting up'

tell env WSFCSIM_EXPLAIN=1 "$program" poll 2000
has '= Online, "NODE1"' 'Blackout' 'more calls that only read' 'more calls that failed' '= Online, "NODE2"'
at_most_lines 40

# An invalid line is taken back by a replay, which must not be told.
tell env WSFCSIM_EXPLAIN=1 "$program" lines 'Move-ClusterVirtualMachineRole SQL01 -Node NODE2' \
  'Move-ClusterVirtualMachineRole SQL01 -Node NODE1 | Select-Object Bogus' 'fault host NODE2 crash' \
  'check node NODE2 State Down'
times_told 1 'SQL01 on NODE1: Copying memory'
has 'Bogus' 'succeeded' 'has been undone' "! these objects have no property 'Bogus'" '> fault host NODE2 crash' \
  'SQL01 on NODE2: Host lost power' '> check node' '! check failed'

# --- the shell and the server ---

cat >three.scn <<'END'
host A memory=64GiB
host B memory=64GiB
host C memory=64GiB
network LAN bandwidth=10Gbit
vm web on A memory=4GiB
New-Cluster -Name LAB -Node A,B,C | Out-Null
Add-ClusterVirtualMachineRole -VMName web | Out-Null
END
printf '%s\n' 'fault host A crash' 'advance 5min' 'snapshot late' undo undo 'fault host B crash' 'advance 1min' \
  'restore late' 'Get-ClusterGroup' 'check group web OwnerNode A' >typed
crashes() {
  has '> fault host A crash' 'Node A was removed' 'Role web is failing over' '> fault host B crash' \
    'Node B was removed' '! check failed'
  times_told 1 'Node A was removed'
  times_told 0 'New-Cluster'
  times_told 0 'Get-ClusterGroup'
}
"$wsfcsim" shell three.scn --json <typed >expected
tell "$wsfcsim" shell three.scn --json --explain <typed
cmp -s output expected || fail 'the story has changed the output'
crashes
tell "$wsfcsim" shell three.scn --explain <typed
crashes

"$wsfcsim" serve three.scn --clock virtual --journal silent.journal -- "$wsfcsim" shell <typed >expected
tell "$wsfcsim" serve three.scn --clock virtual --journal told.journal --explain -- "$wsfcsim" shell <typed
crashes
has 'The story begins after undo' 'Node A: No power'
cmp -s output expected || fail 'the story has changed the output'
[ "$(grep -o '"digest":.*' silent.journal)" = "$(grep -o '"digest":.*' told.journal)" ] ||
  fail 'the story has changed the digests'

tell "$wsfcsim" serve --explain -- "$program" back
has 'ClusterResourceControl(Virtual Machine SQL01' 'Setting up' '> await' 'Blackout' 'ERROR_BUSY' 'Why:'
times_told 0 'OpenCluster'
tell "$wsfcsim" serve --explain -- "$program" others
times_told 1 'GetClusterNotify(port) = WAIT_TIMEOUT'
times_told 0 'ERROR_MORE_DATA'

tell env WSFCSIM_EXPLAIN=1 "$wsfcsim" serve -- "$program" back
has 'serve --explain'
at_most_lines 1
tell "$wsfcsim" serve -- "$wsfcsim" shell --explain </dev/null
has 'serve --explain'

# --- labs ---

# lab_has_story COUNT LINE: in a lab with this line, each front end tells a crash so many times.
lab_has_story() {
  printf '%s\n' "$2" 'fault host C crash' 'task "Stop web."' 'Stop-VM web' 'check vm web VmState 3' |
    cat three.scn - >lab.scn
  printf '%s\n' 'fault host A crash' 'advance 1s' >typed
  { echo 'lab lab.scn' && cat typed; } >typed_in_lab
  tell "$wsfcsim" shell --explain <typed_in_lab
  times_told "$1" 'Host lost power'
  times_told 0 'fault host C'
  tell "$wsfcsim" serve lab.scn --explain -- "$wsfcsim" shell <typed
  times_told "$1" 'Host lost power'
  times_told "$1" 'Node C: No power'
  tell env WSFCSIM_EXPLAIN=1 "$program" lines 'lab lab.scn' 'fault host A crash'
  times_told "$1" 'Host lost power'
  times_told "$1" 'Node C: No power'
}
export XDG_STATE_HOME="$work"
lab_has_story 1 ''
lab_has_story 0 'hide notes'
exit $bad
