#!/bin/sh
# Built by clang, every scenario has the listed digest.  Other parts of the tests check that for gcc: the test
# "scenarios" with optimisation, and additions.sh at -O0.
# Usage: same_bytes.sh ROOT [LEVEL...]; the default is -O0 -O2.
set -eu
root=$1
shift
[ $# -gt 0 ] || set -- -O0 -O2
make_targets() { cmake --build "$folder" --target "$@" >"$folder/log" || { cat "$folder/log"; exit 1; }; }
for level; do
  folder=$root/build/clang$level
  cmake -S "$root" -B "$folder" -G Ninja -DCMAKE_C_COMPILER=clang -DCMAKE_BUILD_TYPE=None \
    -DCMAKE_C_FLAGS="$level" -DWSFCSIM_UNITS=ON -DCMAKE_COMPILE_WARNING_AS_ERROR="${WSFCSIM_WERROR-}" >/dev/null
  make_targets programs
  if [ "$level" != -O0 ]; then
    make_targets wsfcsim-model-parts wsfcsim-engine-parts # check_symbols.cmake reads the object of each source
    cmake -DROOT="$root" -DBUILT="$folder" -DCOMPILERS=clang -P "$root/tools/checks/check_symbols.cmake"
  fi
  echo "clang $level:"
  sh "$root/tests/checks/all_scenarios.sh" "$root" "$folder/wsfcsim"
done
