#!/bin/sh
# The five rules of docs/planning/import-rules.md, and the options that answer their six questions.
# Usage: list_rules.sh WSFCSIM ROOT WORK
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"
needs rvtools.xlsx
cp "$root"/tests/vectors/lists/* .
needs two-vms.csv two-hosts.csv roles.json

# These two take CODE PATTERN ARGUMENT...
asks() {
  code=$1 pattern=$2
  shift 2
  expect "$code" "$pattern" "$wsfcsim" whatif "$@" --lose each --check --no-guesses
}
sizes() {
  code=$1 pattern=$2
  shift 2
  expect "$code" "$pattern" "$wsfcsim" whatif "$@" --size --host-memory 256GiB --check
}
clear='^N\+1: [^:]*Caution: the files allow only memory to be checked\.$'

# --- 1. the header says what a table lists ---
what_it_lists='the rows could be VMs, hosts or other servers: say which with --table'
asks 2 "hosted-vms.csv: $what_it_lists hosted-vms.csv=vms or --table hosted-vms.csv=hosts; --table hosted-vms.csv=nothing" \
  two-vms.csv two-hosts.csv hosted-vms.csv
asks 2 "servers.csv: $what_it_lists" two-vms.csv two-hosts.csv servers.csv
asks 1 '^Not N\+1' two-vms.csv two-hosts.csv servers.csv --table servers.csv=nothing
sizes 2 "more-servers.csv: $what_it_lists" two-vms.csv more-servers.csv
asks 0 '^N\+1' servers-on-hosts.csv two-hosts.csv
table plain.csv Host,MemoryGB HV1,128 HV2,128 HV3,128
# A question is never answered with new hosts.
for question in --size --all; do
  expect 2 "$what_it_lists" "$wsfcsim" whatif two-vms.csv two-hosts.csv servers.csv "$question"
  expect 2 'list different hosts' "$wsfcsim" whatif two-vms.csv two-hosts.csv plain.csv "$question"
done
table neutral.csv Server,RAM A,8GB B,8GB
table nodes.csv Name,RAM HV1,128GB HV2,128GB
asks 0 'Caution: the rows of neutral.csv are taken for VMs' neutral.csv two-hosts.csv
asks 2 "nodes.csv: $what_it_lists" neutral.csv nodes.csv
asks 0 '^nodes.csv: 2 hosts' neutral.csv nodes.csv --table neutral.csv=vms
asks 0 '^nodes.csv: 2 hosts' small-vms.csv nodes.csv
# The headers of an export are not neutral.
table vcenter-1.csv Name,PowerState,NumCpu,MemoryGB A,PoweredOn,2,8
table vcenter-2.csv Name,PowerState,NumCpu,MemoryGB B,PoweredOn,2,8
sizes 0 '2 running VMs' vcenter-1.csv vcenter-2.csv
for headers in 'Workload,Runs on' 'VM,Läuft auf' Name,Besitzerknoten; do
  table words.csv "$headers,Status,RAM (GB)" A,HV1,Live,8 B,HV2,Live,8
  asks 0 "$clear" words.csv two-hosts.csv
done
asks 2 'stacked.csv:4: another table begins here' stacked.csv
table beside.csv 'VM,Host,RAM (GB),,Host,RAM (GB)' A,HV1,8,,HV2,128 B,HV2,8,,HV1,128
asks 2 'give each its own sheet' beside.csv
table models.csv Host,Server,MemoryGB HV1,R650,128 HV2,R750,128
asks 2 'if its rows are hosts, use --table models.csv=hosts' small-vms.csv models.csv
asks 0 '^N\+1' small-vms.csv models.csv --table models.csv=hosts
asks 2 'no virtual machine to study.*--table' two-hosts.csv
table header.csv VM,Host,MemoryGB
asks 2 'the files list no VMs' header.csv
expect 0 '' "$wsfcsim" whatif small-vms.csv two-hosts.csv --lose each --out saved
asks 2 'report.html: this is a saved report' saved/report.html

# --- 2. two tables of one kind name the same objects ---
asks 2 'list different hosts; only two-hosts.csv has HV1 and HV2; .* or --table last-year.xlsx=nothing' \
  two-vms.csv two-hosts.csv last-year.xlsx
asks 2 "disagree about SQL01.*, or count both with --table last-year.xlsx=add" two-vms.csv two-hosts.csv last-year.xlsx
asks 1 '^Not N\+1' two-vms.csv two-hosts.csv last-year.xlsx --table last-year.xlsx=nothing
asks 0 '4 hosts and 4 running VMs' two-vms.csv two-hosts.csv last-year.xlsx --table last-year.xlsx=add
asks 2 'only small-vms-old.csv has MAIL01' small-vms.csv two-hosts.csv small-vms-old.csv
cp small-vms.csv copy.csv
asks 0 '2 hosts and 2 running VMs' small-vms.csv two-hosts.csv copy.csv
# The answer to question 1 does not answer question 2.
sizes 2 'list different VMs' two-vms.csv more-servers.csv --table more-servers.csv=vms
sizes 0 '5 running VMs' two-vms.csv more-servers.csv --table more-servers.csv=vms --table more-servers.csv=add
# The advice does not add a list that has another version, which would then count too.
table branch.csv VM,Host,MemoryGB X,HV1,1
asks 2 'branch.csv and small-vms.csv .*count both with --table branch.csv=add' branch.csv small-vms.csv small-vms-old.csv two-hosts.csv
asks 2 'only small-vms-old.csv has MAIL01' branch.csv small-vms.csv small-vms-old.csv two-hosts.csv --table branch.csv=add
# Exports of single hosts are added up, however many there are.  Get-VMHost cannot list a host that is down.
for i in $(seq 70); do table "export-$i.csv" Name,ComputerName,State,MemoryAssigned "VM$i,HV$((i % 2 + 1)),Running,268435456"; done
asks 0 '70 running VMs' export-*.csv two-hosts.csv
table export-71.csv Name,ComputerName,State,MemoryAssigned VM1,HV2,Running,268435456 NEW,HV1,Running,268435456
asks 2 'only export-71.csv has NEW' export-1.csv export-71.csv two-hosts.csv
for i in 1 2; do table "host-$i.csv" Name,MemoryCapacity "HV$i,137438953472"; done
asks 0 'the hosts of several files are judged as one cluster' small-vms.csv host-1.csv host-2.csv
table states.csv Name,State,NodeWeight HV1,Up,1 HV2,Up,1 HV3,Down,1
asks 0 'HV3 is already down' small-vms.csv two-hosts.csv states.csv --host-memory 128GiB
sizes 0 '^2 hosts' small-vms.csv two-hosts.csv plain.csv
asks 0 '^N\+1.*CLA and CLB are merged into one cluster' clusters.csv --host-memory 128GiB --cluster CLA --cluster CLB
asks 1 '^Not N\+1' clusters.csv --host-memory 128GiB --cluster CLA

# --- 3. a host counts if a clustered VM runs on it ---
for hosts in hosts-note.csv hosts-other-note.csv plain.csv --host-memory=128GiB; do
  asks 3 '^Not checked: HV3 runs no clustered VM.*--row HV3=up, down or nothing' vms.csv "$hosts"
  asks 1 '^Not N\+1.*HV3 is already down' vms.csv "$hosts" --row HV3=down
  asks 1 '^The cluster: 2 hosts and 2 running VMs' vms.csv "$hosts" --row hv3.corp.example=nothing
  asks 0 '^N\+1: [^:]*Caution: the files allow only memory' vms.csv "$hosts" --row HV3=up
done
# The memory of a host that takes no VMs is not drawn as free.
asks 1 '' vms.csv plain.csv --row HV3=down --out down
expect 0 '>down</text>' cat down/report.html
expect 1 '' grep '124 GiB free' down/report.html
asks 3 '^Not checked: BACKUP01 runs no clustered VM' two-vms.csv all-servers.csv
named='^N\+1.*Caution: HV3 is counted as part of the cluster, but no running VM shows that'
table stated.csv Host,MemoryGB,State HV1,128,Up HV2,128,Up HV3,128,Up
table exported.csv Name,MemoryCapacity HV1,137438953472 HV2,137438953472 HV3,137438953472
table cluster-nodes.csv Name,State,NodeWeight HV1,Up,1 HV2,Up,1 HV3,Up,1
table owners.csv Name,OwnerNode,GroupType SQL01,HV1,VirtualMachine APP01,HV2,VirtualMachine FILES,HV3,FileServer
asks 0 "$named" vms.csv stated.csv
asks 0 "$named" vms.csv exported.csv
asks 0 "$named" vms.csv plain.csv --table plain.csv=hosts
asks 0 '^N\+1: [^:]*Caution: the files allow only memory' vms.csv exported.csv cluster-nodes.csv
asks 0 '^N\+1' two-vms.csv plain.csv owners.csv
asks 0 'HV3 is counted as part of the cluster' two-vms.csv plain.csv --place
asks 0 'HV1, HV2 and HV3 are counted as part of the cluster' neutral.csv plain.csv
{ cat two-hosts.csv && seq 3 8 | sed 's/.*/HV&,128/'; } >many.csv
asks 3 '^Not checked: HV3, HV4, HV5, HV6, HV7 and HV8 run no clustered VM.*--table many.csv=hosts' small-vms.csv many.csv
asks 0 'Caution: HV3, HV4, HV5, HV6, HV7 and HV8 are counted' small-vms.csv many.csv --table many.csv=hosts
# A host goes with its VMs, also if only their roles name it.
table hostless.csv VM,MemoryGB,State SQL01,8,Running APP01,8,Running WEB01,8,Running
table hostless-roles.csv Name,OwnerNode,GroupType SQL01,HV1,111 APP01,HV2,111 'SCVMM WEB01 Resources,HV3,111'
asks 0 '^The cluster: 2 hosts and 2 running VMs' hostless.csv hosts.csv hostless-roles.csv cluster-nodes.csv --row HV3=nothing
asks 0 '^The cluster: 3 hosts and 2 running VMs' hostless.csv hosts.csv hostless-roles.csv cluster-nodes.csv --row WEB01=nothing
asks 0 'warning: --row HV9=up has no effect' small-vms.csv two-hosts.csv --row HV9=up
asks 2 "'SQL01': expected a host for the meaning down" small-vms.csv two-hosts.csv --row SQL01=down
table twice.csv VM,Host,MemoryGB HV1,HV2,4 B,HV1,4 C,HV2,4
asks 2 '--row HV1=nothing: both a VM and a host have this name' twice.csv two-hosts.csv --row HV1=nothing
asks 2 '--row: expected .* up, down and nothing' small-vms.csv two-hosts.csv --row HV1=broken
asks 2 "typo.csv:4: Host 'HV 1': this host is not in the host files: check its spelling" typo.csv two-hosts.csv
asks 2 "hosts-maintenance.csv:4: Maintenance 'Yes \(until 15 Jan\)': expected True or False" vms.csv hosts-maintenance.csv

