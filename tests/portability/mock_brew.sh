#!/bin/sh
# Stands in for Homebrew in macos.sh, which sets MOCK_MAC.  A library has Debian's headers, and a stub with the names that
# Debian's library exports.  As on a Mac with arm64, the compiler finds the headers only if it is told their folder.
# Usage: mock_brew.sh --prefix | install FORMULA... | sdk
set -eu
homebrew=${MOCK_MAC:?}/homebrew

# stub PREFIX PACKAGE VERSION LIBRARY HEADER...: PACKAGE is the name for pkg-config.
stub() {
  prefix=$1 package=$2 version=$3 library=$4
  shift 4
  mkdir -p "$prefix/include" "$prefix/lib/pkgconfig"
  (cd /usr/include && cp -R "$@" "$prefix/include")
  symbols=$(nm -DP --defined-only "$(cc -print-file-name="lib$library.so")" | sed 's/[@ ].*//; s/^/_/' | paste -sd ,)
  cat >"$prefix/lib/lib$library.tbd" <<END
--- !tapi-tbd
tbd-version: 4
targets: [arm64-macos]
install-name: $prefix/lib/lib$library.dylib
exports: [{targets: [arm64-macos], symbols: [$symbols]}]
...
END
  cat >"$prefix/lib/pkgconfig/$package.pc" <<END
Name: $package
Description: stub
Version: $version
Libs: -L$prefix/lib -l$library
Cflags: -I$prefix/include
END
}

install_formula() {
  keg=$homebrew/opt/$1
  case $1 in
  criterion) stub "$keg" criterion 2.4 criterion criterion ;;
  jansson) stub "$keg" jansson 2.14 jansson jansson.h jansson_config.h ;;
  libcsv) stub "$keg" libcsv 3.0 csv csv.h ;;
  libedit) stub "$keg" libedit 3.1 edit histedit.h ;;
  libmicrohttpd) stub "$keg" libmicrohttpd 1.0 microhttpd microhttpd.h ;;
  libuv) stub "$keg" libuv 1.44 uv uv.h uv ;;
  libzip) stub "$keg" libzip 1.7 zip zip.h zipconf.h ;;
  pcre2) stub "$keg" libpcre2-8 10.42 pcre2-8 pcre2.h ;;
  sqlite) stub "$keg" sqlite3 3.40 sqlite3 sqlite3.h ;;
  *) echo "there is no formula $1" && exit 1 ;;
  esac
  # Homebrew does not link what macOS has too.
  case $1 in libedit | sqlite) ;; *) cp -Rs "$keg/include" "$keg/lib" "$homebrew" ;; esac
}

case $1 in
--prefix) echo "$homebrew" ;;
install) shift && for formula; do install_formula "$formula"; done ;;
sdk) # what macOS has by itself
  stub "$MOCK_MAC/sdk/usr" expat 2.5 expat expat.h expat_external.h
  stub "$MOCK_MAC/sdk/usr" sqlite3 3.40 sqlite3 sqlite3.h
  stub "$MOCK_MAC/sdk/usr" libedit 3.0 edit histedit.h
  printf '%s\n' '--- !tapi-tbd' 'tbd-version: 4' 'targets: [arm64-macos]' 'install-name: /usr/lib/libiconv.2.dylib' \
    'exports: [{targets: [arm64-macos], symbols: [_iconv, _iconv_open, _iconv_close]}]' ... >"$MOCK_MAC/sdk/usr/lib/libiconv.tbd"
  sed -i 's/el_cursor/el_absent/' "$MOCK_MAC/sdk/usr/include/histedit.h" "$MOCK_MAC/sdk/usr/lib/libedit.tbd"
  ;;
*) exit 2 ;;
esac
