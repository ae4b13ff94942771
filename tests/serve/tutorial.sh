#!/bin/sh
# Runs a test of docs/testing/serve.md.  Usage: tutorial.sh BUILD ROOT [POWERSHELL]
# With POWERSHELL, the folder of tests/powershell/powershell.sh, it is the Pester test.
set -u
build=$1 root=$2
PATH=$build:$build/tests:$PATH
wsfcsim serve --http 127.0.0.1:0 -- true 2>&1 | grep 'has no HTTP' && exit 77
if [ $# -gt 2 ]; then
  exec sh "$root/tests/powershell/powershell.sh" "$root" "$build/libclusapi.so.0" "$3" "$root/docs/examples/shared-cluster"
fi
command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }
exec python3 -B "$root/docs/examples/shared-cluster/test_move.py"
