#!/bin/sh
# Every line of --write-stand-ins loads once it is filled in, and fills its gap. Any other gap gets advice.
# Usage: drafts.sh BUILD ROOT POWERSHELL.  Exits with 77 and the reason if there is no PowerShell.
# shellcheck disable=SC2016 # the variables are PowerShell's
set -u
build=$1 root=$2 tools=$3 work=$3/drafts
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
export PATH="$build:${pwsh%/*}:$PATH" XDG_CACHE_HOME="$tools/cache" WSFCSIM_LIBRARY="$build/libclusapi.so.0"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible

cp "$root/tests/powershell/draft_questions.ps1" ask.ps1
expect 1 'the run fails' wsfcsim powershell --write-stand-ins draft.ps1 -- -NoProfile -File ask.ps1
sed 's/^# //; s/<CLASS>/CCM_SoftwareUpdate/; s/<PROPERTY>/Name/; s/<VALUE>/1/; s/<[^>]*null[^>]*>/$null/' draft.ps1 >filled.ps1
expect 1 'stand-ins used' wsfcsim powershell --stand-ins filled.ps1 --write-stand-ins rest.ps1 -- -NoProfile -File ask.ps1
expect 1 '' grep '^# Set-StandIn' rest.ps1
expect 0 '^1$' grep -c "Add counter HOST" draft.ps1
for kind in command parameter property class method value module path function 'control code' feature behaviour; do
  expect 0 '' grep " $kind at " draft.ps1
done
[ "$bad" = 0 ]
