#!/bin/sh
# What tools/build/prerequisites.sh does and prints during a first build.  Shell functions stand in for sudo,
# apt-get and CMake, so nothing is installed or built.  Usage: launcher.sh ROOT WORK
set -u
root=$1 work=$2
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

cp "$root/tools/build/prerequisites.sh" launcher
cat >>launcher <<'END'
root=$PWD
id() { echo 1000; }
optional() { printf 'libcsv-dev '; }
apt-get() { return 1; }
apt-cache() { for one in ${LISTED-}; do echo " $one | 1.0 | main"; done; }
sudo() { [ "$SUDO" = works ] && echo "$*" >>sudo_calls; }
# The build lasts until its progress has been shown.
cmake() {
  echo "$*" >>cmake_calls
  echo '[7/9] Building'
  timeout 60 sh -c 'until grep -q "step 7" terminal; do sleep 0.1; done'
}
"$@"
END

expect 0 'sudo apt-get install libcsv-dev$' env SUDO=asks bash launcher install_optional
expect 0 '^installing libcsv-dev' env SUDO=works bash launcher install_optional
expect 0 'apt-get .* install .* libcsv-dev$' cat sudo_calls
expect 0 '' env SUDO=works bash launcher eval 'pinned_tool() { false; }; install_pinned_tools'
expect 0 'apt-get .* install .* clang-format-14 clang-tidy-14$' cat sudo_calls
expect 0 '' env SUDO=asks bash launcher eval 'pinned_tool() { false; }; install_pinned_tools'

# A package that the system does not have is not asked for, and does not keep the others from being installed.
rm sudo_calls
expect 0 '' env SUDO=works LISTED=dpkg bash launcher eval 'pinned_tool() { false; }; install_pinned_tools; install_optional'
expect 1 '' grep apt-get sudo_calls
expect 0 '^installing ccache \.' env SUDO=works LISTED='dpkg ccache' bash launcher try_to_install 'gone ccache '
expect 0 'recommends ccache$' cat sudo_calls
expect 0 '^installing gcc \.' env SUDO=works LISTED='dpkg gcc' bash launcher eval 'missing() { echo "gcc "; }; check_cmake() { :; }; need run'
expect 0 'recommends gcc$' cat sudo_calls
expect 0 '^dpkg-dev file $' bash launcher eval 'PATH=; missing package'

# macOS gets what is missing from Homebrew, and never hears of apt-get.  Only an optional formula may fail.
mkdir -p mac/opt/libuv mac/bin
for program in mkdir mktemp rm tail; do ln -s "$(command -v $program)" mac/bin; done
cat >mac/functions <<'END'
PATH=$PWD/mac/bin
uname() { echo Darwin; }
check_cmake() { :; }
brew() {
  [ "$1" != --prefix ] || { echo "$PWD/mac" && return; }
  for formula in "${@:2}"; do [ "$formula" != "${BROKEN-}" ] && mkdir "mac/opt/$formula" || return 1; done
}
END
on_macos() { TMPDIR=$work SUDO=asks bash launcher eval ". mac/functions; $1"; }
expect 2 'install Homebrew' on_macos 'unset -f brew; need run'
expect 2 'could not be installed' on_macos 'BROKEN=ninja need run'
expect 0 '^installing ninja pkg-config flock sqlite pcre2 libedit \.' on_macos 'BROKEN=libzip need run'
expect 0 '^installing criterion \.\.\. installing libzip \.\.\.$' echo "$(on_macos 'need test' 2>&1 | xargs)"
expect 0 '^$' echo "$(on_macos 'need test; install_optional' 2>&1)"

# There, the stand-in for powershell.exe starts pwsh itself.
printf '#!/bin/sh\necho Darwin\n' >mac/bin/uname && printf '#!/bin/sh\necho pwsh "$@"\n' >mac/bin/pwsh
chmod +x mac/bin/uname mac/bin/pwsh
stand_in() { env WSFCSIM_PROGRAM=echo "$@" "$root/clients/powershell/programs/shell/powershell" -Command 1; }
expect 0 '^--as powershell -Command 1$' stand_in
expect 0 '^pwsh -ConfigurationFile .* -Command 1$' stand_in PATH="$work/mac/bin:$PATH"