# --- 4. a total is skipped, and every other row counts ---
for list in subtotals.csv subtotals-unnamed.csv; do
  sizes 0 '^3 hosts .* 4 VMs without a state' "$list"
done
while read -r rows; do
  # shellcheck disable=SC2086 # each word is a row
  table summed.csv Group,VM,MemoryGB $rows
  sizes 0 '^[0-9] hosts .* 3 VMs without a state counted as running\.$' summed.csv
done <<END
x,A,10 x,B,20 x,C,40 ,Total,70
,TOTAL,70 x,A,10 x,B,20 x,C,40
x,A,10 x,B,20 x,C,40 Summe,3,70
x,A,10 x,B,20 x,C,40 ,,70
x,A,10 x,B,20 x,C,40 ,Total,50 ,Average,23
,x:Total,30 x,A,10 x,B,20 ,y:Total,40 y,C,40
x,A,4 x,B,4 x,C,8
END
sizes 2 "growth.csv:6: 'Growth 20%' stands below the total; .*--row 'Growth 20%=nothing'.*--row 'Growth 20%=up'" growth.csv
sizes 0 '3 running VMs' growth.csv --row 'Growth 20%=nothing'
sizes 0 '4 running VMs' growth.csv --row 'Growth 20%=up'
sizes 0 '2 running VMs' growth.csv --row 'Growth 20%=nothing' --row CRM=nothing
table last.csv VM,MemoryGB A,10 B,20 C,40 Everything,70
table first.csv VM,MemoryGB Everything,70 A,10 B,20 C,40
table wrong.csv VM,MemoryGB A,10 'Total ERP,20' C,40
table nameless.csv VM,MemoryGB A,10 B,20 ,45
sizes 2 "last.csv:5: 'Everything' is the sum of all other rows" last.csv
sizes 2 "first.csv:2: 'Everything' is the sum of all other rows" first.csv
sizes 2 "wrong.csv:3: 'Total ERP' looks like a total, but is not the sum" wrong.csv
sizes 0 '3 running VMs' wrong.csv --row 'Total ERP=up'
sizes 2 'nameless.csv:4: this row looks like a total.*--row nameless.csv:4=nothing$' nameless.csv
sizes 0 '2 running VMs' nameless.csv --row nameless.csv:4=nothing
table large.csv Host,MemoryGB HV1,256 HV2,256 HV3,512
asks 0 "$clear" three-vms.csv large.csv
asks 1 '^Not N\+1.*ARCHIVE is hidden, but counted' filtered.xlsx
asks 0 '^N\+1' filtered.xlsx --table filtered.xlsx=visible
asks 0 '^N\+1' filtered.xlsx --row ARCHIVE=nothing
sizes 2 'add the unit to the header, or use --column RAM=GB or --column RAM=MB' no-unit.csv
sizes 0 'RAM read as GiB' no-unit.csv --column RAM=GB
sizes 0 'RAM read as MiB' no-unit.csv --column RAM=mib
table demand.csv 'VM,RAM (GB),Memory demand' A,64,32 B,64,40
sizes 0 'RAM \(GB\) read as GiB: 64 GiB' demand.csv --column 'Memory demand=GB'

