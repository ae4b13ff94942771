#!/bin/sh
# A client reaches no program of Windows in an imitation of WSL, and a rehearsal does not start without its guards.
# The programs only record that they ran.  Usage: guards.sh BUILD ROOT POWERSHELL
set -u
build=$1 root=$2 tools=$3
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
unset WSFCSIM_ALLOW_WINDOWS_PROGRAMS
export WSFCSIM_UNCONFINED=1 # the sandbox of a rehearsal would throw the programs' record away
export WSFCSIM_LIBRARY="$build/libclusapi.so.0" XDG_CACHE_HOME="$tools/cache" WSFCSIM_STATE="$work/state" NO_COLOR=1
export PATH="$build:${pwsh%/*}:/usr/bin:/bin" # in a real WSL too, only the imitation can be found

c=$work/mnt/c ways=$root/tests/rehearsal/Start-Programs.ps1
system=$c/WINDOWS/System32 project=$c/Users/Ann/project editor=$c/Users/Ann/AppData/Local/Programs/Editor
# program PATH [FIRST_LINE]
program() {
  mkdir -p "${1%/*}"
  printf '%s\n' "${2:-#!/bin/sh}" "echo '${1##*/}' >>'$work/reached'" >"$1"
  chmod +x "$1"
}
names=$(grep -oiE '(gap|quiet)-[a-z-]+\.exe?' "$ways" | sed 's/\.ex$/.exe/' | LC_ALL=C sort -u)
for name in $names sc.exe clip.exe; do program "$system/$name"; done
ln -s "$system/gap-link.exe" .
program "$c/Program Files/PowerShell/7/pwsh.exe"
program "$editor/code"
program "$project/stub.exe"
program "$project/PsExec.exe" MZ=signature
program "$project/viewer.exe" MZ=signature
program "$work/desktop/xdg-open"

in_wsl() {
  : >"$work/reached"
  WSL_DISTRO_NAME=Debian PATH="$work/desktop:$PATH:$project:$system/:$c/Program Files/PowerShell/7:$editor" "$@" </dev/null
}
reached() { expect 0 "^$*\$" sh -c 'LC_ALL=C sort reached | xargs'; }

