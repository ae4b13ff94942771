#!/bin/sh
# Follows the README of the last commit on a bare Debian, as a user with sudo.  PowerShell comes from a mirror on the
# loopback, which has this computer's PowerShell packed again.  Node.js is a copy of this computer's.
# Usage: bare_readme.sh ROOT CODENAME
# The codename "testing" stands in for the newest Ubuntu and Fedora, so it also gets Ubuntu's coreutils in Rust.
# Exits with 77 and the reason where no such system can be made.
set -eu
root=$1 codename=$2

if [ $# = 2 ]; then
  # shellcheck source=tests/package/bare_system.sh
  . "$root/tests/package/bare_system.sh"
  unshare --mount true || { echo 'no mount namespace can be made'; exit 77; }
  pwsh=$(sh "$root/tools/build/pwsh" "$root/build/powershell") || { echo "$pwsh"; exit 77; }
  # shellcheck disable=SC2016 # a variable of PowerShell
  home=$("$pwsh" -NoProfile -NonInteractive -Command '$PSHOME')
  [ -e "$home/libcoreclr.so" ] || { echo 'this PowerShell needs .NET, which the bare system does not have'; exit 77; }
  # shellcheck source=tools/build/prerequisites.sh
  . "$root/tools/build/prerequisites.sh"
  check_node || exit 77
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  make_bare_system "$codename" "$work/system"
  cp -L "$(command -v node)" "$work/system/usr/local/bin/"
  cp -R "$(dirname "$(realpath "$(command -v npm)")")/.." "$work/system/usr/local/lib/npm"
  ln -s ../lib/npm/bin/npm-cli.js "$work/system/usr/local/bin/npm"
  mkdir "$work/mirror"
  tar -C "$home" -c . | gzip -1 >"$work/mirror/powershell.tar.gz"
  git -C "$root" bundle create --quiet "$work/system/tmp/wsfcsim.bundle" HEAD
  # The mounts and all processes end with the namespaces, before the folder is removed.
  python3 "$root/tests/support/mirror.py" "$work/mirror" unshare --mount --pid --kill-child sh "$0" "$@" "$work"
  exit
fi

work=$3 system=$3/system
mount --bind "$system" "$system" # PowerShell finds no drive unless the root is a mount point
mount -t proc proc "$system/proc"
mount --rbind /dev "$system/dev"
cp /etc/hosts "$system/etc/"
# npm must trust what this computer trusts, such as a company's proxy.
cp /etc/ssl/certs/ca-certificates.crt "$system/etc/trusted.crt"
inside() { chroot "$system" env -i PATH=/usr/bin:/usr/sbin DEBIAN_FRONTEND=noninteractive "$@"; }
inside sh -c 'apt-get update && apt-get install -y --no-install-recommends git sudo libatomic1' >"$work/log" 2>&1 ||
  { tail "$work/log"; exit 77; }
path=/usr/local/bin:/usr/bin
if [ "$codename" = testing ]; then
  # A system from the cache may be weeks old.
  inside sh -c 'apt-get dist-upgrade -y && apt-get install -y --no-install-recommends rust-coreutils' >"$work/log" 2>&1 ||
    { tail "$work/log"; exit 1; }
  path=/usr/lib/cargo/bin/coreutils:$path
  inside env PATH=$path mkdir --version | grep uutils || { echo "expected the mkdir of uutils first in $path"; exit 1; }
fi
inside useradd --create-home ann
echo 'ann ALL=(ALL) NOPASSWD: ALL' >"$system/etc/sudoers.d/ann"
inside sudo -u ann env PATH=$path LANG=C.UTF-8 NODE_EXTRA_CA_CERTS=/etc/trusted.crt \
  POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off WSFCSIM_POWERSHELL_URL="${MIRROR:?}/powershell.tar.gz" \
  WSFCSIM_POWERSHELL_SHA256="$(sha256sum <"$work/mirror/powershell.tar.gz" | cut -c 1-64)" \
  sh -c 'cd && git clone /tmp/wsfcsim.bundle 2>/dev/null && cd wsfcsim && sh tests/manual/follow_readme.sh'
inside dpkg-query --show libc6 gcc cmake libsqlite3-0