# What is not read is named.
asks 0 "^N\+1.*not read: the column 'Notes' \(HV3: 'waiting for parts'\)" stale-vms.csv hosts-other-note.csv
asks 1 '^Not N\+1' stale-vms.csv hosts-other-note.csv --row HV3=down
table one-table.csv 'VM,Host,State,RAM (GB),HostMemoryGB,Host remark' A,HV1,On,8,128, B,HV2,On,8,128, C,HV2,On,8,128,no\ fan
asks 0 "not read: the column 'Host remark' \(HV2: 'no fan'\)" one-table.csv
table numbers.csv 'VM,Host,State,RAM (GB),Users,Purpose' A,HV1,On,8,40,mail B,HV2,On,8,7,files ',,,,,HV2 is lent, and goes back'
asks 0 "not read: the column 'Users' and the row 'HV2 is lent, and goes back';" numbers.csv two-hosts.csv
table margin.csv Host,MemoryGB HV1,256 HV2,256 HV3,256,,broken
asks 0 "not read: the column '#4' \(HV3: 'broken'\)" three-vms.csv margin.csv
asks 0 "$clear" three-vms.csv margin.csv --column 'margin.csv:#4=nothing'
table labels.csv 'Host,RAM (GB),IP,Serial number,VLAN,Notes' HV1,256,10.0.0.1,A1,10,rented HV2,256,10.0.0.2,B2,20,rented \
  HV3,256,10.0.0.3,C3,30,rented
