# shellcheck shell=sh
# Fetches and unpacks Debian's source packages; sourced by windows_libraries.sh and web_libraries.sh.

# The scripts also work outside the project, where there is no cache.
scripts=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tools/build/cache.sh
[ -z "${WSFCSIM_TEST_CACHE-}" ] || . "$scripts/../tools/build/cache.sh"

# enter_libraries WHERE: creates its folders, sets $where, and changes to WHERE/source.
enter_libraries() {
  mkdir -p "$1/source" "$1/include" "$1/lib" "$1/licenses"
  where=$(cd "$1" && pwd)
  cd "$where/source" || exit
}

# fetch PACKAGE: this system's version, or else that of Debian 12, from the servers that it has its packages from.
fetch() {
  own=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  fetch_of_release "$1" "$own" && return
  [ "$own" != bookworm ] && grep -qx ID=debian /etc/os-release && fetch_of_release "$1" bookworm || exit 77
}

# fetch_of_release PACKAGE CODENAME
fetch_of_release() {
  options="-o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts=$PWD/parts"
  options="$options -o Dir::State::Lists=$PWD/lists -o APT::Sandbox::User=root"
  if [ "${listed-none}" != "$2" ]; then
    mkdir -p parts lists/partial
    # A list may name the system's release by its role, such as "testing".
    names=$own
    [ "$2" = "$own" ] || names="$own|oldstable|stable|testing|unstable|sid"
    for list in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
      [ ! -e "$list" ] || sed -E "s/^deb /deb-src /; s/^Types:.*/Types: deb-src/; s/ ($names)\b/ $2/g" "$list" >"parts/${list##*/}"
    done
    [ ! -e parts/sources.list ] || mv parts/sources.list parts/machine.list
    # The servers of other makers need not have Debian 12.
    # shellcheck disable=SC2086 # a list of words
    apt-get $options update -qq || [ "$2" != "$own" ] || exit 77
    listed=$2
  fi
  # A mirror may list a version whose files it does not have, so the newest one that it has is taken.
  # shellcheck disable=SC2086
  for version in $(apt-cache $options showsrc --only-source "$1" | sed -n 's/^Version: //p' | sort -urV); do
    apt-get $options source -qq --download-only "$1=$version" && return
    rm -f "$1"_* # a .dsc file without its archives would count as the package
    echo "$1 $version cannot be fetched" >&2
  done
  return 1
}

# Both callers build PCRE2 alike, each with its own with_cmake.
build_pcre2() {
  with_cmake . pcre2-8-static -DPCRE2_BUILD_PCRE2GREP=OFF -DPCRE2_BUILD_TESTS=OFF
  cp out/libpcre2-8.a "$where/lib/"
  cp "$(find out -name pcre2.h)" "$where/include/" # its folder depends on the version
}

# Prints what the libraries depend on.  A .dsc file has the checksums of its sources.
list_inputs() {
  cat ./*.dsc
  (cd "$scripts" && cat "${0##*/}" source_packages.sh libcsv_module.sh wasm32-wasi.cmake)
  dpkg-query -W '*mingw-w64*' 'clang*' 'libclang-rt*' 'lld*' 'llvm*' wasi-libc cmake tcl || true
  clang --version || true
}

# build_packages PACKAGE...: runs the caller's function build_PACKAGE in each unpacked package, unless that
# was done before.  The licence is copied last, so it also marks a library as complete.
build_packages() {
  key=
  if [ -n "${WSFCSIM_TEST_CACHE-}" ] && [ -z "$(ls "$where/licenses")" ]; then
    for package; do fetch "$package"; done
    key=$(list_inputs | cache_key)
    ! cache_restore "$key" "$where" || return 0
  fi
  for package; do
    [ ! -e "$where/licenses/$package.txt" ] || continue
    ls "$package"_*.dsc >/dev/null 2>&1 || fetch "$package"
    rm -rf "$package"
    set +e # "set -e" has no effect inside a command that is tested with "||"
    (
      set -e
      dpkg-source --no-copy -x "$package"_*.dsc "$package"
      cd "$package"
      "build_$package"
    ) >"$package.log" 2>&1
    code=$?
    set -e
    [ $code = 0 ] || { tail -n 30 "$package.log" >&2; exit 1; }
    cp "$package/debian/copyright" "$where/licenses/$package.txt"
  done
  [ -z "$key" ] || cache_store "$key" "$where" include lib licenses
}
