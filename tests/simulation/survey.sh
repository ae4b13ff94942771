#!/bin/sh
# Runs new random sessions with the guarantees, and lists the seeds that fail in the folder NOTES.
# A few are expected to fail, so this fails only if the sessions did not all run.
# Usage: survey.sh RANDOM_SESSIONS FIRST_SEED COUNT NOTES
set -u
program=$1 seed=$2 count=$3 notes=$4
output=$("$program" --seed "$seed" --sessions "$count" --examples 0)
printf '%s\n' "$output"
mkdir -p "$notes"
printf '%s\n' "$output" | grep -E '^seed [0-9]+ failed: |^[0-9]+ sessions from seed ' >"$notes/sessions-$seed"
grep -q "^$count sessions from seed $seed, " "$notes/sessions-$seed"
