#!/bin/sh
# An installed wsfcsim: where things are, the program, the CMake package and the pkg-config file.
# Usage: install.sh BUILD ROOT WORK
set -eu
build=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
prefix=$work/usr
cmake --install "$build" --prefix "$prefix" >"$work/log"
for file in bin/wsfcsim share/man/man1/wsfcsim.1.gz share/doc/wsfcsim/copyright share/wsfcsim/allow_sandbox.sh \
  share/wsfcsim/powershell/Wsfcsim/Wsfcsim.psd1 share/wsfcsim/powershell/data/status.def \
  share/wsfcsim/powershell/Wsfcsim/en-US/Wsfcsim.PowerShell.dll-Help.xml share/wsfcsim/powershell/Wsfcsim/help.txt \
  share/wsfcsim/scenarios/start-here/live-migration.scn include/wsfcsim/model/step.h; do
  [ -e "$prefix/$file" ] || { echo "$file is missing"; exit 1; }
done
# The README's relative links need these beside it, as in a checkout.
for name in README.md CHANGELOG.md LICENSE docs scenarios studies; do
  diff -r "$root/$name" "$prefix/share/doc/wsfcsim/$name"
done
sh "$root/tests/package/installed_links.sh" "$prefix"
sh "$root/tests/package/installed_headers.sh" "$prefix" "$root"
"$prefix/bin/wsfcsim" run "$prefix/share/wsfcsim/scenarios/start-here/live-migration.scn"
"$prefix/bin/wsfcsim-ssh" -V
"$prefix/bin/wsfcsim-pwsh" -Version 2>&1 | grep -qE 'WSFCSIM_SERVER is not set|needs Linux' || { echo 'wsfcsim-pwsh does not run'; exit 1; }
"$prefix/bin/wsfcsim" lab list | grep -q 'Live migration' || { echo 'the course is missing'; exit 1; }
if [ -e "$root/build/web/lab-page.html" ]; then
  "$prefix/bin/wsfcsim" lab page --out "$work/labs.html"
fi
# The headers that were installed compile with what was installed.
flags=$(sed -n 's/^CMAKE_C_FLAGS:STRING=//p' "$build/CMakeCache.txt")
cmake -S "$root/tests/package" -B "$work/user" -G Ninja -DCMAKE_PREFIX_PATH="$prefix" \
  -DCMAKE_C_FLAGS="$flags" -DCMAKE_CXX_FLAGS="$flags" >>"$work/log"
cmake --build "$work/user" >>"$work/log"
"$work/user/model_user"
"$work/user/cluster_user"
pc=$(find "$prefix" -name wsfcsim.pc)
config() { PKG_CONFIG_PATH=${pc%/*}:${PKG_CONFIG_PATH-} pkg-config "$@" wsfcsim; }
# shellcheck disable=SC2046,SC2086 # lists of words
cc $flags $(config --cflags) "$root/tests/package/cluster_user.c" -o "$work/by_pkg_config" $(config --libs)
"$work/by_pkg_config"
# The link gives the record its tables, but no header of the source tree.
ln -s "$root/tests" "$work/tests"
# shellcheck disable=SC2046,SC2086
cc $flags -I"$work" $(config --cflags clusapi-win32) "$root/tests/package/documented_headers.c" \
  -o "$work/documented_headers" $(config --libs clusapi-win32)
# A program that knows ClusAPI alone, found in the two usual ways.
pc=$(find "$prefix" -name clusapi.pc)
libraries=$(find "$prefix" -name 'libclusapi.so.0')
# shellcheck disable=SC2046,SC2086
cc $flags $(PKG_CONFIG_PATH=${pc%/*} pkg-config --cflags clusapi) "$root/docs/examples/move_vm.c" \
  -o "$work/move_vm" $(PKG_CONFIG_PATH=${pc%/*} pkg-config --libs clusapi)
LD_LIBRARY_PATH=${libraries%/*} "$work/move_vm" SQL01 NODE2 >>"$work/log"
# shellcheck disable=SC2046,SC2086
cc $flags $(PKG_CONFIG_PATH=${pc%/*} pkg-config --cflags clusapi-win32) "$root/tests/library/windows_program.c" \
  -o "$work/windows_program" $(PKG_CONFIG_PATH=${pc%/*} pkg-config --libs clusapi-win32)
# A test for a real cluster, found in the same ways.
# shellcheck disable=SC2046,SC2086
cc $flags "$root/tests/real_library/real_lines.c" -o "$work/real_user" $(PKG_CONFIG_PATH=${pc%/*} pkg-config --cflags --libs wsfcsim-real)
for program in "$work/real_user" "$work/user/real_user"; do
  echo 'fault host NODE1 crash' | LD_LIBRARY_PATH=${libraries%/*} "$program" | grep 'requires a simulated cluster'
done
# shellcheck disable=SC2086 # words
cc $flags -I"$root" "$root/tests/library/loading.c" -o "$work/loading" -ldl
sh "$root/tests/library/loading.sh" "$work/loading" "${libraries%/*}"
"$prefix/bin/wsfcsim" serve -- "$work/loading" libResUtils.dll.so libClusApi.so
# The installed server finds its resource host, and that finds the libraries.
example=$prefix/share/doc/wsfcsim/docs/examples/resource-dll
# shellcheck disable=SC2046,SC2086 # words
cc $flags -shared -fPIC "$example/vm_provider.c" -o "$work/libvm_provider.so" $(PKG_CONFIG_PATH=${pc%/*} pkg-config --cflags --libs clusapi-win32)
"$prefix/bin/wsfcsim" serve "$example/cluster.scn" --resource-dll "Example VM=$work/libvm_provider.so" -- true 2>"$work/log"
grep -q '^NODE2: Guest1: Open' "$work/log" || { echo "the installed resource host does not run: $(cat "$work/log")"; exit 1; }
LD_LIBRARY_PATH=${libraries%/*} "$work/windows_program" >>"$work/log"
"$work/user/clusapi_user"
# With add_subdirectory, as FetchContent does it: the target is there, and its headers are found.
cmake -S "$root/tests/package" -B "$work/subproject" -G Ninja -DWSFCSIM_SOURCE="$root" >>"$work/log"
ninja -C "$work/subproject" CMakeFiles/clusapi_user.dir/clusapi_user.cpp.o \
  CMakeFiles/model.dir/model_user.c.o CMakeFiles/engine.dir/cluster_user.c.o
if grep -e -Werror "$work/subproject/build.ninja"; then
  echo 'warnings are errors outside the test presets'
  exit 1
fi
echo 'the installed files work'
