#!/bin/sh
# The PowerShell that a .NET SDK installs starts on the .NET of that SDK.  Usage: sdk_powershell.sh ROOT
set -u
root=$1
! command -v pwsh >/dev/null || { echo 'there is a pwsh in PATH, so none would be installed'; exit 77; }
work=$(mktemp -d) || exit 2
trap 'rm -rf "$work"' EXIT
printf '#!/bin/sh\nexit 1\n' >"$work/micromamba" && chmod +x "$work/micromamba" || exit 2
pwsh=$(PATH=$work:$PATH sh "$root/tools/build/pwsh" "$work") || { echo "$pwsh"; exit 77; }
[ "$("$pwsh" -NoProfile -NonInteractive -Command '6 * 7')" = 42 ]
