#!/bin/sh
# wsfcsim conformance: every code has a fate, every modelled one a scenario, and what is written down
# of it is what it says.  Usage: conformance.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"

rows() { "$wsfcsim" conformance --csv | sqlite3 :memory: '.import --csv /dev/stdin code' "$1"; }

expect 0 '^340 control codes have a number[.]$' "$wsfcsim" conformance
expect 0 '^  0 modelled codes lack a scenario' "$wsfcsim" conformance
expect 0 '^  0 codes lack a reason' "$wsfcsim" conformance
expect 0 '^110 conflicts between the sources' "$wsfcsim" conformance
expect 0 '^344$' rows 'SELECT count(*) FROM code'
expect 0 '^0$' rows "SELECT count(*) FROM code WHERE fate = 'modelled' AND scenario = ''"
expect 0 '^0$' rows "SELECT count(*) FROM code WHERE (fate = 'modelled') = (reason <> '')"
"$wsfcsim" conformance --csv | tail -n +2 | cut -d, -f1 | sort -u >codes
[ "$(wc -l <codes)" = 344 ] || { bad=$((bad + 1)); echo 'a name is there twice'; }
for scenario in $(rows "SELECT DISTINCT scenario FROM code WHERE scenario <> ''" | tr -d '\r'); do
  [ -f "$root/$scenario" ] || { bad=$((bad + 1)); echo "there is no $scenario"; }
done

expect 0 '' "$wsfcsim" conformance --html table.html
expect 0 '' xmllint --html --noout table.html
expect 0 '^345$' grep -c '<tr>' table.html

# The conflicts that are counted are those that docs/generated/control-code-conflicts.md lists.
sed -n 's/^CONFLICT("\([^"]*\)", "\([^"]*\)".*/| \1 | \2 |/p' "$root/tools/command/control_conflict.def" >conflicts
[ "$(wc -l <conflicts)" = 110 ] || { bad=$((bad + 1)); echo 'there are not 110 conflicts'; }
while IFS= read -r conflict; do
  grep -qF "$conflict" "$root/docs/generated/control-code-conflicts.md" || { bad=$((bad + 1)); echo "docs/fidelity.md has not $conflict"; }
done <conflicts

expect 2 "only one of --csv, --markdown and --html FILE" "$wsfcsim" conformance --csv --markdown
expect 2 'cannot be written' "$wsfcsim" conformance --html missing/table.html
[ "$bad" = 0 ] && echo 'every control code has a fate'
[ "$bad" = 0 ]
