#!/bin/sh
# Words that people type: they are accepted, or the message gives the right ones.
# Usage: typed_words.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"

cat >cluster.scn <<'END'
host A memory=64GiB
host B memory=64GiB
network LAN bandwidth=10Gbit
vm web on A memory=4GiB
New-Cluster -Name LAB -Node A,B | Out-Null
Add-ClusterVirtualMachineRole -VMName web | Out-Null
END
run_lines() { { cat cluster.scn && printf '%s\n' "$@"; } >t.scn && "$wsfcsim" run t.scn; }
lacks() { ! grep -qE -e "$1" out || { bad=$((bad + 1)) && echo "FAILED: /$1/ in:" && cat out; }; }

# --- bandwidths ---
digest_of() { sed "$1" cluster.scn >t.scn && echo "$2" >>t.scn && "$wsfcsim" run t.scn | grep -o 'digest .*'; }
migrate='Move-ClusterVirtualMachineRole web -Node B | Out-Null'
for pair in 10Gbps=10Gbit 100Mbps=100Mbit 2.5Gbps=2500Mbit 50000kbps=50Mbit; do
  expect 0 "^$(digest_of "s/10Gbit/${pair#*=}/" "$migrate")\$" digest_of "s/10Gbit/${pair%=*}/" "$migrate"
done
expect 0 "^$(digest_of '3a\
migration limit=125000000B/s' "$migrate")\$" digest_of '3a\
migration limit=1Gbps' "$migrate"
expect 1 '100 Mbps' run_lines 'fault network LAN bandwidth=100Mbps' 'Get-NetAdapter -CimSession A | Format-List LinkSpeed'
expect 2 'expected a network speed .*Gbps' run_lines 'fault network LAN bandwidth=10GBps'
expect 0 '^25Gbps ' "$wsfcsim" whatif cluster.scn --patch --network 1Gbps,25Gbps --trials 2

# --- a word of another command; the suggested line must work ---
suggests() {
  expect 2 "; did you mean '$2'[?]\$" run_lines "$1"
  run_lines "$2" >out 2>&1
  [ $? != 2 ] || { bad=$((bad + 1)) && echo "FAILED: '$2' is refused" && cat out; }
}
suggests 'check vm web State Running' 'check vm web VmState Running'
suggests 'check vm web OwnerNode A' 'check vm web ComputerName A'
suggests 'fault node A crash' 'fault host A crash'
suggests 'fault Host "A" crash in 5s' 'fault host "A" crash in 5s'
suggests 'await vm web state Running within 1s' 'await vm web VmState Running within 1s'
suggests 'interrupt after 1s await host A State Up within 2s' 'interrupt after 1s await node A State Up within 2s'
suggests 'check host A State Up' 'check node A State Up'
suggests 'check node A Status Up' 'check node A State Up'
suggests 'check role web Owner not B' 'check role web OwnerNode not B'
suggests 'check never vm web State Off' 'check never vm web VmState Off'
suggests 'check never crashed host A' 'check never crashed node A'
suggests 'check for 1s host A State Up' 'check for 1s node A State Up'
suggests 'permit faults node A' 'permit faults host A'
for line in 'check vm web Colour red' 'check node host State Up' 'fault host node crash' 'check vm State VmState Off'; do
  expect 2 '' run_lines "$line"
  lacks 'did you mean'
done

# --- outputs that were never recorded ---
advice='--rewrite.*Out-Null'
expect 1 "$advice" run_lines Get-ClusterNode 'show time' 'control "Virtual Machine web" 0x01600004 text=B'
mv out kept
expect 0 '^1$' grep -c -e "$advice" kept
cp t.scn unrecorded.scn
expect 1 "$advice" "$wsfcsim" run unrecorded.scn --explain
expect 1 "$advice" "$wsfcsim" shell unrecorded.scn </dev/null
expect 0 '3 rewritten' "$wsfcsim" run unrecorded.scn --rewrite
lacks Out-Null
expect 0 '0 differences' run_lines 'Get-ClusterNode | Out-Null' 'show time | Out-Null' \
  'control "Virtual Machine web" 0x01600004 text=B | Out-Null'
for other in 'check node A State Down' 'Start-ClusterGroup missing' 'show time
----
noon'; do
  expect 1 '2 differences' run_lines Get-ClusterNode "$other"
  lacks "$advice"
  expect 1 'the output differs' "$wsfcsim" shell t.scn </dev/null
  lacks "$advice"
done

# --- control codes ---
expect 0 '^0x01600004 ' "$wsfcsim" code --object CLUS_OBJECT_RESOURCE --operation 4 --modify --user
expect 0 '^0x01600008 ' "$wsfcsim" code --object clus_object_resource --operation 0x8 --modify --user --access CLUS_ACCESS_ANY
expect 0 '^CLUSCTL_RESOURCE_PROVIDER_STATE_CHANGE$' "$wsfcsim" code --object CLUS_OBJECT_RESOURCE --operation 0x500052 \
  --modify --access CLUS_ACCESS_WRITE
expect 0 '^CLUSCTL_NODE_GET_NAME$' "$wsfcsim" code --object CLUS_OBJECT_NODE --operation 0x29
expect 2 'not both' "$wsfcsim" code --object RESOURCE --operation 4 --function 1
expect 2 'up to 0xFFFFFF' "$wsfcsim" code --object RESOURCE --operation 0x1000000
expect 2 '3 is used by no code' "$wsfcsim" code --object RESOURCE --operation 0x29 --access write
expect 2 'object 0' "$wsfcsim" code --operation 4
expect 0 '^0x01600004  CLUSCTL_RESOURCE_VM_START_MIGRATION$' "$wsfcsim" code vm_start_migration
expect 0 '^no number   CLUSCTL_RESOURCE_SET_SHARED_PR_KEY$' "$wsfcsim" code shared_pr
for command in code codes; do
  expect 0 '^0x01600008  CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION$' "$wsfcsim" $command migration
  lacks 'GET_NAME'
  expect 2 "'teleport'" "$wsfcsim" $command teleport
done
expect 0 '^CLUSCTL_NODE_GET_NAME,' "$wsfcsim" codes get_name --object CLUS_OBJECT_NODE --csv
lacks 'GROUP|GET_ID'
expect 2 'neither' "$wsfcsim" code ''
expect 2 'at most one' "$wsfcsim" codes vm migration
for text in 5023 0x139F 0x8007139F error_invalid_state; do
  expect 0 'status ERROR_INVALID_STATE \(5023\)' "$wsfcsim" code $text
done
expect 0 'status RPC_S_SERVER_UNAVAILABLE' "$wsfcsim" code 1722
expect 0 '' "$wsfcsim" code 0x01600004
lacks 'status'
expect 0 'VM_ACCEPT_MIGRATION +no page or header has it' "$wsfcsim" conformance
lacks 'fate|VM_HALT_MIGRATION +documented'

# --- the greeting of the shell (util-linux has `script`, which gives a terminal) ---
export LSAN_OPTIONS="suppressions=$root/tests/support/libedit_leaks.txt:print_suppressions=0"
greeting() { printf '%s\rexit\r' "$2" | XDG_STATE_HOME=$work WSFCSIM_STATE=$work TERM=xterm script -qec "'$wsfcsim' shell $1" /dev/null; }
if command -v script >/dev/null 2>&1; then
  expect 0 "no cluster yet.*'lab 1'" greeting '' 'lab 1'
  lacks 'wsfcsim: |unknown'
  expect 0 'Tab completes' greeting cluster.scn ''
  lacks 'no cluster yet'
else
  echo 'no script(1): the terminal is not tried'
fi

[ "$bad" = 0 ]
