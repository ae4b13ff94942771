#!/bin/sh
# Compares the pages that wsfcsim writes with those in docs/generated; --accept replaces them.
# Usage: generated_pages.sh WSFCSIM ROOT [--accept]
set -u
wsfcsim=$1 folder=$2/docs/generated accept=${3-}
made=$(mktemp) || exit 2
trap 'rm -f "$made"' EXIT
bad=0

# page NAME ARGUMENT...
page() {
  file=$folder/$1
  shift
  "$wsfcsim" "$@" >"$made" || exit 2
  if [ "$accept" = --accept ]; then
    cat "$made" >"$file"
  elif ! diff "$file" "$made"; then
    echo "$file is out of date; tools/renew writes it again"
    bad=1
  fi
}

page command-line.md help --markdown
page scenario-commands.md help language --markdown
page control-codes.md conformance --markdown
exit "$bad"
