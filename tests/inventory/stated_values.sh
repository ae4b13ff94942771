#!/bin/sh
# capture and import state every value that the simulation uses, and a shared one only once.
# Usage: stated_values.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
wsfcsim=$build/wsfcsim vectors=$root/tests/vectors
capture() { WSFCSIM_SCENARIO=$1 "$wsfcsim" capture --library "$build/libclusapi.so" --host-memory "${2:-1TiB}" --vm-memory 1GiB; }

# runs FILE LINE...: the lines hold after the commands of the file.
runs() {
  { echo "include $1" && shift && printf '%s\n' "$@"; } >runs.scn
  "$wsfcsim" run runs.scn
}

# --- the writer is named, and no defaults are ---
capture "$root/tests/inventory/stretched.scn" >captured.scn
"$wsfcsim" import "$vectors/inventory/version-1.json" >collected.scn 2>notes
printf '%s\n' VM,Host,MemoryGB A,H1,4 B,H2,4 C,H2,4 >vms.csv
printf '%s\n' Name,GroupType,OwnerNode,Priority,FailoverPeriod A,VirtualMachine,H1,3000,6 B,VirtualMachine,H2,3000,6 \
  C,VirtualMachine,H2,,6 >roles.csv
"$wsfcsim" import vms.csv roles.csv --host-memory 64GiB >imported.scn 2>notes
"$wsfcsim" calibrate "$vectors/measured/postgresql.csv" >calibrated.scn 2>notes
version=$("$wsfcsim" --version | sed -n '1s/^wsfcsim \([^ ]*\).*/\1/p')
for name in captured collected imported calibrated; do
  expect 0 "^# Written by wsfcsim $version\.$" cat $name.scn
  expect 1 '' grep '^defaults\|^# refused' $name.scn
  expect 0 ' 0 differences' "$wsfcsim" run $name.scn
  expect 0 ' 0 differences' "$wsfcsim" run "$vectors/before-0.12.0/scenarios/$name.scn"
done

# --- each number whose effect a scenario shows is in the text ---
# These follow from the state, have a line of another form, or do not exist in this cluster.
others='PersistentState|DefaultOwner|MaintenanceMode|DiskSignature|MigrationState|AutoMetric|Metric|Enabled|Ready.*'
others="$others|MaximumParallelMigrations|PlacementOptions"
sed -n 's/^EFFECT(P(\([A-Z0-9_]*\)).*/, \1, /p' "$root/tests/differences/effects.def" >effects
grep -F -f effects "$root/model/properties/properties.def" | grep ', DWORD, ' | cut -d '"' -f 2 | grep -vxE "$others" >used
expect 0 '' test "$(wc -l <used)" -gt 50
while read -r name; do
  expect 0 '' grep -qE "[ .-]$name(=| = | )" captured.scn
  ! grep -q "\"$name\": [0-9-]" "$vectors/inventory/version-1.json" || expect 0 '' grep -qE "[ .-]$name(=| = | )" collected.scn
done <used
expect 1 '' grep 'ClusterLogSize\|SeparateMonitor' captured.scn # these are only stored
expect 0 '^vm corp-dc .* processors=1 generation=1 ' cat collected.scn
printf '%s\n' VM,Host,MemoryStartup,DynamicMemoryEnabled,MemoryMinimum,MemoryBuffer A,H1,2GiB,True,512MiB,20 B,H1,2GiB,True,, >dynamic.csv
expect 0 '^vm A .* dynamic=yes minimum=512MiB buffer=20 dirty' "$wsfcsim" import dynamic.csv --host-memory 64GiB
expect 0 '^vm B .* dynamic=yes dirty' "$wsfcsim" import dynamic.csv --host-memory 64GiB

# --- other defaults give the same cluster ---
# same_after FILE PATTERN LINE...: runs the lines before the first one that matches, as if they were defaults.
same_after() {
  file=$1 line=$(grep -n -m 1 -e "$2" "$1" | cut -d : -f 1)
  shift 2
  { head -n $((line - 1)) "$file" && printf '%s\n' "$@" && tail -n +"$line" "$file"; } >other.scn
  capture "$file" >one && capture other.scn >two && diff one two && "$wsfcsim" run other.scn
}
for file in captured.scn collected.scn; do
  expect 0 '' same_after $file '^properties cluster' '(Get-Cluster).SameSubnetThreshold = 7' 'timing heartbeat=2s quarantine=1h' \
    'Get-ClusterResourceType "Virtual Machine" | Set-ClusterParameter MoveTypeThreshold 3000'
  expect 0 '' same_after $file '^properties nodes' '(Get-ClusterNode CORPW1).NodeWeight = 0'
  expect 0 '' same_after $file '^properties networks' '(Get-ClusterNetwork "Corp LAN").Role = 1'
  expect 0 '' same_after $file '^properties groups' '(Get-ClusterGroup corp-dc).Priority = 1000' \
    '(Get-ClusterGroup CorpJob).FailoverPeriod = 2' '(Get-ClusterResource CorpProgram).PendingTimeout = 5000' \
    '(Get-ClusterResource "Virtual Machine Configuration corp-dc").RestartAction = 1' \
    'Get-ClusterResource "Virtual Machine corp-dc" | Set-ClusterParameter OfflineAction 2'
