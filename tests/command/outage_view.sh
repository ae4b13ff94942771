#!/bin/sh
# The views v_outage and v_migration say how long VMs were down, and why a migration failed.
# Usage: outage_view.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sample.sh
. "$root/tests/support/sample.sh"

# --- each VM in the chart of --explain has the same total in the view ---

# The chart names a clustered VM by its role.  Two VMs may have had the same name, one after the other.
totals="SELECT coalesce(g.name, v.name), coalesce((SELECT sum(length_s) FROM v_outage WHERE vm = v.name), 0)
  FROM (SELECT name, cluster_group FROM vm WHERE NOT deleted UNION SELECT object, NULL FROM v_change
    WHERE object_kind = 'vm' AND property = 'Deleted' AND object NOT IN (SELECT name FROM vm WHERE NOT deleted)) v
  LEFT JOIN cluster_group g ON g.id = v.cluster_group"

# compare SCENARIO: prints a line for each VM of the chart, which begins with "same" or "different".
# A role without a VM is "unmatched".
compare() {
  rm -f each.db*
  "$wsfcsim" run --explain --db each.db "$1" >story 2>notes
  [ -s each.db ] || return 0
  ! grep -q 'another side' story || return 0
  sqlite3 -tabs each.db "$totals" >view
  awk -v file="$1" -F '\t' 'BEGIN { seconds["us"] = 1e-6; seconds["ms"] = 1e-3; seconds["s"] = 1; seconds["min"] = 60; seconds["h"] = 3600 }
    FILENAME == "view" { view[$1] = $2; next }
    /^Key: / { inside = 0 }
    inside && match($0, / (none|[0-9.]+ (us|ms|s|min|h))  [A-Z]/) {
      split(substr($0, RSTART + 1, RLENGTH - 4), amount, " ")
      name = substr($0, 1, index($0, "  ") - 1)
      chart[name] += amount[1] * seconds[amount[2]]
      rounding[name] += seconds[amount[2]] * (amount[1] >= 100 ? 0.501 : 0.0501)
    }
    /^(VM|Role) .* Downtime  At the end/ { inside = 1 }
    END { for (name in chart) if (!(name in view)) { print "unmatched", file, name } else {
      gap = view[name] - chart[name]
      print (gap <= rounding[name] && -gap <= rounding[name] ? "same" : "different"), file, name, chart[name], view[name] } }
  ' view story
}

find "$root/scenarios" -name '*.scn' | LC_ALL=C sort | sampled_lines 2 |
  while read -r scenario; do compare "$scenario"; done >compared
expect 1 '' grep '^different' compared
expect 0 '' test "$(grep -c '^same .* [1-9][0-9.]*$' compared)" -ge 20

# --- rows and causes, with times that follow from the default timings ---

# after LINE...: runs the lines on three nodes with the VMs A, B and C.
after() {
  printf '%s\n' "include $root/tests/vectors/studies/three.inc" 'advance 100s' "$@" >s.scn
  "$wsfcsim" run s.scn --db s.db --replace >notes 2>&1 || [ $? = 1 ] || cat notes
}
outages() { expect 0 "^$1\$" sqlite3 s.db "SELECT group_concat(printf('%s %g %g %s', vm, started_s, length_s, cause), '; ') FROM v_outage"; }
attempts() { expect 0 "^$1\$" sqlite3 s.db "SELECT group_concat(printf('%s %s %s', outcome, quote(error_code), quote(cause)), '; ') FROM v_migration"; }
migrate='Move-ClusterVirtualMachineRole A -Node HV2'

after 'fault host HV1 crash' 'advance 1h'
outages 'A 100 290 host lost power'
after 'Stop-VM A -TurnOff' 'advance 10s' 'Rename-VM A D' 'Start-VM D' 'advance 1h' 'fault vm B crash' 'advance 5s'
outages 'D 100 40 turned off; B 3710 5 crashed'
expect 0 '^B$' sqlite3 s.db 'SELECT vm FROM v_outage WHERE ended_s IS NULL'
after 'fault storage HV3 lost for=1min' 'advance 1h'
outages 'C 100 60 no storage'
after 'Suspend-VM A' 'advance 1h' 'Resume-VM A' 'New-VM NEW -ComputerName HV1' 'advance 1h' 'Start-VM NEW' 'advance 1h'
outages 'A 100 0.1 pausing; A 3700 0.1 resuming'
after "$migrate"
outages 'A [0-9.]+ 0.4 blackout'
attempts 'Succeeded NULL NULL'
after 'fault host HV1 crash when A enters blackout after 10ms' "$migrate" 'advance 1h'
outages 'A [0-9.]+ 289[.0-9]* host lost power' # the last heartbeat was less than a second before
attempts "Lost '0x000013BA' 'the source node left the cluster'"
after 'fault port HV2 blocked' "$migrate" 'fault port HV2 open' 'fault migration A fails=0x80070569' "$migrate" \
  'fault migration A fails=5' "$migrate"
attempts "Failed '0x8007274C' '[^;]*port 6600[^;]*'; Failed '0x80070569' 'a simulated fault[^;]*'; Failed '0x00000005' '[^;]*'"

echo "$bad failed"
[ "$bad" = 0 ]
