#!/bin/sh
# Staged failures in databases, and the SMB limit in verdicts.
# Usage: migration_faults.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
command -v sqlite3 >/dev/null || { echo "there is no sqlite3" && exit 77; }
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

cat >lab.scn <<'END'
level 2025
host A memory=256GiB
host B memory=256GiB
network One bandwidth=25Gbit
network Two bandwidth=25Gbit
vm SQL on A memory=64GiB used=64GiB load=idle
New-Cluster -Name LAB -Node A,B
Add-ClusterVirtualMachineRole -VMName SQL
Set-VMHost -ComputerName A,B -VirtualMachineMigrationPerformanceOption SMB
END
"$wsfcsim" run lab.scn --rewrite >/dev/null
move='Move-ClusterVirtualMachineRole SQL'

# type_in LINES ARGUMENT...: writes the shell's answers to typed.txt.
type_in() {
  lines=$1
  shift
  printf '%b\n' "$lines" | "$wsfcsim" shell "$@" >typed.txt 2>&1
}

for code in '' 0 -1 65536 0x7FFFFFFF 0x100000005 denied; do
  type_in "fault migration SQL fails=$code" lab.scn
  expect 0 'expected an error code' cat typed.txt
done

# A database keeps the fault, one that is still to come, and the code of each event.
type_in 'fault migration-to B fails=5023\nfault migration SQL fails=0xFFFFFFFF in 1h\nsave saved.scn' \
  lab.scn --db lab.db
type_in "$move\nadvance 1h\n$move\nfault migration SQL works" --db lab.db
expect 0 'destination.*simulated fault.*\(0x0000139F\)' sqlite3 lab.db 'SELECT message FROM v_event'
expect 0 'source.*simulated fault.*\(0xFFFFFFFF\)' sqlite3 lab.db 'SELECT message FROM v_event'
type_in "$move" saved.scn
expect 0 0x0000139F cat typed.txt

"$wsfcsim" whatif lab.scn --patch >verdict.txt
expect 1 '' grep Multichannel verdict.txt
printf '\n(Get-Cluster).SetSMBBandwidthLimit = 0\n' >>lab.scn
expect 0 'Multichannel' "$wsfcsim" whatif lab.scn --patch

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
