#!/bin/sh
# A setting that the simulation ignores is in the first line of an answer, if it can change that answer.
# Usage: ignored_settings.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"

# first_line ARGUMENT...
first_line() { "$wsfcsim" whatif "$@" --no-guesses 2>notes | head -n 1; }
json() { sqlite3 :memory: "SELECT json_extract(readfile('results/summary.json'), '\$.$1')"; }

# with LINE...: the verdict of --lose for the plain cluster with these lines.
with() {
  table with.scn 'include plain.scn' "$@"
  first_line with.scn --lose each
}

table plain.scn 'host A memory=64GiB' 'host B memory=64GiB' 'host C memory=64GiB' 'network LAN bandwidth=10Gbit' \
  'vm SQL on A memory=8GiB' 'New-Cluster -Name LAB -Node A,B,C | Out-Null' 'Add-ClusterVirtualMachineRole SQL | Out-Null'
period='(Get-ClusterGroup SQL).ResiliencyPeriod = 3600'
table period.scn 'include plain.scn' "$period"
expect 1 'the run fails' "$wsfcsim" run period.scn --db period.db
caution='Caution: .*the simulation ignores group property ResiliencyPeriod, which is set and can change the answer'

# --- every question, by every route ---
for file in period.scn period.db; do
  for question in '--lose each' --patch '--year --trials 4' --size '--size --host-memory 32GiB' '--headroom 8GiB' --mobility; do
    # shellcheck disable=SC2086 # the question has several words
    expect 0 "$caution" first_line $file $question
  done
  for hosts in '' '--host-memory 32GiB'; do
    # shellcheck disable=SC2086 # $hosts has two words or none
    expect 0 '' "$wsfcsim" whatif $file --all --trials 40 --check --out results $hosts
    expect 0 "$caution" json lose.verdict.headline
  done
done
expect 0 '' "$wsfcsim" whatif period.scn --lose each --no-guesses --check --out results
expect 0 '^Caution$' json verdict.mark

# --- studies ---
for first in 'include period.scn' 'database period.db'; do
  table study.scn "$first" trial 'fault host A crash' 'horizon 1h'
  expect 0 "^Warning: .*'group property ResiliencyPeriod' is not modelled" first_line study.scn
done
"$wsfcsim" whatif plain.scn --lose each --study | sed "/^question /a\\
$period" >study.scn
expect 0 "$caution" first_line study.scn

# --- which settings count ---
expect 0 '^N\+1[^:]*:[^:]*$' with 'Set-VMProcessor SQL -RelativeWeight 200' '(Get-Cluster).BlockCacheSize = 7' \
  'Set-VMNetworkAdapter -VMName SQL -MaximumBandwidth 100000000'
expect 0 '^N\+1[^:]*:[^:]*$' with "$period" '(Get-ClusterGroup SQL).ResiliencyPeriod = 4294967295'
expect 0 'ignores group property ResiliencyPeriod and Set-VMProcessor -Reserve, which are set' \
  with "$period" 'Set-VMProcessor SQL -Reserve 100'
expect 0 'Caution: the simulation ignores Set-VMNetworkAdapter -MaximumBandwidth' \
  with 'New-VMSwitch Team -ComputerName A -NetAdapterName LAN | Out-Null' \
  'Set-VMNetworkAdapter -ManagementOS -ComputerName A -MaximumBandwidth 100000000'

# --- the collector's file ---
cp "$root/tests/vectors/inventory/version-1.json" collected.json
needs collected.json
first_line collected.json --size --host-memory 256GiB >healthy
first_line collected.json --lose each >>healthy
expect 0 'N\+1' cat healthy
expect 1 '' grep 'simulation ignores' healthy notes
sed '/"name": "corp-big", "type"/s/"ResiliencyPeriod": 4294967295/"ResiliencyPeriod": 3600/' collected.json >period.json
for question in '--lose each' --patch '--size --host-memory 256GiB'; do
  # shellcheck disable=SC2086 # the question has several words
  expect 0 "$caution" first_line period.json $question
done
[ "$bad" = 0 ]
