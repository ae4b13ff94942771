#!/bin/sh
# Inventories as people save them are read correctly, or refused with all their faults.
# Usage: inventory_files.sh WSFCSIM ROOT WORK
set -u
. "$2/tests/estate/inventory_checks.sh"

# --- rows without memory ---
imports "$two; A on H1 8GiB" one-is-off.csv hosts.csv
shows '^VMs left out because the files give no memory size.*: B$'
table missing.csv VM,Host,MemoryGB,CPUs,IsClustered A,H1,4,n/a,- B,H1,#N/A,2,True NA,H2,2,,
imports "$two; A on H1 4GiB; NA on H2 2GiB" missing.csv hosts.csv
shows 'no memory size.*: B$'
shows 'Role -VMName A$'
table no-state.csv Name,ComputerName,MemoryStartupGB,MemoryAssignedGB A,H1,4,4 B,H1,8,0
imports "$two; A on H1 4GiB; B on H1 8GiB off" no-state.csv hosts.csv

# --- clusters ---
refuses '^  Test \(1 VM\)$' two-clusters.csv hosts.csv
refuses '^  Prod \(1 VM\)$' two-clusters.csv hosts.csv --cluster Lab
refuses 'the files name no cluster' too-full.csv hosts.csv --cluster Lab
imports 'H1 64GiB; A on H1 4GiB' two-clusters.csv hosts.csv --cluster prod
shows '^New-Cluster -Name Prod -Node H1$'
imports "$two; A on H1 4GiB; B on H2 4GiB" two-clusters.csv hosts.csv --place
imports "$two; B on H1 4GiB" two-clusters.csv hosts.csv --place --cluster Test
table standalone.csv Host,Cluster,MemoryGB H1,Prod.corp.example,64 H2,,64
imports 'H1 64GiB; A on H1 40GiB' too-full.csv standalone.csv
shows '^skipped VMs outside the cluster: B$'
table versions.csv VM,Host,Cluster,MemoryGB 'A,H1,vSphere 7.0,4' 'B,H2,vSphere 7.1,4'
imports 'H2 64GiB; B on H2 4GiB' versions.csv hosts.csv --cluster 'vSphere 7.1'

# --- encodings, numbers and words ---
imports "$two; Büro on H1 4GiB" windows-1252.csv hosts.csv
shows 'read as Windows-1252'
imports 'H1 256GiB; H2 256GiB; A on H1 40GiB; B on H2 40GiB' too-full.csv exponent.csv
shows '256 GiB; 2 rounded'
imports "$two; A on H1 4GiB; B on H1 4GiB off" words.csv hosts.csv
shows '^\(Get-ClusterGroup A\).Priority = 3000$'
shows '^\(Get-ClusterGroup B\).Priority = 1000$'
table ranks.csv VM,Host,MemoryGB,Priority A,H1,4,5
imports "$two; A on H1 4GiB" ranks.csv hosts.csv
shows '^VMs whose priority is ignored.*: A$'
expect 1 '' grep Priority imported.scn
imports "$two; A on H1 4GiB" german-booleans.csv hosts.csv
shows 'Role -VMName A$'
table french.csv 'Nom;Hôte;État;Mémoire (Go)' "A;H1;En cours d'exécution;1,5" 'B;H2;Désactivé;2'
imports "$two; A on H1 1536MiB; B on H2 2GiB off" french.csv hosts.csv

# --- all faults at once; an unknown word is one ---
table faults.csv VM,Host,State,MemoryGB,IsClustered,Template A,H1,Busy,4,True,no B,H1,Off,lots,True,no \
  C,H9,Running,4,perhaps,no D,H9,Running,4,True,maybe
for fault in "2: State 'Busy': expected a state" "3: MemoryGB 'lots': expected a size" \
  "4: Host 'H9': .* \(also in 1 more row\)" "4: IsClustered 'perhaps': expected True or False" \
  "5: Template 'maybe': expected True or False; --column faults.csv:Template=nothing"; do
  refuses "faults.csv:$fault" faults.csv hosts.csv
done
awk 'BEGIN { print "VM,Host,MemoryGB"; for (i = 1; i <= 203; i++) print "vm" i ",H1,size" i }' >many.csv
refuses '^and 3 more errors$' many.csv hosts.csv

