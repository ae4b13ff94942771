#!/bin/sh
# The PowerShell modules, with Pester in one PowerShell.  Exits with 77 and a reason where there is none.
# Usage: powershell.sh ROOT LIBRARY WORK [TEST_FILE...]
#   LIBRARY  libclusapi.so.0 of the build to test
#   WORK     the folder of tools/build/pwsh and tools/build/pester
# WSFCSIM_TEST_MODULES names a folder of installed modules to test instead of the checkout's.
set -u
root=$1 library=$2 work=$3
shift 3
[ $# -gt 0 ] || set -- "$root/tests/powershell"
tests=$(printf '%s\n' "$@")
tested=${WSFCSIM_TEST_MODULES:-$root/clients/powershell}
mkdir -p "$work"

skip() {
  echo "$1"
  exit 77
}

pwsh=$(sh "$root/tools/build/pwsh" "$work") || skip "$pwsh"
export WSFCSIM_TEST_PWSH="$pwsh" # for tests that start another PowerShell
export WSFCSIM_UNCONFINED=1 # for a plain pwsh; the tests that follow the manual unset it

modules=$(sh "$root/tools/build/pester" "$work") || skip "$modules"

WSFCSIM_LIBRARY=$library LD_LIBRARY_PATH=$(dirname "$library") PSModulePath=$tested:$modules XDG_CACHE_HOME=$work/cache NO_COLOR=1 \
  "$pwsh" -NoProfile -NonInteractive -Command ". '$root/tests/powershell/Invoke-TestFiles.ps1' ('$tests' -split '\\n'); exit \$LASTEXITCODE"
