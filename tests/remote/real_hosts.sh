# What the tests with a real PowerShell on simulated hosts have in common; sourced with their arguments, which are
# BUILD ROOT POWERSHELL WORK.  It runs the test again as the command of a server, which allows the gaps in $allowed_gaps.
# shellcheck shell=sh
build=$1 root=$2 tools=$3 work=$4
skip() {
  echo "$1"
  exit 77
}
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
if [ -z "${WSFCSIM_SERVER-}" ]; then
  [ "$(uname)" = Linux ] || skip 'wsfcsim remote needs Linux'
  mkdir -p "$tools"
  pwsh=$(sh "$root/tools/build/pwsh" "$tools") || skip "$pwsh"
  rm -rf "$work"
  mkdir -p "$work"
  export PATH="$build:${pwsh%/*}:$PATH" XDG_CACHE_HOME="$tools/cache" WSFCSIM_LIBRARY="$build/libclusapi.so.0"
  confine_if_possible
  exec wsfcsim serve --listen 127.0.0.1:0 --allow-gap "${allowed_gaps:-none}" -- sh "$0" "$@" </dev/null
fi
unset WSFCSIM_ALLOW_GAP # only the server allows them
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
is_confined() { [ -z "${WSFCSIM_UNCONFINED-}" ]; }
wsfcsim remote NODE1 -- exit 2>&1 | grep 'root may not' && exit 77
tell() { printf '%s\n' "$@" | wsfcsim shell; }
