#!/bin/sh
# Builds the container image on a bare Debian 12, follows the CI tutorial in it, and runs the script of the GitHub
# action.  debian_package.sh has left the packages and the system in BUILD/bare.  Exits with 77 and the reason if
# something is missing.  Usage: image.sh BUILD ROOT
set -eu
bare=$1/bare root=$2
[ -e "$bare/system.tar" ] || { echo 'there is no bare system from the test of the Debian packages' && exit 77; }
command -v buildah >/dev/null || { echo 'there is no buildah' && exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# These two need no privileges of the kernel, so they also work inside a container.
export BUILDAH_ISOLATION=chroot STORAGE_DRIVER=vfs
builder() { buildah --root "$work/storage" --runroot "$work/run" "$@"; }
fail() { tail -n 30 "$work/log" && echo "$1" && exit 1; }

base=$(builder from scratch)
builder add --quiet "$base" "$bare/system.tar" /
builder run "$base" true >"$work/log" 2>&1 || { echo "buildah cannot run here: $(tail -n 1 "$work/log")" && exit 77; }
# The real base, debian:12-slim, installs no documentation.
printf 'path-exclude /usr/share/%s/*\n' doc info locale man >"$work/slim"
builder add --quiet "$base" "$work/slim" /etc/dpkg/dpkg.cfg.d/docker
builder commit --quiet "$base" bare >/dev/null
status=0
"$root/packaging/image.sh" "$bare" buildah --root "$work/storage" --runroot "$work/run" \
  build --pull-never --build-arg BASE=localhost/bare -t wsfcsim >"$work/log" 2>&1 || status=$?
[ "$status" != 77 ] || { tail -n 1 "$work/log" && exit 77; }
[ "$status" = 0 ] || fail 'the image could not be built'

job=$(builder from --pull-never localhost/wsfcsim)
inside() { builder run --volume "$root/tests:/tests:ro" "$job" -- "$@" >"$work/log" 2>&1; }
unconfined() { inside env WSFCSIM_UNCONFINED=1 "$@"; }
# shellcheck disable=SC2016 # expanded in the container
inside sh -c '[ "$(id -u)" != 0 ] && [ -z "${WSFCSIM_UNCONFINED+set}" ]' ||
  fail 'expected an ordinary user, and no WSFCSIM_UNCONFINED'
unconfined pwsh -NoProfile -Command Get-Cluster || fail 'a plain pwsh does not find the modules'
inside sh /tests/manual/examples.sh /usr/bin /usr/share/wsfcsim /tmp/tutorial /usr/share/doc/wsfcsim/docs/testing/tutorial.md ||
  fail 'the CI tutorial does not work in the image'
# shellcheck disable=SC2016 # expanded in the container
unconfined wsfcsim serve --strict -- wsfcsim winrm NODE1 --keep-powershell -- \
  sh -c 'ansible windows -i "$WSFCSIM_WINRM_INVENTORY" -m win_shell -a Get-Cluster' || fail 'Ansible does not work in the image'
inside test ! -e .cache/wsfcsim || fail 'the modules were compiled again'

# The action, with a folder in place of a release.  A damaged package must not be installed.
mkdir "$work/release"
cp "$bare"/*.deb "$root/packaging/install_release.sh" "$work/release/"
(cd "$work/release" && sha256sum -- *.deb >SHA256SUMS)
on_base() { builder run --volume "$work/release:/release:ro" "$base" -- "$@" >"$work/log" 2>&1; }
on_base sh -c 'apt-get update && apt-get install -y --no-install-recommends curl' || fail 'curl could not be installed'
cp "$work/release/SHA256SUMS" "$work/sums"
sed 's/^[^0]/0/; t; s/^0/1/' "$work/sums" >"$work/release/SHA256SUMS"
! on_base sh /release/install_release.sh file:///release /tmp/variables || fail 'a wrong checksum was accepted'
cp "$work/sums" "$work/release/SHA256SUMS"
on_base sh /release/install_release.sh file:///release /tmp/variables || fail 'the action could not install a release'
# shellcheck disable=SC2016 # expanded in the container
on_base sh -c '. /tmp/variables && ls "$PSModulePath/FailoverClusters" && wsfcsim --version' ||
  fail 'the action has not installed the program and the modules'
on_base sh -c '! grep WSFCSIM_UNCONFINED /tmp/variables' || fail 'the action turns the sandbox off'
on_base ls /usr/include/wsfcsim/clusapi.h /usr/lib/pkgconfig/clusapi.pc /usr/lib/libclusapi.so ||
  fail 'the action has not installed the headers and libraries'
on_base test ! -e /usr/share/doc/wsfcsim/README.md || fail 'the base installs documentation, unlike a slim image'
echo '1 image built and used, 1 release installed'
