#!/bin/sh
# wsfcsim whatif, as a user types it: a study alone, side by side and in parts gives the same results.
# Usage: whatif.sh WSFCSIM ROOT WORK
set -eu
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work"
study=$root/studies/one-more-host.scn

# same FOLDER: as in one/, byte for byte, and row for row in the database.
same() {
  for file in trials.csv outages.csv summary.json report.html; do
    cmp one/$file "$1/$file"
  done
  sqlite3 one/results.db .dump >rows
  sqlite3 "$1/results.db" .dump | cmp rows -
}

"$wsfcsim" whatif "$study" --trials 60 --jobs 1 --out one >answer
grep -q '^2 hosts: .* of the trials have a VM outage longer than 10.0 min$' answer
"$wsfcsim" whatif "$study" --trials 60 --jobs 3 --out several/jobs | cmp - answer
same several/jobs
for part in 1 2 3 4; do
  "$wsfcsim" whatif "$study" --trials 60 --shard $part/4 --out part$part >/dev/null
done
"$wsfcsim" whatif --merge part4 part2 part1 part3 --out merged | grep -v '^To replay the worst trial' >merged.txt
grep -v '^To replay the worst trial' answer | cmp - merged.txt
same merged
[ "$(sqlite3 merged/results.db 'SELECT count(*) FROM trial JOIN arm ON arm = id WHERE guess IS NULL')" = 120 ]

# The worst trial is named with a command that shows it again: the same digest.
trial=$(sed -n 's/^Most downtime: trial \([0-9]*\) of "2 hosts".*/\1/p' answer)
digest=$(awk -F, -v trial="$trial" '$1 == "\"2 hosts\"" && $2 == trial {print $23}' one/trials.csv)
again=$(sed -n "s|^To replay the worst trial: wsfcsim|'$wsfcsim'|p" answer)
sh -c "$again" >replay
grep -q "^2 hosts, trial $trial .*digest $digest)" replay
"$wsfcsim" whatif part4/study.scn --replay "$trial" | cmp - replay

# Trials are added until the interval is narrow enough; the first ones are those of any other run.
"$wsfcsim" whatif "$root/studies/one-machine.scn" --precision 5 --no-guesses --out precise >answer
grep -q '^Precision: [0-4].[0-9]* percentage points after 400 trials$' answer
"$wsfcsim" whatif "$root/studies/one-machine.scn" --trials 400 --no-guesses --out all >/dev/null
cmp precise/summary.json all/summary.json

# An interruption keeps the trials that every arm has, and says how many.
# On a busy computer, no trial may have ended after the first wait.
for seconds in 2 10 60; do
  rm -rf stopped
  code=0
  "$wsfcsim" whatif "$study" --trials 1000000 --jobs 2 --no-guesses --out stopped >answer &
  sleep "$seconds"
  kill -INT $!
  wait $! || code=$?
  [ "$code" = 130 ]
  kept=$(sed -n 's/^Stopped after \([0-9]*\) of 1000000 trials$/\1/p' answer)
  [ "${kept:-0}" = 0 ] || break
done
[ "$kept" -gt 0 ]
[ "$(wc -l <stopped/trials.csv)" = $((2 * kept + 1)) ]