# Only the rehearsal of a program asks for libfaketime.
mkdir -p rehearses/tools/build rehearses/build/release
cp "$root/tools/wsfcsim" rehearses/tools && ln -s /bin/echo rehearses/build/release/wsfcsim
echo 'echo /bin/pwsh' >rehearses/tools/build/pwsh
# shellcheck disable=SC2016 # for the launcher
printf '%s\n' 'need() { :; }' 'build() { :; }' 'has_faketime() { false; }' 'try_to_install() { echo "installs $1"; }' \
  >rehearses/tools/build/prerequisites.sh
expect 0 '^installs libfaketime$' rehearses/tools/wsfcsim rehearse -- ./migrate
expect 1 '' sh -c 'rehearses/tools/wsfcsim rehearse -- pwsh -File patch.ps1 | grep installs'

echo old >CMakePresets.json
expect 0 'building wsfcsim without optimisation: step 7 of 9, [0-9]+ s' \
  env TERM=xterm script -qefc 'bash launcher build release wsfcsim all' terminal </dev/null
expect 1 '' sh -c 'bash launcher build release 2>&1 | grep step'

# Changed presets reach an existing folder, even if Ninja has configured it again since the change.
echo "CMAKE_HOME_DIRECTORY:INTERNAL=$PWD" >build/release/CMakeCache.txt
: >build/release/build.ninja
configurations() { rm -f cmake_calls && bash launcher build release && grep -c '^--preset' cmake_calls; }
expect 1 '^0$' configurations
echo new >CMakePresets.json
touch -t 200001010000 CMakePresets.json
expect 0 '^1$' configurations
expect 1 '^0$' configurations
echo 'CMAKE_COMPILE_WARNING_AS_ERROR:UNINITIALIZED=1' >>build/release/CMakeCache.txt
export WSFCSIM_WERROR=1
expect 1 '^0$' configurations
unset WSFCSIM_WERROR
expect 0 '^1$' configurations

# A warning stops the build of the tests only in .ci/run.
mkdir -p warns/.ci warns/tools
cp "$root/CMakePresets.json" warns && cp "$root/.ci/run" warns/.ci
printf '%s\n' 'cmake_minimum_required(VERSION 3.25)' 'project(warns C)' 'add_library(warns warns.c)' >warns/CMakeLists.txt
echo '#warning deprecated' >warns/warns.c
printf '%s\n' '#!/bin/sh' "root='$work/warns' && . '$root/tools/build/prerequisites.sh' && build release-tests" >warns/tools/test
chmod +x warns/tools/test
expect 0 '' warns/tools/test
expect 1 'error: .*deprecated' bash warns/.ci/run
expect 0 '' warns/tools/test

# The launcher optimises before a heavy job, and never takes that back.  The real CMake compiles two sources.
mkdir -p levels/tools/build
cp "$root/CMakePresets.json" levels && cp "$root/tools/wsfcsim" levels/tools
echo 'need() { :; }' | cat "$root/tools/build/prerequisites.sh" - >levels/tools/build/prerequisites.sh
cat >levels/CMakeLists.txt <<END
cmake_minimum_required(VERSION 3.25)
project(levels C)
foreach(library model engine store requests clusapi tables calibrate explore whatif)
  add_library(wsfcsim-\${library} STATIC model.c)
endforeach()
add_executable(wsfcsim main.c)
target_link_libraries(wsfcsim wsfcsim-model)
include("$root/tools/build/optimisation.cmake")
END
level='#ifdef __OPTIMIZE__
#define LEVEL "optimised"
#else
#define LEVEL "plain"
#endif'
printf '%s\n' "$level" 'const char *model(void) { return LEVEL; }' >levels/model.c
printf '%s\n' "$level" '#include <stdio.h>' 'const char *model(void);' \
  'int main(void) { return printf("%s model, %s program\n", model(), LEVEL) < 0; }' >levels/main.c
