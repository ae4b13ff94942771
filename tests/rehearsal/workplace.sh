# shellcheck shell=sh
# Gives a test wsfcsim and pwsh in PATH, an empty current folder, and the sandbox if possible; sourced.
# Its arguments: BUILD ROOT POWERSHELL
pwsh=$(sh "$2/tools/build/pwsh" "$3") || { echo "$pwsh"; exit 77; }
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT
export WSFCSIM_LIBRARY="$1/libclusapi.so.0" XDG_CACHE_HOME="$3/cache" TMPDIR="$work" NO_COLOR=1 PATH="$1:${pwsh%/*}:$PATH"
# shellcheck source=tests/support/sandbox.sh
. "$2/tests/support/sandbox.sh"
confine_if_possible
