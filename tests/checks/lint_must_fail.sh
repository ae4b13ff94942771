#!/bin/sh
# The linters must find what is wrong with new files, leave the old ones alone, and let the list of
# these only shrink.  Usage: lint_must_fail.sh ROOT WORK
set -u
root=$1 work=$2
. "$root/tools/build/prerequisites.sh"
pinned_tool clang-tidy || exit 77
rm -rf "$work"
mkdir -p "$work/tools" "$work/model"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
cp "$root/.clang-tidy" .
echo '-std=c11' >compile_flags.txt
echo HEAD >tools/lint_passed.txt
level='' cache=''
lint() { WSFCSIM_TEST_LEVEL=$level WSFCSIM_TEST_CACHE=$cache WSFCSIM_ROOT=$work WSFCSIM_BUILD=$work "$root/tools/lint" "$@"; }

export GIT_DIR="$work/none" # a tree without history, wherever it lies

: >tools/lint_exempt.txt
echo 'int half(int a) { return a / 2; }' >model/half.c
# shellcheck disable=SC2016 # written as it stands
printf '#!/bin/sh\necho "$1"\n' >tools/say
expect 0 '^1 C files and 1 scripts, no warning' lint
echo 'int half(int a) { if (a > 1); return a / 2; }' >model/half.c
expect 1 'half.c:1:.*bugprone-suspicious-semicolon' lint
# shellcheck disable=SC2016
printf '#!/bin/sh\necho $1\n' >tools/say
expect 1 'SC2086' lint tools/say

printf '#!/bin/sh\n' >tools/say
echo 'half.c' >tools/lint_exempt.txt
echo 'static inline int third(int a) { if (a > 1); return a / 3; }' >model/half.h
expect 0 '^0 C files' lint
mv model/half.h model/third.h
expect 1 'third.h:1:.*bugprone-suspicious-semicolon' lint
rm model/third.h
# shellcheck disable=SC2016
printf '#!/bin/sh\necho $1\n' >tools/say

# The level full checks half.c only if it has changed, or if that is unknown.
if command -v git >/dev/null 2>&1; then
  echo say >tools/lint_exempt.txt
  level=full
  expect 1 'half.c:1:' lint
  export GIT_DIR="$work/.git"
  git init -q .
  git add . && git -c user.name=Test -c user.email=test@example.org -c commit.gpgsign=false commit -qm Start
  expect 0 '^0 C files' lint
  level=release
  expect 1 'half.c:1:' lint
  level=full
  echo '/* changed */' >>model/half.c
  expect 1 'half.c:1:' lint
  level='' GIT_DIR=$work/none
fi

# The cache spares only what has passed with the same source, headers, options and configuration.
cache=$work/build/cache
printf '#include "stop.h"\nint quarter(int a) { if (a > 1) STOP; return a / 4; }\n' >model/quarter.c
echo '#define STOP return 0' >model/stop.h
is_analysed_once() {
  expect 0 'no warning$' lint model/quarter.c
  expect 0 '1 of the C files were in the cache' lint model/quarter.c
}
is_analysed_once
echo '/* changed */' >>model/stop.h
is_analysed_once
echo -DOTHER >>compile_flags.txt
is_analysed_once
sed -i 's/^  performance-\*,$//' .clang-tidy
is_analysed_once
for file in "$cache"/results/*.tar; do echo damaged >"$file"; done
is_analysed_once
echo 'int eighth(int a) { if (a > 1); return a / 8; } // NOLINT' >>model/quarter.c
is_analysed_once
sed -i 's| // NOLINT||' model/quarter.c
expect 1 'quarter.c:3:.*bugprone-suspicious-semicolon' lint model/quarter.c
expect 1 'quarter.c:3:.*bugprone-suspicious-semicolon' lint model/quarter.c
rm model/quarter.c model/stop.h
cache=''

printf 'half.c\nsay\n' >tools/lint_exempt.txt
expect 0 '^0 C files and 0 scripts' lint
expect 1 'SC2086' lint tools/say
echo 'third.c' >>tools/lint_exempt.txt
expect 1 'no file is called third.c any more' lint
if (unset GIT_DIR && git -C "$root" cat-file -e e9d1532) 2>/dev/null; then
  printf 'half.c\n' >tools/lint_exempt.txt
  GIT_DIR=$(unset GIT_DIR && cd "$root" && git rev-parse --absolute-git-dir)
  expect 1 'half.c is new and is linted' lint
fi
[ "$bad" = 0 ]
