#!/bin/sh
# Sends each pair of pairs.txt through every interface that takes a line: the true line must pass, and the false one
# must fail.  tests/powershell/assertions.Tests.ps1 does the same for PowerShell.
# Usage: every_interface.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
here=$root/tests/assertions
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
cp "$here/cluster.scn" .
PATH=$build:$PATH
run_lines=$build/tests/run_lines

# Each interface takes the line to run before and the assertion, and exits with 1 if that has failed.
as_file() { printf '%s\n' 'include cluster.scn' "$@" >test.scn; }
served() { wsfcsim serve cluster.scn --clock virtual "$@"; }
scenario() { as_file "$@" && wsfcsim run test.scn; }
included() { as_file "$@" && echo 'include test.scn' >outer.scn && wsfcsim run outer.scn; }
explained() { as_file "$@" && wsfcsim run test.scn --explain; }
tap() { as_file "$@" && wsfcsim run test.scn --tap; }
connected() { as_file "$@" && served -- wsfcsim run --connect test.scn; }
real_cluster() { as_file "$@" && wsfcsim run test.scn --backend win32 --library "$build/libclusapi.so.0"; }
rewritten() {
  as_file "$@" && cp test.scn before.scn && wsfcsim run test.scn --rewrite
  status=$?
  cmp before.scn test.scn || return 2
  return "$status"
}
piped() { printf '%s\n' "$@" 'show time' | wsfcsim shell cluster.scn; }
piped_to_server() { printf '%s\n' "$@" | served -- wsfcsim shell; }
file_in_shell() { as_file "$@" && echo 'run test.scn' | wsfcsim shell; }
json_shell() {
  printf '%s\n' "$@" | wsfcsim shell cluster.scn --json >answers || return 2
  ! grep '"failed":true' answers
}
library() { WSFCSIM_SCENARIO=cluster.scn "$run_lines" status "$@"; }
library_json() { WSFCSIM_SCENARIO=cluster.scn "$run_lines" json "$@"; }
server() { served -- "$run_lines" status "$@"; }
server_json() { served -- "$run_lines" json "$@"; }
http() { served --http 127.0.0.1:0 -- python3 "$here/post_lines.py" "$@"; }

interfaces='scenario included explained tap connected rewritten piped piped_to_server file_in_shell json_shell
  library library_json server server_json'
if command -v python3 >/dev/null && served --http 127.0.0.1:0 -- true >/dev/null 2>&1; then
  interfaces="$interfaces http"
else
  echo 'HTTP is left out: it needs python3 and libmicrohttpd'
fi

grep -v '^#' "$here/pairs.txt" >pairs
count=0
while IFS=';' read -r before holds fails real; do
  count=$((count + 1))
  [ "$before" != - ] || before='# nothing'
  more=${real:+real_cluster}
  for interface in $interfaces $more; do
    expect 0 '' "$interface" "$before" "$holds" </dev/null
    expect 1 'check failed: |not within ' "$interface" "$before" "$fails" </dev/null
  done
done <pairs
[ "$count" -ge 3 ] && [ "$bad" = 0 ]
