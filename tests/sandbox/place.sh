# shellcheck shell=sh disable=SC2016 # the inner shells expand their variables
# A new home, temporary folder and current folder for a test of the sandbox; sourced with BUILD and ROOT as arguments.
# The scripts of these tests name only paths below $work, so a broken sandbox harms nothing else.
build=$1 root=$2
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
skip() { echo "$1"; exit $((bad == 0 ? 77 : 1)); }
! problem=$(sandbox_problem "$build/wsfcsim") || skip "$problem"
work=$(mktemp -d) && work=$(realpath "$work") || exit 2
background=
# shellcheck disable=SC2086 # a list of processes
trap 'kill $background 2>/dev/null; chmod -R u+rwx "$work"; rm -rf "$work"' EXIT
mkdir "$work/home" "$work/tmp" "$work/bin" "$work/current" && cd "$work/current" || exit 2
unset XDG_CACHE_HOME XDG_CONFIG_HOME XDG_DATA_HOME XDG_STATE_HOME WSFCSIM_STATE WSFCSIM_UNCONFINED
export HOME="$work/home" TMPDIR="$work/tmp" PATH="$build:$work/bin:$PATH" LC_ALL=C

# This pwsh is a shell, which starts much sooner.  It runs its last argument, and fails wsfcsim's own examination.
cat >"$work/bin/pwsh" <<'END'
#!/bin/sh
for script; do case $script in */installation.ps1) exit 1 ;; esac; done
exec sh -c "$script"
END
chmod +x "$work/bin/pwsh"

# session SCRIPT [OPTION...]
session() { script=$1 && shift && wsfcsim powershell "$@" -- "$script"; }

# said CODE PATTERN: searches the output of the last command again.
said() { cp out "$work/said" && expect "$1" '' grep -E -e "$2" "$work/said" && cp "$work/said" out; }

# holds FILE TEXT: the file has this text, with a blank in place of each line end.
holds() { cp out "$work/said" && expect 0 "^$2 \$" tr '\n\000' ' @' <"$1"; cp "$work/said" out; }

# repeat_as_plain_user: root's sandbox needs no user namespace, so root also runs the test as somebody else.
repeat_as_plain_user() {
  set -- setpriv --reuid 65534 --regid 65534 --clear-groups env -u TMPDIR sh
  [ "$(id -u)" = 0 ] && (cd / && "$@" -c '[ -x "$0" ] && [ -r "$1" ]' "$build/wsfcsim" "$0") 2>/dev/null || return 0
  (cd / && PATH=${PATH#"$build:$work/bin:"} "$@" "$0" "$build" "$root")
  case $? in 0 | 77) ;; *) bad=$((bad + 1)) && echo 'FAILED as a plain user' ;; esac
}
