#!/bin/sh
# Builds the libraries that wsfcsim.exe needs from Debian's source packages: headers, libraries and licences
# in WHERE.  Each library is built once; its package is fetched when it is not in WHERE/source.
# Usage: windows_libraries.sh WHERE.  77: the packages cannot be fetched.
set -eu
# shellcheck source=packaging/source_packages.sh
. "$(dirname "$0")/source_packages.sh"
enter_libraries "$1"
host=x86_64-w64-mingw32

# with_cmake FOLDER TARGET [OPTION...]: builds into the folder "out".
with_cmake() {
  folder=$1 target=$2
  shift 2
  cmake -S "$folder" -B out -G Ninja -DCMAKE_SYSTEM_NAME=Windows -DCMAKE_BUILD_TYPE=Release \
    -DCMAKE_C_COMPILER=$host-gcc -DCMAKE_RC_COMPILER=$host-windres -DCMAKE_POLICY_VERSION_MINIMUM=3.5 \
    -DCMAKE_C_FLAGS_RELEASE='-O2 -DNDEBUG' -DBUILD_SHARED_LIBS=OFF -DBUILD_TESTING=OFF "$@"
  cmake --build out --target "$target"
}

build_sqlite3() {
  ./configure --disable-tcl
  make sqlite3.c sqlite3.h
  $host-gcc -O2 -DSQLITE_THREADSAFE=1 -c sqlite3.c
  $host-ar rcs "$where/lib/libsqlite3.a" sqlite3.o
  cp sqlite3.h "$where/include/"
}

build_libuv1() {
  with_cmake . uv_a -DLIBUV_BUILD_TESTS=OFF
  cp out/libuv*.a "$where/lib/libuv_a.a"
  cp -R include/. "$where/include/"
}

# libcsv is under the LGPL.  As a DLL, it can be replaced by whoever receives the program.
build_libcsv() {
  $host-gcc -O2 -s -shared -static-libgcc libcsv.c -o "$where/lib/libcsv.dll" -Wl,--out-implib,"$where/lib/libcsv.dll.a"
  cp csv.h "$where/include/"
  mkdir -p "$where/licenses/libcsv-source"
  cp libcsv.c csv.h COPYING.LESSER "$where/licenses/libcsv-source/"
}

# libmicrohttpd is under the LGPL too.  `serve --http` loads it by name, so no import library is needed.
build_libmicrohttpd() {
  ./configure --host=$host CFLAGS=-O2 --disable-static --disable-https --disable-curl --disable-doc \
    --disable-examples --disable-bauth --disable-dauth --disable-postprocessor --disable-httpupgrade
  make -C src/microhttpd libmicrohttpd.la
  $host-strip -o "$where/lib/libmicrohttpd-12.dll" src/microhttpd/.libs/libmicrohttpd-12.dll
  cp src/include/microhttpd.h "$where/include/"
  mkdir -p "$where/licenses/libmicrohttpd-source"
  cp ../libmicrohttpd_* "$where/licenses/libmicrohttpd-source/"
}

build_jansson() {
  with_cmake . jansson -DJANSSON_BUILD_DOCS=OFF -DJANSSON_EXAMPLES=OFF -DJANSSON_WITHOUT_TESTS=ON
  cp out/lib/libjansson.a "$where/lib/"
  cp out/include/jansson.h out/include/jansson_config.h "$where/include/"
}

# Workbooks use only "deflate", from zlib, which Debian has for Windows (libz-mingw-w64-dev).
build_libzip() {
  cp /usr/$host/lib/libz.a "$where/lib/"
  cp /usr/$host/include/zlib.h /usr/$host/include/zconf.h "$where/include/"
  cp /usr/share/doc/libz-mingw-w64-dev/copyright "$where/licenses/zlib.txt"
  with_cmake . zip -DZLIB_LIBRARY="$where/lib/libz.a" -DZLIB_INCLUDE_DIR="$where/include" \
    -DENABLE_BZIP2=OFF -DENABLE_LZMA=OFF -DENABLE_ZSTD=OFF -DENABLE_COMMONCRYPTO=OFF -DENABLE_GNUTLS=OFF \
    -DENABLE_MBEDTLS=OFF -DENABLE_OPENSSL=OFF -DENABLE_WINDOWS_CRYPTO=OFF \
    -DBUILD_TOOLS=OFF -DBUILD_REGRESS=OFF -DBUILD_EXAMPLES=OFF -DBUILD_DOC=OFF
  cp out/lib/libzip.a "$where/lib/"
  cp lib/zip.h out/zipconf.h "$where/include/"
}

build_expat() {
  # Debian builds it with "configure", and its patches rely on the value that this gives to XML_DTD.
  sed -i 's/^#cmakedefine XML_DTD$/& 1/' expat/expat_config.h.cmake
  with_cmake expat expat -DEXPAT_SHARED_LIBS=OFF -DEXPAT_BUILD_TOOLS=OFF -DEXPAT_BUILD_EXAMPLES=OFF \
    -DEXPAT_BUILD_TESTS=OFF -DEXPAT_BUILD_DOCS=OFF
  cp out/libexpat.a "$where/lib/"
  cp expat/lib/expat.h expat/lib/expat_external.h "$where/include/"
}

build_packages sqlite3 libuv1 libcsv libmicrohttpd jansson libzip expat pcre2
