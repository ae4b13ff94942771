#!/bin/sh
# No verdict is OK if the user's own files refute it.
# Usage: whatif_refuted.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
cp "$root"/tests/vectors/refuted/* .
table() { name=$1 && shift && printf '%s\n' "$@" >"$name"; }
ask() {
  "$wsfcsim" whatif --no-guesses --check "$@" >answer 2>notes
  status=$?
  cat answer notes
  return $status
}
all() { ask --all --trials 2 --out results "$@"; }
says() { expect 0 "$1" cat answer; }
never() { expect 1 '' grep -E -e "$1" answer; }
mark() { expect 0 "^$2\$" sqlite3 :memory: "SELECT json_extract(readfile('results/summary.json'), '\$.$1.verdict.mark')"; }
first_advice() { expect 0 "$1" sed -n '/^== What to do/{n;p;}' answer; }
lose() { ask --lose each "$@"; }

# --- processor load ---
expect 0 '^N\+1: .*one moment, would need 150 %' all busy-vinfo.csv busy-vhost.csv
for question in lose size headroom; do mark $question Caution; done
first_advice '^Measure the processor load.* 150 %'
never 'Use these hosts'
expect 0 '^2 hosts are needed.* 220 %' all four-vinfo.csv four-vhost.csv
mark lose OK
mark size Caution
first_advice '^Use these hosts'
expect 0 '^2 hosts .* 220 %' ask four-vinfo.csv four-vhost.csv --size --host-memory 1TB
expect 0 '^Buy 2 hosts' all four-vinfo.csv four-vhost.csv --host-memory 1TB --host-processors 80
first_advice ' 110 %'
# Four hosts at 55 %, with half as many VMs again, are 330 % of one host.
expect 0 'with 2 hosts and 50 % growth, .* 330 %' ask four-vinfo.csv four-vhost.csv --size --growth 50%
expect 0 '^N\+1: .*with 4 hosts and 50 % growth, .* 110 %' all four-vinfo.csv four-vhost.csv --growth 50%
first_advice '^Measure the processor load.* 110 %'
expect 0 'need 110 %' ask four-vinfo.csv four-vhost.csv --lose any:2
expect 0 'need 110 %' ask four-vinfo.csv four-vhost.csv --lose esx1+esx2
expect 0 'with 2 hosts, .* 150 %' lose busy-vinfo.csv busy-vhost.csv --hosts +0,+1
never 'with 3 hosts, the processor'
"$wsfcsim" whatif busy-vinfo.csv busy-vhost.csv --lose each --study >study.scn 2>notes
expect 0 'need 150 %' ask study.scn
sed 's/speeds=.*/speeds=1,fast/' study.scn >wrong.scn
expect 2 'expected processor-load' ask wrong.scn
sed 's/speeds=.*/growth=20%/' study.scn >grown.scn
expect 0 'need 180 %' ask grown.scn
sed 's/speeds=.*/& growth=much/' study.scn >wrong.scn
expect 2 'expected processor-load' ask wrong.scn
sed '1s/$/,Site/; 2,3s/$/,East/; 4,5s/$/,West/' four-vhost.csv >hosts.csv
expect 0 'need 110 % .* of a site' all four-vinfo.csv hosts.csv
sed 's/,[78]0,/,50,/' busy-vhost.csv >hosts.csv
expect 0 '^Use these hosts' all busy-vinfo.csv hosts.csv
for question in lose size headroom year; do mark $question OK; done

while IFS='|' read -r header one other percent; do
  table hosts.csv "Host,MemoryGB,$header" "esx1,768,$one" "esx2,768,$other"
  expect 0 "need $percent %" lose busy-vinfo.csv hosts.csv
done <<'END'
CPU utilization|80 %|70%|150
vHostOverallCpuUsage|"60,500"|60.5|121
NumCpu,CpuTotalMhz,CpuUsageMhz|40,100000,80000|40,100000,70000|150
CPU usage %|104|70|174
NumCpu,CpuTotalMhz,CpuUsageMhz|40,100000,113000|40,100000,70000|183
maxcpu,cpu|40,0.805|40,0.695|150
# Cores,CPU usage %|40,50|20,10|110
# Cores,Speed,CPU usage %|20,3000,50|20,2000,40|115
# Cores,HT Active,CPU usage %|20,True,60|20,False,60|120
END

table hosts.csv 'Host,MemoryGB,CPU usage %' esx1,768,4400 esx2,768,10
expect 0 'of 1 host is not a percentage' lose busy-vinfo.csv hosts.csv

# The loss of a vSAN fault domain is checked if the domain has only one host.
table hosts.csv 'Host,MemoryGB,vSAN Fault Domain Name' esx1,768,first esx2,768,second
expect 0 '^N\+1' lose busy-vinfo.csv hosts.csv
never 'whole domain'
echo esx3,768,Second >>hosts.csv
expect 0 'domains of 2 hosts are not read' lose busy-vinfo.csv hosts.csv --row esx3=up

# Hyper-V's CPUUsage is a share of the host, unless a VM is too small for that.
table hosts.csv Name,MemoryCapacityGB,LogicalProcessorCount H1,128,16 H2,128,16
while IFS='|' read -r header usage percent; do
  table vms.csv "VMName,ComputerName,State,MemoryGB,ProcessorCount,$header" "A,H1,Running,8,12,$usage" "B,H2,Running,8,12,$usage"
  expect 0 "need $percent %" all vms.csv hosts.csv
  first_advice '^Measure'
  never '^Nothing'
