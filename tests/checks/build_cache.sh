#!/bin/sh
# The cache of tools/test finds what has the same inputs, and nothing else.  If it is damaged or cannot be written,
# the results are the same.  lint_must_fail.sh checks the results of clang-tidy.  Usage: build_cache.sh ROOT WORK
set -u
root=$1 work=$2
rm -rf "$work"
mkdir -p "$work/files"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tools/build/cache.sh
. "$root/tools/build/cache.sh"
export WSFCSIM_TEST_CACHE="$work/cache"
: >no-folder

echo stored >files/library
expect 1 '' cache_restore key restored
expect 0 '' cache_store key files library
expect 1 '' cache_restore other restored
expect 0 '' cache_restore key restored
expect 0 '^stored$' cat restored/library
sed -i 's/stored/broken/' cache/results/key.tar
expect 1 '' cache_restore key restored
for WSFCSIM_TEST_CACHE in "$work/no-folder/cache" ''; do
  expect 0 '' cache_store key files library
  expect 1 '' cache_restore key restored
done

for clone in one two; do
  mkdir -p $clone/tools/build $clone/build
  cp "$root/tools/build/cached_compiler" $clone/tools/build
  printf '#include "value.h"\n#include <stdio.h>\nint main(void) { printf("%%d\\n", VALUE + MORE); }\n' >$clone/main.c
  echo '#define VALUE 1' >$clone/value.h
done
printf '#!/bin/sh\necho "$*" >>"%s"\nexec cc "$@"\n' "$work/calls" >gcc
chmod +x gcc
# result CLONE OPTION...: prints the program's number, and whether it was compiled.
result() (
  clone=$work/$1
  shift
  cd "$clone/build" && : >"$work/calls" && touch -t 202001010000 ../main.c ../value.h &&
    "$clone/tools/build/cached_compiler" "$work/gcc" "$@" -MD -MT main.o -MF main.d -o main.o -c "$clone/main.c" &&
    cc main.o -o main && echo "$(./main) $(grep -q . "$work/calls" && echo compiled || echo cached)"
)
for WSFCSIM_TEST_CACHE in '' "$work/no-folder/cache" "$work/cache"; do
  expect 0 '^1 compiled$' result one -DMORE=0
done
if ! command -v ccache >/dev/null; then
  [ "$bad" = 0 ] || exit 1
  echo 'ccache is not installed'
  exit 77
fi
expect 0 '^1 cached$' result two -DMORE=0
expect 0 '^1 cached$' result two -DMORE=0 -Werror
expect 0 '^3 compiled$' result two -DMORE=2
expect 0 'warning: .*redefined' result two -DMORE=0 -DVALUE=2
expect 1 'error: .*redefined' result two -DMORE=0 -DVALUE=2 -Werror
echo '#define VALUE 5' >two/value.h
expect 0 '^5 compiled$' result two -DMORE=0
expect 1 'error: ' result two -DMORE=undeclared
find cache/ccache -type f -name '*R' -exec sh -c 'for file; do truncate -s -9 "$file" && echo 12345678 >>"$file"; done' sh {} +
expect 0 '^1 compiled$' result one -DMORE=0
[ "$bad" = 0 ]
