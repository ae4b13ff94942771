#!/bin/sh
# A failed trial, a killed job or a signal does not lose a study.
# Usage: failed_trials.sh FAILING_WSFCSIM ROOT WORK (see injected_failures.c)
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work/temporary"
cd "$work" || exit 2
export TMPDIR="$work/temporary"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
cp "$root/studies/one-more-host.scn" study.scn
cp "$root/studies/one-machine.inc" .
study() { "$wsfcsim" whatif study.scn "$@"; }

expect 0 '' study --trials 12 --out healthy
export FAIL_TRIALS='a3 a4 s5 s6 e8' FAIL_HOSTS=3
expect 3 '^Warning: 5 trials failed' study --trials 12 --no-guesses
mv out answer
expect 0 '^The results cover only 19 of the 24 trials' cat answer
expect 0 '^Trial 4 of "3 hosts" failed: .*SIGSEGV' cat answer
replay=$(sed -n "s|^  To replay it: wsfcsim|'$wsfcsim'|p" answer | tail -n 1)
expect 3 '^Trial 7 of "3 hosts" failed: an "invalid" command' sh -c "$replay"
expect 3 '^Trial 7 of "3 hosts" at 50 % of the assumed VM boot time failed' sh -c "$replay"

# The other trials are unchanged, and the statistics use only them.
expect 3 '' study --trials 12 --jobs 1 --out one
grep -v '^"3 hosts",[23457],' healthy/trials.csv >others.csv
expect 0 '' cmp others.csv one/trials.csv
expect 0 '^1\|1\|1\|5$' sqlite3 one/results.db "SELECT
  (SELECT abs(value - (SELECT avg(down) / 3.6e9 FROM trial WHERE arm = 1)) < 1e-9
   FROM measure WHERE arm = 1 AND measure = 'downtime' AND more_than IS NULL),
  abs(avg(b.down - a.down) / 3.6e9 - (SELECT value FROM measure WHERE measure = 'downtime' AND more_than = 0)) < 1e-9,
  abs(avg((b.outages_above > 0) - (a.outages_above > 0)) - (SELECT value FROM measure WHERE measure = 'outages' AND more_than = 0)) < 1e-9,
  (SELECT count(*) FROM failed_trial WHERE arm = 1)
  FROM trial a JOIN trial b USING (trial) WHERE a.arm = 0 AND b.arm = 1"

# Jobs and shards give the same files.
expect 3 '' study --trials 12 --jobs 3 --out jobs
expect 0 '' diff -r one jobs
for shard in 1 2; do
  expect 3 'To replay it' study --trials 12 --shard $shard/2 --out part$shard
done
expect 3 'To replay it: wsfcsim whatif part2/study.scn --replay 2$' "$wsfcsim" whatif --merge part2 part1 --out merged
expect 0 '' diff -r one merged
echo '"3 hosts",0,1,"","it completed"' >>part1/failed-trials.csv
expect 2 'failed-trials.csv:[0-9]+: the row is damaged' "$wsfcsim" whatif --merge part1 part2
rm part1/failed-trials.csv
expect 2 'trial 2 is missing from shard 1' "$wsfcsim" whatif --merge part1 part2

FAIL_TRIALS=a250
expect 3 '^Trial 249 of "3 hosts" failed' study --precision 6 --no-guesses --jobs 1

# An arm without any result, and a study without any.
FAIL_TRIALS=a1 FAIL_HOSTS=2
expect 3 "extra trial with a crash of HV01" study --trials 1 --out one
expect 0 '^3 hosts\|1$' sqlite3 :memory: "SELECT value ->> 'name', count(*)
  FROM json_each(CAST(readfile('one/summary.json') AS TEXT), '\$.arms')"
FAIL_HOSTS=0
expect 3 '^No trial was completed' study --trials 1 --out one
expect 1 '' test -e one/report.html

FAIL_TRIALS=k2
expect 3 'job 2 of 3 was killed by signal 9 \(SIGKILL\)' study --trials 12 --jobs 3 --out killed
grep -vE '^"[23] hosts",(1|4|7|10),' healthy/trials.csv >others.csv
expect 0 '' cmp others.csv killed/trials.csv

# The report of all questions survives the same, with any number of jobs.
cat >small.scn <<'END'
host H1 memory=100GiB
host H2 memory=100GiB
host H3 memory=100GiB
network LAN bandwidth=10Gbit
vm A on H1 memory=30GiB
vm B on H2 memory=50GiB
New-Cluster -Name LAB -Node H1,H2,H3
Add-ClusterVirtualMachineRole A
Add-ClusterVirtualMachineRole B
END
all() { "$wsfcsim" whatif small.scn --all "$@"; }
FAIL_TRIALS='a3 s6'
for jobs in 1 3; do
  expect 3 'Warning: 2 trials failed' all --trials 12 --jobs $jobs --out all$jobs
done
expect 0 '' cmp all1/summary.json all3/summary.json
FAIL_TRIALS=k2
expect 3 'job 2 of 3 was killed' all --trials 12 --jobs 3

# A crash in the sensitivity check alone also gives 3.  The two trials of the study come first.
for kind in a s; do
  crash() { env FAIL_TRIALS="${kind}1" FAIL_AFTER=2 "$wsfcsim" whatif study.scn --trials 1 "$@"; }
  expect 3 '^Warning: ([0-9]+) trials failed, \1 of them in the sensitivity check' crash --jobs 1
  expect 3 '' crash --shard 1/1 --out crashed
  expect 3 '\(SIG' "$wsfcsim" whatif --merge crashed
done

# A healthy run leaves no list of earlier failures.
unset FAIL_TRIALS
expect 0 '' study --trials 12 --out one
expect 0 '' diff -r healthy one

for jobs in 1 2; do
  for seconds in 2 10 60; do # on a busy computer, no trial may have ended after the first wait
    "$wsfcsim" whatif study.scn --trials 1000000 --jobs $jobs --out stopped$jobs >answer &
    sleep "$seconds"
    kill -TERM $!
    expect 130 '' wait $!
    grep -q '^Stopped after 0 ' answer || break
  done
  expect 0 '^Stopped after [1-9][0-9]* of 1000000 trials' cat answer
  expect 0 '^"3 hosts",0,' cat stopped$jobs/trials.csv
done
"$wsfcsim" whatif small.scn --all --trials 1000000 --jobs 2 --out stopped >answer &
# shellcheck disable=SC2016 # for the inner shell
timeout 120 sh -c 'until [ -n "$(ls temporary/*/2 -d 2>/dev/null)" ]; do sleep 0.1; done'
kill -TERM $!
expect 130 '' wait $!
expect 0 '"error": *"stopped"' cat stopped/summary.json
expect 0 '^N\+1' cat answer
expect 0 '' rmdir temporary
[ "$bad" = 0 ]
