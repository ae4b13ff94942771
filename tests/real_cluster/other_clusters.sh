#!/bin/sh
# Clusters that are unlike the simulator's usual one: one node, translated names, older servers, no access.
# Usage: other_clusters.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # functions are called through expect
set -u
. "$2/tests/real_cluster/standing_cluster.sh"
unset WSFCSIM_DB
export WSFCSIM_SCENARIO=standing.scn WSFCSIM_CALL=0
cases=$root/tests/real_cluster
verify() {
  "$wsfcsim" verify --library "$library" "$@"
}
# summary FOLDER: the members of its verify.json, on one line.
summary() {
  tr -d ' \n' <"$1/verify.json"
}

# --- verify begins by naming the simulator ---
cp "$production" standing.scn
for options in '' "--library $library"; do
  # shellcheck disable=SC2086 # words
  "$wsfcsim" verify $options --out simulated >printed
  expect 0 "^This library is wsfcsim's simulator" head -n 1 printed
  expect 0 '^<p>This library is wsfcsim' sed -n '/<h1>/{n;p;}' simulated/report.html
  expect 0 '"simulator":true' summary simulated
done
expect 0 '' with FOREIGN=1 -- verify --out foreign
but_not simulator
expect 0 '"simulator":false' summary foreign

# --- the answer to START_MIGRATION ---
expect 0 '"outcome":"not-tried","message":"[^"]*needs--allow-changesand--vm' summary foreign
expect 0 '^START_MIGRATION returned ERROR_SUCCESS \(0\), and the VM migrated.$' verify --allow-changes --vm SQL01 --out result
expect 0 '"outcome":"migrated","status":0,' summary result
expect 1 '^DIFFERS  migration/start' with DEVIATE=pending -- verify --allow-changes --vm SQL01 --out result
expect 0 '"outcome":"migrated","status":997,' summary result
sed 's/^host NODE2 memory=64GiB/host NODE2 memory=1GiB/' "$production" >standing.scn
expect 0 'no migration was possible: the test VM cannot migrate to NODE2' verify --allow-changes --vm SQL01 --out result
expect 0 '"outcome":"not-migrated","status":0,' summary result
echo 'Stop-ClusterGroup SQL01' >>standing.scn
expect 2 '' verify --allow-changes --vm SQL01 --out result
expect 0 '"outcome":"not-tried","message":"[^"]*thetestVMSQL01isOffline' summary result
expect 0 '^verify.json$' sh -c 'cd result && echo *' # the green reports of the run before are gone
expect 2 '' "$wsfcsim" verify --library ./absent.so --out foreign
expect 0 '' rmdir foreign
mkdir theirs && echo '{"mine": true}' >theirs/verify.json
expect 2 'verify.json' verify --out theirs
expect 0 '"mine":true' summary theirs

# --- one node ---
cp "$cases/one-node.scn" standing.scn
expect 0 '^not run  migration/start: no second node' verify --allow-changes --vm TestVM --out result
for check in unknown-destination to-the-owner cancel-without-migration; do also "^agrees   migration/$check$"; done
but_not '^switch vm-migration-codes'
expect 0 '"outcome":"not-migrated","status":5042,' summary result
echo 'switch vm-migration-codes=invalid-function' >>standing.scn
expect 0 '^switch vm-migration-codes=invalid-function$' verify --allow-changes --vm TestVM --out result
for check in start to-the-owner cancel-without-migration; do also "^agrees   migration/$check$"; done
expect 0 '"outcome":"not-supported","status":1,' summary result

# --- the statuses for invalid input ---
cp "$production" standing.scn
for status in 13 87; do
  expect 0 ' 0 differ' with INVALID=$status -- verify --allow-changes
done
expect 1 '^DIFFERS  property-lists/truncated' with INVALID=31 -- verify --allow-changes
also ' 3 differ'

# --- a library or a server that lacks the newer functions ---
echo 'level 2008 R2' | cat - "$production" >standing.scn
newer='ClusterGroupSetOpenEnum ClusterOpenEnumEx MoveClusterGroupEx OpenClusterEx OpenClusterNodeEx OpenClusterGroupEx'
newer="$newer OpenClusterResourceEx OpenClusterNetworkEx OpenClusterNetInterfaceEx"
for status in 120 1745; do
  expect 0 '^All changes were restored.$' with REFUSE="$newer" WITH=$status -- verify --allow-changes --vm SQL01
  also '^not run  enumerations/items: the cluster lacks'
  also '^not run  role/read-access: the cluster lacks'
  expect 0 '^New-Cluster' with REFUSE="$newer" WITH=$status -- "$wsfcsim" capture --library "$library"
  expect 3 'created \(it cannot be undone\)' with REFUSE='DeleteClusterGroup DestroyClusterGroup' WITH=$status -- \
    verify --allow-changes
