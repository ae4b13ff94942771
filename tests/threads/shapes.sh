#!/bin/sh
# Runs agent_test in each of its shapes, linked and served, 16 side by side.  Every run must pass.
# Usage: shapes.sh BUILD WORK RUNS [PATTERN]: so many runs of each shape that matches the pattern.
# The clock, and whether there is a database, change from run to run.
set -u
here=$(cd "$(dirname "$0")" && pwd)

# ASan does not see that pthread_cancel() unwinds frames.  It leaves their guards on the stack, and then reports its own
# use of that memory.  With this option the guarded variables lie elsewhere, and ASan checks more.
export ASAN_OPTIONS="detect_stack_use_after_return=1:${ASAN_OPTIONS-}"

# run_once NUMBER ROUTE AGENT PLACE ENDING
run_once() {
  mkdir "$1" && cd "$1" || exit 2
  number=$1 route=$2 && shift 2
  case $route:$((number % 7)) in
  *:[01]) clock=virtual ;;
  linked:2) clock=100x ;;
  linked:3) clock=real ;;
  *) clock=slept ;;
  esac
  shape="$route $*, with the clock $clock"
  if [ "$3" = opened-before-main ]; then
    export OPEN_BEFORE_MAIN=1
    set -- "$1" "$2" agent-stays
  fi
  if [ "$route" = served ]; then
    set -- "$build/wsfcsim" serve "$here/three.scn" --clock $clock -- "$build/tests/agent_test" "$@"
  else
    export WSFCSIM_SCENARIO="$here/three.scn" WSFCSIM_CLOCK=$clock
    [ $((number % 3)) != 0 ] || export WSFCSIM_DB=cluster.db
    set -- "$build/tests/agent_test" "$@"
  fi
  timeout -k 5 120 "$@" >out 2>errors </dev/null
  code=$?
  # A thread that a signal has interrupted in a call may have left a transaction open.
  if [ $code = 0 ] && [ -e cluster.db-wal ] && [ "$shape" = "${shape#*signal}" ]; then
    code='0, but the database is open'
  fi
  if [ "$code" != 0 ] || ! grep -qx PASSED out; then
    printf '%s\n' "FAILED $shape${WSFCSIM_DB:+ and a database}: exit code $code" "$(head -n 30 errors | sed 's/^/  | /')"
    exit 1
  fi
  cd .. && rm -r "$number"
}

shapes() {
  for ending in return agent-stays opened-before-main exit-handler exit-in-thread exit-in-await global wrapper later-library \
    cancel fork signal-in-wait; do
    for agent in listener timed poller spinner event; do
      printf "%s $agent thread $ending\n" linked served
    done
    echo "served listener process $ending"
  done
  printf 'served %s process return\n' timed poller spinner event
  printf '%s checker thread cancel\n' linked served
  # With a server, a call allocates memory, so exit() in a signal handler is not safe there.
  printf 'linked %s thread signal-in-call\n' listener poller
}

if [ "$1" = --once ]; then
  build=$2 && shift 2
  run_once "$@"
  exit
fi
build=$1 work=$2 runs=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
shapes | grep -E -e "${4:-.}" | awk -v runs="$runs" -v first="${WSFCSIM_SAMPLE:-0}" \
  '{ for (i = 0; i < runs; i++) print first + (NR - 1) * runs + i, $0 }' >list
[ -s list ] || { echo "no shape matches '$4'"; exit 2; }
xargs -P 16 -L 1 sh "$here/shapes.sh" --once "$build" <list >failures
code=$?
head -n 60 failures
echo "$(grep -c '^FAILED [ls]' failures) of $(wc -l <list) runs failed"
[ $code = 0 ]
