#!/bin/sh
# Tables as planners lay them out, and the states and places of hosts.
# Usage: inventory_layouts.sh WSFCSIM ROOT WORK
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"

# --- which column is which ---
table assigned.csv Name,Host,State,RAMGB,RAMStartup A,H1,Running,30,2 B,H2,Off,0,8
imports "$two; A on H1 30GiB; B on H2 8GiB off" assigned.csv hosts.csv
table total.csv Node,VMName,State,MemoryTotalGB H1,A,Running,32 H1,B,Running,16
imports "$two; A on H1 32GiB; B on H1 16GiB" total.csv hosts.csv
table servers.csv 'Id,HOSTNAME,numCpus,totalRAM (GB)' 1,erp,8,48 2,web,2,8
imports "$two; erp on H1 48GiB processors=8; web on H2 8GiB processors=2" servers.csv hosts.csv --place
expect 0 '^2 hosts' "$wsfcsim" whatif servers.csv --size --host-memory 256GiB
expect 2 'no virtual machine' "$wsfcsim" whatif hosts.csv --size --host-memory 256GiB

# --- hosts in the rows of their VMs ---
table one.csv HostName,HostCPU,HostMemoryGB,VMName,MemoryAssignedMB H1,16,128,A,32768 H1,16,128,B,8192 H2,8,96,,
imports 'H1 128GiB processors=16; H2 96GiB processors=8; A on H1 32GiB; B on H1 8GiB' one.csv
table vcenter.csv 'Name,Host,Host Mem,Memory Size' 'A,H1,6 GB,8 GB' 'B,H1,7 GB,8 GB'
refuses 'the memory of the hosts is unknown' vcenter.csv
imports "$two; A on H1 8GiB; B on H1 8GiB" vcenter.csv hosts.csv

# --- thousands separators ---
for sizes in 'Memory (MiB),8.192,512' 'Memory (MiB),"8,192",512' 'Memory,8.192 MB,512 MB' 'MemoryGB,8.000,0.500'; do
  rest=${sizes#*,}
  table thousands.csv "VM,Host,${sizes%%,*}" "A,H1,${rest%,*}" "B,H1,${rest##*,}"
  imports "$two; A on H1 8GiB; B on H1 512MiB" thousands.csv hosts.csv
done
table thousands.csv Host,MemoryMB H1,65.536 H2,65.536
imports "$two" thousands.csv

# --- a last row that looks like a sum ---
for processors in 8 4; do
  table sum.csv VM,MemoryGB,CPUs WEB,8,2 APP,8,2 SQL,16,$processors
  imports "$two; SQL on H1 16GiB processors=$processors; APP on H2 8GiB processors=2; WEB on H2 8GiB processors=2" sum.csv hosts.csv
done

# --- states of VMs ---
for column in StatusString VirtualMachineStateString; do
  table scvmm.csv "Name,HostName,Memory,CPUCount,$column" web,H1,8192,2,Running old,H1,8192,2,PowerOff \
    kept,H2,8192,2,Saved 'lost,H2,8192,2,Host Not Responding'
  imports "$two; web on H1 8GiB processors=2; old on H1 8GiB processors=2 off; kept on H2 8GiB processors=2 off; lost on H2 8GiB processors=2" \
    scvmm.csv hosts.csv
  shows '^# VMs that have no state in the files, and are assumed to run: 1$'
done

# --- states of hosts: each VM needs the third host ---
table large.csv VM,Host,MemoryGB A,H1,80 B,H2,80
while read -r column up out cmdlet; do
  table nodes.csv "Name,$column,MemoryTotalGB" "H1,$up,100" "H2,$up,100" "H3,$out,100"
  imports 'H1 100GiB; H2 100GiB; H3 100GiB; A on H1 80GiB; B on H2 80GiB' large.csv nodes.csv --reserve 4GiB
  shows "^$cmdlet-ClusterNode -Name H3"
  expect 1 '^Not N\+1' "$wsfcsim" whatif large.csv nodes.csv --lose each --check
done <<END
State Up Down Stop
State 0 2 Suspend
ConnectionState Connected Maintenance Suspend
ConnectionState Connected NotResponding Stop
OverallState OK MaintenanceMode Suspend
InMaintenanceMode False True Suspend
END
table nodes.csv Name,Status,MemoryGB H1,Disconnected,100 H2,green,100
imports 'H1 100GiB; H2 100GiB; A on H1 80GiB; B on H2 80GiB' large.csv nodes.csv --reserve 4GiB
shows '^H1 cannot be reached but lists running VMs, so it is paused'
table homeless.csv VM,MemoryGB A,8 B,8
table my-hosts.csv Name,State,MemoryGB H1,Down,64 H2,Up,64
imports "$two; A on H2 8GiB; B on H2 8GiB" homeless.csv my-hosts.csv

# --- sites and racks ---
table spread.csv VM,Host,MemoryGB A,H1,8 B,H2,8 C,H3,8
table racks.csv Host,Site,Rack,MemoryGB,State H1,East,R1,64,Up H2,East,R2,64,Up H3,West,R1,64,Up H4,west,R1,64,Up
expect 0 '^Survived' "$wsfcsim" whatif spread.csv racks.csv --lose 'site:East,rack:R2,rack:West R1' --check
imports "$two; H3 64GiB; H4 64GiB; A on H1 8GiB; B on H2 8GiB; C on H3 8GiB" spread.csv racks.csv
shows '^fault domains renamed because their name was in use: East R1, West R1$'
shows '^Set-ClusterFaultDomain -Name H4 -Parent "West R1"'
table one-room.csv Host,Datacenter,MemoryGB H1,DC,64 H2,DC,64
imports "$two" one-room.csv
expect 1 '^0$' grep -c FaultDomain imported.scn

[ "$bad" = 0 ]
