#!/bin/sh
# import, whatif and calibrate on the collector's file.  version-1.json is the collector's output for
# stretched.scn, with one object on each line.
# Usage: inventory.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
cp "$root/tests/vectors/inventory/version-1.json" inventory.json

"$wsfcsim" import inventory.json >copy.scn 2>notes || bad=$((bad + 1))
expect 0 ', 0 differences, ' "$wsfcsim" run copy.scn
expect 1 '' grep -E 'refused|left out' copy.scn notes
"$wsfcsim" whatif "$root/tests/inventory/stretched.scn" --lose each --no-guesses >original
expect 0 '^CORPW2 .*corp-sql1' cat original
"$wsfcsim" whatif copy.scn --lose each --no-guesses >copied
expect 0 '' diff original copied
expect 0 '^CORPW2 .*corp-sql1' "$wsfcsim" whatif inventory.json --lose CORPW2 --no-guesses
mv out direct
expect 1 '' grep -E 'default of import|a file share that never fails' direct
expect 0 '^host CORPW2 memory=96GiB reserve=2GiB ' "$wsfcsim" import inventory.json --reserve 2GiB
expect 0 '^vm "corp web" on CORPE2 memory=8GiB' "$wsfcsim" import inventory.json --place --anyway
expect 0 '^vm corp-sql1 on CORPW2 memory=40GiB' "$wsfcsim" import inventory.json --place --anyway
expect 2 'cluster OTHER: expected CORPHV' "$wsfcsim" import inventory.json --cluster OTHER

# edited SED CODE PATTERN...: what import says after this change to the file
edited() {
  sed "$1" inventory.json >edited.json
  status=$2
  shift 2
  for said; do expect "$status" "$said" "$wsfcsim" import edited.json; done
}

# --- as Windows writes it ---
{ printf '\357\273\277' && sed 's/$/\r/; s/'"'"'/\\u0027/g' inventory.json; } >windows.json
iconv -f UTF-8 -t UTF-16 inventory.json >utf16.json
for file in windows.json utf16.json; do
  "$wsfcsim" import $file >again.scn 2>out
  expect 0 '' diff copy.scn again.scn
done
edited 's/"dependency": "\[\(Virtual[^]]*\)\]"/"dependency": "([\1])"/; s/4294967295/-1/g; s/"version": 1,/"version": 1, "new": {},/' 0 '^level'
mv out again.scn
expect 1 '' grep -E 'refused|Dependency -Resource "Virt|FailoverThreshold = ' again.scn
expect 0 '^properties groups VirtualMachine .*FailoverThreshold=4294967295' cat again.scn
edited 's/"Simulated Intel processor, feature level 1"/"Intel64 Family 6 Model 106 Stepping 6"/
  s/"Simulated Intel processor, feature level 2"/"Intel64 Family 6 Model 85 Stepping 7"/' 0 '^host CORPW1 .* features=2'
edited 's/"witnessType": "[^"]*"/"witnessType": "Physical Disk"/' 0 '^Set-ClusterQuorum -DiskWitness "Cluster Disk 1"$'
edited 's/"name": "Corp Gold"/"name": "Cluster Disk 2"/; s/\["Corp Gold"\]/["Cluster Disk 2"]/' 0 '^volume "Cluster Disk 2" holds corp-sql1$'
edited 's/"type": "Generic Application"/"type": "SQL Server"/' 0 '^Add-ClusterResource -Name CorpProgram .* "SQL Server"$'
edited 's/"name": "corp-alone"/"name": "corp-big"/' 0 'two VMs are called corp-big' '^vm "corp-big [(]2[)]" on CORPW1 '
edited 's/"name": "corp-big", "id"/"name": "SCVMM corp-files Resources", "id"/; s/"name": "corp-dc", "id"/"name": "corp-big", "id"/
  s/Corp Gold/corp-sql2/' 0 '^level' # names that a role or a volume has too
mv out again.scn
expect 1 '' grep -E 'refused|several VMs' again.scn
edited '/"name": "corp-big", "id"/p' 0 'VMs: 10' # it migrated while the collector ran
edited '/"name": "corp-big", "id"/s/"processorUsage": 0/"processorUsage": 3/' 0 '^vm corp-big .* dirty-curve='
edited 's/"version": "9.0"/"version": "99.0"/' 0 "corp-dc gets its host's configuration version"
edited 's/"speed": 25000000000/"speed": 0/' 0 'assumed as the speed of the network Corp Migration: 10Gbit'
edited '/"name": "CORPE2", "state"/s/"Up"/"Down"/' 0 '^Stop-ClusterNode -Name CORPE2$'
edited 's/"Priority": 3000/"Priority": 7/' 0 'edited.json: left out: [(]Get-ClusterGroup corp-sql1[)].Priority = 7: '