# --- totals ---
imports "$two; A on H1 40GiB; B on H2 40GiB" too-full.csv hosts-with-total.csv
imports "$two; B on H1 8GiB; A on H2 4GiB" machines-with-total.csv hosts.csv
table sum.csv Host,MemoryGB H1,64 H2,64 ,128
imports "$two" sum.csv
shows "^sum.csv:4: '' is a total; skipped$"
# Without a known word for total, the sum could as well be a large host.
for label in Yhteensä 'Összesen:' 'All hosts' H3; do
  table sum.csv Host,MemoryGB H1,64 H2,64 "$label,128"
  refuses "sum.csv:4: '$label' is the sum of all other rows; leave it out with --row '?$label=nothing" sum.csv
  imports "$two" sum.csv --row "$label=nothing"
done
imports "$two; H3 128GiB" sum.csv --row H3=up
table planets.csv Host,MemoryGB mars,64 venus,64 jupiter,128
table on-jupiter.csv VM,Host,MemoryGB A,mars,4 B,mars,4 sql,jupiter,8
imports 'mars 64GiB; venus 64GiB; jupiter 128GiB; A on mars 4GiB; B on mars 4GiB; sql on jupiter 8GiB' \
  planets.csv on-jupiter.csv
table report.csv VM,Host,MemoryGB A,H1,4 ',H1 Total,4' VM,Host,MemoryGB B,H2,8 'Grand Total,,12' 'Exported on 1 May,,'
imports "$two; A on H1 4GiB; B on H2 8GiB" report.csv hosts.csv

# --- which column is what ---
imports 'H1 64GiB; A on H1 4GiB; B on H1 4GiB' guest-hostname.csv --host-memory 64GiB
table guests.csv VM,Hostname,MemoryGB A,a.corp.example,4 B,b.corp.example,4
imports "$two; A on H1 4GiB; B on H2 4GiB" guests.csv hosts.csv
imports "$two; A on H1 30GiB; B on H1 8GiB off" other-headers.csv hosts.csv
# Columns of real exports that only resemble the ones that count.
table vinfo.csv 'VM,Powerstate,Guest state,Active Memory,Memory,Video Ram KiB,Host' A,poweredOn,notRunning,1,4096,8192,H1
table powercli.csv Guest,Machine,Name,PowerState,MemoryGB,VMHost A:Windows,x,A,PoweredOn,4,H1
table azure.csv '*Server name,*Memory (In MB),Hypervisor' A,4096,Hyper-V
table units.csv VM,Host,Memory ',,[MB]' A,H1,4096
table brackets.csv 'VM,Host,Memory（GB）' A,H1,4
for file in vinfo powercli azure units brackets; do
  imports "$two; A on H1 4GiB" $file.csv hosts.csv
done
table list1.csv Name,MemoryGB H1,64 H2,64
table list2.csv Name,MemoryGB A,4
table list3.csv Name,State,MemoryGB H1,Up,64 H2,Up,64
imports "$two; A on H1 40GiB; B on H2 40GiB" list1.csv too-full.csv
imports "$two; A on H1 40GiB; B on H2 40GiB" list3.csv too-full.csv
imports "$two; A on H1 4GiB" list2.csv hosts.csv
refuses 'list1.csv: the rows could be VMs, hosts or other servers: say which with --table list1.csv=vms' list1.csv list2.csv

# --- names of hosts ---
imports 'esxnorthprod01 64GiB; A on esxnorthprod01 4GiB' long-host-name.csv --host-memory 64GiB
shows 'esx-north-prod-01.corp.example is esxnorthprod01$'
imports 'esx1-north 64GiB; esx1-south 64GiB; A on esx1-north 4GiB; B on esx1-south 4GiB' \
  two-domains.csv --host-memory 64GiB
table alike.csv Host,MemoryGB datacenter-north-hypervisor-01,64 datacenter-south-hypervisor-01,64
imports 'datacenrvisor01 64GiB; datacenrviso-2 64GiB' alike.csv
table spelled.csv Host,MemoryGB h1.corp.example,64 H2,64 prod-03,64
table other-spelling.csv VM,Host,MemoryGB A,H1.other.example,4 B,h2.corp.example,4 C,ny-prod-03,4
imports 'h1 64GiB; H2 64GiB; prod-03 64GiB; A on h1 4GiB; B on H2 4GiB; C on prod-03 4GiB' other-spelling.csv spelled.csv
shows '^host ny-prod-03 is not in the host files; it is taken to be prod-03$'
cp other-spelling.csv unlisted.csv
echo E,H9,4 >>unlisted.csv
imports 'h1 64GiB; H2 64GiB; prod-03 64GiB; H9 32GiB; A on h1 4GiB; B on H2 4GiB; C on prod-03 4GiB; E on H9 4GiB' \
  unlisted.csv spelled.csv --host-memory 32GiB
