#!/bin/sh
# The files of stand-ins in tests/vectors/release-* still load, and give the answers that their release gave.
# Usage: released_stand_ins.sh BUILD ROOT POWERSHELL WORK.  Exits with 77 and the reason if there is no PowerShell.
# shellcheck disable=SC2317 # expect calls the function
set -u
build=$1 root=$2 tools=$3 work=$4
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
export PATH="${pwsh%/*}:$PATH" XDG_CACHE_HOME="$tools/cache" WSFCSIM_LIBRARY="$build/libclusapi.so.0"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible "$build/wsfcsim"

# ask STAND_INS SCRIPT: writes the script's output to answers.txt.
ask() {
  "$build/wsfcsim" powershell --strict --stand-ins "$1" -- -NoProfile -File "$2" >answers.txt
}

echo '(Get-Cluster).Name' >name.ps1
for old in "$root"/tests/vectors/release-*/stand-ins; do
  for name in written filled; do
    expect 0 'stand-ins used' ask "$old/$name.ps1" "$old/$name-questions.ps1"
    expect 0 '' diff "$old/$name-answers.txt" answers.txt
  done
  expect 0 '' ask "$old/draft.ps1" name.ps1
done

echo "$bad failed"
[ "$bad" = 0 ]