# --- a node that could not be read ---
unread='/"host": "CORPW1"/d; /"name": "CORPW1", "state"/s/, "memory".*}/}/
  s/"problems": \[/&{"part": "the Hyper-V settings", "node": "CORPW1", "message": "Access is denied."}/'
edited "$unread" 0 'could not read the Hyper-V settings of CORPW1: Access is denied' \
  'the hardware of CORPW1: CORPE1' '^vm "corp web" on CORPW1 memory=.* # the memory is assumed'
expect 0 '^host CORPW1 memory=40GiB' "$wsfcsim" import edited.json --host-memory 40GiB
edited 's/, "memory": [0-9]*//' 2 'the memory of CORPW2 is unknown; add --host-memory'

# --- bad input ---
edited '/"name": "corp-big", "id"/s/"memoryAssigned": [0-9]*/"memoryAssigned": 549755813888/' 2 'the VM corp-big: .*--anyway'
expect 0 '^vm corp-big .* off$' "$wsfcsim" import edited.json --anyway
edited 's/"version": 1,/"version": 2,/' 2 'edited.json: the inventory has version 2, and this wsfcsim reads up to version 1'
expect 2 'has version 2' "$wsfcsim" calibrate edited.json
edited '20q' 2 'edited.json:21: the inventory is incomplete'
expect 2 'edited.json:21: the inventory is incomplete' "$wsfcsim" whatif edited.json --lose each
expect 2 'edited.json:21: the inventory is incomplete' "$wsfcsim" calibrate edited.json
edited '3s/,$//' 2 'edited.json:4: the inventory is damaged'
edited 's/"memoryStartup": 4294967296,/"memoryStartup": "4 GB",/' 2 'vms\[[0-9]\].memoryStartup: expected a whole number'
edited 's/"name": "CorpJob"/"name": "Job\\nfault host CORPW1 crash"/' 2 'roles\[10\].name: expected a short text on one line'
edited 's/"host": "CORPE2"/"host": "ELSEWHERE"/' 2 "the VM corp-dc is on 'ELSEWHERE': expected one of the nodes"
expect 2 'expected no other file' "$wsfcsim" import inventory.json "$root/tests/vectors/estate/vms.csv"

# --- what a verdict assumes, and names that need quotes ---
sed 's/"enabled": true/&, "soft": true/; s/"problems": \[/&{"part": "the group sets", "node": ""}/' inventory.json >soft.json
"$wsfcsim" whatif soft.json --lose each --no-guesses >answer 2>out
expect 0 'soft affinity rule .*always enforced' cat answer
expect 0 'unread: the group sets.*left out' cat answer
sed 's/CorpProgram/Corp\\"*/; /"name": "Corp\\"/s/"RestartThreshold": [0-9]*/"RestartThreshold": 9/' inventory.json >odd.json
expect 0 '^[(]Get-ClusterResource .Corp"`[*].[)].RestartThreshold = 9$' "$wsfcsim" import odd.json

# --- calibrate ---
start='{"id": 20413, "time": "2026-03-04T15:20:00.0000000Z", "node": "CORPE1", "fields": ["corp-big", "A", "CORPW2"]},'
end='{"id": 20417, "time": "2026-03-04T15:20:41.5000000Z", "node": "CORPW2", "fields": ["corp-big", "A", "1,9"]},'
sed "s/\"events\": \[/&$start$end/" inventory.json >events.json
"$wsfcsim" calibrate events.json >fitted.scn 2>out || bad=$((bad + 1))
expect 0 '^vm corp-big on HOST1 memory=56.00GiB ' cat fitted.scn
expect 0 '^# Only the blackouts of 1 VM were measured' cat fitted.scn
cat >>fitted.scn <<'END'
New-Cluster -Name C -Node HOST1,HOST2
Add-ClusterVirtualMachineRole -VMName corp-big
Move-ClusterVirtualMachineRole -Name corp-big -Node HOST2
END
expect 0 '' "$wsfcsim" run fitted.scn --rewrite
expect 0 'migrated in 41\.[3-7]' "$wsfcsim" run fitted.scn --show
slow=$(echo "$start$end" | sed 's/corp-big/corp-sql1/g; s/15:20:00/16:20:00/; s/15:20:41/16:29:41/')
sed "s/\"events\": \[/&$start$end$slow/" inventory.json >slow.json
expect 2 'slow.json:[0-9]+: corp-sql1: this migration alone lowers the bandwidth' "$wsfcsim" calibrate slow.json
sed '/"id": 20415/s/"0.400"/"soon"/' inventory.json >events.json
expect 2 "events.json:$(grep -n -m 1 20415 events.json | cut -d: -f1): expected a time, and fields" "$wsfcsim" calibrate events.json
[ "$bad" = 0 ]
