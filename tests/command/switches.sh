#!/bin/sh
# Every switch has a scenario that sets both of its values, and whose output depends on each of them.
# Usage: switches.sh WSFCSIM ROOT
set -u
wsfcsim=$1 root=$2
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT

# needs FILE SWITCH VALUE OTHER: the scenario's output differs if OTHER replaces VALUE.
needs() {
  sed "s/^switch $2=$3\$/switch $2=$4/" "$1" >changed.scn
  cmp -s "$1" changed.scn && return 1
  "$wsfcsim" run changed.scn >/dev/null 2>&1
  [ $? = 1 ]
}

# is_shown SWITCH FIRST SECOND
is_shown() {
  grep -rlx --include='*.scn' "switch $1=$2" "$root/scenarios" >files
  while read -r file; do
    needs "$file" "$1" "$2" "$3" && needs "$file" "$1" "$3" "$2" && return 0
  done <files
  return 1
}

awk -F '"' '/^SWITCH\(/ { print $2, $4, $6 }' "$root/model/state/switches.def" >switches
[ -s switches ] || exit 2
bad=0
while read -r name first second; do
  is_shown "$name" "$first" "$second" && continue
  echo "$name: expected a scenario whose output depends on both $first and $second; add one to scenarios/switches"
  bad=1
done <switches
exit $bad
