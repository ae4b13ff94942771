#!/bin/sh
# The three outcomes of the sensitivity check, and small figures.  Usage: whatif_sensitivity.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"

cluster() {
  for host; do printf '%s\n' "host $host memory=64GiB" "vm on$host on $host memory=8GiB"; done
  printf '%s\n' 'network LAN bandwidth=10Gbit' "New-Cluster -Name LAB -Node $(echo "$@" | tr ' ' ,) | Out-Null" \
    'Set-ClusterQuorum -FileShareWitness \\fs1\witness | Out-Null' 'Get-VM | Add-ClusterVirtualMachineRole | Out-Null'
}
cluster A B >two.scn
cluster A B C >three.scn
ask() { expect 0 '' "$wsfcsim" whatif "$@" --jobs 1 --out results && cp out answer; }
study() { printf '%s\n' 'include three.scn' "$@" >study.scn && ask study.scn --trials 50; }
says() { expect 0 '' grep -E "$1" answer; }
lacks() { expect 1 '' grep -E "$1" answer; }
# outcome LABEL TIMES ARM ANOTHER_ANSWER OUTCOME
outcome() {
  row="\"label\":\"$1\",\"times\":$2,\"arm\":\"$3\""
  expect 0 '' grep -E "$row.*\"another_answer\":$4,\"outcome\":\"$5\"" results/summary.json
}
crashes='fault host * crash mean=120d for=1h'
glitches='fault service * crash mean=20d for=30s'
at_once='(Get-Cluster).ResiliencyDefaultPeriod = 0'

# --- it depends: the figure of one arm, with or without a confidence interval ---
study trial "$crashes" 'horizon 365d' 'measure downtime'
says 'depends on the failure rate\. At double the assumed value, the mean total VM downtime is 1\.[0-9] h'
says 'holds at half and double the assumed .*host repair time'
lacks 'holds .*failure rate'
outcome 'failure rate' 2 'as it is' true depends
outcome 'host repair time' 2 'as it is' false holds
study "$at_once" trial "$crashes" 'horizon 365d' 'measure longest'
says 'depends on the VM boot time'

# --- it depends: the best arm, also if the first arm is not concerned ---
study 'arm "wait long"' '(Get-Cluster).ResiliencyDefaultPeriod = 500' 'arm "wait"' 'arm "fail over"' "$at_once" \
  trial "$crashes" "$glitches" 'horizon 365d' 'measure downtime'
says 'depends on the VM boot time\. At double the assumed value, "fail over" differs from "wait(| long)" by \+[0-9.]+ min'
outcome 'VM boot time' 2 'fail over' true depends

study 'timing boot=4min' 'arm "wait"' 'arm "fail over"' "$at_once" trial 'fault host * crash mean=30d for=1h' 'horizon 365d' \
  'measure outages above=7min'
says 'boot time\. At double the assumed value, the share .* is 100\.0 % .* with both "wait" and "fail over"'

# --- the order stays, and only a later arm moves; nearly equal arms may change places ---
study 'arm "wait long"' '(Get-Cluster).ResiliencyDefaultPeriod = 900' 'arm "fail over"' "$at_once" trial "$crashes" 'horizon 365d' \
  'measure downtime'
says 'order of the arms stays at half and double the assumed VM boot time, but "fail over" ranges from [0-9.]+ to [0-9.]+ min'
outcome 'VM boot time' 2 'fail over' false depends
study 'arm "slow boot"' 'timing boot=10s' '(Get-Cluster).ResiliencyDefaultPeriod = 242' 'arm "quick boot"' 'timing boot=1s' \
  '(Get-Cluster).ResiliencyDefaultPeriod = 255' trial "$crashes" 'horizon 365d' 'measure downtime'
says 'holds at half and double the assumed .*VM boot time'

# --- the trials cannot tell ---
ask two.scn --year --mtbf 180d --repair 24h
says 'the trials cannot tell whether the result depends on the host repair time'
lacks 'holds .*(repair time|failure rate)'
outcome 'host repair time' 0.5 'as it is' false 'cannot tell'
expect 0 'cannot tell whether the result depends on the host repair time' cat results/report.html
study trial 'fault host A crash mean=30000d for=1h' 'horizon 1d' 'measure downtime'
says 'cannot tell whether the result depends on the failure rate'
# Enough outages at double the rate decide, although there are few at half.
ask two.scn --year --mtbf 60d --repair 12h
says 'depends on the failure rate\. At double'

# --- no figure that is not zero is "0.0" ---
study 'arm "20 s"' 'arm "10 s"' '(Get-Cluster).SameSubnetThreshold = 10' trial 'fault host * crash mean=180d for=1h' 'horizon 365d' \
  'measure downtime above=1s'
says '"10 s" is [1-9][0-9]\.[0-9] s lower than "20 s" \([1-9][0-9.]+ to [1-9][0-9.]+\)'
says 'ranges from [1-9][0-9.]+ to [1-9][0-9.]+ min'
expect 0 '' grep -E 'is better than [^ ]*20 s[^ ]* by [1-9][0-9]\.[0-9] s' results/report.html
ask three.scn --year --mtbf 9000d --repair 10min --trials 10000 --no-guesses
says 'is below 0\.04 % with'
says '0\.0 % \(0\.0 to 0\.04\)'
[ "$bad" = 0 ]
