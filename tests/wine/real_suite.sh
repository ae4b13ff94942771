#!/bin/sh
# A suite for a real cluster, built with the zip file's folder "real".  The simulator's clusapi.dll plays Windows' own.
# Usage: real_suite.sh ROOT BUILD WINE, in the folder of wsfcsim.exe.  wine.sh has prepared Wine.
set -eu
root=$1 build=$2 wine=$3
cp -R real suite
x86_64-w64-mingw32-gcc -std=gnu11 -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} -Isuite "$root/tests/real_library/plain_suite.c" \
  suite/wsfcsim-real.lib -lclusapi -static -pthread -o suite/plain_suite.exe
cp simulator/clusapi.dll suite
"$wine" wsfcsim.exe serve --ready suite/ready.env </dev/null >suite/server.out 2>&1 &
server=$!
trap 'kill $server' EXIT
until [ -e suite/ready.env ]; do kill -0 $server && sleep 0.2 || exit 1; done
attached() { sh -c '. suite/ready.env; exec "$@"' sh "$@"; }
attached "$build/wsfcsim" capture >suite/before
attached "$wine" suite/plain_suite.exe NODE1 NODE2 </dev/null >raw 2>&1 || { cat raw; exit 1; }
grep -q '^as documented' raw
attached "$build/wsfcsim" capture | diff suite/before -

# Wine's own clusapi.dll answers every call with success, and so is refused.
printf '%s\n' '#include <wsfcsim.h>' '#include <stdio.h>' 'int main(int argc, char **argv) {' \
  '  if (argc > 1) LoadLibraryA(argv[1]);' \
  '  return WsfcsimRun("check vm SQL01 VmState Running") == 0 || puts(WsfcsimReason()) < 0;' '}' >suite/alone.c
x86_64-w64-mingw32-gcc -Isuite suite/alone.c suite/wsfcsim-real.lib -o suite/alone.exe
"$wine" suite/alone.exe </dev/null >raw 2>&1
grep 'has not loaded clusapi.dll' raw
WINEDLLOVERRIDES=clusapi=b "$wine" suite/alone.exe clusapi.dll </dev/null >raw 2>&1
grep "is Wine's own" raw
echo 'a suite runs on a real cluster'
