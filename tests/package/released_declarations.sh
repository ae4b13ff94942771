#!/bin/sh
# The members, constants and tables of the releases since 0.2.0 are unchanged in the source tree.
# Altered copies of the headers then show that changes are found and that additions are not.
# Usage: released_declarations.sh BUILD ROOT WORK
set -eu
build=$1 root=$2 work=$3
here=$root/tests/package
record=$here/releases/since-0.2.0.txt
rm -rf "$work"
mkdir -p "$work"
cd "$work"

awk -v functions=no -f "$here/released_interface.awk" "$record"

# An older program does not define a table's later macros, so each released set of macros is tried.
awk '$1 == "file" { table = $2; sets = 0 }
  $1 == "macros" { $1 = table; sets++; print >("tables." sets) }' "$record"

# run_program SOURCE FLAG...
run_program() {
  cc -std=c11 -w "$@" -o program && ./program
}

# Prints each difference from the record.  Files in the folder "altered" hide those of the tree.
compare() {
  set -- -Ialtered -I"$root" -I"$build/include"
  status=0
  run_program forward.c "$@" || status=1
  run_program windows.c "$@" -I"$build/include/win32" -fshort-wchar -DUNICODE -D_UNICODE || status=1
  for tables in tables.*; do
    sh "$here/table_rows.sh" "$@" <"$tables" >rows &&
      awk -f "$here/released_tables.awk" "$tables" rows "$record" || status=1
  done
  return $status
}

fail() {
  echo "$1"
  exit 1
}

# alter FILE SED_SCRIPT
alter() {
  mkdir -p "altered/${1%/*}"
  sed -E "$2" "$root/$1" >"altered/$1"
  ! cmp -s "$root/$1" "altered/$1" || fail "this test no longer changes $1"
}

# expect_found MESSAGE...: the alterations so far cause each of these messages.
expect_found() {
  ! LC_ALL=C compare >found 2>&1 || fail 'the altered headers pass'
  for message; do
    grep -qF "$message" found || fail "not reported: $message; see $work/found"
  done
  rm -r altered
}

compare || fail 'programs of a release would break: see "Changing a header" in docs/development/releasing.md'

alter model/state/fields.def '/^HOST_FIELD\(1, /d; s/^(HOST_FIELD\(11,) bool/\1 uint32_t/'
alter model/state/cluster.h 's/DRAIN_FAILED = 3/DRAIN_FAILED = 4/; s/VMS_MAX = 8000/VMS_MAX = 7999/'
alter model/control/value_list.h 's/(define VALUE_DISK_SIZE +)/\1 1 + /'
alter model/nodes/node_state.def 's/^NODE\(/NODE(0, /'
alter model/state/switches.def 's/^(SWITCH\(.*), ("[^"]*"), ("[^"]*")\)/\1, \3, \2)/'
alter model/views/event_scope.def 's/^SCOPE\(ADD_NODE.*/&\nOTHER_SCOPE(ADD_NODE)/'
expect_found "no member named 'powered'" 'service_stopped of struct host is no longer' \
  'DRAIN_FAILED no longer has' 'VMS_MAX is less' 'VALUE_DISK_SIZE no longer has' 'NODE has 4 columns' \
  'rows of SWITCH are gone' 'does not know OTHER_SCOPE'

alter sim/clusapi/sdk/cluster_property_names.h 's/"NodeName"/"NodeNome"/'
expect_found 'NAME no longer has its released value'

alter model/state/fields.def 's/^HOST_FIELD\(1, .*/HOST_FIELD(999, bool, added, added, false)\n&/'
alter model/state/switches.def 's/^SWITCH\(0, .*/SWITCH(999, ADDED, "added", "no", "yes")\n&/'
alter model/state/cluster.h 's/VMS_MAX = 8000/VMS_MAX = 9000/; s/DRAIN_FAILED = 3/&, DRAIN_ADDED/'
alter model/properties/properties.def 's/^PROPERTY\(0, CLUSTER, [A-Z_]+(.*)/PROPERTY(999, CLUSTER, ADDED\1\n&/'
alter model/state/status.def 's/"([a-z]+) /"\1 reworded /'
compare || fail 'additions are taken for changes'
