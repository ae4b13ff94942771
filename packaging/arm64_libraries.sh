#!/bin/sh
# What wsfcsim needs of an arm64 Debian to be built for it: libc, libuv, SQLite, PCRE2 and libedit, unpacked
# in WHERE, which the cross-compiler and qemu take for the root of that system.  This machine's own
# packages and architectures stay as they are.
# Usage: arm64_libraries.sh WHERE.  77: the packages cannot be fetched.
set -eu
where=$1
wanted='libuv1-dev libsqlite3-dev libpcre2-dev libedit-dev'
! grep -qsxF "$wanted" "$where/complete" || exit 0
# shellcheck source=tools/build/cache.sh
. "$(dirname "$0")/../tools/build/cache.sh"
mkdir -p "$where/apt/lists/partial" "$where/apt/cache/archives/partial"
where=$(cd "$where" && pwd)
apt=$where/apt
: >"$apt/status"
arm64_apt() {
  apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures::=arm64 -o APT::Sandbox::User=root \
    -o Dir::State::Lists="$apt/lists" -o Dir::State::status="$apt/status" -o Dir::Cache="$apt/cache" "$@"
}
arm64_apt update || exit 77
# shellcheck disable=SC2086 # a list of words
set -- install --download-only --no-install-recommends -y $wanted
rm -f "$apt"/cache/archives/*.deb
packages=$(arm64_apt "$@" --print-uris) || exit 77 # their versions and checksums
key=$(echo "$packages" | cache_key)
if ! cache_restore "$key" "$apt/cache"; then
  arm64_apt "$@" || exit 77
  cache_store "$key" "$apt/cache" archives
fi
for package in "$apt"/cache/archives/*.deb; do
  dpkg -x "$package" "$where"
done
echo "$wanted" >"$where/complete"
