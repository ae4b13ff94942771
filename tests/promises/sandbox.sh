#!/bin/sh
# The README promises that `rehearse --sandbox` protects your files and network.  tests/rehearsal/sandbox.sh has more.
# Usage: sandbox.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work/.git" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
bwrap --unshare-all --unshare-user --ro-bind / / --proc /proc true 2>/dev/null ||
  { echo 'the sandbox needs Linux and a bubblewrap that works' && exit 77; }
: >old.log
# With pwsh in PATH, a sandbox would first compile the PowerShell modules.
mkdir bin && ln -s "$(command -v bwrap)" bin/
# A command that touches no node is not judged, so the exit code is 2.
expect 2 '^removed$' env PATH="$work/bin" "$wsfcsim" rehearse --sandbox --only healthy -- /bin/sh -c \
  'PATH=/usr/bin:/bin; rm old.log && echo removed; [ -e .git ] || echo no history; readlink /proc/self/ns/net'
cp out last
expect 0 '' test -e old.log
expect 0 '^no history$' cat last
expect 0 '^net:' cat last
expect 1 '' grep -xF "$(readlink /proc/self/ns/net)" last
[ "$bad" = 0 ]
