#!/bin/sh
# Windows programs under Wine: wsfcsim.exe runs every scenario with the digests it has on Linux, and
# programs linked with mingw's own import library find our clusapi.dll and do what they do on Linux.
# Usage: wine.sh ROOT BUILD (of the release preset).  77: it cannot run here, the last line says why.
set -eu
root=$1 build=$2
# Debian's Wine has no preloader.  Now and then Linux puts its heap at the fixed address of Windows' shared user
# data, and the program exits with 1 before it starts.
if [ -z "${addresses_are_fixed-}" ] && setarch -R true 2>/dev/null; then
  exec env addresses_are_fixed=1 setarch -R sh "$0" "$@"
fi
. "$root/tools/build/prerequisites.sh"
if ! need windows; then
  echo 'mingw-w64 and Wine cannot be installed here'
  exit 77
fi
code=0
sh "$root/packaging/windows_libraries.sh" "$root/build/windows-libraries" || code=$?
if [ "$code" = 77 ]; then
  echo 'the sources of the libraries cannot be fetched here'
  exit 77
fi
[ "$code" = 0 ] || exit 1
"$root/tools/build_web" # the zip file needs it
(cd "$root" && cmake --preset mingw -DCMAKE_COMPILE_WARNING_AS_ERROR="${WSFCSIM_WERROR-}" && cmake --build --preset mingw) >"$root/build/mingw.log" 2>&1 || {
  tail -n 40 "$root/build/mingw.log"
  exit 1
}
work=$root/build/wine
windows=$root/build/mingw
rm -rf "$work"
mkdir -p "$work"
cd "$work"

# Programs of users: our headers, the system's import library of clusapi.dll (that of resutils.dll lacks
# names), our DLLs beside them.
cp "$windows/clusapi.dll" "$windows/resutils.dll" .
x86_64-w64-mingw32-gcc -std=gnu11 -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} "$root/tests/wine/loaded_library.c" -o loaded_library.exe
for program in docs/examples/move_vm tests/library/wrong_calls tests/library/documented_refusals tests/library/find_properties tests/library/property_tables; do
  x86_64-w64-mingw32-gcc -std=gnu11 -DUNICODE -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} -I"$windows/include" -I"$root" \
    "$root/$program.c" -o "${program##*/}.exe" -lclusapi "$windows/libresutils.dll.a"
  cc -std=c11 -I"$build/include" -I"$root" "$root/$program.c" -o "${program##*/}" \
    -L"$build" -lclusapi -lresutils -Wl,-rpath,"$build"
done

# mingw's import library has neither the simulator's own functions nor the newer ones of ClusAPI.
x86_64-w64-mingw32-gcc -std=gnu11 -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} -I"$windows/include" -I"$root" \
  "$root/tests/library/failed_calls.c" -o failed_calls.exe "$windows/libclusapi.dll.a"
x86_64-w64-mingw32-gcc -std=gnu11 -DUNICODE -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} -I"$windows/include" -I"$root" \
  "$root/tests/library/notify_event.c" -o notify_event.exe "$windows/libclusapi.dll.a"

x86_64-w64-mingw32-gcc -std=gnu11 -Wall -Wextra ${WSFCSIM_WERROR:+-Werror} -I"$windows/include" -I"$root" \
  "$root/tests/threads/agent_test.c" -o agent_test.exe "$windows/libclusapi.dll.a" -static -pthread

