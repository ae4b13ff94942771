#!/bin/sh
# A cluster has one answer, whatever the order of its rows.  drain_orders.py checks the drains by brute force.
# Usage: row_orders.sh WSFCSIM ROOT WORK
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"
cp "$root"/tests/vectors/inventories-order/* .

ask() { "$wsfcsim" whatif "$@" --check --no-guesses 2>notes; }
says() { expect 0 "$1" cat answer; }
never() { expect 1 '' grep -E "$1" answer; }

# alike CODE 'FILES' 'OTHER FILES' ARGUMENT...: both give this exit code and the same output, which is left in `answer`.
alike() {
  wanted_code=$1 files=$2 other_files=$3
  shift 3
  # shellcheck disable=SC2086 # several files
  expect "$wanted_code" '' ask $files "$@"
  cp out answer
  # shellcheck disable=SC2086
  expect "$wanted_code" '' ask $other_files "$@"
  cp out other
  expect 0 '' diff answer other
}

# --- the order of the hosts: once APP3 has left HV3, no host has room for the VMs of another ---
paused='paused-vms.csv paused-hosts.csv'
for procedure in '' --cau; do
  alike 0 "$paused" 'paused-hosts-reordered.csv paused-vms.csv' --patch $procedure
  says '^Patching causes no downtime.* Caution: .*only in some orders of the hosts'
  says '^An order of the hosts that works: HV1, HV2, HV3.* One that fails: HV3, HV2, HV1\.$'
  never 'more host'
done
"$wsfcsim" whatif paused-vms.csv paused-hosts-reordered.csv --patch --study >night.scn 2>notes
# shellcheck disable=SC2016 # a program of awk
expect 0 '^HV1 HV2 HV3 $' awk '$1 == "Suspend-ClusterNode" && /-Drain/ { printf "%s ", $3 } END { print "" }' night.scn
expect 1 '^Patch the hosts in the order HV1, HV2, HV3\.$' ask paused-vms.csv paused-hosts.csv --all --trials 2
# A paused host comes last, whatever its name.
sed 's/HV3/HV0/' paused-vms.csv >first-vms.csv
sed 's/HV3/HV0/' paused-hosts.csv >first-hosts.csv
expect 0 '^An order of the hosts that works: HV1, HV2, HV0\.' ask first-vms.csv first-hosts.csv --patch
# An updating run begins with the node that has the fewest roles, so here its own order fails.
table more-vms.csv VM,Host,MemoryGB APP1,HV1,63 APP2,HV2,47 APP3,HV3,48 DC1,HV1,1 DC2,HV2,1
alike 1 'more-vms.csv paused-hosts.csv' 'more-vms.csv paused-hosts-reordered.csv' --patch --cau
says '^The hosts were patched in an order that fails: HV3, HV1, HV2\.$'
says '^Remedy, .*every drain succeeds in the order HV2, HV1, HV3 \(Invoke-CauRun -NodeOrder\)\.$'
never 'more host'

# --- the bound: each of 8 hosts comes first once, forwards and backwards ---
{ echo Host,MemoryGB,State && seq -f 'H%g,128,Up' 7 && echo H8,128,Maintenance; } >eight.csv
{ echo VM,Host,MemoryGB && seq 8 | sed 's/.*/V&,H&,8/'; } >small.csv
expect 0 '^Only 16 orders of the hosts were tried.* None of them fails\.$' ask small.csv eight.csv --patch
sed 's/Maintenance/Up/' eight.csv >all-up.csv
ask small.csv all-up.csv --patch >answer
never 'order'

# --- the order of the VMs: only HV1 has room for the 64 GiB of VM09, unless VM08 gets there first ---
for procedure in '' --cau; do
  alike 1 'tight-vms.csv tight-hosts.csv' 'tight-hosts.csv tight-vms-reordered.csv' --patch $procedure
  says '^Patching can (cause downtime|fail): the drain of HV4 can fail in some orders of its VMs'
  says '^A failing order in the drain of HV4: VM08 to HV1; then no host has the memory for VM09\.$'
  says '^Remedy, '