done <<'END'
CPUUsage|70|140
CPUUsage|90|135
CPU utilization percentage|70|105
END
if "$wsfcsim" import "$root/tests/vectors/inventory/version-1.json" >scenario 2>notes; then # it can read JSON
  node='"state": "Up", "memory": 137438953472, "processors": 16'
  vm='"state": "Running", "memoryStartup": 8589934592, "processors": 12, "processorUsage": 70'
  cat >busy.json <<END
{"format": "wsfcsim-inventory", "version": 1, "cluster": {"name": "C", "witnessType": "File Share Witness"},
 "nodes": [{"name": "H1", $node}, {"name": "H2", $node}],
 "vms": [{"name": "A", "id": "1", "host": "H1", $vm}, {"name": "B", "id": "2", "host": "H2", $vm}]}
END
  expect 0 'need 140 %' lose busy.json
  expect 0 'need 112 %' ask busy.json --size --host-processors 20
fi

# --- clusters of one name ---
both_fail() { expect 0 '^2$' grep -c '^Not N+1' answer; }
expect 1 '^Lima/Cluster01 +2 .* no ' all same-name-vinfo.csv same-name-vhost.csv
both_fail
expect 1 '^# Oslo/Cluster01' lose same-name-vinfo.csv same-name-vhost.csv
both_fail
expect 1 '^# Lima/Cluster01' ask same-name-vinfo.csv same-name-vhost.csv --size
expect 1 '' lose same-name-vinfo.csv same-name-vhost.csv --out each
expect 0 '^each/cluster-1/report.html$' grep -rl Oslo-esx0 each/cluster-1
expect 0 '^each/cluster-2/report.html$' grep -rl Lima-esx0 each/cluster-2
expect 1 '^# Lima/Cluster01' ask same-name-vinfo.csv same-name-vhost.csv --year --trials 4 --jobs 2 --cluster Cluster01
{ cat same-name-vinfo.csv && echo web,poweredOn,2,4096,Oslo,Other,esx9,vc; } >vms.csv
expect 1 '' all vms.csv same-name-vhost.csv --cluster cluster01
both_fail
never Other
for name in lima/cluster01 vc/Lima/Cluster01; do
  expect 1 '^Lima-esx0' lose same-name-vinfo.csv same-name-vhost.csv --cluster $name
  never Oslo
done
expect 0 '^N\+1' lose same-name-vinfo.csv same-name-vhost.csv --cluster Oslo/Cluster01 --cluster Lima/Cluster01
# Only one of the sheets has the datacenter.
cut -d, -f1-4,6- same-name-vinfo.csv >vms.csv
cut -d, -f1,3- same-name-vhost.csv >hosts.csv
expect 2 '^  Lima/Cluster01 \(10 VMs, 2 hosts\)' "$wsfcsim" import vms.csv same-name-vhost.csv
expect 2 '^  Lima/Cluster01 \(10 VMs, 2 hosts\)' "$wsfcsim" import same-name-vinfo.csv hosts.csv
# Two vCenters have the same names for everything.
for sheet in vinfo vhost; do
  sed '/Oslo/s/,vc/,vc.a.example/; /Lima/s/,vc/,vc.b.example/; s/Lima/Oslo/g' same-name-$sheet.csv >$sheet.csv
done
expect 1 '^# vc.b.example/Oslo/Cluster01' all vinfo.csv vhost.csv
both_fail
sed '1s/$/,Hypervisor/; 2,$s/$/,Hyper-V/' same-name-vinfo.csv >vms.csv
expect 0 '^N\+1' lose vms.csv same-name-vhost.csv

# --- the cause of a failed drain ---
expect 1 '^Patching causes downtime without processor compatibility' all mixed-vinfo.csv mixed-vhost.csv
never 'not enough memory|more host'
sed '4,$s/262144/110592/' mixed-vhost.csv >hosts.csv
{ cat mixed-vinfo.csv && echo big,poweredOn,2,65536,Prod,esx1; } >vms.csv
expect 1 '^Patching .*not enough memory' ask vms.csv hosts.csv --patch

# --- other columns ---
expect 0 'vSAN, NFS and local disks do not carry over.*--storage s2d' all vsan-vinfo.csv four-vhost.csv
for header in 'Target Platform' 'New Platform' Platform; do
  sed "1s/Target Platform/$header/" target-vinfo.csv >vms.csv
  expect 0 '^N\+1.*run on VMware' lose vms.csv target-vhost.csv
done
sed '1s/$/,FT State,Latency Sensitivity,Connection state/; 2,$s/$/,notConfigured,normal,connected/' four-vinfo.csv >vms.csv
reported() { sed "1s/\$/,vRAM,Memory usage %,vSAN Fault Domain Name/; 2,\$s/\$/,$1,/" four-vhost.csv >hosts.csv; }
reported 98304,20
expect 0 '' all vms.csv hosts.csv
mark lose OK
for cells in 400000,20 98304,90; do
  reported $cells
  expect 3 '^Not checked: .*VMs may be missing' lose vms.csv hosts.csv
done
[ "$bad" = 0 ]
