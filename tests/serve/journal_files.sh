#!/bin/sh
# A journal has one server, no earlier journal is lost, and a token file that others can read is reported.
# Usage: journal_files.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

serve() {
  "$wsfcsim" serve --clock virtual "$@"
}
change="echo 'Move-ClusterVirtualMachineRole SQL01' | '$wsfcsim' shell"

# The second server is refused, by any name of the file, before it creates its database.
ln -s journal link
for name in journal link; do
  expect 2 "$name cannot be written: it is in use by another server" serve --journal journal -- \
    sh -c "$change && '$wsfcsim' serve --db second.db --journal $name -- true"
  expect 0 '' "$wsfcsim" replay journal
  expect 1 '' test -e second.db
done

# A killed server leaves no lock.  Its journal gets the next free number, and the new one its permissions.
chmod 600 journal
# shellcheck disable=SC2016 # the parent of that shell is the server
expect 137 '' serve --journal journal -- sh -c "$change"' && kill -9 $PPID'
expect 0 'the earlier journal is now .*/journal\.3$' serve --journal link -- true
expect 0 'Move-Cluster' cat journal.3
expect 0 '^600$' stat -L -c %a link
expect 0 '' test -L link
expect 1 '' grep Move-Cluster journal

expect 0 '' serve --listen 127.0.0.1:0 --token-file tokens -- true
expect 0 '' serve --listen 127.0.0.1:0 --token-file tokens -- true
[ ! -s out ] || expect 0 'no warning about a private token file' false
chmod 640 tokens
expect 0 'warning: other users can read or change the token file tokens' \
  serve --listen 127.0.0.1:0 --token-file tokens -- true

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
