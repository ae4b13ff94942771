#!/bin/sh
# Builds what the README's two commands and tools/environment build, for macOS on arm64, with a mock of Homebrew.
# Everything is linked against stub libraries, and nothing is run.  Usage: macos.sh ROOT LINUX_BUILD
# Exits with 77 and the reason if the linker or the headers of macOS cannot be had.
set -eu
checkout=$1 linux=$2 work=$1/build/macos
llvm=$(dirname "$(readlink -f "$(command -v clang)")")
for program in ld64.lld llvm-nm; do
  [ -x "$llvm/$program" ] || { echo "there is no $program beside clang"; exit 77; }
done
zig=$(sh "$checkout/tools/build/conda_package" zig 0.13.0) || { echo "$zig"; exit 77; }

rm -rf "$work" && mkdir -p "$work/bin" "$work/sdk/usr/lib" "$work/source" && cd "$work"
for name in "$checkout"/*; do [ "$name" = "$checkout/build" ] || cp -Rp "$name" source; done

# Of Zig, only the headers of macOS and the stub of its C library are used.
cp -R "$zig/lib/zig/libc/include/any-macos-any" sdk/usr/include
for name in System m dl pthread c++; do cp "$zig/lib/zig/libc/darwin/libSystem.tbd" "sdk/usr/lib/lib$name.tbd"; done
cat >toolchain.cmake <<END
set(CMAKE_SYSTEM_NAME Darwin)
set(CMAKE_SYSTEM_VERSION 22.0)
set(CMAKE_C_COMPILER clang --target=arm64-apple-macos13)
set(CMAKE_CXX_COMPILER clang++ --target=arm64-apple-macos13 -stdlib=libc++)
set(CMAKE_OSX_SYSROOT $work/sdk)
set(CMAKE_FIND_ROOT_PATH $work)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_CROSSCOMPILING_EMULATOR true)
set(CMAKE_INSTALL_NAME_TOOL true)
END
install "$checkout/tests/portability/mock_brew.sh" bin/brew
unset CMAKE_PREFIX_PATH PKG_CONFIG_PATH
export PATH="$work/bin:$llvm:$PATH" MOCK_MAC="$work" CMAKE_TOOLCHAIN_FILE="$work/toolchain.cmake" LDFLAGS=-fuse-ld=lld \
  PKG_CONFIG_LIBDIR="$work/homebrew/lib/pkgconfig:$work/sdk/usr/lib/pkgconfig" WSFCSIM_WERROR=1
brew sdk

# The steps of the launchers, without the optimiser.
root=$work/source built=$work/source/build/release
# shellcheck source=tools/build/prerequisites.sh
. "$root/tools/build/prerequisites.sh"
is_macos() { true; }
{ need run && build release wsfcsim all && build release developer-libraries all; } || exit 1
{ need test && build release-tests programs all; } || exit 1

# The optional libraries were found, and Homebrew's SQLite instead of Apple's.
llvm-objdump --macho --dylibs-used "$built/wsfcsim" >libraries
for library in opt/libedit opt/sqlite opt/pcre2 opt/libcsv opt/jansson libexpat; do
  grep -q "/$library" libraries || { cat libraries; echo "wsfcsim is not linked with $library"; exit 1; }
done
for text in libclusapi.dylib WSFCSIM_PROGRAM; do
  grep -qaF $text "$built/wsfcsim" || { echo "wsfcsim does not know $text"; exit 1; }
done

for name in clusapi resutils; do
  nm -DP --defined-only "$linux/lib$name.so" | awk '$2 != "A" { sub(/@.*/, "", $1); print "_" $1 }' | sort -u >expected
  llvm-nm --extern-only --defined-only --just-symbol-name "$built/lib$name.0.dylib" | sort | diff expected -
  echo "lib$name exports the same $(grep -c . expected) names as on Linux"
done

# Each test that macOS would start has its program, which follows the emulator of the toolchain file.
ctest --test-dir "$built" -N -V -LE '^linux$' | sed -n 's|^[0-9]*: Test command: [^ ]*/true "\([^"]*\)".*|\1|p' >programs
while read -r program; do
  [ -e "$program" ] || { echo "$program is not built for macOS, so its test needs the label linux"; exit 1; }
done <programs
count=$(grep -c . programs)
echo "the programs of $count tests are linked for macOS"
