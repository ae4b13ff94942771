#!/bin/sh
# Every scenario that wsfcsim writes names its writer in a comment, and has no line `defaults`.
# Usage: written_scenarios.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
wsfcsim=$build/wsfcsim vectors=$root/tests/vectors
version=$("$wsfcsim" --version | cut -d ' ' -f 2)
export WSFCSIM_STATE="$work/state"

writes() {
  expect 0 "^#.* wsfcsim $version" "$@"
  cp out written
  expect 1 '' grep '^defaults' written
}

printf '%s\n' 'host N1 memory=64GiB' 'host N2 memory=64GiB' 'network LAN bandwidth=10Gbit' 'vm WEB on N1 memory=2GiB' \
  'New-Cluster -Name LAB -Node N1,N2 | Out-Null' 'Add-ClusterVirtualMachineRole -VMName WEB | Out-Null' >own.scn
inventory() { "$wsfcsim" "$@" "$vectors/estate/get-vm.csv" --host-memory 256GiB; }
writes "$wsfcsim" capture --library "$build/libclusapi.so"
writes inventory import
writes "$wsfcsim" import "$vectors/inventory/version-1.json"
writes "$wsfcsim" calibrate "$vectors/measured/postgresql.csv"
writes inventory whatif --size --study
writes "$wsfcsim" whatif own.scn --lose each --study
writes "$wsfcsim" whatif own.scn --size --study
writes "$wsfcsim" rehearse --print-scenario
expect 0 '' "$wsfcsim" whatif "$root/studies/one-machine.scn" --trials 1 --no-guesses --shard 1/1 --out shard
writes cat shard/study.scn
expect 0 '' "$wsfcsim" whatif --merge shard

# A saved session names its writer once, however often it is loaded and saved.
printf '%s\n' 'defaults 0.8' 'run own.scn' 'save first.scn' | "$wsfcsim" shell >out 2>&1
writes cat first.scn
echo 'save again.scn' | "$wsfcsim" shell first.scn >out 2>&1
expect 0 '' cmp first.scn again.scn
echo 'save served.scn' | "$wsfcsim" serve "$vectors/before-0.12.0/scenarios/saved.scn" -- "$wsfcsim" shell >out 2>&1
writes cat served.scn

echo "$bad failed"
[ "$bad" = 0 ]
