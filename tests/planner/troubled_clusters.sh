#!/bin/sh
# Questions about a cluster that is not healthy, with values that follow from its sizes.  routes.py compares the routes.
# Usage: troubled_clusters.sh WSFCSIM ROOT WORK
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"

# says CODE PATTERN ARGUMENT...
says() {
  code=$1 pattern=$2
  shift 2
  expect "$code" "$pattern" "$wsfcsim" whatif "$@" --check --no-guesses
}

# third STATE: four hosts with 124 GiB for VMs, of which HV3 has this state.
third() { table four.csv Name,MemoryCapacity,State 'HV1,128 GB,Up' 'HV2,128 GB,Up' "HV3,128 GB,$1" 'HV4,128 GB,Up'; }

# --- a role that has failed while a node is down: SQL needs 100 GiB, and the other hosts have 96 free ---
cat >healthy.scn <<'END'
host HV1 memory=128GiB
host HV2 memory=128GiB
host HV3 memory=128GiB
host HV4 memory=128GiB
network LAN bandwidth=10Gbit
vm APP1 on HV1 memory=32GiB
vm APP2 on HV2 memory=32GiB
vm SQL on HV3 memory=100GiB
vm APP3 on HV4 memory=32GiB
New-Cluster -Name FOUR -Node HV1,HV2,HV3,HV4
Set-ClusterQuorum -FileShareWitness \\files\quorum
Get-VM | Add-ClusterVirtualMachineRole
END
after() { table after.scn 'include healthy.scn' "$@"; }
after 'fault host HV3 crash'
says 1 '^Not N\+1: SQL is not running while HV3 is down \(not enough memory\)' after.scn --lose each
says 1 '^5 hosts are needed' healthy.scn --size
says 1 '^6 hosts are needed.* That number includes HV3\. SQL is not running' after.scn --size
says 0 '^3 hosts with 128 GiB' after.scn --size --host-memory 128GiB # two hosts have 128 GiB after a loss, for 196
says 1 'With 4 hosts, SQL is not running.* With 6 hosts: N\+1' after.scn --lose each --hosts +0,+2
says 1 'SQL cannot run at all' after.scn --lose each --hosts -2 # that evicts HV3, so no node is down any more
says 1 '^Remedy.*every drain succeeds with 2 more hosts' after.scn --patch
for line in 'Stop-VM SQL' '(Get-ClusterGroup SQL).Priority = 0' 'Remove-ClusterGroup SQL -RemoveResources -Force'; do
  after "$line" 'fault host HV3 crash'
  says 0 '^N\+1.*1 VM with 100 GiB is off and not counted' after.scn --lose each
done
after 'fault host HV3 crash' 'advance 30min' 'Remove-ClusterNode HV3 -Force'
says 0 'Caution: SQL is in the state Failed' after.scn --lose each

third Down
columns=Name,ComputerName,State,MemoryAssigned,MemoryStartup,DynamicMemoryEnabled
table failed.csv $columns 'APP,HV1,Running,32 GB,32 GB,False' 'SQL,HV1,Off,0,100 GB,False'
table roles.csv Name,OwnerNode,State,GroupType APP,HV1,Online,VirtualMachine SQL,HV1,Failed,VirtualMachine
says 1 '^First bring HV3 back and start SQL' failed.csv roles.csv four.csv --lose each
says 0 '^3 hosts with 128 GiB' failed.csv roles.csv four.csv --size --host-memory 128GiB
table sizeless.csv Name,ComputerName,State,MemoryAssigned 'APP,HV1,Running,32 GB' SQL,HV1,Off,0
says 1 '^1 VM is left out.*: SQL\.' sizeless.csv roles.csv four.csv --lose each
table unlisted.csv Name,OwnerNode,State APP,HV1,Online LOST,HV3,Failed
says 1 '^1 VM is left out.*: LOST\.' failed.csv unlisted.csv four.csv --patch
table tight.csv $columns 'A,HV1,Running,70 GB,70 GB,False' 'B,HV2,Running,70 GB,70 GB,False' 'C,HV4,Running,70 GB,70 GB,False' 'D,HV3,Down,0,8 GB,False'
says 1 '^Remedy.*every drain succeeds with 1 more host' tight.csv four.csv --patch
third Up
says 0 '^2 hosts with 128 GiB' failed.csv roles.csv four.csv --size --host-memory 128GiB

# --- hosts: three of them hold 288 GiB, and two do not ---
{ echo Name,ComputerName,State,MemoryAssigned && for vm in A B C; do for host in 1 2 3 4; do
  echo "$vm$host,HV$host,Running,24 GB"
done; done; } >even.csv
for state in Down Offline Failed Broken; do
  third $state
  says 1 '^5 hosts are needed' even.csv four.csv --size
done
says 1 '^The cluster: 3 hosts and 12 running VMs, which use 288 GiB of 372 GiB' even.csv four.csv --lose each
third NotResponding
says 0 '^N\+1.*HV3 cannot be reached and may be down' even.csv four.csv --lose each

