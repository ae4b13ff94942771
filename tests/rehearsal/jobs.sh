#!/bin/sh
# The runs of a rehearsal side by side, with commands that need no PowerShell.  Usage: jobs.sh BUILD ROOT usual|one-processor
# shellcheck disable=SC2016 # the rehearsed shell expands the variables
set -u
root=$2
work=$(mktemp -d) && cd "$work" && mkdir tmp || exit 2
trap 'rm -rf "$work"' EXIT
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
unset WSFCSIM_UNCONFINED
export wsfcsim="$1/wsfcsim" TMPDIR="$work/tmp" WSFCSIM_REHEARSAL_PWSH=/bin/false # so that no modules are compiled
! sandbox_problem "$wsfcsim" || exit 77
cp "$root/tests/rehearsal/cluster.scn" .

tell='tell() { printf "%s\n" "$@" | "$wsfcsim" shell; }; '
careful='tell "check node HV3 State Up" "Suspend-ClusterNode HV1 -Drain -Wait" "check node HV1 DrainStatus Completed"'

# rehearse SCRIPT [OPTION...]: in the script, `tell LINE...` sends lines to the cluster.
rehearse() {
  script=$tell$1
  shift
  "$wsfcsim" rehearse cluster.scn "$@" -- sh -c "$script"
}

is_clean() { [ -z "$(ls -A tmp)" ] && ! grep -qsa "$work/[w]aits" /proc/[0-9]*/cmdline; }
have_begun() { [ "$(find tmp -name waits 2>/dev/null | wc -l)" = "$1" ]; }

# start_waiting JOBS: each of the three runs with a fault waits for ever. So many of them must begin.
start_waiting() {
  "$wsfcsim" rehearse cluster.scn --jobs "$1" -- \
    sh -c "$tell$careful"' || { : >"$0"; sleep 600; }' "$work/waits" >/dev/null 2>errors &
  rehearsal=$!
  eventually have_begun "$1"
}

ends_with() {
  wait "$rehearsal"
  expect 0 '' test $? = "$1"
}

first_child() { cut -d ' ' -f 1 "/proc/$1/task/$1/children"; }

reports() {
  # The runs have findings, gaps and a second attempt. Each must see only its own file.
  expect 1 '^stays-off +FINDING +HV3 does not come back' rehearse ': >"$TMPDIR/mark"; tell Get-VMVideo
    for node in HV1 HV3; do
      tell "check node HV1 State Up" "Suspend-ClusterNode $node -Drain -Wait" || { tell "#not-found Undo-$node"; exit 1; }
      tell "shutdown $node restart" "advance 10min" "Resume-ClusterNode $node"
    done
    [ "$(find "$TMPDIR" -name mark 2>&1)" = "$TMPDIR/mark" ]'
  # A run that stops the rehearsal also ends the later ones, and their gaps do not count.
  expect 2 '^full +ERROR .* replaced the cluster' rehearse "$careful"' && exit
    tell "check node HV3 State Up" || { tell Get-VMVideo; sleep 600; }; tell reset' --skip stuck
  expect 0 '' is_clean
}

usual() {
  reports
  for count in 0 1025 many; do
    expect 2 "rehearse: $("$wsfcsim" whatif --jobs $count 2>&1 | sed -n 's/.*whatif: //p')" rehearse true --jobs $count --only healthy
  done
  expect 0 '^No finding in 4 runs' rehearse "echo begins >>order; $careful"'; code=$?; echo ends >>order; exit $code' --unconfined --jobs 4
  expect 0 '^8$' sh -c 'uniq order | wc -l'

  start_waiting 3
  kill -INT "$rehearsal"
  ends_with 130
  expect 0 '' is_clean
  start_waiting 2
  kill -KILL "$rehearsal"
  eventually is_clean
  start_waiting 2
  kill -KILL "$(first_child "$(first_child "$rehearsal")")"
  ends_with 2
  expect 0 'the job of the run full was killed by signal 9' cat errors
  expect 0 '' is_clean
}

# Each run needs 1.5 s of a processor, so four of them on one processor take 6 s.
one_processor() {
  expect 0 '' taskset -c -p "$(sed -n 's/^Cpus_allowed_list:\s*\([0-9]*\).*/\1/p' /proc/self/status)" $$
  burn='until read -r ran _ </proc/self/schedstat && [ "$ran" -ge "$0" ]; do :; done'
  for work_of_run in "sh -c '$burn' 1500000000" "for _ in \$(seq 150); do sh -c '$burn' 10000000; done"; do
    expect 0 '^No finding in 5 runs' rehearse "$work_of_run; $careful" --jobs 4 --time-limit 4s --fault 'fault host HV3 crash'
  done
  # A run's own processes do not prolong its limit.
  expect 2 '^Not judged: the runs full, stuck and last-vote were cut short' \
    rehearse "$careful || { for _ in 1 2 3 4; do sh -c '$burn' 1500000000 & done; wait; }" --jobs 4 --time-limit 3s
}

if [ "$3" = usual ]; then usual; else one_processor; fi
[ "$bad" = 0 ]
