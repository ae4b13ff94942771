#!/bin/sh
# wsfcsim-real has all of wsfcsim.h, and uses only the ClusAPI of the process.  Usage: linking.sh BUILD ROOT WORK
set -u
. "$2/tests/real_library/served_cluster.sh"
cluster=$root/docs/examples/migration-test/cluster.scn
exports() { nm -D --defined-only "$build/$1" | awk '$2 == "T" { sub(/@.*/, "", $3); print $3 }' | sort; }

cc -E -P -I"$root" "$root/sim/testing/library/wsfcsim.h" | grep -o 'Wsfcsim[A-Za-z0-9]*' | sort -u >declared
exports libwsfcsim-real.so >real
exports libclusapi.so | grep -xFf declared >simulated
expect 0 '^WsfcsimRun$' cat declared
expect 0 '' diff declared real
expect 0 '' diff declared simulated

compile plain_suite.c plain_suite wsfcsim-real
expect 0 '^as documented' served "$cluster" ./plain_suite NODE1 NODE2

compile time_limit.c time_limit 'wsfcsim-real clusapi-win32'
expect 0 '^timed out' wsfcsim serve -- ./time_limit

# The program calls no function of ClusAPI, and still gets libclusapi.so, after wsfcsim-real.
compile real_lines.c real_lines wsfcsim-real
run() { line=$1 && shift && echo "$line" | "$@"; }
running='check vm SQL01 VmState Running'
expect 0 '^0' run "$running" ./real_lines
expect 0 '^536870913.*requires a simulated cluster' run 'fault host NODE1 crash' ./real_lines

# A variable names the cluster.
expect 0 '^0' run "$running" env WSFCSIM_CLUSTER=LAB ./real_lines
expect 0 'cannot be opened.*WSFCSIM_CLUSTER' run "$running" env WSFCSIM_CLUSTER=OTHER ./real_lines
expect 0 '^87.*expected the name' run "$running" env WSFCSIM_CLUSTER="$(printf '%0300d' 0)" ./real_lines

# It loads no ClusAPI, although one is in its search path.  It finds one that the program has loaded.
cc -I"$build/include" -I"$root" "$here/real_lines.c" -L"$build" -lwsfcsim-real -Wl,-rpath,"$build" -o alone
expect 0 '^126.*has not loaded libclusapi' run "$running" env LD_LIBRARY_PATH="$build" ./alone
expect 0 '^0' run "$running" ./alone "$build/libclusapi.so"
[ "$bad" = 0 ]