# Each VM fits only on an empty host.
table three.csv Name,ComputerName,State,MemoryAssigned 'A,HV1,Running,70 GB' 'B,HV2,Running,70 GB' 'C,HV4,Running,70 GB'
third Maintenance
says 1 '^3 VMs cannot live-migrate to any node' three.csv four.csv --mobility
says 1 '^Patching causes downtime' three.csv four.csv --patch
says 1 '^Patching causes downtime.* Caution: as in the first answer; patching needs' three.csv four.csv --all --trials 2
cp out all.txt
expect 0 '^Before you buy anything, resume HV3, and ask again\.$' sed -n '/^== What to do/{n;p;}' all.txt
third Down
table without.csv Name,MemoryCapacity 'HV1,128 GB' 'HV2,128 GB' 'HV4,128 GB'
for hosts in four without; do
  "$wsfcsim" whatif three.csv $hosts.csv --year --trials 20 --no-guesses 2>/dev/null | sed -n 's/^[34] hosts //p' >$hosts.year
done
expect 0 '%' cat four.year
expect 0 '' cmp four.year without.year

# --- Storage Spaces Direct: a paused node comes last, and stays paused ---
after 'Stop-VM SQL' Enable-ClusterS2D 'New-Volume -FriendlyName Data -Size 1TB' 'Suspend-ClusterNode HV1'
says 0 '^Patching causes no downtime' after.scn --patch
"$wsfcsim" whatif after.scn --patch --study | sed -n -E 's/^(Suspend|Resume)-ClusterNode -Name (HV.).*/\1 \2/p' | tail -n 2 | xargs >last
expect 0 '^Resume HV4 Suspend HV1$' cat last

# --- the collector's file ---
# collected WITNESS_TYPE WITNESS_STATE SECOND_NODE_STATE VM_RESOURCE: two nodes, and a VM that is off.
collected() {
  cat >file.json <<END
{"format": "wsfcsim-inventory", "version": 1,
 "cluster": {"name": "HVC", "functionalLevel": 11, "witnessType": "$1"},
 "nodes": [{"name": "HV1", "state": "Up", "memory": 137438953472}, {"name": "HV2", "state": "$3", "memory": 137438953472}],
 "networks": [{"name": "LAN", "role": 3, "speed": 10000000000}],
 "roles": [{"name": "Core", "type": "Cluster", "core": true}, {"name": "web", "type": "VirtualMachine", "owner": "HV1"}],
 "resources": [{"name": "Witness", "type": "$1", "role": "Core", "state": "$2"},
               {"name": "VM [web]", "type": "Virtual Machine", "role": "web", "vm": "1", $4}],
 "vms": [{"name": "web", "id": "1", "host": "HV1", "state": "Off", "memoryStartup": 8589934592}]}
END
}
off='"state": "Offline"'
collected 'File Share Witness' Online Up "$off"
if ! "$wsfcsim" import file.json 2>&1 | grep -q 'built without'; then
  says 0 '^N\+1' file.json --lose each
  for type in 'File Share Witness' 'Cloud Witness' 'Physical Disk'; do
    collected "$type" Failed Up "$off"
    says 1 'ends quorum.*Caution: the witness has failed' file.json --lose each
    says 1 '^First repair the witness' file.json --patch
  done
  for state in Quarantined Isolated Joining Unknown; do
    collected 'File Share Witness' Online $state "$off"
    says 1 'HV2 is already down' file.json --lose each
    says 1 'HV2 is already down' file.json --patch
  done
  collected 'File Share Witness' Online Repair "$off"
  says 2 "nodes.1..state 'Repair': expected a state" file.json --lose each
  collected 'Physical Disk' Offline Up "$off"
  says 1 'for lack of quorum.*Caution: the witness is offline' file.json --patch
  collected 'Cloud Witness' Failed Down "$off"
  says 1 'had the state Failed, but counts as healthy; HV2 is already down' file.json --lose each
  for resource in '"state": "Failed"' "$off"', "persistent": true, "possibleOwners": ["HV2"]'; do
    collected 'Cloud Witness' Online Down "$resource"
    says 1 '^web is not running while HV2 is down' file.json --mobility
    says 0 '^Inventory: 1 running VM with 8 GiB' file.json --size --host-memory 64GiB
  done
  collected 'Cloud Witness' Online Down '"state": "Failed", "persistent": false'
  says 0 '^Inventory: 0 running VMs|is off and not counted' file.json --year --trials 1
fi

# --- messages ---
expect 2 'expected a question such as --all or --lose each; the others are --patch' "$wsfcsim" whatif three.csv
expect 2 'expected a question such as --all' "$wsfcsim" whatif three.csv four.csv
expect 2 'or a question such as --all' "$wsfcsim" whatif healthy.scn
expect 2 "State Down .* 'fault host NAME crash'" "$wsfcsim" whatif healthy.scn --patch --lose HV3
expect 2 'any:2' "$wsfcsim" whatif healthy.scn --lose 2
third Up
says 1 'every drain succeeds with 1 more host, 4 in all' three.csv four.csv --patch --hosts -1
[ "$bad" = 0 ]