shows '^host H9 is not in the host files; it is added with the given memory$'
echo D,prod-03,4 >>other-spelling.csv
refuses "Host 'ny-prod-03': this host is not in the host files" other-spelling.csv spelled.csv
table north.csv Host,MemoryGB esx1.north.example,64
refuses "Host 'esx1.south.example': this host is not in the host files" two-domains.csv north.csv

# --- names of VMs stay text ---
imports "$two; A on H1 4GiB; \"A (2)\" on H2 4GiB off" same-name.csv hosts.csv
shows '^VMs renamed because their name was in use: A \(2\)$'
imports "$two; A on H1 40GiB; B on H2 40GiB" too-full.csv too-full.csv hosts.csv
imports "$two; '\$old' on H1 4GiB" dollar-name.csv hosts.csv
table odd.csv VM,Host,MemoryGB,Priority 'web*,H1,1,High' web1,H1,1, 'B?ro,H1,1,' '{x},H1,1,Low' 'Cluster Group,H1,1,'
imports "$two; \"web*\" on H1 1GiB; web1 on H1 1GiB; \"B?ro\" on H1 1GiB; \"{x}\" on H1 1GiB; \"Cluster Group (2)\" on H1 1GiB" \
  odd.csv hosts.csv
expect 0 ' 0 differences' "$wsfcsim" run imported.scn

"$wsfcsim" import formula-name.csv hosts.csv >formula.scn 2>notes
table study.scn 'include formula.scn' 'arm "@home"' "arm \"'-1\"" trial 'fault host H1 crash' 'horizon 1h'
expect 0 '' "$wsfcsim" whatif study.scn --trials 2 --no-guesses --out whole
expect 0 "^\"'@home\",.*,\"'=1\+1\"," cat whole/outages.csv
expect 0 "^\"''-1\"," cat whole/trials.csv
expect 1 '' grep -E '(^|,)"?[=+@-]' whole/trials.csv whole/outages.csv
expect 0 '"@home"' cat whole/summary.json
for part in 1 2; do
  expect 0 '' "$wsfcsim" whatif study.scn --trials 2 --no-guesses --shard $part/2 --out part$part
done
expect 0 '' "$wsfcsim" whatif --merge part1 part2 --out merged
expect 0 '' cmp whole/outages.csv merged/outages.csv

# --- the hosts of a nested lab are small, and a column may have been edited to GiB ---
table lab-vms.csv Name,ComputerName,State,MemoryAssigned A,LAB1,Running,2147483648 B,LAB2,Running,2147483648
table lab-hosts.csv Name,LogicalProcessorCount,MemoryCapacity LAB1,2,4293865472 LAB2,2,4293865472
expect 1 '^Not N\+1' "$wsfcsim" whatif lab-hosts.csv lab-vms.csv --lose each --check
table lab-hosts.csv Name,LogicalProcessorCount,MemoryCapacity LAB1,2,2048 LAB2,2,64
expect 0 'MemoryCapacity read as GiB' "$wsfcsim" whatif lab-hosts.csv lab-vms.csv --lose each --check

# --- calibrate reads headers in the same way ---
expect 0 '^network Migration bandwidth=(9\.9|10\.0)[0-9]*Gbit' "$wsfcsim" calibrate migrations.csv migrations-memory.csv
# From 8 to 32 GiB, its rows have the slope of 1.001 Gbit/s.
expect 0 '^network Migration bandwidth=1\.00[0-9]Gbit' "$wsfcsim" calibrate migrations-units.csv
expect 0 '^vm C on HOST1 memory=32.00GiB' "$wsfcsim" calibrate migrations-units.csv
table minutes.csv 'VM Name,Assigned RAM (MB),Duration (min),Ticket' A,4096,0.675,1 B,8192,77s,2 'C,32768,296000 ms,3'
expect 0 '^network Migration bandwidth=(99[0-9.]*Mbit|1.00[0-9]Gbit)' "$wsfcsim" calibrate minutes.csv
expect 0 'minutes.csv: ignored columns: Ticket' "$wsfcsim" calibrate minutes.csv
printf 'binary' >counters.blg
expect 2 'counters.blg: .*relog' "$wsfcsim" calibrate counters.blg
[ "$bad" = 0 ]
