#!/bin/sh
# A captured cluster, built again, is captured as the same.
# Usage: capture.sh BUILD ROOT WORK [FOLDER...] (below scenarios; all of them when none is named)
set -u
build=$1 root=$2 work=$3
shift 3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
capture() {
  "$build/wsfcsim" capture --library "$build/libclusapi.so" --with-secrets "$@"
}

# Comments and a caution say what had failed or was on its way when the cluster was read; the rest must come back.
count=0
for folder in "${@:-.}"; do
  for scenario in $(find "$root/scenarios/$folder" -name '*.scn' | sort); do
    case $scenario in # it ends with a machine on a node that is isolated, which no command builds
      */start-without-a-cluster-service.scn) continue ;;
    esac
    count=$((count + 1))
    WSFCSIM_SCENARIO=$scenario capture >first.scn 2>out || bad=$((bad + 1))
    expect 0 ', 0 differences, ' "$build/wsfcsim" run first.scn
    WSFCSIM_SCENARIO=first.scn capture >second.scn 2>out || bad=$((bad + 1))
    grep -v -e '^#' -e '^doubt .* leaves such states out' first.scn >one
    grep -v '^#' second.scn >two
    expect 0 '' diff one two
    [ "$bad" = 0 ] || { echo "$scenario" && exit 1; }
  done
done

# --- what a cluster is made of comes back ---
cat >rich.scn <<'END'
level 2025
host "NODE1" memory=8GiB
host NODE2 memory=8GiB
host NODE3 memory=8GiB
network "Live Migration" bandwidth=1Gbit metric=500
vm SQL01 on NODE2 memory=1GiB
vm "Build Agent" on NODE3 memory=1GiB off
New-Cluster -Name "LAB" -Node NODE1,NODE2,NODE3
Add-ClusterVirtualMachineRole -VMName SQL01
Add-ClusterVirtualMachineRole -VMName "Build Agent"
Add-ClusterResourceType -Name "Tape Library" -Dll C:\Vendor\tape.dll -DisplayName "Vendor's Tapes"
Add-ClusterResourceType -Name "DHCP Service" -Dll clnetres.dll
Add-ClusterResourceType -Name "WINS Service" -Dll clnetres.dll
(Get-ClusterResourceType "Tape Library").IsAlivePollInterval = 90000
Get-ClusterResourceType "Tape Library" | Set-ClusterParameter -Name Slots -Value 24 -Create
Add-ClusterGroup -Name "Front, End"
Add-ClusterResource -Name Addresses -Group "Front, End" -ResourceType "DHCP Service"
Add-ClusterResource -Name "Web ""A""" -Group "Front, End" -ResourceType "Generic Service"
Add-ClusterResource -Name Disk -Group "Front, End" -ResourceType "Physical Disk"
Set-ClusterResourceDependency -Resource "Web ""A""" -Dependency "[Disk]"
Set-ClusterOwnerNode -Group "Front, End" -Owners NODE3,NODE1
Set-ClusterOwnerNode -Resource Disk -Owners NODE1,NODE3
(Get-ClusterGroup SQL01).Priority = 3000
(Get-ClusterGroup SQL01).AntiAffinityClassNames = "Databases","Large Ones"
(Get-Cluster).QuarantineThreshold = 7
(Get-ClusterResource Disk).Description = "a disk, and more"
Get-ClusterResource "Web ""A""" | Set-ClusterParameter -Name ServiceName -Value w3svc
Get-ClusterResource Disk | Set-ClusterParameter -Name Shelf -Value 12 -Create
Start-ClusterGroup -Name "Front, End"
Stop-ClusterResource -Name "Web ""A"""
Suspend-ClusterNode -Name NODE2
END
WSFCSIM_SCENARIO=rich.scn capture --host-memory 64GiB --vm-memory 1GiB --bandwidth 1Gbit >first.scn
for line in '^level 2025$' '^host NODE1 memory=64GiB$' '^network "Live Migration" bandwidth=1Gbit metric=500$' \
  '^vm SQL01 on NODE2 memory=1GiB$' '^vm "Build Agent" on NODE3 memory=1GiB off$' '^New-Cluster -Name LAB -Node NODE1,NODE2,NODE3$' \
  '^Add-ClusterResourceType -Name "Tape Library" -Dll C:.Vendor.tape.dll -DisplayName "Vendor.s Tapes"$' \
  '^[(]Get-ClusterResourceType "Tape Library"[)].IsAlivePollInterval = 90000$' \
  '^Get-ClusterResourceType "Tape Library" [|] Set-ClusterParameter -Name Slots -Value 24 -Create$' \
  '^Add-ClusterResourceType -Name "DHCP Service" -Dll clnetres.dll ' \
  '^Add-ClusterGroup -Name "Front, End"$' '^Add-ClusterResource -Name .Web "A". -Group "Front, End" -ResourceType "Generic Service"$' \
  '^Set-ClusterResourceDependency -Resource .Web "A". -Dependency "\[Disk\]"$' '^Set-ClusterOwnerNode -Group "Front, End" -Owners NODE3,NODE1$' \
  '^Set-ClusterOwnerNode -Resource Disk -Owners NODE1,NODE3$' '^\(Get-ClusterGroup SQL01\).Priority = 3000$' \
  '^\(Get-ClusterGroup SQL01\).AntiAffinityClassNames = "Databases","Large Ones"$' '^\(Get-Cluster\).QuarantineThreshold = 7$' \
  '^\(Get-ClusterResource Disk\).Description = "a disk, and more"$' '-Name ServiceName -Value "w3svc"$' \
  '-Name Shelf -Value 12 -Create$' '^Start-ClusterGroup -Name "Front, End"$' '^Stop-ClusterResource -Name .Web "A".$' \
  '^Suspend-ClusterNode -Name NODE2$'; do
  expect 0 "$line" cat first.scn