done
expect 0 '' same_after imported.scn '^properties groups' '(Get-ClusterGroup C).FailoverPeriod = 2'

# A value that the files lack is not taken from the other roles.
expect 0 '' runs imported.scn 'check group B Priority 3000' 'check group C Priority 2000'
expect 1 '' grep 'Priority *= *2000' imported.scn
# A timing still counts after the lines that repeat its value.
expect 0 '' runs captured.scn 'timing heartbeat=2s' '(Get-Cluster).SameSubnetDelay' '----' 2000

# --- a large cluster ---
# It has more values than a cluster can store, and one VM that differs from the others.
{
  for host in 1 2 3; do echo "host H$host memory=2TiB"; done
  seq 3000 | awk '{ print "vm VM" $1 " on H" $1 % 3 + 1 " memory=1GiB" }'
  echo 'New-Cluster -Name BIG -Node H1,H2,H3'
  seq 3000 | sed 's/^/Add-ClusterVirtualMachineRole VM/'
  seq 2 3000 | sed 's/.*/(Get-ClusterResource "Virtual Machine VM&").RestartThreshold = 5/'
} >large.scn
capture large.scn 2TiB >large-copy.scn
expect 0 '^1$' grep -c '^(Get-\|Set-ClusterParameter\|^# refused' large-copy.scn
expect 0 '' runs large-copy.scn 'check resource "Virtual Machine VM1" RestartThreshold 1' \
  'check resource "Virtual Machine VM2" RestartThreshold 5' 'check resource "Virtual Machine Configuration VM2" RestartThreshold 1'

# A shared value that the simulator refuses is reported for each object.
sed 's/"Priority": 2000/"Priority": 7/' "$vectors/inventory/version-1.json" >odd.json
expect 0 'left out: [(]Get-ClusterGroup corp-dc[)].Priority = 7: ' "$wsfcsim" import odd.json

# --- the command ---
expect 0 '' runs imported.scn 'properties groups VirtualMachine Priority=1000 FailoverPeriod=3' \
  'check group A Priority 1000' 'check group C FailoverPeriod 3' 'check group "Cluster Group" FailoverPeriod 6'
expect 1 'Priority could not be set: ERROR_INVALID_DATA' runs imported.scn 'properties groups VirtualMachine Priority=7'
# unchanged_by LINE: the line is refused, and the cluster keeps its digest.
unchanged_by() {
  printf '%s\n' 'show digest' "$1" 'show digest' | "$wsfcsim" shell imported.scn >answers 2>&1
  grep 'could not be set' answers && [ "$(grep -E '^[0-9a-f]{16}$' answers | uniq -d | wc -l)" = 1 ]
}
expect 0 '^Priority could' unchanged_by 'properties groups VirtualMachine FailoverPeriod=3 Priority=7'
expect 0 '^Priority could' unchanged_by 'properties groups VirtualMachine Priority=7 FailoverPeriod=3'
expect 0 '^Weight could' unchanged_by 'properties nodes NodeWeight=0 Weight=1'
# An earlier value of the line can exclude a later one, or allow it.
expect 0 '^RetryPeriodOnFailure could' unchanged_by 'properties resources "Virtual Machine" RestartPeriod=3000000 RetryPeriodOnFailure=2000000'
expect 0 '' runs imported.scn 'properties resources "Virtual Machine" RestartPeriod=1000 RetryPeriodOnFailure=2000' \
  'check resource "Virtual Machine A" RetryPeriodOnFailure 2000'
expect 1 'Weight could not be set: ERROR_INVALID_PARAMETER' runs imported.scn 'properties nodes Weight=1'
expect 2 'runs.scn:2:.* expected cluster, nodes' runs imported.scn 'properties'
expect 2 'runs.scn:2:.* expected a GroupType' runs imported.scn 'properties groups Priority=1000'
expect 2 'runs.scn:2:.* expected a resource type' runs imported.scn 'properties resources Tape RestartAction=1'
for wrong in '' NodeWeight =1 NodeWeight=-1 NodeWeight=4294967296; do
  expect 2 'runs.scn:2:.* expected PROPERTY=NUMBER' runs imported.scn "properties nodes $wrong"
done
expect 2 'runs.scn:2:.* there is no cluster' runs calibrated.scn 'properties nodes NodeWeight=1'

# --- on a real cluster the lines belong to the opening, and change nothing ---
printf '%s\n' 'host N1 memory=8GiB' 'host N2 memory=8GiB' 'network LAN bandwidth=1Gbit' 'vm WEB on N1 memory=1GiB' \
  'New-Cluster -Name LAB -Node N1,N2' 'Add-ClusterVirtualMachineRole WEB' >plain.scn
capture plain.scn 8GiB >plain-copy.scn
printf '%s\n' 'include plain-copy.scn' 'check group WEB OwnerNode N1' 'properties groups VirtualMachine Priority=1000' \
  'check group WEB Priority 2000' >real.scn
expect 0 ': 1 passed' env WSFCSIM_SCENARIO=plain.scn "$wsfcsim" run --backend win32 --library "$build/libclusapi.so" real.scn
[ "$bad" = 0 ]
