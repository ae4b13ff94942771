#!/bin/sh
# A wide function of glibc that clusapi-win32 does not replace must not compile.  glibc's headers give the list.
# Usage: wide_refusals.sh LIBRARY INCLUDE ROOT WORK
# shellcheck disable=SC2086,SC2317 # options are lists of words, and expect calls the functions
set -u
library=$1 include=$2 root=$3 work=$4
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
export LC_ALL=C
command -v gcc >/dev/null || { echo 'there is no gcc' && exit 77; }
compile() { "$@" -fshort-wchar -U_FORTIFY_SOURCE -I"$include/win32" -I"$root"; }

# "calls" has each function that takes an array of wchar_t, or makes a stream wide.  wcswcs is a macro for wcsstr.
printf '#include <%s.h>\n' inttypes stdlib wchar >headers.c
gcc -D_GNU_SOURCE -fsyntax-only -aux-info prototypes headers.c || exit 2
nm -P -g --defined-only "$library" | sed 's/ .*//' >replaced
grep -E 'wchar_t \*| (f?putwc[a-z_]*|fwide) \(' prototypes |
  sed -E 's/.*[ *]([a-z_0-9]+) \((.*)\);$/\1 \2/; s/, \.\.\.//' | grep -Ev '^(_|wcswcs )' | sort -u |
  awk 'NR == FNR { replaced[$1]; next }
    !($1 in replaced) {
      count = split($0, parameters, ",")
      for (i = 1; i <= count; i++) call = (i == 1 ? $1 "(" : call ", ") (parameters[i] ~ /va_list/ ? "list" : 0)
      print call ")"
    }' replaced - >calls
expect 0 '^swscanf\(0, 0\)$' cat calls

cat >scoped.cpp <<'END'
#include <cinttypes>
#include <cstdlib>
#include <cwchar>
int call() { return std::mbtowc(0, 0, 0) + std::wcstoimax(0, 0, 0) + std::wcstoumax(0, 0, 0) + std::swscanf(0, 0); }
END
cat >pointer.cpp <<'END'
#include <string>
int main() { return std::stof(std::wstring(L"1")) + std::stold(std::wstring(L"1")); }
END
printf '#include <%s>\n' string cwchar iostream locale regex filesystem windows.h >first.cpp
printf '#include <%s>\n' windows.h string cwchar iostream locale regex filesystem >last.cpp

# are_refused NAME...: fails, and prints the names, if the last compiler had no error for some of these functions.
are_refused() { ! for name; do grep -Eq "error: call to .*\\b$name\\b.* attribute" errors || echo "$name"; done | grep .; }

for compiler in gcc "$(command -v clang || command -v clang-14)"; do
  [ -n "$compiler" ] || { echo 'there is no clang' && continue; }
  options='-w -D_GNU_SOURCE -c'
  [ "$compiler" = gcc ] || options="$options -ferror-limit=0"
  # glibc hides some functions from clang, such as those for _Float128.
  $compiler -D_GNU_SOURCE -E headers.c | grep -oE '\w+' | sort -u | sed 's/.*/^&(/' | grep -f - calls >declared
  names=$(sed 's/(.*//' declared)
  { echo '#include <stdarg.h>' && awk '{ print "int call" NR "(va_list list) { return !" $0 "; }" }' declared; } >calls.c
  for way in '-x c -O0 -include windows.h' '-x c -O2 -include wchar.h' '-x c++ -O2 -include cwchar'; do
    compile $compiler $options $way calls.c 2>errors
    expect 0 '' are_refused $names
  done
  compile $compiler $options scoped.cpp 2>errors
  expect 0 '' are_refused mbtowc wcstoimax wcstoumax swscanf
  expect 1 'lacks_wcstof' compile $compiler pointer.cpp -lstdc++
  cp out errors && expect 0 '' grep lacks_wcstold errors

  for source in first.cpp last.cpp; do
    expect 0 '' compile $compiler -std=c++17 -Wall -Wextra -Wpedantic -Werror -c $source
  done
  for language in -std=c99 -std=c11 -std=gnu17 -D_XOPEN_SOURCE=700 -D_GNU_SOURCE; do
    expect 0 '' compile $compiler $language -Wall -Wextra -Wpedantic -Werror -c headers.c
  done
done

echo "$bad failed"
[ "$bad" = 0 ]
