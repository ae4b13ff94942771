#!/bin/sh
# Takes one command at a time away from the careless scripts of mistakes.txt. A script that then restarts no host must
# not pass.  Usage: missing_commands.sh BUILD ROOT POWERSHELL
set -u
root=$2
# shellcheck source=tests/rehearsal/workplace.sh
. "$root/tests/rehearsal/workplace.sh"
# shellcheck source=tests/support/sample.sh
. "$root/tests/support/sample.sh"
# shellcheck source=tests/rehearsal/planting.sh
. "$root/tests/rehearsal/planting.sh"

# A script that stops at its first error would fail whatever is missing.
sed '/^.ErrorActionPreference/d; s/Wsfcsim\\//' "$root/tests/rehearsal/three-styles.ps1" >careless.ps1
set -- Wait Polling Remote
number=0
grep -vE '^(#|none%)' "$root/tests/rehearsal/mistakes.txt" | while IFS=% read -r _ _ _ _ steps code; do
  number=$((number + 1))
  plant careless.ps1 "$steps" "$code" >"$number.ps1"
  grep -oE '[A-Z][A-Za-z]+-[A-Z][A-Za-z]+' "$number.ps1" | sort -u | sed "s/^/$number.ps1 $1 /"
  set -- "$2" "$3" "$1"
done >all
# The first trial is one that the rule must catch, so that no sample passes without it.
{ echo '4.ps1 Wait Invoke-Restart' && sampled_lines 37 <all; } >trials

bad=0 caught=0
while read -r script style command; do
  sed "s/$command/Absent\\\\&/g; s/function Absent./function /" "$script" >s.ps1
  wsfcsim rehearse --management-computer --storage shared --only healthy -- pwsh -NoProfile -File s.ps1 "$style" >out 2>&1
  code=$?
  ! grep -qi 'the restart (.* never ran' out || caught=$((caught + 1))
  if [ $code = 0 ]; then grep -qE '^healthy .* Restarted ' out; else grep -qE '^healthy +(ERROR|FINDING)|^Not judged' out; fi && continue
  echo "FAILED: $script, $style, without $command:"
  tail -n 20 out
  bad=$((bad + 1))
done <trials
echo "$(wc -l <trials) trials, $caught ended with 0 without their restart, $bad failed"
[ "$caught" -gt 0 ] && [ "$bad" = 0 ]
