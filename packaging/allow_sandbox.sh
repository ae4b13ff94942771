#!/bin/sh
# Lets a wsfcsim program make its sandbox on Ubuntu, whose AppArmor restricts user namespaces.  On other systems it
# does nothing.  Whoever can run or replace the program can then make user namespaces, and so can users of bwrap.
# Usage: sudo sh allow_sandbox.sh [--remove] PROGRAM
set -eu
export LC_ALL=C
root=${DPKG_ROOT-} # dpkg sets it when it installs into a folder, and so does the test
profiles=$root/etc/apparmor.d
mark='# Written by allow_sandbox.sh of wsfcsim, which may replace or remove this file.'

refuse() { printf 'allow_sandbox.sh: %s\n' "$1" >&2 && exit 2; }

is_ours() { [ -f "$1" ] && [ ! -L "$1" ] && [ "$(head -n 1 "$1")" = "$mark" ]; }

# add_profile FILE NAME PROGRAM.  The profile denies nothing.  Ubuntu's profiles for browsers have the same form.
add_profile() {
  if [ -e "$1" ] || [ -L "$1" ]; then
    is_ours "$1" || refuse "$1 was not written by this script, so it is not replaced"
  fi
  cat >"$1" <<END
$mark
abi <abi/4.0>,
include <tunables/global>

profile $2 "$3" flags=(unconfined) {
  userns,
}
END
  if ! apparmor_parser --replace --skip-cache "$1"; then
    rm "$1" # it could make AppArmor's service fail at each boot
    refuse "AppArmor has not loaded the profile for $3"
  fi
  printf '%s lets %s make user namespaces.\n' "$1" "$3"
}

remove_profile() {
  is_ours "$1" || return 0
  apparmor_parser --remove --skip-cache "$1" || true # it may not be loaded
  rm "$1"
}

# Prints the first file of another author that has a profile named bwrap, or one for that program.
other_bwrap_profile() {
  for file in "$profiles"/*; do
    case $file in *.dpkg-* | *~) continue ;; esac # AppArmor ignores these backups
    if [ -f "$file" ] && ! is_ours "$file" &&
      grep -qE '^profile +"?bwrap"? |^[^#]*/bwrap"?[[:space:]]*(flags.*)?\{' "$file"; then
      printf '%s\n' "$file"
      return
    fi
  done
}

is_any_program_allowed() {
  for file in "$profiles"/wsfcsim-program-*; do
    ! is_ours "$file" || return 0
  done
  return 1
}

# All programs share one profile for bwrap.  It gives way to the system's, which an upgrade of Ubuntu may have added.
update_bwrap_profile() {
  ours=$profiles/wsfcsim-bwrap other=$(other_bwrap_profile)
  if [ -z "$other" ] && is_any_program_allowed; then
    [ "$action" = remove ] || add_profile "$ours" bwrap /usr/bin/bwrap
  elif is_ours "$ours"; then
    remove_profile "$ours"
    [ -z "$other" ] || apparmor_parser --replace --skip-cache "$other" # it may have the name that was just unloaded
  fi
}

action=add
[ "${1-}" != --remove ] || { action=remove && shift; }
case $#:${1-} in 1:[!-]*) ;; *) refuse 'usage: sudo sh allow_sandbox.sh [--remove] PROGRAM' ;; esac

# Ubuntu 22.04 can have such a kernel, but its AppArmor does not know the rule "userns".
if [ $action = add ]; then
  [ -e "$root/proc/sys/kernel/apparmor_restrict_unprivileged_userns" ] && [ -e "$profiles/abi/4.0" ] || exit 0
fi
[ -d "$profiles" ] || exit 0
[ -w "$profiles" ] || refuse "$profiles cannot be written; run this script with sudo"

program=$(readlink -m "$1") # AppArmor sees the path without links
name=wsfcsim-program-$(printf %s "$program" | sha256sum | cut -c 1-16)
if [ $action = remove ]; then
  remove_profile "$profiles/$name"
else
  { [ -f "$program" ] && [ -x "$program" ]; } || refuse "$1: expected the path of the program wsfcsim"
  case $program in
  *[]['"\?*{}^']* | *[[:cntrl:]]*)
    refuse "$program: AppArmor gives \" \\ ? * [ ] { } ^ and control characters a special meaning; use a path without them"
    ;;
  esac
  add_profile "$profiles/$name" "$name" "$program"
fi
update_bwrap_profile
