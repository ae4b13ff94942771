#!/bin/sh
# The files that the sandbox of 0.12.0 marked as its own are still replaced, and no others.  Usage: released_marks.sh BUILD ROOT
set -u
# shellcheck source=tests/sandbox/place.sh
. "$2/tests/sandbox/place.sh"
recorded_in=/mnt/reports
tar -xzf "$root/tests/vectors/release-0.12.0/own-files.tar.gz" --no-same-owner --warning=no-timestamp -C "$work" || exit 2
cd "$work/reports" || exit 2
export WSFCSIM_STATE="$work/state"

# mark_of PATH: 0.12.0 named a mark after this hash of its file's path.  Do not adapt it to a later version.
mark_of() {
  hash=1
  for byte in $(printf %s "$1" | od -An -v -tu1); do
    hash=$(((hash ^ byte) * 0x100000001B3))
  done
  printf '%s/own-files/%016x' "$WSFCSIM_STATE" "$hash"
}

# The files have moved, so their marks get the names that 0.12.0 would have given them here.
for name in created.csv replaced.csv appended.csv edited.csv mine.csv.new latest; do
  mv "$(mark_of "$recorded_in/$name")" "$(mark_of "$PWD/$name")" || exit 2
done

expect 0 '^  replaced +latest; the earlier version is latest.~1~$' session 'ln -sf replaced.csv latest'
expect 0 '^  replaced +created.csv; the earlier version is created.csv.~1~$' session 'echo today >created.csv'
holds created.csv today && holds created.csv.~1~ first
expect 0 '^  replaced +appended.csv; ' session 'echo today >appended.csv'
holds appended.csv today && holds appended.csv.~1~ 'first second'

# The user has deleted two earlier versions, so only the mark has their count.
expect 0 '^  replaced +replaced.csv; the earlier version is replaced.csv.~3~$' session 'echo today >replaced.csv'
holds replaced.csv today && holds replaced.csv.~3~ third

# The user's own file stays.  So does one that the user has edited without changing its size.
expect 2 "^  not replaced +mine.csv; the script's version is mine.csv.new\$" session 'echo today >mine.csv'
holds mine.csv mine && holds mine.csv.new today
expect 2 '^  not replaced +edited.csv; ' session 'echo today >edited.csv'
holds edited.csv FIRST

echo "$bad failed"
[ "$bad" = 0 ]