seq 100000 >large.scn
expect 0 '^plain model, plain program$' levels/tools/wsfcsim run small.scn
expect 0 '^plain model, plain program$' levels/tools/wsfcsim whatif --help
echo >>levels/CMakePresets.json
expect 0 '^plain model, plain program$' levels/tools/wsfcsim run small.scn
expect 0 '^optimised model, plain program$' levels/tools/wsfcsim whatif study.scn
expect 0 '^optimised model, plain program$' levels/tools/wsfcsim run small.scn
expect 0 '' sh -c 'cd levels && cmake --preset release'
expect 0 '^optimised model, optimised program$' levels/tools/wsfcsim whatif study.scn
mv levels moved
expect 0 '^optimised model, optimised program$' moved/tools/wsfcsim run small.scn
rm -r moved/build
expect 0 '^optimised model, plain program$' moved/tools/wsfcsim serve large.scn
# shellcheck disable=SC2016 # for the inner shell
expect 0 '' sh -c 'root=$PWD/moved && . moved/tools/build/prerequisites.sh && build release wsfcsim'
expect 0 '^optimised model, optimised program$' moved/build/release/wsfcsim

# tools/environment and the tests share one build, in either order.
cp "$root/tools/environment" moved/tools && cp "$root/tools/build/cached_compiler" moved/tools/build
echo 'add_custom_target(developer-libraries)' >>moved/CMakeLists.txt
build_tests() { bash -c 'root=$PWD/moved && . moved/tools/build/prerequisites.sh && use_cached_compiler && build release-tests wsfcsim'; }
unset CMAKE_C_COMPILER_LAUNCHER
for order in 'moved/tools/environment build_tests' 'build_tests moved/tools/environment'; do
  rm -r moved/build
  expect 0 '' "${order% *}"
  : >first-build
  expect 0 '' "${order#* }"
  expect 0 '^optimised model, optimised program$' moved/tools/wsfcsim run small.scn
  expect 0 '^$' echo "$(find moved/build -name '*.c.o' -newer first-build)"
  expect 0 '^WSFCSIM_TESTS:.*=ON$' cat moved/build/release/CMakeCache.txt
done

# tools/wsfcsim builds the page only for the commands that use it.
mkdir -p tools/build build/release build/profiled
cp "$root/tools/wsfcsim" tools
echo 'need() { :; }; build() { :; }' | cat "$root/tools/build/prerequisites.sh" - >tools/build/prerequisites.sh
printf '#!/bin/sh\necho ran\n' >build/release/wsfcsim
printf '#!/bin/sh\necho profiled\n' >build/profiled/wsfcsim
# shellcheck disable=SC2016 # written as it stands
printf '#!/bin/sh\necho "web$*"; exit "$WEB"\n' >tools/build_web
chmod +x build/*/wsfcsim tools/build_web
launch() { WEB=$1 && shift && WEB=$WEB tools/wsfcsim "$@" 2>&1 | xargs; }
expect 0 '^ran$' launch 0 lab list
expect 0 '^ran$' launch 0 lab page --help
expect 0 '^web--labs ran$' launch 0 lab page --out labs.html
expect 0 '^web--labs$' launch 77 lab page --out labs.html
expect 0 '^web--planner ran$' launch 0 whatif --page planner.html
expect 0 '^ran$' launch 77 whatif vms.csv --all
expect 0 '^ran$' launch 0 serve -- curl --http
expect 0 '^web--no-engine The page was not built.* ran$' launch 77 serve --http 127.0.0.1:0

# Only a measurement waits for the profiled build.
expect 0 '^profiled$' launch 0 bench
expect 0 '^profiled$' launch 0 bench --only migrations
expect 0 '^ran$' launch 0 bench --help
expect 0 '^ran$' launch 0 help bench

# Another version of clang-format or clang-tidy is never used.  Its checks are skipped, with the reason.
mkdir -p newer tree/tools
for tool in clang-format clang-tidy; do
  # shellcheck disable=SC2016 # written as it stands
  printf '#!/bin/sh\necho "LLVM version 18.1.3"; [ "$1" = --version ]\n' >newer/$tool
  ln -s /bin/false newer/$tool-14
  chmod +x newer/$tool
done
with_newer() { PATH=$work/newer:$PATH WSFCSIM_ROOT=$work/tree WSFCSIM_BUILD=$work "$@"; }
# shellcheck disable=SC2016
printf '#!/bin/sh\necho $1\n' >tree/unquoted
expect 77 '^clang-format 14 is not installed' with_newer sh "$root/tools/checks/check_format.sh" "$root"
expect 77 '^clang-tidy 14 is not installed' with_newer "$root/tools/lint" any.c
expect 1 SC2086 with_newer "$root/tools/lint" any.c unquoted
# shellcheck disable=SC2154 # set by expect.sh
[ "$bad" = 0 ]
