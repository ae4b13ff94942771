# Installs what a ring needs; sourced by the launchers.
#   need run | web | site | package | test | lint | full | release | mingw | windows | instructions | peer | tasks
# Debian and Ubuntu: as root, or through sudo.  macOS: with Homebrew.  Elsewhere it says what is missing.

say() { printf '%s\n' "$*" >&2; }

is_macos() { [ "$(uname)" = Darwin ]; }

# Whether packages can be installed without asking for a password.
can_install() {
  command -v apt-get >/dev/null 2>&1 && { [ "$(id -u)" = 0 ] || sudo -n true 2>/dev/null; }
}

# "14-" if clang 14 is installed, for the names of its packages.  Without clang, the names of the default version.
clang_infix() {
  version=$(clang -dumpversion 2>/dev/null)
  printf '%s' "${version:+${version%%.*}-}"
}

# Fails and says why unless Node.js is new enough for clients/web/package.json.  Debian's package is too old.
check_node() {
  wanted=$(sed -n 's/.*"node": ">=\([0-9]*\)".*/\1/p' "$root/clients/web/package.json")
  found=$(node --version 2>/dev/null | sed 's/^v\([0-9]*\).*/\1/')
  # The PATH of WSL may have the npm of Windows, which cannot install packages for Linux.
  case $(command -v npm) in '' | /mnt/?/*) found= ;; esac
  [ "${found:-0}" -lt "$wanted" ] || return 0
  say "the web pages need Node.js $wanted or later with npm${found:+, and this is Node.js $found}: https://nodejs.org/en/download"
  return 1
}

has_faketime() {
  for library in /usr/lib*/faketime/libfaketimeMT.so.1 /usr/lib/*/faketime/libfaketimeMT.so.1; do
    [ ! -e "$library" ] || return 0
  done
  return 1
}

# missing RING: the Debian packages of what is not there yet.
missing() {
  if [ "$1" = package ] || [ "$1" = full ]; then
    command -v dpkg-shlibdeps >/dev/null 2>&1 || printf 'dpkg-dev '
    command -v file >/dev/null 2>&1 || printf 'file '
    [ "$1" = full ] || return 0
  fi
  command -v cc >/dev/null 2>&1 || printf 'gcc libc6-dev '
  command -v cmake >/dev/null 2>&1 || printf 'cmake '
  command -v ninja >/dev/null 2>&1 || printf 'ninja-build '
  command -v pkg-config >/dev/null 2>&1 || printf 'pkg-config '
  command -v flock >/dev/null 2>&1 || printf 'util-linux '
  [ -e /usr/include/uv.h ] || pkg-config --exists libuv 2>/dev/null || printf 'libuv1-dev '
  [ -e /usr/include/sqlite3.h ] || pkg-config --exists sqlite3 2>/dev/null || printf 'libsqlite3-dev '
  [ -e /usr/include/pcre2.h ] || pkg-config --exists libpcre2-8 2>/dev/null || printf 'libpcre2-dev '
  [ -e /usr/include/histedit.h ] || pkg-config --exists libedit 2>/dev/null || printf 'libedit-dev '
  command -v sqlite3 >/dev/null 2>&1 || printf 'sqlite3 '
  if [ "$1" = windows ]; then
    command -v i686-w64-mingw32-gcc >/dev/null 2>&1 || printf 'gcc-mingw-w64-i686 '
    command -v wine64 >/dev/null 2>&1 || [ -x /usr/lib/wine/wine64 ] || printf 'wine64 '
    command -v unzip >/dev/null 2>&1 || printf 'unzip '
    command -v python3 >/dev/null 2>&1 || printf 'python3 '
  fi
  if [ "$1" = windows ] || [ "$1" = mingw ]; then
    command -v x86_64-w64-mingw32-gcc >/dev/null 2>&1 || printf 'gcc-mingw-w64-x86-64 '
    command -v tclsh >/dev/null 2>&1 || printf 'tcl ' # SQLite's sources are put together by it
    [ -e /usr/x86_64-w64-mingw32/lib/libz.a ] || printf 'libz-mingw-w64-dev '
    command -v zip >/dev/null 2>&1 || printf 'zip '
    command -v make >/dev/null 2>&1 || printf 'make '
    [ -e /usr/share/javascript/vega ] || printf 'libjs-vega '
    command -v patch >/dev/null 2>&1 || printf 'patch '
    command -v dpkg-source >/dev/null 2>&1 || printf 'dpkg-dev '
    return
  fi
  if [ "$1" = site ]; then
    [ -e /usr/lib/python3/dist-packages/mkdocs ] || printf 'mkdocs '
    [ -e /usr/share/mkdocs/themes/material ] || [ -e /usr/lib/python3/dist-packages/material ] || printf 'mkdocs-material '
    [ -e /usr/lib/python3/dist-packages/pymdownx ] || printf 'python3-pymdownx '
    return
  fi
  [ "$1" != web ] || command -v dpkg-source >/dev/null 2>&1 || printf 'dpkg-dev '
  if [ "$1" = web ] || { [ "$1" = full ] && can_install; }; then
    command -v llvm-ar >/dev/null 2>&1 || printf 'llvm '
    command -v patch >/dev/null 2>&1 || printf 'patch '
    command -v clang >/dev/null 2>&1 || printf 'clang '
    command -v wasm-ld >/dev/null 2>&1 || printf 'lld '
    [ -e /usr/lib/wasm32-wasi/libc.a ] || printf 'wasi-libc '
    [ -e "$(clang --target=wasm32-wasi -print-libgcc-file-name 2>/dev/null)" ] ||
      printf 'libclang-rt-%sdev-wasm32 ' "$(clang_infix)"
  fi
  [ "$1" != web ] || return 0
  if [ "$1" = peer ]; then
    command -v c++ >/dev/null 2>&1 || printf 'g++ '
    [ -e /usr/include/simgrid/s4u.hpp ] || printf 'libsimgrid-dev '
    return
  fi
  if [ "$1" = tasks ]; then
    [ -x /usr/bin/time ] || printf 'time '
    return
  fi
  if [ "$1" = instructions ]; then
    command -v valgrind >/dev/null 2>&1 || printf 'valgrind '
    command -v git >/dev/null 2>&1 || printf 'git '
    return
  fi
  if [ "$1" = release ]; then
    [ "$(id -u)" != 0 ] || command -v slurmctld >/dev/null 2>&1 || printf 'slurm-wlm munge '
    [ "$(id -u)" != 0 ] || command -v buildah >/dev/null 2>&1 || printf 'buildah '
    command -v aarch64-linux-gnu-gcc >/dev/null 2>&1 || printf 'gcc-aarch64-linux-gnu '
    command -v qemu-aarch64-static >/dev/null 2>&1 || printf 'qemu-user-static '
    return
  fi
  [ "$1" = run ] && return
  command -v c++ >/dev/null 2>&1 || printf 'g++ '
  [ -e /usr/include/criterion/criterion.h ] || pkg-config --exists criterion 2>/dev/null ||
    printf 'libcriterion-dev '
  command -v xmllint >/dev/null 2>&1 || printf 'libxml2-utils '
  # Without it the tests of HTTP and WinRM are skipped.
  command -v python3 >/dev/null 2>&1 || ! can_install || printf 'python3 '
  [ "$1" = test ] && return
  command -v shellcheck >/dev/null 2>&1 || printf 'shellcheck '
  command -v clang >/dev/null 2>&1 || printf 'clang '
  [ "$1" = lint ] && return
  command -v gcc >/dev/null 2>&1 || printf 'gcc '
  command -v chromium >/dev/null 2>&1 || printf 'chromium '
  command -v ansible >/dev/null 2>&1 || printf 'ansible-core '
  [ -e /usr/lib/python3/dist-packages/winrm ] || printf 'python3-winrm '
  [ -e /usr/lib/python3/dist-packages/os_win ] || [ -z "$(available python3-os-win)" ] || printf 'python3-os-win '
  [ -e /usr/bin/go ] || printf 'golang-go '
  [ -e /usr/share/gocode/src/github.com/masterzen/winrm ] || printf 'golang-github-masterzen-winrm-dev '
  # Only root can make a bare system with it; for others that part is skipped.
  [ "$(id -u)" != 0 ] || command -v debootstrap >/dev/null 2>&1 || [ -x /usr/sbin/debootstrap ] ||
    printf 'debootstrap '
  # clang's sanitizer and fuzzer runtimes, of the clang that is there or will be
  ls /usr/lib/llvm-*/lib/clang/*/lib/linux/libclang_rt.fuzzer-*.a >/dev/null 2>&1 ||
    printf 'libclang-rt-%sdev ' "$(clang_infix)"
}

# Without these some subcommands say what they lack, and the rest works.
optional() {
  [ -e /usr/include/csv.h ] || printf 'libcsv-dev '
  [ -e /usr/include/jansson.h ] || printf 'libjansson-dev '
  [ -e /usr/include/microhttpd.h ] || printf 'libmicrohttpd-dev '
  [ -e /usr/include/gnutls/x509.h ] || printf 'libgnutls28-dev '
  [ -e /usr/include/zip.h ] || printf 'libzip-dev '
  [ -e /usr/include/expat.h ] || printf 'libexpat1-dev '
  [ -e /usr/share/javascript/vega ] || printf 'libjs-vega '
  has_faketime || printf 'libfaketime '
}

# available 'PACKAGE...': prints those that this system has, or all while apt has no lists of packages.
available() {
  [ -n "$1" ] || return 0
  # shellcheck disable=SC2086 # a list of words
  listed=$(apt-cache madison dpkg $1 2>/dev/null | awk '{ printf " %s ", $1 }')
  for package in $1; do
    case $listed in '' | *" $package "*) printf '%s ' "$package" ;; esac
  done
}

# apt_install 'PACKAGE...' 'OPTIONAL...': as root, or through sudo.  Fails if it installs nothing.
apt_install() {
  # A system that is updating itself holds apt's lock for minutes.
  apt='env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=600'
  [ "$(id -u)" = 0 ] || apt="sudo $apt"
  $apt update || true # one broken repository does not keep apt from using the others
  # shellcheck disable=SC2046,SC2086 # lists of words
  set -- $1 $(available "$2")
  [ $# -gt 0 ] && $apt install -y --no-install-recommends "$@"
}

# try_to_install 'PACKAGE...': installs those that this system has.  Fails quietly if that needs a password.
try_to_install() {
  can_install && set -- "$(available "$1")" && [ -n "$1" ] || return 1
  say "installing $1..."
  apt_install '' "$1" >/dev/null 2>&1 </dev/null
}

# Before the first build: installs the optional packages, or names them.
install_optional() {
  [ ! -e "$root/build" ] && ! is_macos && packages=$(available "$(optional)") && [ -n "$packages" ] || return 0
  try_to_install "$packages" && return 0
  say "Optional packages for CSV, JSON, charts or rehearsals are missing. On Debian or Ubuntu: sudo apt-get install ${packages% }"
}

# Each version of clang-format and clang-tidy judges the same code differently, so the checks use one.
# Debian 12 and Ubuntu 24.04 both package it.
pinned_llvm=14

# pinned_tool clang-format | clang-tidy: prints the command, or fails and prints the reason.
pinned_tool() {
  for candidate in "$1-$pinned_llvm" "$1"; do
    case $("$candidate" --version 2>/dev/null) in
    *"version $pinned_llvm."*) echo "$candidate" && return 0 ;;
    esac
  done
  echo "$1 $pinned_llvm is not installed (the package $1-$pinned_llvm); other versions give other results"
  return 1
}

# Newer systems no longer package the pinned version.  A failure only means that its checks are skipped.
install_pinned_tools() {
  packages=
  for tool in clang-format clang-tidy; do
    pinned_tool "$tool" >/dev/null || packages="$packages$tool-$pinned_llvm "
  done
  [ -z "$packages" ] || try_to_install "$packages" || true
}

# run_installer COMMAND...: shows its output only if it fails.
run_installer() {
  log=$(mktemp)
  if ! "$@" >"$log" 2>&1 </dev/null; then
    tail -n 20 "$log" >&2
    say "the packages could not be installed; the whole log is in $log"
    return 2
  fi
  rm -f "$log"
}

# brew_install FORMULA...: installs those that are missing.  A program may also come from elsewhere.
brew_install() {
  installed=$(brew --prefix)/opt formulae=
  for formula; do
    [ -e "$installed/$formula" ] || command -v "$formula" >/dev/null 2>&1 || formulae="$formulae$formula "
  done
  [ -n "$formulae" ] || return 0
  say "installing $formulae..."
  # shellcheck disable=SC2086 # a list of words
  run_installer brew install $formulae
}

# need_from_homebrew RING.  The compiler, sqlite3, xmllint and expat come with macOS, or with Homebrew itself.
need_from_homebrew() {
  brew_install cmake ninja pkg-config flock libuv sqlite pcre2 libedit || return
  [ "$1" != test ] || brew_install criterion || return
  [ -e "$root/build" ] || brew_install libcsv jansson libmicrohttpd libzip ||
    say 'These packages are optional, so wsfcsim is built without them.'
}

need() {
  if is_macos && command -v brew >/dev/null 2>&1; then
    need_from_homebrew "$1" || return
    case $1 in run | test) check_cmake; return ;; esac
  fi
  packages=$(missing "$1")
  [ -n "$packages" ] || { install_optional; check_cmake; return; }
  if is_macos || ! command -v apt-get >/dev/null 2>&1; then
    say "These are missing, by their Debian names: $packages"
    if command -v dnf >/dev/null 2>&1; then
      say "On Fedora: dnf install gcc gcc-c++ cmake ninja-build pkgconf libuv-devel sqlite-devel pcre2-devel \
libedit-devel libcsv-devel jansson-devel libmicrohttpd-devel gnutls-devel libzip-devel expat-devel libfaketime sqlite clang (Criterion is not packaged there; build it from its source)"
    elif is_macos && ! command -v brew >/dev/null 2>&1; then
      say 'On macOS: install Homebrew (https://brew.sh), add it to PATH, and run this command again.'
    fi
    return 2
  fi
  if [ "$(id -u)" != 0 ] && ! command -v sudo >/dev/null 2>&1; then
    say "These packages are missing, and only root can install them: $packages"
    return 2
  fi
  say "installing $packages$(available "$(optional)")..."
  run_installer apt_install "$packages" "$(optional)" && check_cmake
}

# The presets need CMake 3.25, which Debian has from 12 on and Ubuntu from 24.04 on.
check_cmake() {
  version=$(cmake --version | sed -n 's/^cmake version \([0-9]*\)\.\([0-9]*\).*/\1 \2/p')
  # shellcheck disable=SC2086 # two words
  set -- $version
  [ "${1:-0}" -gt 3 ] || [ "${2:-0}" -ge 25 ] && return 0
  say "CMake 3.25 or later is needed; this is ${1:-?}.${2:-?}"
  return 2
}

