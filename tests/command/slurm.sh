#!/bin/sh
# The Slurm array of docs/planning/studies.md, on a Slurm of its own that has one machine: its parts put together
# are what one run gives.
# Usage: slurm.sh WSFCSIM ROOT WORK.  77: it cannot start here, the last line says why.
set -eu
wsfcsim=$1 root=$2 work=$3
for command in munged slurmctld slurmd sbatch; do
  command -v "$command" >/dev/null 2>&1 || { echo "$command is not installed (Debian: slurm-wlm, munge)"; exit 77; }
done
[ "$(id -u)" = 0 ] || { echo 'slurmd starts jobs as root only'; exit 77; }

rm -rf "$work"
mkdir -p "$work/state" "$work/spool" "$work/study"
host=$(hostname -s)
sed "s|@DIR@|$work|;s|@HOST@|$host|g;s|@CPUS@|$(nproc)|" "$root/tests/command/slurm.conf.in" >"$work/slurm.conf"
export SLURM_CONF="$work/slurm.conf"
pids=

stop() {
  for pid in $pids; do
    kill "$pid" 2>/dev/null || true
  done
  wait
}
trap stop EXIT

# start NAME COMMAND...: a daemon of ours, which ends with this script.
start() {
  log=$work/$1.log
  shift
  "$@" >"$log" 2>&1 &
  pids="$! $pids"
}
head -c 1024 /dev/urandom >"$work/munge.key"
chmod 600 "$work/munge.key"
start munged munged --foreground --force --key-file="$work/munge.key" --socket="$work/munge.socket" \
  --pid-file="$work/munged.pid" --log-file="$work/munged.log" --seed-file="$work/munged.seed"
for _ in 1 2 3 4 5 6 7 8 9 10; do
  [ -S "$work/munge.socket" ] && break
  sleep 1
done
start slurmctld slurmctld -D
start slurmd slurmd -D
for _ in $(seq 60); do
  state=$(sinfo --noheader --format=%T 2>/dev/null || true)
  [ "$state" = idle ] && break
  sleep 1
done
if [ "$state" != idle ]; then
  tail -n 5 "$work"/*.log
  echo "Slurm has no idle node after a minute: '$state'"
  exit 77
fi

# As the page has it, with fewer trials.
cd "$work/study"
cp "$root/studies/one-more-host.scn" study.scn
cp "$root/studies/one-machine.inc" .
mkdir bin
ln -s "$wsfcsim" bin/wsfcsim
export PATH="$work/study/bin:$PATH"
awk '/^#!\/bin\/sh/ {script = 1} /^```/ {script = 0} script' "$root/docs/planning/studies.md" |
  sed 's/=1-16/=1-4/;s|/16"|/4"|;s/1000000/400/' >study.sh
grep -q '^#SBATCH --array=1-4$' study.sh
job=$(sbatch --parsable study.sh)
sbatch --wait --dependency="afterany:${job%%;*}" --wrap 'wsfcsim whatif --merge part? --out results' >/dev/null
wsfcsim whatif study.scn --trials 400 --out one >/dev/null
for file in trials.csv outages.csv summary.json report.html; do
  cmp "one/$file" "results/$file"
done
echo 'an array of 4 jobs gives the results of one run'
