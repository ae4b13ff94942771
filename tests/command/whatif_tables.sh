#!/bin/sh
# A study's table, summary.json and report have the same figures, and the report names the study.
# report_pictures.sh looks at that report in a browser.
# Usage: whatif_tables.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
cp "$root/studies/four-nodes.inc" .

ask() { expect 0 '' "$wsfcsim" whatif --no-guesses --out results "$@" && cp out answer; }
says() { expect 0 "$1" cat answer; }
# of_arms KEY FACTOR: that figure of each arm in summary.json.
of_arms() {
  sqlite3 :memory: "SELECT group_concat(printf('%.1f', $2 * json_extract(value, '\$.$1')), ' ')
    FROM json_each(readfile('results/summary.json'), '\$.arms')"
}
of_report() {
  sed -n 's/^<script id="study"[^>]*>\(.*\)<\/script>$/\1/p' results/report.html >data.json
  sqlite3 :memory: "SELECT json_extract(readfile('data.json'), '\$.$1')"
}

# --- the figures ---
ask "$root/studies/faster-network.scn"
says '^arm +VMs left down +VM downtime +outages +longest outage +longest blackout +longest drain '
says '^1 Gbit +0 +15\.1 s +1 +15\.1 s +15\.1 s +305\.7 s '
says '^10 Gbit +0 +none +0 +none +449 ms +15\.6 s '
says '^Outages and downtime leave out live migration blackouts of up to 2 s\.$'
expect 0 '^1.0 1.0 1.0$' of_arms outages 1
expect 0 '^1.0 0.0 0.0$' of_arms counted_outages 1
expect 0 '^15.1 0.0 0.0$' of_arms counted_downtime_hours 3600
expect 0 '^15.1 0.0 0.0$' of_arms longest_counted_outage_hours 3600
expect 0 '^15.1 0.4 0.8$' of_arms longest_blackout_hours 3600
ask "$root/studies/crash-while-patching.scn"
says '^4 hosts +0 +45\.5 min +2 +40\.7 min '
expect 0 '^3.0 3.0$' of_arms outages 1
expect 0 '^2.0 1.0$' of_arms counted_outages 1
ask "$root/studies/witness-site.scn"
says '^witness in North +4 +4\.0 h +4 +60\.0 min +60\.0 min$'
ask "$root/studies/one-more-host.scn"
says '^arm +trials with an outage above 10\.0 min +mean total VM downtime$'
says '^2 hosts +52\.5 % \(45\.6 to 59\.3\) +16\.9 h \(14\.5 to 19\.5\)$'
ask "$root/studies/one-machine.scn" --trials 2
expect 1 '' grep '^arm ' answer
printf '%s\n' 'include four-nodes.inc' 'arm calm' trial 'advance 1s' 'arm drained' trial 'Suspend-ClusterNode HV1 -Drain -Wait' >s.scn
ask s.scn --trials 3
says '^calm +0\.0 % .* none +none$'
says '^drained +0\.0 % .* 14\.9 s +14\.9 s$'

# --- the file and the question ---
while IFS='|' read -r comment question; do
  printf '%b' "$comment" | cat - s.scn >'my has gaps'
  ask './my has gaps'
  expect 0 "^$question\$" of_report question
  expect 0 '^my has gaps$' of_report input
  expect 0 '' "$wsfcsim" whatif 'my has gaps' --no-guesses --shard 1/1 --out part
  expect 0 '' "$wsfcsim" whatif --merge part --out merged
  expect 0 '' cmp results/report.html merged/report.html
done <<'END'
|How do "calm" and "drained" compare\?
# A remark.\n|How do "calm" and "drained" compare\?
\0357\0273\0277# One line,\r\n#   and  another? A remark.\r\n|One line, and another\?
# Written by wsfcsim 0.11.0.\n# A remark.\n#\n\n  ## Is </script> text?\n\n# Or not?\n|Is </script> text\?
END
sed '/^file /d' part/shard.txt >manifest && cp manifest part/shard.txt
expect 0 '' "$wsfcsim" whatif --merge part --out results
expect 0 '^part$' of_report input
printf '%s\n' 'include four-nodes.inc' '# Is this one above the first line?' trial 'advance 1s' >s.scn
ask s.scn
expect 0 '^How much downtime do the VMs have\?$' of_report question

# --- what to do: the loss of a host and patching need the same move ---
ask "$root/studies/sixteen-hosts.scn" --all --trials 1
sed -n '/^== What to do/,/^$/p' answer >actions
expect 0 '^1$' grep -c 'Move-ClusterVirtualMachineRole' actions
expect 0 '^The steps for that are listed above\.$' sed -n '/^To patch without downtime/{n;p;}' actions
expect 0 '^1$' sqlite3 :memory: "SELECT count(*) FROM json_tree(readfile('results/summary.json'), '\$.actions')
  WHERE atom LIKE 'Move-%'"
sed -n '/<h2>What to do/,/<h2>Summary/p' results/report.html >actions
expect 0 '^1$' grep -c 'Move-ClusterVirtualMachineRole' actions

echo "$bad failed"
[ "$bad" = 0 ]