asks 0 "$clear" three-vms.csv labels.csv
# Long notes are shortened, so that every host is named.
awk 'BEGIN { print "VM,Host,State,MemoryGB"; for (i = 1; i <= 30; i++) print "V" i ",HV" i ",On,4" }' >thirty.csv
awk 'BEGIN { print "Host,MemoryGB,Notes"; for (i = 1; i <= 30; i++) { printf "HV%d,128,%d", i, i; for (k = 0; k < 150; k++) printf "ü"; print "" } }' >long.csv
asks 0 "HV1: '1ü+\.\.\.', .* and HV9: '9ü+\.\.\.'\); the files allow" thirty.csv long.csv

# --- 5. a figure that is not read leaves a positive verdict open ---
sizes 3 "^Not checked: the figures in the column 'Quantity' .*--column Quantity=nothing" quantity.csv
sizes 0 '^2 hosts' quantity.csv --column Quantity=nothing
table ones.csv VM,MemoryGB,Quantity A,8,1 B,8,1
sizes 0 '^2 hosts' ones.csv
asks 3 "^Not checked: .*'Usable RAM'.*--column 'Usable RAM=memory'" three-vms.csv hosts-usable.csv
asks 1 '^Not N\+1: [^:]*Caution: the files allow only' three-vms.csv hosts-usable.csv --column 'Usable RAM=memory'
asks 0 "$clear" three-vms.csv hosts-usable.csv --column 'Usable RAM=nothing'
sizes 0 '^3 hosts' three-vms.csv hosts-usable.csv
table grows.csv 'VM,Host,State,RAM (GB),Max RAM' A,HV1,On,8,64 B,HV2,On,8,64
table slots.csv 'Host,RAM (GB),Max RAM' HV1,128,1024 HV2,128,512
asks 3 "^Not checked: [^;]*'Max RAM'.*--column 'grows.csv:Max RAM=nothing'[^;]*\. If" grows.csv slots.csv
asks 0 "$clear" grows.csv slots.csv --column 'grows.csv:Max RAM=nothing'
asks 3 '^Not checked: the total in vms-total.csv exceeds .*--row Total=nothing' vms-total.csv hosts.csv
asks 0 "$clear" vms-total.csv hosts.csv --row Total=nothing
table filtered.csv Group,VM,MemoryGB x,A,10 x,Total,30 y,B,40 y,Total,40
sizes 3 '^Not checked: the total in filtered.csv exceeds' filtered.csv
table counted.csv 'Host,RAM (GB),VM count' HV1,256,14 HV2,256,17 HV3,256,3
asks 3 "^Not checked: the hosts' column 'VM count' .*--column 'VM count=nothing'" three-vms.csv counted.csv
asks 0 "$clear" three-vms.csv counted.csv --column 'VM count=nothing'
table resources.csv Name,OwnerNode,ResourceType 'Virtual Machine DB,HV1,x'
asks 3 '^Not checked: DB is among the roles or resources .*--row DB=nothing' three-vms.csv hosts.csv resources.csv
asks 0 "$clear" three-vms.csv hosts.csv resources.csv --row DB=nothing
table too-many.csv VM,Host,MemoryGB,Quantity A,HV1,100,2 B,HV2,100,2
asks 1 "^Not N\+1.*'Quantity' are not counted" too-many.csv two-hosts.csv
expect 0 "^doubt \"the figures in the column 'Quantity' .*\" open$" "$wsfcsim" import too-many.csv two-hosts.csv

# --- the number of a role's state is a ClusterGroupState ---
asks 1 '^Not N\+1: SQL01 is not running' failed-vms.csv failed-hosts.csv roles.json
number=0
for state in Online Offline Failed PartialOnline Pending; do
  table role.csv Name,OwnerNode,State,GroupType "SQL01,HV1,$state,VirtualMachine"
  printf '[{"Name": "SQL01", "OwnerNode": "HV1", "State": %d, "GroupType": 111}]\n' "$number" >role.json
  table stateless.csv VM,MemoryGB SQL01,8
  for file in role.csv role.json; do
    expect 0 '^vm SQL01 ' "$wsfcsim" import stateless.csv failed-hosts.csv "$file"
    grep -v 'role\.' out >"$file.scn"
  done
  expect 0 '' cmp role.csv.scn role.json.scn
  number=$((number + 1))
done
[ "$bad" = 0 ]
