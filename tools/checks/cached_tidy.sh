#!/bin/sh
# Runs clang-tidy on one file, unless the cache knows that the same input has no warning.
# Usage: cached_tidy.sh CLANG_TIDY BUILD LOG FILE.  A file that was found in the cache is appended to LOG.
set -u
clang_tidy=$1 build=$2 log=$3 file=$4
# shellcheck source=tools/build/cache.sh
. "$(dirname "$0")/../build/cache.sh"
tidy() { "$clang_tidy" --quiet -p "$build" "$@" "$file"; }
work=$(mktemp -d) || exit 2
trap 'rm -rf "$work"' EXIT

# Parsing takes a small part of the time of the analysis, and tells the compiler's options (-v) and the headers (-H).
# Whole files are hashed, because the checks also read comments and macros.
list_inputs() {
  "$clang_tidy" --version && "$clang_tidy" --dump-config -p "$build" "$file" && cat "$0" &&
    tidy --checks='-*,misc-unused-alias-decls' --extra-arg=-v --extra-arg=-H >"$work/parsed" 2>&1 &&
    cat "$work/parsed" && { echo "$file" && sed -n 's/^\.\.* //p' "$work/parsed"; } | tr '\n' '\0' | xargs -0 sha256sum
}

if ! has_cache || ! list_inputs >"$work/inputs" 2>/dev/null; then
  tidy
  exit
fi
# Without the name of the checkout, another clone finds the same key.
key=$(awk '{
  while ((at = index($0, ENVIRON["PWD"])) > 0) $0 = substr($0, 1, at - 1) "." substr($0, at + length(ENVIRON["PWD"]))
  print
}' "$work/inputs" | cache_key)
if cache_restore "$key" "$work"; then
  echo "$file" >>"$log"
else
  tidy && : >"$work/clean" && cache_store "$key" "$work" clean
fi
