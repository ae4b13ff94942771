#!/bin/sh
# Runs another test, and checks that each of its rehearsals gives the same report with --jobs 1 and --jobs 4.
# Usage: compare_jobs.sh BUILD FOLDER busy|idle TEST...
#   FOLDER  becomes a copy of BUILD in which wsfcsim is both_jobs.sh. TEST must use it as its build.
#   busy    keeps every processor busy during each rehearsal with four jobs.
set -u
build=$1 folder=$2 load=$3 here=$(dirname "$0")
shift 3
# shellcheck source=tests/support/sandbox.sh
. "$here/../support/sandbox.sh"
! sandbox_problem "$build/wsfcsim" || exit 77
rm -rf "$folder" && mkdir -p "$folder/records" && ln -s "$build"/* "$folder" && ln -s "$build" "$folder/real" || exit 2
rm "$folder/wsfcsim" && cp "$here/both_jobs.sh" "$folder/wsfcsim" && chmod +x "$folder/wsfcsim" || exit 2
[ "$load" = idle ] || : >"$folder/busy"

"$@"
status=$?
count=0 different=0
for record in "$folder"/records/*/; do
  [ -d "$record" ] || continue
  count=$((count + 1))
  [ ! -e "$record/same" ] || continue
  different=$((different + 1))
  echo "FAILED: --jobs 4 changes the report of: $(cat "$record/command")"
  cat "$record/difference"
done
echo "$count rehearsals compared, $different differ"
[ "$different" = 0 ] && { [ "$count" -gt 0 ] || [ "$status" = 77 ]; } || exit 1
exit "$status"
