#!/bin/sh
# Builds the libraries of the web pages as WebAssembly, from Debian's source packages: headers, libraries and
# licences in WHERE.  Each library is built once; its package is fetched when it is not in WHERE/source.
# Usage: web_libraries.sh WHERE PACKAGE...  77: the packages cannot be fetched.
set -eu
packaging=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=packaging/source_packages.sh
. "$packaging/source_packages.sh"
enter_libraries "$1"
shift

# with_cmake FOLDER TARGET [OPTION...]: builds into the folder "out".
with_cmake() {
  folder=$1 target=$2
  shift 2
  cmake -S "$folder" -B out -G Ninja --toolchain "$packaging/wasm32-wasi.cmake" -DCMAKE_BUILD_TYPE=Release \
    -DCMAKE_POLICY_VERSION_MINIMUM=3.5 -DCMAKE_C_FLAGS_RELEASE='-Os -DNDEBUG' -DBUILD_SHARED_LIBS=OFF \
    -DBUILD_TESTING=OFF "$@"
  cmake --build out --target "$target"
}

# libcsv is under the LGPL.  As a module of its own, it can be replaced by whoever receives the page.
build_libcsv() {
  sh "$packaging/libcsv_module.sh" "$where/lib/libcsv.wasm"
  cp csv.h "$where/include/"
  grep -o 'csv_[a-z0-9_]*(' csv.h | tr -d '(' >"$where/lib/libcsv.imports"
  mkdir -p "$where/licenses/libcsv-source"
  cp libcsv.c csv.h COPYING.LESSER "$packaging/libcsv_module.sh" "$where/licenses/libcsv-source/"
}

build_jansson() {
  with_cmake . jansson -DJANSSON_BUILD_DOCS=OFF -DJANSSON_EXAMPLES=OFF -DJANSSON_WITHOUT_TESTS=ON \
    -DUSE_URANDOM=OFF
  cp out/lib/libjansson.a "$where/lib/"
  cp out/include/jansson.h out/include/jansson_config.h "$where/include/"
}

build_zlib() {
  clang --target=wasm32-wasi -O2 -c adler32.c crc32.c deflate.c inffast.c inflate.c inftrees.c trees.c zutil.c
  llvm-ar rcs "$where/lib/libz.a" ./*.o
  cp zlib.h zconf.h "$where/include/"
}

# The page opens archives in memory, so the functions for temporary files are declared and never linked.
build_libzip() {
  with_cmake . zip -DZLIB_LIBRARY="$where/lib/libz.a" -DZLIB_INCLUDE_DIR="$where/include" \
    -DCMAKE_C_FLAGS=-Wno-implicit-function-declaration \
    -DENABLE_BZIP2=OFF -DENABLE_LZMA=OFF -DENABLE_ZSTD=OFF -DENABLE_COMMONCRYPTO=OFF -DENABLE_GNUTLS=OFF \
    -DENABLE_MBEDTLS=OFF -DENABLE_OPENSSL=OFF -DENABLE_WINDOWS_CRYPTO=OFF \
    -DBUILD_TOOLS=OFF -DBUILD_REGRESS=OFF -DBUILD_EXAMPLES=OFF -DBUILD_DOC=OFF
  cp out/lib/libzip.a "$where/lib/"
  cp lib/zip.h out/zipconf.h "$where/include/"
}

build_expat() {
  # Debian builds it with "configure", and its patches rely on the value that this gives to XML_DTD.
  sed -i 's/^#cmakedefine XML_DTD$/& 1/' expat/expat_config.h.cmake
  # Newer versions choose a source of random numbers by themselves only on systems that they know.
  with_cmake expat expat -DEXPAT_SHARED_LIBS=OFF -DEXPAT_BUILD_TOOLS=OFF -DEXPAT_BUILD_EXAMPLES=OFF \
    -DEXPAT_BUILD_TESTS=OFF -DEXPAT_BUILD_DOCS=OFF -DEXPAT_WITH_ARC4RANDOM_BUF=ON
  cp out/libexpat.a "$where/lib/"
  cp expat/lib/expat.h expat/lib/expat_external.h "$where/include/"
}

build_packages "$@"