# The SDK's declarations, for 64 bits and for 32.
awk -f "$root/tests/library/sdk_declarations.awk" "$root"/sim/testing/*/unmodelled_*.def "$root"/tests/vectors/sdk/*.csv >sdk_declarations.c
for machine in x86_64 i686; do
  $machine-w64-mingw32-gcc -std=gnu11 -Wall -Wextra -Werror=incompatible-pointer-types ${WSFCSIM_WERROR:+-Werror} \
    -I"$windows/include" -I"$root" -c sdk_declarations.c -o $machine.o
done
x86_64-w64-mingw32-gcc x86_64.o -o sdk_declarations.exe "$windows/libclusapi.dll.a" "$windows/libresutils.dll.a"

# Microsoft's compilers: our headers begin with <windows.h>, and CMake says what to use instead of a build.
msvc=x86_64-pc-windows-msvc
for header in clusapi.h wsfcsim.h; do
  first=$(clang --target=$msvc -M -MG -I"$root" -xc "$windows/include/$header" | grep -oE ' win[a-z]+\.h' | head -n 1)
  [ "$first" = ' windows.h' ] || { echo "$header includes$first before windows.h"; exit 1; }
done
cmake -S "$root" -B msvc -G Ninja -DCMAKE_SYSTEM_NAME=Windows -DCMAKE_C_COMPILER=clang -DCMAKE_C_COMPILER_TARGET=$msvc \
  -DCMAKE_RC_COMPILER=llvm-rc -DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY >msvc.log 2>&1 || true
grep -q 'Only mingw-w64 builds' msvc.log || { tail -n 20 msvc.log; exit 1; }

# A Windows of our own.  Output goes to files: whoever reads a pipe waits for Wine's services as well.
export WINEPREFIX="$work/prefix" WINEDEBUG=-all LC_ALL=C.UTF-8
export WINEDLLOVERRIDES='clusapi,resutils=n;mscoree,mshtml='
wine=$(command -v wine64 || echo /usr/lib/wine/wine64)
server=$(command -v wineserver || echo /usr/lib/wine/wineserver)
"$wine" wineboot -i </dev/null >/dev/null 2>&1
"$server" -w
"$server" -p
trap '"$server" -k' EXIT

bad=0
fail() {
  bad=$((bad + 1))
  printf 'FAILED %s\n' "$*"
}
# run NAME ARGUMENT...: the program there, and what it prints here.
run() {
  name=$1
  shift
  code=0
  "$wine" "$name" "$@" </dev/null >out 2>errors || code=$?
  cat out errors | tr -d '\r' >here
}

run loaded_library.exe
grep -q '^wsfcsim ' here || { fail 'another clusapi.dll was loaded'; exit 1; }
x86_64-w64-mingw32-objdump -p clusapi.dll | sed -n 's/^.*\[ *[0-9]*\] \([A-Za-z0-9]*\)$/\1/p' | LC_ALL=C sort >exported
LC_ALL=C sort "$root/tests/vectors/clusapi-exports.txt" >wanted
LC_ALL=C comm -13 exported wanted >missing
[ ! -s missing ] || fail "names that are missing: $(head -n 5 missing)"
for arguments in 'SQL01 NODE2' 'SQL09 NODE2' 'SQL01 NODE9'; do
  # shellcheck disable=SC2086 # two words
  ./move_vm $arguments >there 2>errors || true
  cat errors >>there
  # shellcheck disable=SC2086
  run move_vm.exe $arguments
  cmp -s here there || fail "move_vm $arguments: $(diff there here)"
done
for program in wrong_calls documented_refusals find_properties property_tables notify_event failed_calls sdk_declarations; do
  run $program.exe
  grep -q '^as documented' here || fail "$program: $(cat here)"
done

# A program with an agent ends in several ways.
for shape in 'listener thread return' 'listener thread exit-handler' 'listener thread agent-stays' 'event thread exit-handler'; do
  # shellcheck disable=SC2086 # words
  WSFCSIM_SCENARIO=$root/tests/threads/three.scn run agent_test.exe $shape
  { [ "$code" = 0 ] && grep -qx PASSED here; } || fail "agent_test $shape: exit code $code; $(cat here)"
done

# Wine hides a crash in the destructor of a DLL, but the database then stays open.
WSFCSIM_DB=closed.db run move_vm.exe SQL01 NODE2
{ [ -s closed.db ] && [ ! -e closed.db-wal ]; } || fail 'the database is not closed at exit'

# The suite on a loaded clusapi.dll: what libclusapi.so gives on Linux.  The system's, which is
# Wine's own, is refused.
# The two streams are kept apart, or an error could land in the middle of a buffered line.
without_time() {
  sed 's/, [0-9.]* s$//; /^Library: /d' | LC_ALL=C sort
}
elsewhere="run --backend win32 --known-differences $root/tests/known_differences.txt"
for folder in start-here ''; do
  # shellcheck disable=SC2086 # words
  "$build/wsfcsim" $elsewhere --library "$build/libclusapi.so" "$root/scenarios/$folder" >out 2>errors || true
  cat out errors | without_time >there
  # shellcheck disable=SC2086
  run "$windows/wsfcsim.exe" $elsewhere --library clusapi.dll "$root/scenarios/$folder"
  without_time <here >here_too
  cmp -s here_too there || fail "--backend win32 scenarios/$folder: $(diff there here_too | head -n 10)"
done
"$build/wsfcsim" capture --library "$build/libclusapi.so" >there 2>&1
run "$windows/wsfcsim.exe" capture --library clusapi.dll
sed -i '/^# Library: /d' here there
cmp -s here there || fail "capture: $(diff there here | head -n 10)"

# A standing cluster with other names and foreign roles is checked, changed and restored.
sed 's/NODE/HV0/g; s/SQL01/TestVM/' "$root/tests/real_cluster/production.scn" >standing.scn
export WSFCSIM_SCENARIO=standing.scn WSFCSIM_DB=standing.db WSFCSIM_CLOCK=virtual WSFCSIM_CALL=0
run "$windows/wsfcsim.exe" capture --with-secrets --library clusapi.dll
cp here before
run "$windows/wsfcsim.exe" verify --library clusapi.dll --allow-changes --vm TestVM --out verified
{ grep -q ' agree, 0 differ, 0 not run' here && [ -s verified/report.html ]; } || fail "verify: $(grep -v ^agrees here)"
run "$windows/wsfcsim.exe" run --backend win32 --library clusapi.dll --map NODE1=HV01,NODE2=HV02,SQL01=TestVM \
  --allow-changes --restore "$root/scenarios/real-cluster" "$root/scenarios/properties/documented-ranges.scn"
{ grep -q ': 6 passed' here && grep -q 'All of this was restored' here; } || fail "--restore: $(cat here)"
run "$windows/wsfcsim.exe" capture --with-secrets --library clusapi.dll
cmp -s before here || fail "the standing cluster has changed: $(diff before here | head -n 10)"
unset WSFCSIM_SCENARIO WSFCSIM_DB WSFCSIM_CLOCK WSFCSIM_CALL

WINEDLLOVERRIDES='clusapi=b' run "$windows/wsfcsim.exe" run --backend win32 "$root/scenarios/start-here"
grep -q "is Wine's own" here || fail "Wine's own clusapi.dll: $(cat here)"

sh "$root/tests/wine/package.sh" "$root" "$build" "$wine" "$work/package" || fail 'the zip file'

# One owner a database, by another name too.
migration=$root/scenarios/start-here/live-migration.scn
"$wine" "$windows/wsfcsim.exe" run "$migration" --db owned.db --pace 1x </dev/null >owner 2>&1 &
owner=$!
until [ -s owned.db-wal ] || ! kill -0 "$owner"; do sleep 0.2; done
ln owned.db other.db
for name in owned.db other.db; do
  run "$windows/wsfcsim.exe" run "$migration" --db $name --continue
  grep -q 'in use by another process' here || fail "$name has two owners: $(cat here)"
done
wait "$owner" || true
grep -q ' 0 differences' owner || fail "a database under Wine: $(cat owner)"

sh "$root/tests/checks/all_scenarios.sh" "$root" "$wine" "$windows/wsfcsim.exe" || fail scenarios
[ "$bad" = 0 ]
