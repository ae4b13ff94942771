#!/bin/sh
# Rehearses the scripts of verdicts.txt.  Usage: verdicts.sh BUILD ROOT POWERSHELL [PATTERN OF NAMES [OTHER FILE]]
set -u
root=$2
# shellcheck source=tests/rehearsal/workplace.sh
. "$root/tests/rehearsal/workplace.sh"
awk '/^== / { close(file); file = sprintf("%02d.case", ++count) } count { print >file }' "$root/tests/rehearsal/${5-verdicts.txt}"

count=0 bad=0
for file in *.case; do
  IFS='|' read -r name code options <"$file"
  printf '%s\n' "$name" | grep -qE -e "${4-.}" || continue
  folder=${file%.case}
  mkdir "$folder"
  awk -v folder="$folder" -v to=s.ps1 '/^-- / { to = $2; next } !/^(==|~|!) / { print >(folder "/" to) }' "$file"
  # shellcheck disable=SC2086 # there are several options
  (cd "$folder" && wsfcsim rehearse $options -- pwsh -NoProfile -File s.ps1) >out 2>&1
  ended=$?
  tr -s '\n ' '  ' <out >line
  wrong=$(grep '^[~!] ' "$file" | while read -r sign pattern; do
    if grep -qE -e "$pattern" line; then [ "$sign" = '~' ]; else [ "$sign" = '!' ]; fi || echo "$sign $pattern"
  done)
  count=$((count + 1))
  [ " $ended " = "$code" ] && [ -z "$wrong" ] && continue
  printf 'FAILED %s(exit code %s)\n%s\n' "$name" "$ended" "$wrong"
  cat out
  bad=$((bad + 1))
done
echo "$count scripts, $bad failed"
[ "$count" -gt 0 ] && [ "$bad" = 0 ]
