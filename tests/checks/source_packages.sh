#!/bin/sh
# If a mirror lacks a source package, that of Debian 12 is taken, however apt's list names the system's release.
# It runs the real apt on a mirror in a folder.  Usage: source_packages.sh ROOT WORK
set -u
root=$1 work=$2
command -v apt-get >/dev/null || { echo 'there is no apt-get'; exit 77; }
rm -rf "$work" && mkdir -p "$work/mirror/pool" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
sed "s|/etc/|$work/etc/|g" "$root/packaging/source_packages.sh" >functions
echo "Dir::Cache \"$work\"; Dir::Etc::Parts \"$work/mirror/pool\";" >apt.conf
export APT_CONFIG="$work/apt.conf"
unset WSFCSIM_TEST_CACHE # the copy has no cache.sh beside it

# publish SUITE VERSION: lists that version of three packages, each with two files.
publish() {
  mkdir -p "mirror/dists/$1/main/source"
  for package in present lost partial; do
    printf '\nPackage: %s\nBinary: %s\nVersion: %s\nDirectory: pool\nChecksums-Sha256:\n' $package $package "$2"
    for file in "${package}_$2.dsc" "${package}_$2.tar.xz"; do
      echo "$file" >"mirror/pool/$file"
      echo " $(sha256sum <"mirror/pool/$file" | cut -c 1-64) $(wc -c <"mirror/pool/$file") $file"
    done
  done >"mirror/dists/$1/main/source/Sources"
}
publish bookworm 1
for suite in forky testing stable oldstable unstable sid; do publish $suite 2; done
rm mirror/pool/lost_2.* mirror/pool/partial_2.tar.xz
mkdir -p vendor/dists/stable/main/source && : >vendor/dists/stable/main/source/Sources

# fetched PACKAGE FILE LINE...: prints what is fetched if these lines are the only list of apt.
fetched() (
  rm -rf etc source && mkdir -p etc/apt/sources.list.d source
  printf 'ID=debian\nVERSION_CODENAME=forky\n' >etc/os-release
  package=$1 list=etc/apt/$2
  shift 2
  printf '%s\n' "$@" >"$list"
  cd source && sh -ec '. ../functions; fetch "$1"' sh "$package" && echo "only" ./*.dsc
)
debian="deb [trusted=yes] copy:$work/mirror"
for suite in forky testing stable oldstable unstable sid; do
  expect 0 '^only ./lost_1.dsc$' fetched lost sources.list "$debian $suite main"
done
expect 0 '^only ./present_2.dsc$' fetched present sources.list "$debian testing main"
expect 0 '^only ./partial_1.dsc$' fetched partial sources.list "$debian forky main"
expect 77 '' fetched absent sources.list "$debian testing main"
expect 0 '^only ./lost_1.dsc$' fetched lost sources.list.d/debian.sources \
  'Types: deb' "URIs: copy:$work/mirror" 'Suites: testing' 'Components: main' 'Trusted: yes'
# Other makers call their only suite "stable" too.
expect 0 '^only ./lost_1.dsc$' fetched lost sources.list "$debian forky main" "deb [trusted=yes] copy:$work/vendor stable main"
[ "$bad" = 0 ]
