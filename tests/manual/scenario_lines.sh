#!/bin/sh
# Runs the example lines of docs/scenarios.md that are outside its console blocks.  None may be invalid.
# Usage: scenario_lines.sh WSFCSIM ROOT
set -u
wsfcsim=$1 page=$2/docs/scenarios.md
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT

cat >cluster <<'END'
host NODE1 memory=64GiB
host NODE2 memory=64GiB
host NODE3 memory=64GiB
network LAN bandwidth=10Gbit
vm SQL01 on NODE1 memory=8GiB
New-Cluster -Name LAB -Node NODE1,NODE2,NODE3
Add-ClusterVirtualMachineRole SQL01
Add-ClusterGenericServiceRole -ServiceName Share -Name FILES
END

# An example is a command with arguments.  In the table of faults, a single word replaces the last word of the fault.
# Faults get a time, because the present state may not allow them.
awk -F '`' 'function example(text) {
    if (text !~ /^(advance|await|check|fault|interrupt|show|timing|[A-Z][a-z]+-[A-Za-z]+) / || text ~ /^Format-/) return
    sub(/COMMAND/, "advance 1h", text)
    print text (text ~ /^fault / && text !~ / (in |when |every=|mean=|bandwidth=|none)/ ? " in 1s" : "")
  }
  { example($0); fault = $2; sub(/[^ ]*$/, "", fault) }
  /^## |^### / { in_table = $0 == "## Faults" }
  { for (i = 2; i < NF; i += 2) example(in_table && /^\|/ && $i !~ / / ? fault $i : $i) }' "$page" >lines
[ -s lines ] || exit 2
bad=0
while read -r line; do
  { cat cluster && echo "$line"; } >example.scn
  "$wsfcsim" run example.scn >output 2>&1
  [ $? -gt 1 ] || continue # its output may differ, and a check need not hold on this cluster
  echo "$page: $line: $(tail -n 1 output)"
  bad=$((bad + 1))
done <lines
echo "$(wc -l <lines) lines, $bad invalid"
[ "$bad" = 0 ]
