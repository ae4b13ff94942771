#!/bin/sh
# Runs the Pester tests against the files of the package wsfcsim-powershell.  Its assembly is built by the .NET SDK,
# whereas a checkout's is built by PowerShell.  Exits with 77 and the reason if a tool is missing.
# Usage: powershell_package.sh BUILD ROOT WORK [TEST_FILE...]
set -eu
build=$1 root=$2 work=$3
shift 3
prefix=$work/package
modules=$prefix/share/wsfcsim/powershell
rm -rf "$prefix"
# The installation only warns if this fails.
sh "$root/packaging/powershell_assembly.sh" "$root" "$build/powershell_assembly"
for component in wsfcsim wsfcsim-powershell; do
  cmake --install "$build" --prefix "$prefix" --component "$component" >/dev/null
done
[ -e "$modules/Wsfcsim.PowerShell.dll" ] || { echo 'the package has no assembly'; exit 1; }

docs=$prefix/share/doc/wsfcsim-powershell
grep -oh ']([^):#]*\.md' "$docs"/*.md | cut -c 3- | while read -r page; do
  [ -e "$docs/$page" ] || { echo "$docs has a link to $page, which is not installed"; exit 1; }
done

WSFCSIM_TEST_MODULES=$modules sh "$root/tests/powershell/powershell.sh" "$root" "$build/libclusapi.so.0" "$work" "$@"
