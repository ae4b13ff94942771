#!/bin/sh
# Builds the zip file for Windows on Debian or Ubuntu, and prints its path.  It installs mingw-w64 if necessary.
# Usage: windows_package.sh.  77: the libraries or the tools for the pages cannot be fetched.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
. "$root/tools/build/prerequisites.sh"
need mingw || exit 2
libraries=$root/build/windows-libraries
[ -e "$libraries/licenses/pcre2.txt" ] || say 'building the libraries for Windows; this takes some minutes...'
sh "$root/packaging/windows_libraries.sh" "$libraries"
build mingw || exit 2
"$root/tools/build_web" --labs
"$root/tools/build_web" --planner

built=$root/build/mingw
name=wsfcsim-$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$built/CMakeCache.txt")-windows-x64
folder=$built/package/$name
rm -rf "$built/package"
mkdir -p "$folder/simulator" "$folder/real" "$folder/web"
cd "$root"
cp -R README.md CHANGELOG.md LICENSE docs scenarios studies clients/collector/Export-WsfcsimInventory.ps1 "$folder"
xargs cp --parents -t "$folder" <packaging/linked_files.txt
cp -R build/web/lab-page.html build/web/server-page.html build/web/planner.html build/web/sandboxes "$folder/web"
cp "$built/wsfcsim.exe" "$built/libcsv.dll" "$built/libmicrohttpd-12.dll" "$folder"
# Windows looks for a DLL beside the program first.  In a subfolder, the simulator's clusapi.dll is never
# taken for the system's.
cp "$built/clusapi.dll" "$built/resutils.dll" "$built/wsfcsim-resource-host.exe" "$folder/simulator"
x86_64-w64-mingw32-strip "$folder/wsfcsim.exe" "$folder"/simulator/*
# A test links ClusAPI with the libraries of its own SDK, and needs only the Wsfcsim functions from here.  The format of
# llvm-dlltool, which the planner page's tools include, suits both Microsoft's linker and mingw-w64's.
sed 's|^#include ".*/win32_types.h"$|#include <windows.h>|' sim/testing/library/wsfcsim.h >"$folder/simulator/wsfcsim.h"
grep -E '^(LIBRARY|EXPORTS|  Wsfcsim)' "$built/clusapi.def" >"$built/package/wsfcsim.def"
llvm-dlltool -m i386:x86-64 -d "$built/package/wsfcsim.def" -l "$folder/simulator/wsfcsim.lib"
# A test on a real cluster takes its files from a folder that has no clusapi.dll.
x86_64-w64-mingw32-strip -o "$folder/real/wsfcsim-real.dll" "$built/wsfcsim-real.dll"
cp "$folder/simulator/wsfcsim.h" "$folder/real"
llvm-dlltool -m i386:x86-64 -d "$built/wsfcsim-real.def" -l "$folder/real/wsfcsim-real.lib"
cp -R "$libraries/licenses" "$folder"
# Under the LGPL, the source of a library includes the script that compiled it.
for source in "$folder"/licenses/*-source; do cp packaging/windows_libraries.sh packaging/source_packages.sh "$source"; done
cp /usr/share/doc/mingw-w64-common/copyright "$folder/licenses/mingw-w64.txt"
cp /usr/share/doc/libjs-vega/copyright "$folder/licenses/vega.txt"
cp packaging/copyright "$folder/licenses/wsfcsim.txt"
# Debian's copyright files refer to these texts.
cp /usr/share/common-licenses/LGPL-2.1 /usr/share/common-licenses/Apache-2.0 "$folder/licenses"

(cd "$built/package" && zip -qrX "$name.zip" "$name")
mv "$built/package/$name.zip" "$root/build/"
echo "$root/build/$name.zip"
