#!/bin/sh
# A user's test in C, built with the zip file and mingw-w64's own headers and libraries.
# Usage: own_program.sh ROOT WINE, in the folder of wsfcsim.exe.  wine.sh has prepared Wine.
set -eu
root=$1 wine=$2
cp "$root/tests/real_cluster/one-node.scn" own-cluster.scn
x86_64-w64-mingw32-gcc -std=gnu11 -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} -Isimulator "$root/tests/wine/own_cluster.c" \
  simulator/wsfcsim.lib -lclusapi -o simulator/own_cluster.exe
"$wine" simulator/own_cluster.exe </dev/null >raw 2>&1 || { cat raw; exit 1; }
grep -q '^as documented' raw

# The tutorial's example, without UNICODE.  It gets our clusapi.h, because that of mingw-w64 10 does not compile.
x86_64-w64-mingw32-gcc -std=gnu11 -Wall -Wextra -Werror=incompatible-pointer-types ${WSFCSIM_WERROR:+-Werror} \
  -I"$root/build/mingw/include" -I"$root" -fsyntax-only "$root/docs/examples/migration-test/vm.c"
echo 'a test chooses its own cluster'
