#!/bin/sh
# Every line that tests/upgrading/baseline.c printed for 0.2.0 is still printed.
# Usage: baseline.sh PROGRAM ROOT
set -eu
recorded=$2/tests/vectors/release-0.2.0/baseline.txt
today=$("$1")
if printf '%s\n' "$today" | grep -vxFf - "$recorded"; then
  echo 'These values of 0.2.0 have changed, although stored databases rely on them.'
  echo 'Put them back, and add a row to model/state/release_defaults.def instead.'
  exit 1
fi
echo "$(wc -l <"$recorded") values are those of 0.2.0"