# npm_install FOLDER OPTION: installs the packages of clients/web/package-lock.json into FOLDER, unless they
# are there.  Returns 77 and says why if they cannot be installed.
npm_install() (
  check_node || exit 77
  lock=$root/clients/web/package-lock.json
  mkdir -p "$1" && cd "$1" && exec 9>install.lock && flock 9 || exit 1
  ! cmp -s "$lock" node_modules/installed-lock.json || exit 0
  say 'installing packages with npm...'
  cp "$root/clients/web/package.json" "$lock" . || exit 1
  if ! npm ci "$2" --engine-strict --ignore-scripts --no-audit --no-fund >install.log 2>&1 </dev/null; then
    cat install.log >&2
    ! grep -q EUSAGE install.log || exit 1 # our lock file is out of date
    say "npm cannot install the packages: $(head -n 1 install.log)"
    exit 77
  fi
  cp "$lock" node_modules/installed-lock.json
)

# build_step LOG: how far Ninja is.
build_step() {
  step=$(sed -n 's|^\[\([0-9]*\)/\([0-9]*\)\].*|step \1 of \2|p' "$1" | tail -n 1)
  echo "${step:-configuring}"
}

# show_progress WHAT LOG: runs until it gets SIGTERM, or its launcher ends.  On a terminal it keeps one
# line up to date; elsewhere it prints a line after five seconds, and then every twenty.
show_progress() {
  exec 9>&- >/dev/null # holds neither the build lock nor the caller's pipe
  seconds=0 erase='' nap=''
  trap 'kill "$nap" 2>/dev/null; printf "%b" "$erase" >&2; exit' TERM
  while kill -0 $$ 2>/dev/null; do
    if [ "$seconds" -gt 0 ] && [ -t 2 ] && [ "${TERM-dumb}" != dumb ]; then
      erase='\r\033[K'
      printf '%bbuilding %s: %s, %s s' "$erase" "$1" "$(build_step "$2")" "$seconds" >&2
    elif [ "$seconds" = 5 ]; then
      say "building $1..."
    elif [ $((seconds % 20)) = 5 ]; then
      say "building $1: $(build_step "$2")"
    fi
    sleep 1 2>/dev/null &
    nap=$!
    wait "$nap"
    seconds=$((seconds + 1))
  done
}

