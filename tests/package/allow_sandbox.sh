#!/bin/sh
# The decisions of packaging/allow_sandbox.sh, in a fake root folder and with a mock of apparmor_parser.
# Usage: allow_sandbox.sh ROOT WORK
# shellcheck disable=SC2016 # the inner shells expand their own arguments
set -u
root=$1 work=$2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
rm -rf "$work" && mkdir -p "$work" && cd "$work" && work=$(pwd -P) || exit 2
export DPKG_ROOT="$work/system" PATH="$work/bin:$PATH"
profiles=$DPKG_ROOT/etc/apparmor.d restriction=$DPKG_ROOT/proc/sys/kernel/apparmor_restrict_unprivileged_userns
installed=$DPKG_ROOT/usr/share/wsfcsim/allow_sandbox.sh
mkdir -p bin "$profiles/abi" "${restriction%/*}" "${installed%/*}"
cat >bin/apparmor_parser <<'END'
#!/bin/sh
[ -f "$3" ] && [ ! -e parser-fails ] && echo "$1 ${3##*/}" >>calls
END
chmod +x bin/apparmor_parser

new_program() { mkdir "$1" && touch "$1/wsfcsim" && chmod +x "$1/wsfcsim"; }
# shellcheck disable=SC2317 # called through expect
allow() { : >calls && sh "$root/packaging/allow_sandbox.sh" "$@"; }
# expect_files NAMES: the files with profiles, without the checksums in their names.
expect_files() { expect 0 "^abi$1\$" sh -c 'LC_ALL=C ls "$0" | sed "s/-[0-9a-f]\{16\}$//" | xargs' "$profiles"; }
new_program package
new_program 'my checkout'
ln -s 'my checkout/wsfcsim' link

expect 2 usage allow
expect 2 usage allow --help

# Debian 13 has only the new AppArmor, and a container on Ubuntu has only the kernel.
touch "$profiles/abi/4.0"
expect 0 '' allow package/wsfcsim
mv "$profiles/abi/4.0" "$restriction"
expect 0 '' allow package/wsfcsim
expect_files ''
touch "$profiles/abi/4.0"

expect 2 'expected the path of the program' allow missing
for character in '"' "\\" '?' '*' '[' ']' '{' '}' '^' '
'; do
  new_program "a${character}b"
  expect 2 'special meaning' allow "a${character}b/wsfcsim"
done
touch parser-fails
expect 2 'has not loaded' allow package/wsfcsim
rm parser-fails
expect_files ''

# Two programs share the profile for bwrap, until the last one is removed.
expect 0 'lets /usr/bin/bwrap make' allow package/wsfcsim
expect 0 '^2$' grep -c '^--replace wsfcsim-' calls
expect 0 '' allow link
expect 0 '' allow 'my checkout/wsfcsim'
expect_files ' wsfcsim-bwrap wsfcsim-program wsfcsim-program'
expect 0 '' grep -rF " \"$work/my checkout/wsfcsim\" flags=(unconfined) {" "$profiles"
expect 0 '^3$' sh -c 'cat "$0"/wsfcsim-* | grep -cx "  userns,"' "$profiles"
expect 0 '' allow --remove package/wsfcsim
expect_files ' wsfcsim-bwrap wsfcsim-program'
rm -r 'my checkout'
expect 0 '' allow --remove 'my checkout/wsfcsim'
expect 0 '^2$' grep -c '^--remove wsfcsim-' calls
expect_files ''

# The system's profile for bwrap takes the place of ours.  A rule, a comment or a backup is not a profile.
printf '%s\n' '# profile bwrap /usr/bin/bwrap {' 'profile viewer /usr/bin/viewer {' '  /usr/bin/bwrap ix,' '}' >"$profiles/viewer"
echo 'profile bwrap /usr/bin/bwrap {' >"$profiles/bwrap.dpkg-old"
for header in 'profile bwrap /usr/bin/bwrap flags=(unconfined)' 'profile bwrap @{exec_path}' '/{usr/,}bin/bwrap'; do
  expect 0 'lets /usr/bin/bwrap make' allow package/wsfcsim
  echo "$header {" >"$profiles/system"
  expect 0 '' allow package/wsfcsim
  expect 0 '^--remove wsfcsim-bwrap --replace system$' sh -c 'tail -n 2 calls | xargs'
  expect 0 '' allow package/wsfcsim
  expect 1 '' grep -v wsfcsim-program calls
  expect_files ' bwrap.dpkg-old system viewer wsfcsim-program'
  rm "$profiles/system"
done
rm "$profiles/viewer" "$profiles/bwrap.dpkg-old"

# Files of other authors stay, also under our names.
for file in "$profiles/wsfcsim-bwrap" "$profiles"/wsfcsim-program-*; do
  echo '# mine' >"$file"
  expect 2 "${file##*/} was not written by this script" allow package/wsfcsim
done
expect 0 '' allow --remove package/wsfcsim
expect 0 '^# mine # mine$' sh -c 'cat "$0"/wsfcsim-* | xargs' "$profiles"

# The package's scripts succeed even if this one fails, and an upgrade keeps the profile.
echo 'echo "called with $*" && exit 2' >"$installed"
expect 0 '^called with /usr/bin/wsfcsim$' sh "$root/packaging/postinst" configure
expect 0 '^called with --remove /usr/bin/wsfcsim$' sh "$root/packaging/prerm" remove
expect 0 '' sh -c '[ -z "$(sh "$0" upgrade)" ]' "$root/packaging/prerm"
[ "$bad" = 0 ]
