#!/bin/sh
# No value has changed that a stored database relies on without containing it.
# Usage: baseline.sh PROGRAM ROOT
set -eu
program=$1 vectors=$2/tests/vectors

# check FORMAT RECORD: databases do store timings, switches, and the properties that are shown from those or a field.
check() {
  "$program" "$1" | awk '
    NR == FNR { today[$0]; next }
    /^(timing|switch) / || ($1 " " $2 " stored") in today { next }
    !($0 in today) { print; changed = 1 }
    END { exit changed }' - "$vectors/$2" && return
  echo "These values of $2 have changed.  Put them back, or convert the databases:"
  echo 'see docs/development/releasing.md, "Correct a rule or a default".'
  return 1
}

check 1 release-0.2.0/baseline.txt
check 3 baseline-of-format-3.txt
echo 'The values of formats 1 to 3 are unchanged.'