done
# Only from level 2016 on are group sets asked for.  Another status is no missing function.
cp "$production" standing.scn
expect 0 '^All changes were restored.$' with REFUSE=ClusterGroupSetOpenEnum WITH=1745 -- verify --allow-changes
expect 2 'group sets: .* \(31\)' with REFUSE=ClusterGroupSetOpenEnum WITH=31 -- verify --allow-changes

# --- a cluster that cannot be opened ---
export REFUSE='OpenCluster OpenClusterEx'
printf '%s\n' 'host NODE1 memory=64GiB' 'New-Cluster -Name LAB -Node NODE1' 'Add-ClusterGroup Web' >changes.scn
for command in verify capture 'run --backend win32 --allow-changes changes.scn'; do
  # shellcheck disable=SC2086 # words
  set -- "$wsfcsim" $command --library "$library"
  expect 2 'ERROR_ACCESS_DENIED \(5\); run wsfcsim as an administrator' with WITH=5 -- "$@"
  expect 2 '\(1753\); run wsfcsim on a node .*, or use --cluster' with WITH=1753 -- "$@"
  expect 2 '\(1753\); check that the Cluster service runs there' with WITH=1753 -- "$@" --cluster PAYROLL
done
unset REFUSE

# --- translated names ---
for level in '2008 R2' 2022; do
  sed "s/^level .*/level $level/" "$cases/translated.scn" >standing.scn
  [ "$level" != 2022 ] || echo '(Get-ClusterResource "Storage Qos Resource").Name = "Speicher-QoS-Ressource"' >>standing.scn
  expect 0 '' "$wsfcsim" capture --library "$library"
  but_not '^# refused|a group of the cluster itself|AdministrativeAccessPoint'
  capture >copy.scn
  expect 0 '^N\+1' "$wsfcsim" whatif copy.scn --lose each --no-guesses
  for original in standing copy; do
    printf '%s\n' Get-ClusterGroup Get-ClusterResource Get-ClusterQuorum | cat $original.scn - >listing.scn
    "$wsfcsim" run listing.scn --show | sed -n '/Get-ClusterGroup$/,$p' | grep -v 'passed\|listing.scn\|> Get-' | sort >$original.txt
  done
  expect 0 'Clustergruppe' cat copy.txt
  expect 0 '' diff standing.txt copy.txt
  "$wsfcsim" capture --library "$library" --anonymize >german.scn
  sed -i '/\.Name = /d' standing.scn
  "$wsfcsim" capture --library "$library" --anonymize >english.scn
  expect 0 '' diff english.scn german.scn
done

# Scenarios with disks give the same results if Available Storage has another name of the same length.
rename='(Get-ClusterGroup "Available Storage").Name = "Aktueller Bestand"'
for scenario in cmdlets/roles-around-a-service nodes/an-added-node-brings-the-disks nodes/no-wait-before-2012 \
  quorum/a-new-disk-becomes-the-witness storage/disks-are-added-to-the-cluster \
  virtual-disks/a-removed-role-returns-its-disk virtual-disks/an-ordinary-disk-moves-with-its-vm; do
  sed 's/Available Storage/Aktueller Bestand/g' "$root/scenarios/$scenario.scn" |
    awk -v rename="$rename" '{ print } /^New-Cluster/ { created = 1 } created && $0 == "" && !done++ { print rename }' >renamed.scn
  expect 0 '' grep -Fx "$rename" renamed.scn
  expect 0 ' 0 differences' "$wsfcsim" run renamed.scn
done

# The console finds the node of a cluster that has no name on the network.
sed '/^New-Cluster/s/|/-AdministrativeAccessPoint None |/; /Get-ClusterResource/d' "$cases/translated.scn" >nameless.scn
printf '%s\n' 'Move-ClusterGroup Clustergruppe -Node HV2 | Out-Null' 'Invoke-Command HVC01 { hostname }' >typed
expect 0 '^HV2$' "$wsfcsim" shell nameless.scn <typed
finish 'verify, capture and run cope with other clusters'
