#!/bin/sh
# A check may name a host that any line of its file declares, whichever subcommand reads the file.
# Usage: later_hosts.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

cat >cluster.scn <<'END'
host A memory=64GiB
host B memory=64GiB
host C memory=64GiB
network LAN bandwidth=10Gbit
vm web on A memory=8GiB
New-Cluster -Name LAB -Node A,B,C
Add-ClusterVirtualMachineRole web
END
check='check group web OwnerNode not SPARE'
spare='host SPARE memory=16GiB'

printf '%s\n' 'include cluster.scn' 'arm "three hosts"' 'arm "with a spare"' "$spare" 'Add-ClusterNode SPARE' \
  trial 'fault host A crash' 'advance 10min' "$check" >arms.scn
expect 0 '^three hosts: ' "$wsfcsim" whatif arms.scn --no-guesses
expect 0 '^with a spare: ' "$wsfcsim" whatif arms.scn --no-guesses
sed 's/not SPARE/not SPAER/' arms.scn >misspelt.scn
expect 2 "there is no host 'SPAER'" "$wsfcsim" whatif misspelt.scn

printf '%s\n' 'include cluster.scn' "$check" "$spare" >later.scn
expect 0 '^N\+1' "$wsfcsim" whatif later.scn --lose each --no-guesses
expect 0 'hosts are needed' "$wsfcsim" whatif later.scn --size
expect 0 ' 0 violations' "$wsfcsim" explore later.scn --depth 1

# The search for a verdict runs the lines after `question` again.
printf '%s\n' 'include cluster.scn' 'question lose' "$check" 'arm "A lost"' "$spare" \
  trial 'fault host A crash in 1min' 'horizon 2h' >question.scn
expect 0 'Survived' "$wsfcsim" whatif question.scn --no-guesses

[ "$bad" = 0 ]
