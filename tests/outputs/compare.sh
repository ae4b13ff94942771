#!/bin/sh
# Runs the commands of transcripts, and compares their whole output.  README.md describes the format.
# Usage: compare.sh [--accept] WSFCSIM WORK TRANSCRIPT...
set -u
accept=false
[ "${1-}" != --accept ] || { accept=true && shift; }
[ $# -ge 3 ] || { echo 'usage: compare.sh [--accept] WSFCSIM WORK TRANSCRIPT...' && exit 2; }
here=$(cd "$(dirname "$0")" && pwd) && build=$(cd "$(dirname "$1")" && pwd) && mkdir -p "$2" && work=$(cd "$2" && pwd) || exit 2
shift 2

for variable in $(env | sed -n 's/^\(WSFCSIM_[A-Z_]*\)=.*/\1/p'); do unset "$variable"; done
unset COLUMNS
export PATH="$build:$PATH" LC_ALL=C TZ=UTC NO_COLOR=1 SOURCE_DATE_EPOCH=86400
version=$(wsfcsim --version | sed -n '1s/^wsfcsim \([^ ]*\).*/\1/p' | sed 's/\./[.]/g')
[ -n "$version" ] || exit 2
# shellcheck source=tests/outputs/filters.sh
. "$here/filters.sh"

run_pending_command() {
  [ -n "$command" ] || return 0
  (eval "$command") <.input >.output 2>.errors
  code=$? command=''
  # In one file, the order of the two streams would depend on the size of their buffers.
  mask <.output | awk -v mark='|' -f "$here/quote.awk"
  [ ! -s .errors ] || mask <.errors | awk -v mark='!' -f "$here/quote.awk"
  [ "$code" = 0 ] || echo "? exit code $code"
}

# Copies a transcript from standard input, with the present output of its commands.
play() {
  command=
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in
      '|'* | '!'* | '? '*) continue ;;
      '>') echo >>.input ;;
      '> '*) printf '%s\n' "${line#??}" >>.input ;;
      '$ '*) run_pending_command && command=${line#??} && : >.input ;;
      '' | '#'*) run_pending_command ;;
      *) printf 'expected a line that begins with $, >, |, !, ? or #, not: %s\n' "$line" >&2 && return 1 ;;
    esac
    printf '%s\n' "$line"
  done
  run_pending_command
}

bad=0 skipped=
for transcript; do
  folder=$work/$(basename "$transcript" .txt)
  grep -q '^\$ ' "$transcript" || { echo "$transcript: expected a command" && exit 2; }
  rm -rf "$folder" && cp -R "$here/inputs" "$folder" && ln -s "$here/../.." "$folder/source" && ln -s "$build" "$folder/build" || exit 2
  export WSFCSIM_STATE="$folder/state"
  (cd "$folder" && play) <"$transcript" >"$folder.actual" || exit 2
  rm "$folder/source" "$folder/build" # they would be cycles for tools that follow links
  if grep -q 'this wsfcsim was built without' "$folder.actual"; then
    skipped="${transcript##*/}: $(sed -n '/this wsfcsim was built without/{s/.*this wsfcsim/wsfcsim/p;q;}' "$folder.actual")"
  elif $accept; then
    cp "$folder.actual" "$transcript" || exit 2
  elif ! diff -u -F '^\$ ' "$transcript" "$folder.actual"; then
    echo "FAILED: the output differs from $transcript. If the change is intended, run tools/renew."
    bad=1
  fi
done
[ "$bad" = 0 ] || exit 1
[ -z "$skipped" ] || { echo "$skipped" && exit 77; }
