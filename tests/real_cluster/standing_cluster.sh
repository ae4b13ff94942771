# shellcheck shell=sh disable=SC2034 # the variables are for the tests
# What the tests of a real cluster have in common; sourced with the arguments BUILD ROOT WORK. The
# cluster is the simulator's own library with a database, so it outlives each command.
build=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
wsfcsim=$build/wsfcsim
library=$build/tests/libdeviant_clusapi.so
production=$root/tests/real_cluster/production.scn
sed 's/NODE1/HV01/g; s/NODE2/hyperv-b/g; s/NODE3/HV03/g; s/SQL01/"Test VM"/; s/LAN/"Cluster Network 1"/' \
  "$production" >renamed.scn
export WSFCSIM_DB=cluster.db WSFCSIM_CLOCK=virtual WSFCSIM_STATE=state

capture() {
  "$wsfcsim" capture --with-secrets --library "$build/libclusapi.so" 2>warnings || cat warnings
}

# stand FILE [COMMAND...]: a new cluster from a scenario and further commands.
stand() {
  cp "$1" standing.scn
  shift
  printf '%s\n' "$@" >>standing.scn
  rm -f cluster.db*
  with WSFCSIM_SCENARIO=standing.scn -- capture >before.scn
  grep -q '^New-Cluster\|^# refused: New-Cluster' before.scn || { cat before.scn && exit 1; }
}

# with NAME=VALUE... -- COMMAND...: unlike env, it can run a shell function.
with() (
  while [ "$1" != -- ]; do
    export "${1?}"
    shift
  done
  shift
  "$@"
)

# The output of the last `expect` has this line too, or lacks it.
also() {
  cp out last
  expect 0 '' grep -E -e "$1" last
  cp last out
}
but_not() {
  cp out last
  expect 1 '' grep -E -e "$1" last
  cp last out
}

is_as_before() {
  capture >after.scn
  cp out last
  expect 0 '' diff before.scn after.scn
  cp last out
}

finish() {
  [ "$bad" = 0 ] || exit 1
  echo "$1"
  exit 0
}