done
expect 0 '^Patching causes no downtime' ask tight-vms.csv tight-hosts.csv --patch --hosts +1
# The rule of placement sends the small VMs to the small host, but there is no proof for other rules.
table uneven.csv Host,MemoryGB,State H1,128,Up H2,128,Up H3,36,Up
table lucky.csv VM,Host,MemoryGB SQL,H1,96 WEB,H1,28 A,H2,2 B,H2,2
expect 0 '^Patching causes no downtime.* Caution: .*a drain may fail in some orders of its VMs' ask lucky.csv uneven.csv --patch

# --- the other questions ---
healthy='healthy-vms.csv healthy-hosts.csv'
{ head -n 1 healthy-vms.csv && sed 1d healthy-vms.csv | sort -r; } >backwards.csv
reordered='healthy-hosts-reordered.csv backwards.csv'
alike 1 "$healthy" "$reordered" --lose each
says '^Remedy, .*: 2 live migrations\.$'
alike 1 "$healthy" "$reordered" --lose any:2
alike 1 "$healthy" "$reordered" --all --trials 3
table unknown.csv VM,Host,MemoryGB A,H1,4 B,H1, C,H2,
table unknown-backwards.csv VM,Host,MemoryGB C,H2, B,H1, A,H1,4
alike 1 'unknown.csv uneven.csv' 'unknown-backwards.csv uneven.csv' --lose each
says 'left out .*: B and C\.'
# New hosts are like the largest one, which among equals is the one with more processors.
table wide.csv VM,MemoryGB,CPUs A,8,40 B,8,4
table narrow-first.csv Name,MemoryGB,LogicalProcessorCount H1,128,32 H2,128,48
table narrow-last.csv Name,MemoryGB,LogicalProcessorCount H2,128,48 H1,128,32
alike 0 'wide.csv narrow-first.csv' 'wide.csv narrow-last.csv' --size --place
says '48 logical processors'

# --- the other routes ---
# shellcheck disable=SC2086 # several files
"$wsfcsim" import $healthy 2>notes | grep -v '^# Imported' >one.scn
# shellcheck disable=SC2086
"$wsfcsim" import $reordered 2>notes | grep -v '^# Imported' >other.scn
expect 0 '' diff one.scn other.scn
"$wsfcsim" import tight-vms-reordered.csv tight-hosts.csv >tight.scn 2>notes
expect 0 '' "$wsfcsim" run tight.scn --db tight.db
for route in tight.scn tight.db; do
  expect 1 '^Patching can cause downtime: the drain of HV4 can fail in some orders' ask $route --patch
done

# The collector's file, with each of its lists backwards.
cp "$root/tests/vectors/inventory/version-1.json" collected.json
if "$wsfcsim" import collected.json >collected.scn 2>notes; then # it can read JSON
  cp collected.json backwards.json
  for list in nodes roles resources vms; do
    sqlite3 :memory: "WITH file(json) AS (SELECT CAST(readfile('backwards.json') AS TEXT))
      SELECT json_set(json, '\$.$list', (SELECT json_group_array(json(value))
        FROM (SELECT value FROM json_each(file.json, '\$.$list') ORDER BY key DESC))) FROM file" >next.json
    mv next.json backwards.json
  done
  "$wsfcsim" import backwards.json >backwards.scn 2>notes
  expect 0 '^New-Cluster .* CORPE2,CORPE1,CORPW1,CORPW2$' cat backwards.scn # a copy keeps the IDs of the nodes
  alike 1 collected.json backwards.json --all --trials 3
  alike 1 collected.json backwards.json --patch --cau
  # Without a witness, the pair survives only the loss of the node that has no vote.
  cat >pair.json <<'END'
{"format": "wsfcsim-inventory", "version": 1, "cluster": {"name": "PAIR", "functionalLevel": 11},
 "nodes": [{"name": "B", "state": "Up", "currentVote": 1, "memory": 68719476736},
           {"name": "A", "state": "Up", "currentVote": 0, "memory": 68719476736}],
 "networks": [{"name": "LAN", "role": 3, "speed": 10000000000}],
 "vms": [{"name": "V", "id": "1", "host": "A", "state": "Running", "memoryStartup": 1073741824}]}
END
  expect 0 '^Survived' ask pair.json --lose A
  expect 1 'losing B ends quorum' ask pair.json --lose B
fi

[ "$bad" = 0 ]
