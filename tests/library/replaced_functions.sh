#!/bin/sh
# glibc's headers rename functions, depending on the compiler and its options.  Under each combination, every
# function that clusapi-win32 replaces must still reach that library, and give the right result.
# Usage: replaced_functions.sh LIBRARY ROOT WORK
# shellcheck disable=SC2046,SC2086,SC2317 # options are lists of words, and expect calls the functions
set -u
library=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
export LC_ALL=C
source=$root/tests/library/replaced_functions.c

symbols() {
  nm -P "$@" | sed -n 's/[@ ].*//p' | sort -u
}

# check LIBRARY COMPILER OPTION...: builds and runs ./program.  It may take only the functions that are listed here
# from elsewhere, so a new name is noticed whatever its form.
check() {
  archive=$1
  shift
  "$@" -fshort-wchar -c "$source" -o program.o || return
  symbols -g --defined-only "$archive" >defined
  ! symbols -u program.o | comm -23 - defined | grep -vxE -e 'puts|free|stdout|strcmp|memcmp|bcmp|memset' \
    -e '__stack_chk_(fail|guard)|_GLOBAL_OFFSET_TABLE_' || return
  cc program.o "$archive" last_error.o -o program && ./program >printed || return
  printf abcabcabcabcabcabcabcabcabc | diff - printed
}

echo 'void SetLastError(unsigned error) { (void)error; }' | cc -x c -c - -o last_error.o # saves linking libclusapi

# The program calls every function that both the library and glibc define.
symbols -D --defined-only "$(cc -print-file-name=libc.so.6)" >glibc
symbols -g --defined-only "$library" | comm -12 - glibc | grep -v '^__' >replaced
expect 0 '^wcslen$' cat replaced
while read -r name; do
  expect 0 '' grep "[ (]$name(" "$source"
done <replaced

for compiler in gcc clang; do
  command -v $compiler >/dev/null || { echo "there is no $compiler" && continue; }
  for language in -std=c11 -std=gnu17 -std=c2x '-D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -D_TIME_BITS=64' \
    '-x c++ -std=c++17 -fno-exceptions'; do
    for options in -O0 -O2 '-O2 -D_FORTIFY_SOURCE=1' '-O2 -D_FORTIFY_SOURCE=2' '-Os -D_FORTIFY_SOURCE=2' \
      '-O2 -D_FORTIFY_SOURCE=3'; do
      expect 0 '' check "$library" $compiler $language -U_FORTIFY_SOURCE $options
    done
  done

  # A distribution can fortify the library itself in a way that -U does not undo.
  fortified='-O2 -U_FORTIFY_SOURCE -Wp,-D_FORTIFY_SOURCE=3'
  expect 0 '' $compiler $fortified -std=c11 -D_GNU_SOURCE -fshort-wchar -fvisibility=hidden -I"$root" \
    -c "$root"/sim/testing/windows_shim/*.c
  ar rcs $compiler.a wide_*.o
  expect 0 '' check $compiler.a $compiler $fortified

  [ $compiler = gcc ] || continue # with older versions of glibc, clang does not check every call
  for call in $(seq "$(grep -cE '^  .*[(,=] ?full_(count|text)\(\)' "$source")"); do
    expect 134 '^clusapi-win32: buffer overflow' ./program $(seq "$call")
  done
done

echo "$bad failed"
[ "$bad" = 0 ]
