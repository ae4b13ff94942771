#!/bin/sh
# wsfcsim import: the same cluster from every format, the scenario runs, and bad input is named.
# Usage: import.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
cp "$root"/tests/vectors/estate/* .

# same NAME FILE...: the files give the machines of expected.txt, and their scenario runs.  How much
# of its memory a machine uses is not in every format.
same() {
  name=$1
  shift
  if ! "$wsfcsim" import "$@" >"$name.scn" 2>"$name.txt"; then
    bad=$((bad + 1))
    printf 'FAILED import %s\n' "$*"
    cat "$name.txt"
    return
  fi
  grep -E '^(host|vm) ' "$name.scn" | sed 's/ used=[^ ]*//; s/ slots=[^ ]*//; s/ dirty-curve=[^ ]*//' >"$name.got"
  diff expected.txt "$name.got" || { bad=$((bad + 1)); printf 'FAILED import %s\n' "$*"; }
  expect 0 ' 0 differences' "$wsfcsim" run "$name.scn"
}
cat >expected.txt <<'END'
host HV01 memory=256GiB reserve=4GiB processors=32
host HV02 memory=256GiB reserve=4GiB processors=32
vm "SQL Server 1" on HV01 memory=64GiB processors=16
vm web1 on HV01 memory=8GiB processors=4
vm web2 on HV02 memory=8GiB processors=4
vm "O'Neill's test" on HV02 memory=4GiB processors=2 off
END
same hyper-v get-vm.json get-vmhost.json
same roles get-clustergroup.json get-vm.json get-vmhost.json
expect 0 '^New-Cluster -Name PROD -Node HV01,HV02$' cat roles.scn
expect 0 '^\(Get-ClusterGroup "SQL Server 1"\)\.Priority = 3000$' cat roles.scn
expect 0 '' grep 'VMName "O' roles.scn # it has no role of its name, but IsClustered is true
expect 0 'get-vm.json: MemoryAssigned read as bytes: 8 to 64 GiB' cat roles.txt
expect 0 'get-vm.json: ignored columns: Uptime' cat roles.txt
same semicolons get-vm.csv get-vmhost.json
same scvmm scvmm.csv get-vmhost.json
same rvtools rvtools-vinfo.csv rvtools-vhost.csv
expect 0 '^New-Cluster -Name PROD ' cat rvtools.scn
expect 0 'rvtools-vinfo.csv: Memory read as MiB: 4 to 64 GiB' cat rvtools.txt
expect 0 'rvtools-vinfo.csv: 4 VMs from .*Datacenter' cat rvtools.txt
same csv-roles get-clustergroup.csv scvmm.csv rvtools-vhost.csv
expect 0 '^\(Get-ClusterGroup web2\)\.Priority = 1000$' cat csv-roles.scn

# Azure Migrate knows no hosts and no states.
expect 0 '^vm web1 on HV0[12] memory=8GiB used=6GiB ' "$wsfcsim" import azure-migrate.csv rvtools-vhost.csv
expect 0 '^4 VMs were placed on the hosts with the most free memory' "$wsfcsim" import azure-migrate.csv rvtools-vhost.csv

# 16 hosts with 400 machines, 70 % full
expect 0 '^vms.csv: 400 VMs from Name, ComputerName, State' "$wsfcsim" import vms.csv hosts.csv
"$wsfcsim" import vms.csv hosts.csv >large.scn 2>/dev/null
expect 0 ' 0 differences' "$wsfcsim" run large.scn
expect 0 '^vm [a-z0-9]* on HV01' grep 'on HV01' large.scn

# As Windows PowerShell's > saves it.
{ printf '\377\376' && iconv -t UTF-16LE get-vm.json; } >utf16.json
same utf16 utf16.json get-vmhost.json
{ printf 'Machines of Berlin\n\n' && cat get-vm.csv; } >title.csv
same title title.csv get-vmhost.json

# Any valid JSON value may be in an unused property; a NUL does not cut off a name.
printf '%s' '{"Name": "web1", "ComputerName": "HV01", "State": 2, "MemoryStartup": 8589934592,
  "Notes": "a\u0000b", "Limit": 18446744073709551615}' >unusual.json
expect 0 '^vm web1 on HV01 memory=8GiB' "$wsfcsim" import unusual.json get-vmhost.json
sed 's/web1/web\\u00001/' unusual.json >nul.json
expect 2 'invalid VM name' "$wsfcsim" import nul.json get-vmhost.json

# --- bad input ---
expect 2 'expected files' "$wsfcsim" import
expect 2 "unknown option '--hosts'" "$wsfcsim" import --hosts 4
expect 2 'missing.json: No such file' "$wsfcsim" import missing.json
expect 2 'the memory of the hosts is unknown' "$wsfcsim" import get-vm.json
expect 0 '^host HV02 memory=128GiB' "$wsfcsim" import get-vm.json --host-memory 128GiB
expect 0 'bandwidth=25Gbit' "$wsfcsim" import get-vm.json --host-memory 128GiB --bandwidth 25Gbit
expect 2 'host-memory: expected a size' "$wsfcsim" import get-vm.json --host-memory 128Gbit
printf '[{"Name": "web1",\n "State": 2' >cut.json
expect 2 'cut.json:2: expected JSON' "$wsfcsim" import cut.json
sed 's/"8"/"8.192"/; s/"4"$/"4.096"/; s/"64"/"65.536"/; s/MemoryGB/Memory (MB)/' get-vm.csv >thousands.csv
same thousands thousands.csv get-vmhost.json
printf 'VM;Host;MemoryGB\nweb1;HV01;1.024\n' >question.csv
expect 2 "question.csv:2: MemoryGB '1.024': the point or comma could be" "$wsfcsim" import question.csv get-vmhost.json
printf 'VM,Host,Memory\nweb1,HV01,512\n' >units.csv
expect 2 'units.csv: Memory: the sizes may be in MiB or in GiB' "$wsfcsim" import units.csv get-vmhost.json
printf 'VM,Host,MemoryGB\nweb1,HV03,8\n' >elsewhere.csv
expect 2 "elsewhere.csv:2: Host 'HV03': this host is not in the host files" "$wsfcsim" import elsewhere.csv get-vmhost.json
expect 0 '^vm web1 on HV01 ' "$wsfcsim" import elsewhere.csv get-vmhost.json --place
printf 'VM,Host,MemoryGB\nweb1,HV01,200\nweb2,HV01,100\n' >full.csv
expect 2 'full.csv:3: web2 does not fit on HV01; the VMs need 300 GiB and the hosts have 512 GiB: 1 VM cannot start' \
  "$wsfcsim" import full.csv get-vmhost.json
expect 0 '^vm web2 .* off$' "$wsfcsim" import full.csv get-vmhost.json --anyway
printf '<Objs Version="1.1.0.1"></Objs>' >vms.xml
expect 2 'ConvertTo-Json' "$wsfcsim" import vms.xml
: >empty.json
expect 2 'empty.json: the file is empty' "$wsfcsim" import empty.json
[ "$bad" = 0 ] && echo 'import: everything as expected'
