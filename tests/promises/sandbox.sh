#!/bin/sh
# The README promises that scripts have no network and cannot destroy your files.  tests/sandbox has more.
# Usage: sandbox.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
. "$root/tests/support/sandbox.sh"
! sandbox_problem "$wsfcsim" || exit 77
unset WSFCSIM_UNCONFINED
: >old.log
# With pwsh in PATH, a sandbox would first compile the PowerShell modules.
mkdir bin && ln -s "$(command -v bwrap)" bin/
# A command that touches no node is not judged, so the exit code is 2.
expect 2 '^removed$' env PATH="$work/bin" "$wsfcsim" rehearse --only healthy -- /bin/sh -c \
  'PATH=/usr/bin:/bin; rm old.log && echo removed; readlink /proc/self/ns/net'
cp out last
expect 0 '' test -e old.log
expect 0 '^net:' cat last
expect 1 '' grep -xF "$(readlink /proc/self/ns/net)" last
[ "$bad" = 0 ]
