#!/bin/sh
# A minute of libFuzzer on one entry, from the kept corpus.  Usage: one_minute.sh ROOT ENTRY [SECONDS]
set -eu
root=$1 entry=$2 seconds=${3:-60}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
corpus=$root/tests/fuzz/corpus/$entry
if [ "$entry" = database_fuzz ]; then
  corpus=$work/seeds
  sh "$root/tests/fuzz/database_corpus.sh" "$root/build/release/wsfcsim" "$root" "$corpus"
fi
mkdir "$work/found"
cd "$work"
# libFuzzer reports a crash with exit code 77, which tools/test would take for a skipped part.
"$root/build/fuzz/tests/fuzz/$entry" -max_total_time="$seconds" -timeout=20 -print_final_stats=1 \
  "$work/found" "$corpus" && exit 0
for input in crash-* leak-* timeout-* oom-*; do
  [ ! -e "$input" ] || { cp "$input" "$root/build/fuzz/$entry-$input" && echo "kept in build/fuzz/$entry-$input"; }
done
exit 1
