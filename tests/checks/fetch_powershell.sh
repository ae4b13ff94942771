#!/bin/sh
# tools/wsfcsim fetches PowerShell from a mirror on the loopback, or gives one message.  Scripts stand in for the
# program, PowerShell and apt.  Usage: fetch_powershell.sh ROOT WORK
# shellcheck disable=SC2016,SC2317 # the scripts are written as they stand, and expect calls the functions
set -u
root=$1 work=$2
if [ $# = 2 ]; then
  command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }
  rm -rf "$work" && mkdir -p "$work/mirror" || exit 2
  exec python3 "$root/tests/support/mirror.py" "$work/mirror" sh "$0" "$@" served
fi
cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

mkdir -p tools build/release bin files
cp -R "$root/tools/wsfcsim" "$root/tools/build" tools
echo 'need() { :; }; build() { :; }; apt_install() { [ -e apt-works ] && echo "$1" >icu; }' >>tools/build/prerequisites.sh
for name in cat chmod cmake cut dirname flock grep gzip ln ls mkdir mv rm sed sh sha256sum sleep tar tr; do
  ln -s "$(command -v $name)" bin
done
script() { printf '#!/bin/sh\n%s\n' "$2" >"$1" && chmod +x "$1"; }
script bin/uname 'echo Linux x86_64'
script bin/apt-get 'exit 1'
script bin/ldconfig '[ ! -e icu ] || echo libicuuc.so.76'
script build/release/wsfcsim 'echo "ran with $(command -v pwsh || echo nothing)"'
script files/pwsh '[ -e icu ] && echo "${PESTER-}"'
chmod a-x files/pwsh # some of Microsoft's archives have it so
archive=powershell-$(sed -n 's/.* version=\([0-9.]*\).*/\1/p' tools/build/fetch_powershell)-linux-x64.tar.gz
tar -C files -czf "mirror/$archive" pwsh
head -c 60 "mirror/$archive" >mirror/half.tar.gz
sum_of() { sha256sum <"mirror/$1" | cut -c 1-64; }
sum=$(sum_of "$archive")

# launch URL SUM ARGUMENT...
launch() (
  export WSFCSIM_POWERSHELL_URL="$1" WSFCSIM_POWERSHELL_SHA256="$2"
  shift 2
  env PATH="$work/bin" tools/wsfcsim "$@"
)
# fails MESSAGE URL SUM
fails() {
  expect 2 "^wsfcsim: there is no pwsh in PATH, and .*$1" launch "$2" "$3" rehearse -- pwsh -File any.ps1
  cp out said
  expect 0 '^1$' grep -cE 'https://learn.microsoft.com/|sudo apt-get install' said
  expect 1 '' grep -E 'ran with|secret' said
  expect 1 '' sh -c 'find build/powershell -mindepth 1 \( -type d -o -size +0 \) | grep .'
}
fails 'WSFCSIM_POWERSHELL_URL is empty' '' "$sum"
fails "is $sum, not ddbc4a2d" "$MIRROR" ''
fails "not $sum" "$MIRROR/half.tar.gz" "$sum"
fails 'cannot be unpacked' "$MIRROR/half.tar.gz" "$(sum_of half.tar.gz)"
fails 'cannot be fetched' "$MIRROR/cut" "$sum"
fails 'cannot be fetched' "http://ann:secret@${MIRROR#http://}/absent.tar.gz?token=secret" "$sum"
fails '(does not answer|cannot be fetched)' "$MIRROR/silent" "$sum"
fails 'needs the library ICU' "$MIRROR" "$sum"

: >apt-works
expect 0 '^ran with nothing' launch '' '' rehearse -- ./my-program
expect 0 '^ran with nothing' launch "$MIRROR" "$sum" rehearse --print-scenario
expect 0 '^ran with nothing' launch "$MIRROR" "$sum" powershell --help
for_tests() { env PATH="$work/bin" WSFCSIM_POWERSHELL_URL="$MIRROR" WSFCSIM_POWERSHELL_SHA256="$sum" sh "tools/build/$1" "$work/build/powershell"; }
expect 77 "'tools/wsfcsim powershell' installs it" for_tests pwsh

expect 0 "^fetching PowerShell .* MB.* from $MIRROR/$archive" launch "$MIRROR/" "$(echo "$sum" | tr a-f A-F)" powershell
expect 0 libicu cat icu
expect 0 '^ran with .*/build/powershell/archive/pwsh$' launch '' '' powershell
expect 0 '/archive/pwsh$' for_tests pwsh

expect 77 "archive/pwsh' -Command 'Install-Module Pester" for_tests pester
mkdir 'my modules' && : >'my modules/Pester.psd1'
export PESTER="5.6.0 $work/my modules"
expect 0 '/build/powershell/modules$' for_tests pester
expect 0 '' test -e build/powershell/modules/Pester/5.6.0/Pester.psd1
[ "$bad" = 0 ]
