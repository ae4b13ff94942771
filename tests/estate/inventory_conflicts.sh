#!/bin/sh
# No table, row or column gives a false all-clear.  tests/planner/arrangements.py does the same with random clusters.
# Usage: inventory_conflicts.sh WSFCSIM ROOT WORK
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"
needs rvtools.xlsx
cp "$root"/tests/vectors/inventories/* .

# says CODE PATTERN FILE...
says() {
  code=$1 pattern=$2
  shift 2
  expect "$code" "$pattern" "$wsfcsim" whatif "$@" --lose each --check --no-guesses
}
lacks_memory='^Not N\+1: losing HV1 leaves SQL01 without memory'
healthy='^N\+1: [^:]*Caution: (the VMs run on VMware[^;]*; )?the files allow only memory to be checked\.$'

# --- a name and an owner do not make a list of roles ---
says 1 "$lacks_memory" vms.csv hosts.csv volumes.csv
says 1 '^volumes.csv: ignored, because it lists neither' vms.csv hosts.csv volumes.csv
table named.csv Name,OwnerNode 'Cluster Disk 1,HV1' APP01,HV2
says 1 "$lacks_memory" vms.csv hosts.csv named.csv
says 3 'SQL01, WEB01 and 1 more are not in the list of roles' vms.csv hosts.csv named.csv --table named.csv=roles
says 1 "$lacks_memory" vms-clustered.csv hosts.csv roles-renamed.csv
says 3 '^Not checked: Payroll database is among the roles.*Caution: SQL01 is not in the list of roles' vms.csv hosts.csv roles-renamed.csv
table further.csv VM,Volume,Size DB02,Data,64
says 2 'further.csv: expected a name column' vms.csv hosts.csv further.csv
printf '%%PDF-1.7\n\342\343\317\323\n' >offer.pdf
says 2 'offer.pdf: a PDF cannot be read.*--table offer.pdf=nothing' vms.csv hosts.csv offer.pdf
says 1 "$lacks_memory" vms.csv hosts.csv offer.pdf --table offer.pdf=nothing

# --- something must show that a row is a node ---
figure='looks like a figure, and not like a host'
says 2 "hosts-footer.csv:6: 'Used' $figure" vms.csv hosts-footer.csv
says 2 "hosts-footer.csv:7: 'Free' $figure" vms.csv hosts-footer.csv
says 1 "$lacks_memory" vms.csv hosts-footer.csv --row Used=nothing --row Free=nothing
expect 2 "'Used' $figure" "$wsfcsim" whatif vms.csv hosts-footer.csv --size
{ cat hosts.csv && echo Free,128; } >free.csv
says 2 "'Free' $figure" vms.csv free.csv
table hostless.csv VM,MemoryGB A,8
says 2 "'Used' $figure" hostless.csv hosts-footer.csv
says 3 '^Not checked: HV4 runs no clustered VM' vms.csv hosts-spare.csv
{ cat vms-clustered.csv && echo BACKUP,HV4,Running,4,False; } >standalone.csv
says 3 '^Not checked: HV4 runs no clustered VM' standalone.csv hosts-spare.csv
for column in Clustered,yes,no IsStandalone,False,True; do
  rest=${column#*,}
  table roles-of-hosts.csv "Host,MemoryGB,State,${column%%,*}" "HV1,128,Up,${rest%,*}" "HV2,128,Up,${rest%,*}" "HV3,128,Up,${rest%,*}" "HV4,128,Up,${rest#*,}"
  says 1 "$lacks_memory" standalone.csv roles-of-hosts.csv
done
table last-year.csv Host,MemoryGB,State HV0,128,Up HV1,128,Up HV2,128,Up HV3,128,Up
says 2 'only last-year.csv has HV0; .*--table last-year.csv=nothing' vms.csv hosts.csv last-year.csv
table planned.csv Host,MemoryGB,State HV9,128,Up
says 2 'only planned.csv has HV9' vms.csv hosts.csv planned.csv
says 0 'HV9 is counted as part of the cluster' vms.csv hosts.csv planned.csv --table planned.csv=add
table figures.csv Host,MemoryGB,Cluster HV1,128,CL1 HV2,128,CL1 HV3,128,CL1 CL1,384,CL1
says 3 '^Not checked: CL1 runs no clustered VM' vms.csv figures.csv
says 1 "$lacks_memory" vms-hostname.csv hosts.csv
table models.csv Host,Server,MemoryGB 'HV1,Dell R650,128' 'HV2,Dell R650,128' 'HV3,Dell R750,128'
says 2 'if its rows are hosts, use --table models.csv=hosts' vms.csv models.csv
says 1 "$lacks_memory" vms.csv models.csv --table models.csv=hosts
table partners.csv Host,MemoryGB,Partner,Source HV1,128,HV2,HV1 HV2,128,HV3,HV1 HV3,128,HV1,HV1
says 1 "$lacks_memory" vms.csv partners.csv

# VMs among the servers never become hosts in silence.
table servers.csv 'Server;State;RAM;Runs on' 'DB02;Running;8 GB;hv2.corp.example'
says 2 'only servers.csv has DB02' vms.csv servers.csv hosts.csv
says 1 'servers.csv: 1 VM from' vms.csv servers.csv hosts.csv --table servers.csv=add
table mixed.csv Server,State,MemoryGB,On HV1,Up,128, HV2,Up,128, HV3,Up,128, A,Up,80,HV1 B,Up,8,HV1
says 3 "^Not checked: A and B run no clustered VM.*the column 'On' \(A: 'HV1' and B: 'HV1'\)" vms.csv mixed.csv
table mixed.csv Server,State,MemoryGB HV1,Up,128 HV2,Up,128 HV3,Up,128 SQL01,Up,72
says 1 "$lacks_memory.*Caution: SQL01 runs no clustered VM" vms.csv mixed.csv
table cmdb.csv Server,State,MemoryGB,Type HV1,Up,128,Physical HV2,Up,128,Physical HV3,Up,128,Physical DB02,Up,128,Virtual
says 3 '^Not checked: DB02 runs no clustered VM' vms.csv cmdb.csv
table guests.csv Hostname,VMHost,State,MemoryGB DB02,HV1,Running,128
says 2 'only guests.csv has DB02' vms.csv guests.csv hosts.csv
table linux.csv Server,State,MemoryGB,CPU HV-DB,Running,80,4 HV-WEB,Running,24,4
says 2 'linux.csv: the rows could be VMs, hosts or other servers' vms.csv linux.csv hosts.csv
table located.csv Server,State,MemoryGB,Location DB02,Running,80,HV2
table unplaced.csv VM,MemoryGB A,100 B,100 C,40
for machines in vms.csv unplaced.csv; do
  says 2 'located.csv: the rows could be VMs, hosts or other servers' $machines located.csv hosts.csv
done

# --- two sources that disagree ---
says 2 "vms-old.csv:2: RAM \(GB\) '48' and vms.csv:2: RAM \(GB\) '72' disagree about SQL01" vms-old.csv vms.csv hosts.csv
says 2 "hidden-sheet.xlsx\[VMs 2025\]:2: .* and hidden-sheet.xlsx\[VMs\]:2: " hidden-sheet.xlsx
says 1 "$lacks_memory" hidden-sheet.xlsx --table 'VMs 2025=nothing'
says 2 "RAM \(GB\) '256' and .*RAM \(GB\) '128' disagree about HV1.*'hosts-two-sizes.csv:#2=nothing'" vms.csv hosts-two-sizes.csv
says 1 "$lacks_memory" vms.csv hosts-two-sizes.csv --column 'hosts-two-sizes.csv:#2=nothing'
while read -r header row; do
  table other.csv "$header" "$row"
  says 2 'other.csv:2: .* disagree about (SQL01|HV1)' other.csv vms-clustered.csv hosts.csv
  says 2 'other.csv:2: .* disagree about (SQL01|HV1)' vms-clustered.csv hosts.csv other.csv
done <<END
VM,MemoryAssignedMB SQL01,49152
VM,MemoryStartupGB,MemoryAssignedGB SQL01,48,48
VM,Host,MemoryGB SQL01,HV2,72
VM,MemoryGB,Memory SQL01,72,48GB
VM,MemoryGB,State,PowerState SQL01,72,Off,Running
VM,MemoryGB,HighlyAvailable SQL01,72,no
VM,Host,MemoryGB,HostMemoryGB SQL01,HV1,72,256
Name,OwnerNode,State SQL01,HV1,Offline
Host,MemoryGB HV1,129
END
table bytes.csv Name,MemoryAssigned SQL01,51539607552
says 2 "MemoryAssigned '51539607552' \(48 GiB\) " bytes.csv vms.csv hosts.csv
table roles.csv Name,OwnerNode,GroupType BACKUP,HV4,VirtualMachine
says 2 "IsClustered 'False' and roles.csv:2" standalone.csv hosts-spare.csv roles.csv
table east.csv Host,MemoryGB,Site HV1,128,East
table west.csv Host,MemoryGB,Site HV1,128,West
says 2 'disagree about HV1' vms.csv hosts.csv east.csv west.csv --table east.csv=add --table west.csv=add

# Sources that agree complete each other, in any order.  Rounding is no disagreement.
table exact.csv Name,MemoryCapacity HV1,137300000000 HV2,137438953472
table sizes.csv VM,MemoryMB,MemoryGB,vCPU SQL01,73728,72,8 APP01,32768,32,2
says 1 "$lacks_memory" sizes.csv exact.csv vms.csv hosts.csv --table sizes.csv=add --table exact.csv=add
imports 'HV1 130939MiB; HV2 128GiB; HV3 128GiB; SQL01 on HV1 72GiB processors=8; APP01 on HV2 32GiB processors=2; APP02 on HV2 32GiB; WEB01 on HV3 32GiB; WEB02 on HV3 32GiB' \
  hosts.csv vms.csv sizes.csv exact.csv --table sizes.csv=add --table exact.csv=add

table dynamic.csv VM,Host,Dynamic,MemoryStartupGB,MemoryAssignedGB,MemoryMaximumGB APP01,HV2,True,8,20,32
expect 0 '^vm APP01 on HV2 memory=8GiB dynamic=yes maximum=32GiB' "$wsfcsim" import vms.csv dynamic.csv hosts.csv --table dynamic.csv=add

# Each of many VMs with one name gets a name of its own, also the first row if it comes last.
awk 'BEGIN { print "VM,Host,MemoryMB"; for (i = 1; i <= 40; i++) print "x,HV1," 512 + 128 * i }' >namesakes.csv
expect 0 '^vm "x \(59\)" on HV1 memory=640MiB' timeout 60 "$wsfcsim" import namesakes.csv hosts.csv

# Two hosts that were exported apart can each have a VM of one name.  The role is that of its owner's.
table first.csv VM,Host,State,MemoryGB DC,HV1,Off,4
table second.csv VM,Host,State,MemoryGB DC,HV2,Running,8
table role.csv Name,OwnerNode,State DC,HV2,Online
refuses 'disagree about DC; .*count both with --table second.csv=add' first.csv second.csv hosts.csv role.csv
imports 'HV1 128GiB; HV2 128GiB; HV3 128GiB; "DC (2)" on HV1 4GiB off; DC on HV2 8GiB' first.csv second.csv hosts.csv role.csv \
  --table second.csv=add
shows 'Role -VMName DC$'

# --- a host in trouble: the VMs need HV3 ---
third() { table third.csv "Host,MemoryGB,$1" "HV1,128,$2" "HV2,128,$2" "HV3,128,$3"; }
says 0 "$healthy" three-vms.csv hosts.csv
says 1 'HV3 is already down' one-table.csv
says 1 'HV3 is paused' three-vms.csv hosts-two-states.csv
says 1 'HV3 is already down' unread-sheet.xlsx
table nodes.csv Name,State,NodeWeight HV1,Up,1 HV2,Up,1 HV3,Paused,1
says 1 'HV3 is paused' three-vms.csv hosts.csv nodes.csv
while read -r header up trouble; do
  third "$header" "$up" "$up"
  says 0 "$healthy" three-vms.csv third.csv
  third "$header" "$up" "$trouble"
  says 1 'HV3 is (already down|paused)' three-vms.csv third.csv
done <<END
State Up Quarantined
State Up Isolated
State Up Joining
State Up Unknown
Status Up Paused (Drain failed)
Status green gray
OverallState OK Pending
Online True False
Online yes Offline
Offline no yes
State,StatusInformation Up,Normal Up,Quarantined
ConnectionState,PowerState Connected,PoweredOn Maintenance,PoweredOn
END
for trouble in State,Repair State,Ready Online,✗ Maintenance,soon; do
  third "${trouble%,*}" '' "${trouble#*,}"
  says 2 "third.csv:4: ${trouble%,*} '${trouble#*,}': expected .*--column third.csv:${trouble%,*}=nothing" three-vms.csv third.csv
done
third Status Normal Alert
says 0 'HV3 has an alarm, but counts as healthy' three-vms.csv third.csv
third Online x ''
says 0 'HV3 is without a state, and counted as up' three-vms.csv third.csv
third Status '' Up
says 0 'HV1 and HV2 are without a state' three-vms.csv third.csv

# What is not read is quoted, in whichever words.
for column in 'Ticket,,PSU replaced; still down' 'Lifecycle state,Active,Stopped' Typ,Knoten,Einzelhost Retired,,2026-11-01 Parent,PROD,TEST; do
  rest=${column#*,}
  third "${column%%,*}" "${rest%,*}" "${rest#*,}"
  says 0 "Caution: not read: the column '${column%%,*}' \(HV3: '${rest#*,}'\);" three-vms.csv third.csv
  says 0 "$healthy" three-vms.csv third.csv --column "${column%%,*}=nothing"
done
says 0 'Caution: not read: the sheet notes.xlsx\[Notes\];' notes.xlsx
says 0 "$healthy" notes.xlsx --table Notes=nothing
says 0 'Caution: not read: the sheet unread-sizes.xlsx\[Neu\];' unread-sizes.xlsx
says 0 'the sheet sizes-beside-hosts.xlsx\[Local\] and the sheet sizes-beside-hosts.xlsx\[SQL\]; the files allow' sizes-beside-hosts.xlsx
third 'Im Cluster' ja nein
says 1 '^Not N\+1' three-vms.csv third.csv

for remark in 'HV3 will be replaced next week' 'Achtung: HV3 wird abgebaut'; do
  { echo "$remark" && cat hosts.csv; } >title.csv
  says 0 "Caution: not read: the title '$remark';" three-vms.csv title.csv
  { cat hosts.csv && echo "$remark,"; } >remark.csv
  says 0 "Caution: not read: the row '$remark';" three-vms.csv remark.csv
done
{ echo 'Our nodes in January' && cat hosts.csv; } >title.csv
says 0 "$healthy" three-vms.csv title.csv
{ head -n 3 three-vms.csv && echo 'Cluster B' && tail -n 1 three-vms.csv; } >two-clusters.csv
says 0 "Caution: not read: the row 'Cluster B';" two-clusters.csv hosts.csv

{ sed '1s/$/,Cluster/; 2,$s/$/,CL1/' vms.csv && echo BACKUP,HV4,Running,4,; } >in-no-cluster.csv
says 3 '^Not checked: HV4 runs no clustered VM' in-no-cluster.csv hosts-spare.csv

# Less memory, and more VMs.
for column in 'Usable RAM (GB),100,100' 'RAM working (MB),131072,32768' 'RAM for VMs,96,96' 'davon nutzbar,96,96' 'Reserve %,10,10'; do
  rest=${column#*,}
  third "${column%%,*}" "${rest%,*}" "${rest#*,}"
  says 3 '^Not checked: the figures in the column' three-vms.csv third.csv
done
for column in 'Free RAM (GB),60,100' 'Mémoire disponible (Go),60,120' 'RAM slots,24,16' Status,Installed,Deployed; do
  rest=${column#*,}
  third "${column%%,*}" "${rest%,*}" "${rest#*,}"
  says 0 "$healthy" three-vms.csv third.csv
done
table resources.csv Name,OwnerNode,ResourceType 'Virtual Machine APP1,HV1,x' 'Virtual Machine Configuration DB,HV1,x' \
  'Virtual Machine Cluster WMI,HV1,x' 'Virtual Machine Foreign,HV9,x'
says 0 "$healthy" three-vms.csv hosts.csv resources.csv
echo 'Virtual Machine DB,HV1,x' >>resources.csv
says 3 '^Not checked: DB is among the roles or resources but in no list of VMs' three-vms.csv hosts.csv resources.csv
echo 'SCVMM DB2,HV1,x' >>resources.csv
says 3 '^Not checked: DB and DB2 are among' three-vms.csv hosts.csv resources.csv
for column in 'Free RAM (GB),9,12' MemoryUsageGB,120,118 VMs,14,17; do
  rest=${column#*,}
  third "${column%%,*}" "${rest%,*}" "${rest#*,}"
  says 3 'shows more than the listed VMs explain' three-vms.csv third.csv
done
table scvmm.csv Name,TotalMemory,AvailableMemory HV1,137438953472,9000 HV2,137438953472,9000 HV3,137438953472,9000
says 3 "'AvailableMemory' shows more" three-vms.csv scvmm.csv
third 'Reserved for OS (GB)' 60 60
says 1 '^Not N\+1' three-vms.csv third.csv
table summed.csv VM,Host,State,MemoryGB A,HV1,On,4 B,HV2,On,4 Subtotal,,,8 C,HV3,On,4 Total,,,12
says 0 "$healthy" summed.csv hosts.csv
grep -v ^B summed.csv >filtered.csv
says 3 'the total in filtered.csv exceeds the sum of its rows' filtered.csv hosts.csv

# A role whose VM is not listed.  Failover Cluster Manager shows its type.
table shown.csv Name,Status,Type,OwnerNode APP1,Running,x,HV1 APP2,Running,x,HV2 APP3,Running,x,HV3 'FILES,Running,File Server,HV1' \
  'Cluster Group,Online,,HV1' OLD,Off,,HV1
says 0 "$healthy" three-vms.csv hosts.csv shown.csv
echo DB,Running,,HV1 >>shown.csv
says 3 '^Not checked: DB is among the roles or resources' three-vms.csv hosts.csv shown.csv
echo 'SQL,Running,Virtual Machine,HV1' >>shown.csv
says 1 '^1 VM is left out.*: SQL\.' three-vms.csv hosts.csv shown.csv

for state in Online Failed; do table "$state.csv" Name,State,OwnerGroup "Cloud Witness,$state,Cluster Group"; done
says 0 "$healthy" three-vms.csv hosts.csv Online.csv
says 0 "the witness 'Cloud Witness' had the state Failed" three-vms.csv hosts.csv Failed.csv

# Figures with processors and a cluster are no hosts.
table footer.csv Cluster,Host,Cores,MemoryGB CL1,HV1,32,128 CL1,HV2,32,128 CL1,HV3,32,128 CL1,Total,96,384
says 1 "$lacks_memory" vms.csv footer.csv
echo CL1,N-1,64,256 >>footer.csv
says 2 "footer.csv:6: 'N-1' $figure" vms.csv footer.csv

# Hosts of another cluster, or of none.
for header in 'Hyper-V Cluster' 'Failover Cluster' Grappe; do
  third "$header" PROD TEST
  says 2 'the files list several clusters' three-vms.csv third.csv
done

table french.csv 'Nom de la VM;Hôte;État;Mémoire (Go)' "A;HV1;En cours d’exécution;4"
imports 'HV1 128GiB; HV2 128GiB; HV3 128GiB; A on HV1 4GiB' french.csv hosts.csv

# --- a ranking is no priority ---
says 1 "$lacks_memory" vms-ranked.csv hosts.csv
table merged.csv VM,Host,MemoryGB A,HV1,4 B,,4
says 2 'merged.csv:3: .*merged cells' merged.csv hosts.csv
[ "$bad" = 0 ]
