# shellcheck shell=sh disable=SC2016 # the backticks are Markdown
# Reads docs/generated/fault-matrix.md, so that a new row reaches every test that includes this file.
# The caller sets $wsfcsim, and works in an empty folder.

# read_fault_matrix PAGE: sets $start to the line that starts the migration, and writes the file "rows".
# Each row is: phase|fault|volume or direct.
read_fault_matrix() {
  awk '/^```/ { if (++fences == 2) exit; next } fences' "$1" >scenario
  start=$(tail -n 1 scenario)
  awk -F ' *[|] *' '/^## / { storage = "volume" } /^`[^`]*`$/ { fault = substr($0, 2, length($0) - 2) }
    /`volume` is left out/ { storage = "direct" } NF == 8 && $2 != "phase" && $2 != "---" { print $2 "|" fault "|" storage }' "$1" >rows
}

# write_clusters DIRTY-RATE: writes volume.inc and direct.inc, and runs the migration without a fault.
write_clusters() {
  sed "\$d; s|dirty-rate=[^ ]*|dirty-rate=$1|" scenario >volume.inc
  echo 'migration performance=tcp' >>volume.inc # so that the delays of delay_of() also hold in a study
  grep -v '^volume' volume.inc >direct.inc
  printf '%s\n' 'include volume.inc' "$start" 'advance 15min' >healthy.scn
  rm -f healthy.db* && "${wsfcsim:?}" run healthy.scn --rewrite --db healthy.db >log
}

# delay_of PHASE: prints the time from the start until 10 ms into that phase.
delay_of() {
  sqlite3 healthy.db "SELECT printf('%.0fus', 1e6 * (at_s - requested_s + 0.01)) FROM v_change, v_migration
    WHERE property = 'MigrationPhase' AND after_name LIKE '%$1'"
}
