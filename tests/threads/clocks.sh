#!/bin/sh
# The cases of clocks.c.  Each server's journal must replay to its digest.
# Usage: clocks.sh BUILD WORK quick|slow.  The slow cases take as long as the cluster does.
set -u
build=$1 work=$2 here=$(cd "$(dirname "$0")" && pwd)
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$here/../support/expect.sh"
jobs=

# Prints how many notes the command has printed, and fails if the command does.
count_notes() {
  timeout 50 "$@" 2>errors || { cat errors && return 1; }
  grep -c 'note: a wait for notifications' errors || true
}

# start ROUTE CLOCK CASE [NOTES]: the cases mostly wait, so each runs in the background, in a folder of its own.
start() {
  (
    mkdir "$1-$2-$3" && cd "$1-$2-$3" || exit 2
    if [ "$1" = linked ]; then
      expect 0 "^${4:-0}\$" count_notes env WSFCSIM_CLOCK="$2" "$build/tests/clocks" "$3"
    else
      expect 0 "^${4:-0}\$" count_notes "$build/wsfcsim" serve --clock "$2" --journal journal -- "$build/tests/clocks" "$3"
      expect 0 "^$(sed -n '$s/.*"digest":"\(.*\)".*/\1/p' journal)\$" "$build/wsfcsim" replay journal
    fi
    [ "$bad" = 0 ]
  ) &
  jobs="$jobs $!"
}

finish() {
  for job in $jobs; do wait "$job" || bad=$((bad + 1)); done
  jobs=
}

quick_cases() {
  for case in relatives sleep_counts_once fork threads_get_real_time limit_of_port limit_of_event limit_of_several_events \
    limit_of_polling limit_beside_listeners worker_beside_listeners idle_listeners short_sleep changer_has_ended \
    polled_event driven_listener; do
    start "$1" slept $case
  done
  for case in reading_is_free limit_of_port; do start "$1" virtual $case; done
  start "$1" 20x fast_clock
  start "$1" real sleep_counts_once
}

slow_cases() {
  start "$1" slept long_sleep
  start "$1" slept own_listener
  start "$1" slept note 1
  start "$1" 20x own_listener_jumps
  start "$1" 20x limit_of_port
  start "$1" 20x limit_of_event
}

"$3_cases" linked
"$3_cases" served
if [ "$3" = quick ]; then
  start linked slept reading_opens_nothing
  start linked virtual own_listener_jumps
  start served virtual short_sleep
else
  start served virtual own_listener
fi
finish
[ "$bad" = 0 ]