# --- every way to start a program ---
# The rehearsal is not judged, because the programs are gaps.
for trial in '2 rehearse --strict --only healthy -- pwsh' '1 powershell --strict --'; do
  # shellcheck disable=SC2086 # a list of words
  expect "${trial%% *}" '' in_wsl wsfcsim ${trial#* } -NoProfile -File "$ways" "$system"
  cp out gaps
  reached
  for name in $(echo "$names" | grep -i '^gap'); do
    expect 0 '' grep -E "^gap: .*${name%?}" gaps
  done
done
# Each of these ways does start its program if that is allowed, except that a remote block never starts one.
expect 0 '' in_wsl env WSFCSIM_ALLOW_WINDOWS_PROGRAMS=1 wsfcsim rehearse --only healthy --allow-gap gap-remote.exe -- pwsh -NoProfile -File "$ways" "$system"
reached "$(echo "$names" | grep -v remote | xargs)"

# --- which programs are refused ---
all='sc.exe; pwsh.exe; PsExec.exe; clip.exe; code; viewer.exe; stub.exe'
expect 2 'restarted no node' in_wsl wsfcsim rehearse -- sh -c "$all; xdg-open . || true"
reached stub.exe
expect 0 '' in_wsl wsfcsim powershell -- -NoProfile -Command "sh -c '$all'"
reached clip.exe code stub.exe viewer.exe
expect 0 '' in_wsl wsfcsim powershell --allow-gap '*/PsExec.exe' -- -NoProfile -Command "& '$project/PsExec.exe'; 1 | clip.exe; Start-Process code -Wait;
  & (Get-Command stub.exe); xdg-open '$project/PsExec.exe'; xdg-open ."
reached clip.exe code stub.exe xdg-open
some="sc.exe; clip.exe; stub.exe"
expect 0 '' in_wsl wsfcsim serve --allow-gap sc.exe -- pwsh -NoProfile -Command "$some"
reached clip.exe stub.exe
if ! wsfcsim serve -- wsfcsim remote NODE1 -- exit 2>&1 | grep 'root may not'; then
  expect 0 'command .*sc.exe' in_wsl wsfcsim serve --allow-gap '*sc.exe' -- wsfcsim remote NODE1 -- "powershell -Command $system/sc.exe; $some"
  reached clip.exe stub.exe
fi
expect 2 'restarted no node' in_wsl wsfcsim rehearse -- wsfcsim powershell -- -NoProfile -Command "$system/clip.exe; $some"
reached stub.exe

# The guard holds in the sandbox too.  A session keeps the lines that are appended to the record.
switches=1
if ! sandbox_problem wsfcsim; then
  switches='0 1'
  expect 0 '' in_wsl env -u WSFCSIM_UNCONFINED wsfcsim powershell --allow-gap '*sc.exe' -- -NoProfile -Command "$system/sc.exe; $some"
  reached clip.exe stub.exe
fi

# A stub wins over the program of its name, until a real program takes its place.
program "$project/sc.exe"
expect 2 'restarted no node' in_wsl wsfcsim rehearse -- sc.exe
reached sc.exe
program "$project/sc.exe" MZ=signature
expect 2 'exit code 127' in_wsl wsfcsim rehearse -- sh -c sc.exe
reached

expect 2 'pwsh.exe is a program of Windows' in_wsl wsfcsim rehearse -- pwsh.exe -File any.ps1
expect 2 'sc.exe is a program of Windows' in_wsl wsfcsim rehearse -- "$system/sc.exe"
expect 2 'change to another folder' in_wsl env -C "$system" wsfcsim rehearse -- true

# --- an installation whose guards are damaged ---
mkdir -p copy/bin copy/share/wsfcsim && cp "$build/wsfcsim" copy/bin
modules=$work/copy/share/wsfcsim/powershell
# damaged COMMAND...: runs the command in a new copy of the modules, and then rehearses with them.
damaged() {
  rm -rf "$modules" && cp -R "$root/clients/powershell" "$modules" && (cd "$modules" && "$@") || return 9
  WSFCSIM_ASSEMBLY=$assembly in_wsl copy/bin/wsfcsim rehearse -- pwsh -NoProfile -Command stub.exe
}
assembly=$(pwsh -NoProfile -File "$root/clients/powershell/cached_assembly.ps1")
expect 2 'restarted no node' damaged true
reached stub.exe
for script in $(cd "$root/clients/powershell" && find programs -type f ! -name chcp.com ! -path '*/sandbox/*'); do
  expect 2 "$script is not executable" damaged chmod a-x "$script"
  reached
done
expect 2 'line ends of Windows' damaged sed -i 's/$/\r/' programs/rehearsal/pwsh
for file in programs/shutdown session.pssc load.ps1 Wsfcsim/Wsfcsim.psm1 Wsfcsim/Wsfcsim.Format.ps1xml; do
  expect 2 '' damaged rm "$file"
  reached
done

# --- without PowerShell, the script is not blamed ---
mkdir few && ln -s "$(command -v dirname)" "$(command -v sh)" few
[ "$switches" = 1 ] || ln -s "$(command -v bwrap)" few
for command in 'rehearse -- pwsh -File any.ps1' 'rehearse -- any.ps1' 'rehearse -- sh -c powershell.exe' \
  'rehearse --only healthy -- pwsh' powershell; do
  for switch in $switches; do
    # shellcheck disable=SC2086 # a list of words
    expect 2 '' env WSFCSIM_UNCONFINED="$switch" PATH="$work/few" "$build/wsfcsim" $command
    cp out said
    expect 0 '^1$' grep -c 'no pwsh in PATH.*https://learn.microsoft.com/' said
    expect 1 '' grep 'fails on the healthy' said
  done
done

echo "$bad failed"
[ "$bad" = 0 ]
