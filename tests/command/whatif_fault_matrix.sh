#!/bin/sh
# For each row of the fault matrix, a study never calls the arm with that fault better than the same arm without it.
# Usage: whatif_fault_matrix.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 page=$2/docs/generated/fault-matrix.md work=$3
# shellcheck source=tests/support/fault_matrix.sh
. "$2/tests/support/fault_matrix.sh"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
bad=0 studies=0 losses=0 stalemates=0
read_fault_matrix "$page"

arm() {
  printf '%s\n' "arm $1" trial "$start"
  [ "$1" = healthy ] || printf '%s\n' "advance $delay" "$fault"
}

# At the second rate the healthy arm has a long blackout, which many of the faults avoid.
for rate in 400MiB/s 2GiB/s; do
  write_clusters "$rate" || exit 2
  while IFS='|' read -r phase fault storage; do
    delay=$(delay_of "$phase")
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
