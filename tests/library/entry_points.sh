#!/bin/sh
# A program with clusapi-win32 starts in its own main() or wmain(), or else in a test framework's main().
# Usage: entry_points.sh BUILD WORK
# shellcheck disable=SC2086 # the flags are words
set -u
build=$1 work=$2
# shellcheck source=tests/support/expect.sh
. "$(dirname "$0")/../support/expect.sh"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
flags=$(PKG_CONFIG_PATH=$build pkg-config --cflags clusapi-win32)
win32=$(PKG_CONFIG_PATH=$build pkg-config --libs clusapi-win32)

# compile FILE TEXT
compile() { printf '#include <windows.h>\n#include <clusapi.h>\n#include <stdio.h>\n%s\n' "$2" >"$1" && expect 0 '' cc $flags -fPIC -c "$1"; }
# starts_in TEXT LINKER_ARGUMENT...
starts_in() {
  text=$1 && shift
  rm -f a.out
  expect 0 '' cc "$@"
  expect 0 "^$text\$" ./a.out x
}

compile suite.c 'void test(void) { OpenCluster(NULL); }'
compile framework.c 'int main(int n, char **a, char **e) { return puts(n == 2 && a[1][0] == 120 && e[0] ? "framework" : "?") < 0; }'
compile support.c 'void assertion(void) {}'
compile user.c 'void assertion(void); void test(void) { assertion(); }'
compile own.c 'int main(void) { return puts("main") < 0; }'
compile wide.c 'int wmain(int n, wchar_t **a) { return puts(n == 2 && a[1][0] == 120 ? "wmain" : "?") < 0; }'
ar rcs libstatic.a framework.o
cc -shared framework.o support.o -o libshared.so

for framework in libstatic.a ./libshared.so; do
  starts_in framework suite.o $framework $win32
  starts_in main own.o $win32 $framework
  starts_in wmain wide.o $win32 $framework
  starts_in wmain wide.o -Wl,--no-as-needed -no-pie $win32 $framework
done
starts_in main own.o wide.o $win32
starts_in framework user.o $win32 ./libshared.so
starts_in framework user.o -Wl,--as-needed,--gc-sections -no-pie $win32 ./libshared.so
expect 0 '' cc suite.o $win32 libstatic.a
expect 127 'link that library before clusapi-win32' ./a.out
for parameters in '' 'int, wchar_t **' 'int, const wchar_t **'; do
  compile mangled.cpp "int wmain($parameters) { return puts(\"wmain\") < 0; }"
  starts_in wmain mangled.o $win32 libstatic.a -lstdc++
done
[ "$bad" = 0 ]
