#!/bin/sh
# Checks that every relative link of the Markdown files below a folder leads to a file.
# Usage: installed_links.sh FOLDER
set -eu
# shellcheck disable=SC2016 # the program is for awk
find "$1" -type f -name '*.md' -exec awk '
  FNR == 1 { code = 0; folder = FILENAME; sub(/[^\/]*$/, "", folder) }
  /^ *```/ { code = !code }
  code { next }
  {
    gsub(/`[^`]*`/, "")
    for (rest = $0; match(rest, /\]\([^) ]+\)/); rest = substr(rest, RSTART + RLENGTH)) {
      target = substr(rest, RSTART + 2, RLENGTH - 3)
      sub(/#.*/, "", target)
      if (target !~ /^[a-z]+:/) print FILENAME ":" FNR "\t" folder target
    }
  }' {} + | {
  count=0 dead=0 tab=$(printf '\t')
  while IFS=$tab read -r place file; do
    count=$((count + 1))
    [ -e "$file" ] || { dead=$((dead + 1)) && echo "$place: $file is not installed; see packaging/linked_files.txt"; }
  done
  echo "$count links, $dead dead"
  [ "$count" -gt 0 ] && [ "$dead" = 0 ]
}
