#!/bin/sh
# [DllImport] needs no variable in a PowerShell that wsfcsim starts.  Usage: dll_imports.sh BUILD ROOT POWERSHELL
set -u
[ "$(uname)" = Linux ] || { echo 'the names for .NET need Linux'; exit 77; }
# shellcheck source=tests/rehearsal/workplace.sh
. "$2/tests/rehearsal/workplace.sh"
# shellcheck source=tests/support/expect.sh
. "$2/tests/support/expect.sh"
unset LD_LIBRARY_PATH
script=$2/tests/library/dll_imports.ps1 right='^imports: True True'
expect 0 "$right" wsfcsim powershell --strict -- -NoProfile -File "$script"
expect 0 "$right" wsfcsim serve --strict -- pwsh -NoProfile -File "$script"
wsfcsim serve -- wsfcsim remote NODE1 -- exit 2>&1 | grep 'root may not' ||
  expect 0 "$right" wsfcsim serve --strict -- wsfcsim-pwsh -Command "$(cat "$script")"
# Below /usr the sandbox already has the libraries' links, and bubblewrap cannot mount on a link.
wsfcsim powershell -- -NoProfile -File "$2/clients/powershell/installation.ps1" "$PWD/shown" state
expect 0 libresutils find "$(grep libresutils shown)" -type f
[ "$bad" = 0 ]