# refused SENTENCE ARGUMENTS...: exit code 2, and the sentence.
refused() {
  sentence=$1
  shift
  code=0
  "$wsfcsim" whatif "$@" >output 2>&1 || code=$?
  if [ "$code" != 2 ] || ! grep -q -- "$sentence" output; then
    echo "whatif $*: exit code $code, and not '$sentence':"
    cat output
    exit 1
  fi
}
refused 'shard 3 of 4 is missing' --merge part1 part2 part4
refused 'given twice' --merge part1 part1 part2 part3 part4
sed 's/^seed .*/seed 7/' part3/shard.txt >changed && mv changed part3/shard.txt
refused 'part3: this shard belongs to another study' --merge part1 part2 part3 part4
head -c 300 part2/trials.csv >short && mv short part2/trials.csv
refused 'part2: trials.csv' --merge part1 part2
echo 'host X memory=1GiB' >>part1/study.scn
refused 'part1: study.scn was changed after' --merge part1
refused 'expected a study' --trials 3
refused 'expected one study' "$study" "$study"
refused 'study already' "$study" --lose each
refused 'not a directory' "$study" --out answer
refused "there is no host 'HV9'" "$root/scenarios/start-here/live-migration.scn" --lose HV9
refused 'which part of how many' "$study" --shard 5/4 --out x
refused '--shard requires --out' "$study" --shard 1/4
refused '--reboot belongs to --patch' "$study" --lose each --reboot 5min
refused "'NODE1' is given twice" "$root/scenarios/start-here/live-migration.scn" --lose NODE1,NODE1
sed 's/mean=30d/mean=0d/;s|include |include '"$root"'/studies/|' "$study" >mean.scn
refused "mean.scn:10: 'mean=0d': expected .* a duration above 0" mean.scn --jobs 2
[ "$(grep -c 'mean=0d' output)" = 1 ]
refused 'expected a duration' "$study" --patch --reboot 0s
refused '--precision excludes --trials' "$study" --precision 1 --trials 5
refused 'every trial is the same' "$root/scenarios/start-here/live-migration.scn" --patch --precision 1
refused 'expected percentage points' "$study" --precision 0

# Questions about a cluster database, which may be in use and stays as it is.
"$wsfcsim" run "$root/scenarios/start-here/live-migration.scn" --db lab.db >/dev/null
sqlite3 lab.db .dump >before
"$wsfcsim" whatif lab.db --lose each >lost
grep -qE '^NODE2 +SQL01 +34.7 s ' lost
grep -q '^  VM boot time: 30.0 s' lost
sqlite3 lab.db .dump | cmp - before
for part in 1 2; do
  "$wsfcsim" whatif lab.db --year --trials 4 --no-guesses --shard $part/2 --out db$part >/dev/null
  echo 'advance 1min' | "$wsfcsim" shell --db lab.db >/dev/null
done
refused 'db2: this shard belongs to another .*cluster' --merge db1 db2
echo 'no database' >text.db
refused 'text.db' text.db --lose each

# One that finds no room does not make the outages of the others longer.
"$wsfcsim" whatif "$root/studies/sixteen-hosts.scn" --lose each --no-guesses >lost
grep -qE '^HV03 +28 VMs +29[0-9.]* s .* sql34 .not enough memory' lost

# Questions about files that planners have.
estate=$root/tests/vectors/estate
if "$wsfcsim" whatif "$estate/vms.csv" "$estate/hosts.csv" --lose each >lost 2>notes; then
  grep -q '^N+1: whichever host is lost, every VM runs again within 29' lost
  # Down are the machines of that host, not those that the balancer moves afterwards.
  grep -qE "^HV01 +$(grep -c '"HV01","Running"' "$estate/vms.csv") VMs " lost
  refused 'there is no virtual machine' "$estate/hosts.csv" --year
  "$wsfcsim" whatif "$estate/get-vm.csv" --host-memory 256GiB --patch --network 25Gbit >patched 2>notes
  grep -q '^  witness: ' patched
  [ "$(grep -c 10Gbit patched)" = 0 ]
  sed 's/"412316860416"/"274877906944"/' "$estate/hosts.csv" >small.csv
  refused 'the VMs need .* the hosts have .* VMs cannot start' "$estate/vms.csv" small.csv --lose HV03
  "$wsfcsim" whatif "$estate/vms.csv" small.csv --lose HV03 --anyway >lost 2>/dev/null
  grep -q '^[0-9]* VMs are left out .*Not survived: losing HV03' lost
else
  grep -q 'libcsv' notes # built without it
fi
echo 'studies, parts and short questions'
