#!/bin/sh
# Runs a test of docs/testing/serve.md.  Usage: tutorial.sh BUILD ROOT [POWERSHELL]
# With POWERSHELL, the folder of tests/powershell/powershell.sh, it is the Pester test.
set -u
build=$1 root=$2
PATH=$build:$build/tests:$PATH
wsfcsim serve --http 127.0.0.1:0 -- true 2>&1 | grep 'has no HTTP' && exit 77
if [ $# -gt 2 ]; then
  pester=$(sh "$root/tools/build/pester" "$3") || { echo "$pester"; exit 77; }
  # shellcheck source=tests/rehearsal/workplace.sh
  . "$root/tests/rehearsal/workplace.sh"
  cp -R "$root/docs/examples/shared-cluster" .
  PSModulePath=$pester wsfcsim powershell -- -NoProfile -Command 'Invoke-Pester shared-cluster -CI' && test -s testResults.xml
  exit
fi
command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }
exec python3 -B "$root/docs/examples/shared-cluster/test_move.py"
