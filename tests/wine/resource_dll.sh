#!/bin/sh
# The example resource DLL as a .dll: with the server for Linux, and with that of the unpacked zip file.
# Usage: resource_dll.sh ROOT BUILD WINE, in the folder of wsfcsim.exe.  wine.sh has prepared Wine.
set -eu
root=$1 build=$2 wine=$3
example=$root/docs/examples/resource-dll windows=$root/build/mingw
compile() {
  x86_64-w64-mingw32-gcc -std=gnu11 -DUNICODE -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} -I"$windows/include" -I"$root" "$@" \
    "$windows/libclusapi.dll.a" "$windows/libresutils.dll.a"
}
compile -shared "$example/vm_provider.c" -o vm_provider.dll
compile "$example/start_migration.c" -o simulator/start_migration.exe

# check SERVER...: it sends START_MIGRATION to the resource while that is offline, and again when it is online.
# Output goes to a file, because whoever reads a pipe also waits for Wine's services.
check() {
  { cat "$example/cluster.scn" && echo 'Start-ClusterResource Guest1'; } >started.scn
  cp "$example/cluster.scn" stopped.scn
  : >printed
  for scenario in stopped.scn started.scn; do
    code=0
    "$@" "$scenario" </dev/null >raw 2>&1 || code=$?
    tr -d '\r' <raw >>printed
  done
  echo "exit $code" >>printed
  grep 'START_MIGRATION\|^status\|^exit' printed | diff "$root/tests/resource_host/example.txt" - || { cat printed; exit 1; }
}

on_linux() {
  # shellcheck disable=SC2016 # the inner shell expands it
  "$build/wsfcsim" serve "$1" --listen 127.0.0.1:0 --resource-dll 'Example VM=vm_provider.dll' \
    --resource-host "\"$wine\" simulator/wsfcsim-resource-host.exe" -- \
    sh -c 'WSFCSIM_SERVER=$WSFCSIM_TCP "$0" simulator/start_migration.exe Guest1 NODE2' "$wine"
}

on_windows() {
  "$wine" wsfcsim.exe serve "$1" --resource-dll 'Example VM=vm_provider.dll' -- 'simulator\start_migration.exe' Guest1 NODE2
}

check on_linux
check on_windows
echo 'the example DLL gets START_MIGRATION under Wine'