done
expect 1 '' grep -E '^# (left out|refused)|WINS Service' first.scn
expect 0 ', 0 differences, ' "$build/wsfcsim" run first.scn

# --- disks of the groups that Windows makes ---
expect 0 '^Add-ClusterSharedVolume -Name "Cluster Disk 1"$' env \
  WSFCSIM_SCENARIO="$root/scenarios/storage/disks-are-added-to-the-cluster.scn" \
  "$build/wsfcsim" capture --library "$build/libclusapi.so"

# --- a cluster that does not tell everything: the capture says so, and goes on ---
cat >lab.scn <<'END'
host NODE1 memory=64GiB
host NODE2 memory=64GiB
network LAN bandwidth=10Gbit
vm SQL01 on NODE1 memory=4GiB
New-Cluster -Name LAB -Node NODE1,NODE2
Add-ClusterVirtualMachineRole -VMName SQL01
Add-ClusterGroup -Name Web
Add-ClusterResource -Name Site -Group Web -ResourceType "Generic Service"
(Get-ClusterResource Site).Description = "say ""yes"", “no” and it's"
END
partly() { # FAULT MISSING PRESENT: what is listed as missing, and a line that is there all the same
  expect 3 "^#   $2" env WSFCSIM_SCENARIO=lab.scn "$1" "$build/wsfcsim" capture --library "$build/tests/libfaulty_clusapi.so"
  mv out partial.scn
  expect 0 "$3" cat partial.scn
}
partly FAULTS=ClusterEnum:2:1726 'nodes: RPC_S_CALL_FAILED [(]1726[)]$' '^host NODE1 '
partly FAULTS=ClusterOpenEnum:2:1722 'networks: RPC_S_SERVER_UNAVAILABLE [(]1722[)]$' '^Add-ClusterGroup -Name Web$'
partly FAULTS=ClusterGroupEnum:7:1726 'resources of SQL01: RPC_S_CALL_FAILED' '^host NODE2 '
partly FAULTS=GetClusterNodeState:1:5 'node NODE1: ERROR_ACCESS_DENIED' '^host NODE2 '
partly FAULTS=GetClusterGroupState:3:1722 'group SQL01: RPC_S_SERVER' '^Add-ClusterGroup -Name Web$'
partly FAULTS=GetClusterResourceState:1:5007 'resource .*: ERROR_RESOURCE_NOT_FOUND' '^Add-ClusterGroup -Name Web$'
partly FAULTS=ClusterResourceControl:9:1726 'resource .*: RPC_S_CALL_FAILED' '^Add-ClusterGroup -Name Web$'
partly LONG_NAME=1 'groups: names of 300 characters are not supported: xxx' '^Add-ClusterGroup -Name Web$'
expect 0 '^Get-ClusterResource Site [|] Set-ClusterParameter -Name P35[0-9] -Value "v*" -Create$' \
  env WSFCSIM_SCENARIO=lab.scn LONG_LIST=60000 "$build/wsfcsim" capture --with-secrets --library "$build/tests/libfaulty_clusapi.so"
expect 0 '^[(]Get-ClusterResource Site[)].Description = .say "yes", “no” and it..s.$' env WSFCSIM_SCENARIO=lab.scn \
  "$build/wsfcsim" capture --with-secrets --library "$build/libclusapi.so"
# The level is the cluster's, not its nodes'; whoever may only read can do so.
expect 0 '^level 2022$' env WSFCSIM_SCENARIO=lab.scn NODE_RELEASE=12 FAULTS=OpenCluster:1:5 \
  "$build/wsfcsim" capture --library "$build/tests/libfaulty_clusapi.so"
# A group that looks as it did before the call has not arrived.
printf 'Move-ClusterGroup -Name Web -Node NODE2\n----\nName OwnerNode State\n---- --------- -----\nWeb  NODE2     Offline\n' >move.scn
expect 0 ': 1 passed' env WSFCSIM_SCENARIO=lab.scn LATE_MOVES=8 \
  "$build/wsfcsim" run --backend win32 --library "$build/tests/libfaulty_clusapi.so" --allow-changes move.scn
# A command on such a cluster does not print a short list as if it were whole.
printf 'Get-ClusterNode\n' >nodes.scn
expect 1 '^  [+] not read: nodes: RPC_S_CALL_FAILED' env WSFCSIM_SCENARIO=lab.scn FAULTS=ClusterEnum:2:1726 \
  "$build/wsfcsim" run --backend win32 --library "$build/tests/libfaulty_clusapi.so" nodes.scn
expect 2 'lab.scn:.* the cluster cannot be read: node NODE1: ERROR_ACCESS_DENIED [(]5[)]$' env WSFCSIM_SCENARIO=lab.scn \
  FAULTS=GetClusterNodeState:1:5 "$build/wsfcsim" run --backend win32 --library "$build/tests/libfaulty_clusapi.so" --allow-changes lab.scn

# --- arguments ---
expect 2 '--host-memory: expected' capture --host-memory lots
expect 2 '--vm-memory: expected' capture --vm-memory 0
expect 2 '--bandwidth: expected' capture --bandwidth
expect 2 'a simulated cluster cannot be captured' capture --backend sim
expect 2 "unknown argument 'x'" capture x
expect 2 'the cluster cannot be opened: ' capture --cluster NOWHERE
[ "$bad" = 0 ] && echo "$count captures were built again"
[ "$bad" = 0 ]
