#!/bin/sh
# Runs the page's connection to a server in Node.js.  Usage: page_connection.sh ROOT WSFCSIM
set -eu
root=$1 wsfcsim=$2
"$wsfcsim" serve --http 127.0.0.1:0 -- true 2>/dev/null || { echo 'this build has no HTTP'; exit 77; }
"$root/tools/web_tools"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
WSFCSIM=$wsfcsim node "$root/clients/web/tests/server/connection_test.ts"