# unoptimised_part FOLDER WANTED: prints what a build in FOLDER leaves unoptimised: "all", "front-ends" or nothing.
# That is WANTED, unless the folder is optimised further already.
unoptimised_part() {
  present=all
  [ ! -e "$1/CMakeCache.txt" ] || present=$(sed -n 's/^WSFCSIM_UNOPTIMISED:.*=//p' "$1/CMakeCache.txt")
  if [ "$present" = all ] || [ -z "$2" ]; then printf '%s' "$2"; else printf '%s' "$present"; fi
}

# build_subject PRESET TARGET UNOPTIMISED: names a build in the progress line.
build_subject() {
  case $1:$2:$3 in
  release:wsfcsim:all) echo 'wsfcsim without optimisation' ;;
  release:wsfcsim:front-ends) echo 'the optimised simulator' ;;
  release:wsfcsim:) echo wsfcsim ;;
  *:*-libraries:* | *:libclusapi:*) echo "the libraries ($1)" ;;
  web:*) echo 'the simulator for the browser' ;;
  *:build.ninja:* | *::*) echo "the preset $1" ;;
  *) echo "$2 ($1)" ;;
  esac
}

# Lets the following builds use the cache of tools/test.  Without a cache, the launcher only runs the compiler.
# A folder that gets the launcher later compiles everything again, so each script that shares the tests' build calls this.
use_cached_compiler() {
  export CMAKE_C_COMPILER_LAUNCHER="$root/tools/build/cached_compiler" CMAKE_CXX_COMPILER_LAUNCHER="$root/tools/build/cached_compiler"
}

