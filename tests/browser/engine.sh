#!/bin/sh
# Runs engine.wasm and the page's worker in Node.js, and compares them with the native program.
# Usage: engine.sh ROOT WSFCSIM
set -eu
root=$1 wsfcsim=$2
"$root/tools/build_web" --labs
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
WSFCSIM_ROOT=$root WSFCSIM=$wsfcsim node "$root/clients/web/tests/worker/worker_test.ts"
