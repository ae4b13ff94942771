#!/bin/sh
# A study counts the trials in which a random fault makes a planned one impossible.
# Usage: counted_trials.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1
rm -rf "$3"
mkdir -p "$3"
cd "$3" || exit 1
# shellcheck source=tests/support/expect.sh
. "$2/tests/support/expect.sh"

# study LINE...: A is off on day 30 in about half of the trials.
study() {
  printf '%s\n' 'host A memory=64GiB' 'host B memory=64GiB' 'host C memory=64GiB' 'network LAN bandwidth=10Gbit' \
    'vm web on B memory=8GiB' 'New-Cluster -Name LAB -Node A,B,C' 'Add-ClusterVirtualMachineRole web' \
    trial 'fault host A crash mean=40d for=40d' 'advance 30d' "$@" 'horizon 31d' >study.scn
}

run() { "$wsfcsim" whatif study.scn --trials 20 --no-guesses --jobs 1 --out results; }

# The delayed fault is no error in any release, so it tells in how many trials A is off.
study 'fault host A crash in 1s for=1h'
off=$(run | sed -n 's/^Warning: baseline: in \([0-9]*\) of 20 trials .*a fault did not happen.*/\1/p')
expect 0 '' test "${off:-0}" -gt 2 -a "${off:-0}" -lt 18
for line in 'fault host A crash for=1h' 'reboot A for=10min'; do
  study "$line"
  expect 0 "^Warning: baseline: in $off of 20 trials .* a line was refused" run
  expect 0 "^Warning: baseline, trial [0-9]+: the line '$line' was refused: the host 'A' " run
done

# Without a random fault before it, or with a misspelt word, the line stays an error.
study 'fault host C crash' 'reboot C for=10min'
expect 3 "^The results cover only $off of the 20 trials" run
expect 3 '^Warning: the figures may be too good' run
expect 0 'the figures may be too good' cat results/summary.json
for line in 'reboot D for=10min' 'fault host A crush'; do
  study "$line"
  run >answer 2>&1
  expect 1 '' grep -q 'of the trials have' answer
done
[ "$bad" = 0 ]
