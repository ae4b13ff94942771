#!/bin/sh
# Every header of every release is still installed, and its functions compile and link with their
# released types.  tests/package/releases has the records, so no git history is needed.  The one since
# 0.2.0 also has members and constants; released_declarations.sh checks those and the tables faster.
# Usage: released_interface.sh BUILD ROOT WORK
# The headers are compiled together, and each alone.
set -eu
build=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
for component in wsfcsim wsfcsim-dev; do
  cmake --install "$build" --prefix "$work/usr" --component "$component" >>"$work/log"
done
include=$work/usr/include/wsfcsim
pc=$(find "$work/usr" -name wsfcsim.pc)
export PKG_CONFIG_PATH="${pc%/*}:${PKG_CONFIG_PATH-}"
flags="$(sed -n 's/^CMAKE_C_FLAGS:STRING=//p' "$build/CMakeCache.txt") -O0 -std=c11 -Wall -Wextra -pedantic-errors ${WSFCSIM_WERROR:+-Werror}"

# link_program SOURCE PACKAGE...: builds ./program
link_program() {
  source=$1
  shift
  # shellcheck disable=SC2046,SC2086 # lists of words
  cc $flags "$source" $(pkg-config --cflags --libs "$@") -o program
}

for record in "$root"/tests/package/releases/*.txt; do
  release=$(basename "$record" .txt)
  echo "release $release"
  mkdir "$work/$release"
  cd "$work/$release"
  grep '^file ' "$record" | while read -r _ file _; do
    [ -e "$include/$file" ] || { echo "$file is no longer installed: see packaging/moved_headers.txt"; exit 1; }
  done
  awk -v alone=yes -f "$root/tests/package/released_interface.awk" "$record"
  link_program forward.c wsfcsim clusapi
  link_program windows.c clusapi-win32
  # shellcheck disable=SC2086 # a list of words
  cc $flags -I"$include" -fsyntax-only reverse.c alone_*.c
done

cd "$work"
for first in resapi.h model/event_log.h; do
  (flags="$flags -include $first" && link_program "$root/tests/package/released_calls.c" wsfcsim clusapi)
  LD_LIBRARY_PATH=$(pkg-config --variable=libdir clusapi) ./program
done

cd "$include"
find model sim -type f | while read -r file; do
  grep -qwF "$file" "$root/packaging/installed_headers.txt" "$root/packaging/moved_headers.txt" ||
    grep -rqF "#include \"$file\"" . || { echo "$file is internal, but it is installed"; exit 1; }
done
