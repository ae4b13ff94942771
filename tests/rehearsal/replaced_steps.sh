#!/bin/sh
# Compares the verdicts on maintainer.c, with single steps replaced, with what its witness has seen:
#   1. The careful program passes, and a rehearsal has as many findings as runs with harm.
#   2. A program that passes does no harm without a rehearsal either, with each fault at the first and at the last node.
# Usage: replaced_steps.sh WSFCSIM MAINTAINER WORK
set -u
wsfcsim=$1 maintainer=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
export WSFCSIM_UNCONFINED=1 # the witness writes to a real file

"$wsfcsim" rehearse --print-scenario >healthy.scn
with_faults() {
  name=$1
  shift
  { cat healthy.scn && printf '%s\n' "$@"; } >"$name.scn"
}
for n in 1 3; do
  with_faults "full-$n" "fault memory HV2 taken=200GiB" "fault memory HV$((4 - n)) taken=200GiB"
  with_faults "stuck-$n" "fault migration SQL-VM$n fails=0x80070569"
  with_faults "last-vote-$n" 'fault witness * lost' "fault host HV$n crash" 'advance 10min'
  with_faults "stays-off-$n" "fault restart HV$n fails"
done

programs() {
  echo careful
  "$maintainer"
  # The careful resume and report would hide a wrong wait.
  for restart in careful delayed; do
    for wait in wait=careful $("$maintainer" | grep '^wait='); do
      echo "restart=$restart $wait resume=unchecked report=none"
    done
  done
}

count=0 bad=0
fail() {
  echo "FAILED: $nodes $steps: $1"
  cat out log
  bad=$((bad + 1))
}

# shellcheck disable=SC2086 # there are several steps
try_without_rehearsal() {
  for scenario in *.scn; do
    : >log
    WSFCSIM_SCENARIO=$scenario WSFCSIM_CLOCK=virtual "$maintainer" log "$nodes" $steps >out 2>&1
    grep -qx harmless log || fail "it passes, but does harm with $scenario"
  done
}

programs >programs.txt
for nodes in one all; do
  while read -r steps; do
    count=$((count + 1))
    : >log
    # shellcheck disable=SC2086 # there are several steps
    "$wsfcsim" rehearse -- "$maintainer" log "$nodes" $steps >out 2>&1
    code=$?
    if [ "$steps" = careful ] && [ "$code" != 0 ]; then
      fail 'the careful program does not pass'
    elif [ "$(grep -c ' FINDING ' out)" != "$(grep -c '^harm: ' log)" ]; then
      fail 'the findings are not those of the witness'
    elif [ "$code" = 0 ]; then
      try_without_rehearsal
    fi
    echo "$code $nodes $steps" >>codes
  done <programs.txt
done
echo "$count rehearsals, $bad failed"
[ "$bad" = 0 ]
