#!/bin/sh
# Standard streams that are closed, and pipes without a reader.  Usage: closed_streams.sh WSFCSIM LIBRARY ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
wsfcsim=$1 library=$2 root=$3 work=$4
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible "$wsfcsim"
export WSFCSIM_STATE="$work/state"
cp "$root/tests/assertions/cluster.scn" .
printf '%s\n' 'include cluster.scn' trial 'fault host * crash mean=30d for=24h' 'horizon 30d' >study.scn

# --- closed streams ---
no_input() { "$wsfcsim" "$@" <&-; }
no_output() { "$wsfcsim" "$@" </dev/null >&-; }
no_errors() { "$wsfcsim" "$@" </dev/null 2>&-; }
no_streams() { "$wsfcsim" "$@" <&- >&- 2>&-; }
set -- whatif study.scn --trials 2 --jobs 2 --no-guesses
expect 0 '^2 trials' no_input "$@"
expect 0 '^2 trials' no_errors "$@"
expect 2 'the output could not be written' no_output "$@"
expect 2 '' no_streams "$@"
for closed in no_input no_errors; do
  expect 0 '' $closed shell cluster.scn
  expect 0 '' $closed serve cluster.scn -- sh -c 'cat && echo child >&2'
done

# --- a pipe without a reader: the files are still written ---
mkfifo pipe
# shellcheck disable=SC2094 # the first descriptor only lets the second one open
exec 3<>pipe 4>pipe 3<&-
unread() { env --default-signal=PIPE "$wsfcsim" "$@" >&4; }
# writes FILE ARGUMENT...
writes() {
  file=$1
  shift
  expect 2 'the output could not be written' unread "$@"
  expect 0 '' test -s "$file"
}
{ cat cluster.scn && yes Get-ClusterNode | head -n 200 && echo 'Suspend-ClusterNode B'; } >long.scn
writes all/summary.json whatif cluster.scn --all --trials 2 --out all
writes kit/junit.xml verify --out kit
writes long.xml run long.scn --show --junit long.xml
writes long.db run long.scn --show --db long.db
expect 0 Paused sh -c "echo 'Get-ClusterNode B' | '$wsfcsim' shell --db long.db"
writes typed.db shell --db typed.db <long.scn
expect 0 Paused sh -c "echo 'Get-ClusterNode B' | '$wsfcsim' shell --db typed.db"
printf '%s\n' 'include cluster.scn' 'task "Pause B."' 'Suspend-ClusterNode B' 'check node B State Paused' >pause.scn
{ yes Get-ClusterNode | head -n 200 && echo 'submit work.txt'; } >attempt.txt
writes work.txt lab start pause.scn --trainee ann <attempt.txt
expect 141 '' unread run long.scn --show
expect 141 '' unread whatif study.scn --trials 2 --shard 1/1 --out part # a job must end with its parent
writes long.scn run long.scn --show --rewrite
expect 0 '' "$wsfcsim" run long.scn
writes rehearsal.xml rehearse --only healthy --junit rehearsal.xml -- true

# On a real cluster, a closed pipe stops the run and restores the cluster.  The report is not green.
printf '%s\n' 'include cluster.scn' 'Suspend-ClusterNode B | Out-Null' >change.scn
export WSFCSIM_SCENARIO=cluster.scn WSFCSIM_DB=real.db
writes real.xml run --backend win32 --library "$library" --allow-changes --restore change.scn change.scn --junit real.xml
expect 0 'errors="1"' sed -n 2p real.xml
expect 0 ' Up' sh -c "echo 'Get-ClusterNode B' | '$wsfcsim' shell --db real.db"
[ "$bad" = 0 ]