# build PRESET [TARGET [UNOPTIMISED]]: configures and builds, quietly unless it fails or takes long.  One at a
# time: launchers may be started side by side.  Only tools/wsfcsim gives UNOPTIMISED, for the preset "release".
build() {
  preset=$1 folder=$root/build/${1%-tests} # release-tests turns the tests on in build/release, and they stay on
  mkdir -p "$folder"
  log=$folder/build.log
  (
    flock 9
    part=$(unoptimised_part "$folder" "${3-}")
    show_progress "$(build_subject "$preset" "${2-}" "$part")" "$log" &
    notice=$!
    ok=0
    cd "$root" || exit 2
    {
      # A folder that was moved, or whose configuration was cut short, is configured anew.
      if ! grep -q "^CMAKE_HOME_DIRECTORY:INTERNAL=$root\$" "$folder/CMakeCache.txt" 2>/dev/null ||
        [ ! -e "$folder/build.ninja" ]; then
        cmake --fresh --preset "$preset" ${part:+"-DWSFCSIM_UNOPTIMISED=$part"}
      elif ! cmp -s CMakePresets.json "$folder/applied-presets.json" ||
        [ "$part" != "$(unoptimised_part "$folder" all)" ] ||
        { [ "$preset" = release-tests ] && ! grep -q '^WSFCSIM_TESTS:.*=ON$' "$folder/CMakeCache.txt"; } ||
        sed -n 's/^CMAKE_COMPILE_WARNING_AS_ERROR:.*=//p' "$folder/CMakeCache.txt" | grep -qvxF "${WSFCSIM_WERROR-}"; then
        # Ninja knows neither the presets nor the variable that they read.
        cmake --preset "$preset" ${part:+"-DWSFCSIM_UNOPTIMISED=$part"}
      fi && cat CMakePresets.json >"$folder/applied-presets.json" &&
        NINJA_STATUS='[%f/%t] ' cmake --build --preset "$preset" ${2:+--target "$2"}
    } >"$log" 2>&1 </dev/null || ok=$?
    kill "$notice" 2>/dev/null || :
    wait "$notice" 2>/dev/null || :
    [ "$ok" = 0 ] || { tail -n 60 "$log" | cut -c 1-500 >&2 && say "the build failed; the whole log is in $log"; }
    exit "$ok"
  ) 9>"$folder/build.lock"
}
