#!/bin/sh
# Installs PowerShell and Pester into WORK, and compiles the modules' assembly there for all tests.
# Usage: prepare.sh ROOT WORK.  Exits with 77 and the reason if there is no PowerShell.
set -u
root=$1 work=$2
pwsh=$(sh "$root/tools/build/pwsh" "$work") || { echo "$pwsh"; exit 77; }
sh "$root/tools/build/pester" "$work" # without it, only the Pester tests are skipped
XDG_CACHE_HOME=$work/cache exec "$pwsh" -NoProfile -NonInteractive -File "$root/clients/powershell/cached_assembly.ps1"
