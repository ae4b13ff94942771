#!/bin/sh
# For each row of the fault matrix, a study never calls the arm with that fault better than the same arm without it.
# Usage: whatif_fault_matrix.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2016 # the backticks are Markdown
set -u
wsfcsim=$1 page=$2/docs/generated/fault-matrix.md work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
bad=0 studies=0 losses=0 stalemates=0

# The page begins with the cluster and the line that starts the migration.  Each row is: phase|fault|volume or direct.
awk '/^```/ { if (++fences == 2) exit; next } fences' "$page" >scenario
start=$(tail -n 1 scenario)
awk -F ' *[|] *' '/^## / { storage = "volume" } /^`[^`]*`$/ { fault = substr($0, 2, length($0) - 2) }
  /`volume` is left out/ { storage = "direct" } NF == 8 && $2 != "phase" && $2 != "---" { print $2 "|" fault "|" storage }' "$page" >rows

arm() {
  printf '%s\n' "arm $1" trial "$start"
  [ "$1" = healthy ] || printf '%s\n' "advance $delay" "$fault"
}

# At the second rate the healthy arm has a long blackout, which many of the faults avoid.
for rate in 400MiB/s 2GiB/s; do
  sed "\$d; s|dirty-rate=[^ ]*|dirty-rate=$rate|" scenario >volume.inc
  grep -v '^volume' volume.inc >direct.inc
  printf '%s\n' 'include volume.inc' "$start" 'advance 15min' >healthy.scn
  rm -f healthy.db* && "$wsfcsim" run healthy.scn --rewrite --db healthy.db >log || exit 2
  while IFS='|' read -r phase fault storage; do
    delay=$(sqlite3 healthy.db "SELECT printf('%.0fus', 1e6 * (at_s - requested_s + 0.01)) FROM v_change, v_migration
      WHERE property = 'MigrationPhase' AND after_name LIKE '%$phase'")
    for order in 'healthy faulty' 'faulty healthy'; do
      { echo "include $storage.inc" && arm "${order% *}" && arm "${order#* }" && echo 'horizon 15min'; } >s.scn
      answer=$("$wsfcsim" whatif s.scn --no-guesses) && studies=$((studies + 1))
      case $answer in
      *'"healthy" is better than "faulty"'*) losses=$((losses + 1)) ;;
      *'No arm is better'*) stalemates=$((stalemates + 1)) ;;
      *'The arms have the same downtime'*) ;;
      *) bad=$((bad + 1)) && printf '%s in %s at %s:\n%s\n' "$fault" "$phase" "$rate" "$answer" ;;
      esac
    done
  done <rows
done

echo "$studies studies: $bad failed, the fault loses in $losses, and no arm is better in $stalemates"
grep -q "All $((studies / 4)) rows" "$page" && [ "$bad" = 0 ] && [ "$losses" -gt 0 ] && [ "$stalemates" -gt 0 ]
