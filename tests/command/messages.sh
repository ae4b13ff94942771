#!/bin/sh
# Messages name the real cause, and pass no control character on.
# Usage: messages.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

# --- a user's text in a message ---
odd=$(printf 'a\033[2Jb')
safe='a[?]\[2Jb'
printf 'Name,ComputerName,MemoryGB\n%s,H1,4\n' "$odd" >odd.csv
expect 2 "$safe" "$wsfcsim" import odd.csv --host-memory 64GiB
expect 2 "$safe" "$wsfcsim" "$odd"
expect 2 "$safe" "$wsfcsim" whatif "$odd.scn" --lose each
echo "$odd" >odd.scn
expect 2 "$safe" "$wsfcsim" run odd.scn
printf 'host A memory=8GiB\n----\n%s\n' "$odd" >differs.scn
expect 1 "$safe" "$wsfcsim" run differs.scn
echo 'host A memory=8GiB' >"$odd.scn"
expect 0 "^$safe.scn: 1 commands" "$wsfcsim" run "$odd.scn"

# --- explanations of statuses ---
cat >shared.scn <<'END'
host A memory=8GiB
New-VHD D:\both.vhdx 4MB
New-VM ONE -VHDPath D:\both.vhdx
New-VM TWO -VHDPath D:\both.vhdx
Move-VMStorage ONE E:\new
Resume-VM ONE
END
expect 0 rewritten "$wsfcsim" run shared.scn --rewrite
expect 0 'the file is in use by another process or VM.*ERROR_SHARING_VIOLATION' cat shared.scn

# --- a scenario's pipeline has all properties that the console shows ---
while read -r property line; do
  printf '%s\n' 'host A memory=8GiB pool-drive-size=1TiB' 'network N bandwidth=1Gbit' 'New-Cluster -Name X -Node A' \
    "$line | Format-List *" >all.scn
  expect 1 "[+] $property +:" "$wsfcsim" run all.scn
done <<'END'
BusType Get-Disk
Type Get-Partition
UniqueId Get-Volume
BusType Get-PhysicalDisk
ifOperStatus Get-NetAdapter
Location Get-ClusterFaultDomain
FeatureResult Install-WindowsFeature Hyper-V
END

# --- JSON that does not fit into memory ---
# shellcheck disable=SC3045 # every sh has ulimit -v, but macOS and the sanitizers cannot use it
limited() { (ulimit -v 100000 && "$wsfcsim" "$@"); }
if [ "$(uname)" = Linux ] && limited --version >out 2>&1; then
  objects() { awk 'BEGIN { while (i++ < 600000) printf "{},"; printf "{}" }'; }
  echo "{\"format\":\"wsfcsim-inventory\",\"version\":1,\"x\":[$(objects)]}" >inventory.json
  echo "[$(objects)]" >vms.json
  expect 2 'inventory.json: out of memory' limited import inventory.json
  expect 2 'vms.json: out of memory' limited import vms.json
  { printf '{"journal":"' && head -c 30000000 /dev/zero | tr '\0' a && echo '"}'; } >long.journal
  expect 2 'long.journal:1: out of memory' limited replay long.journal
fi
[ "$bad" = 0 ]
