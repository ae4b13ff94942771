#!/bin/sh
# Works the lab page, the planner page or the site in headless Chromium.  Usage: page.sh ROOT BUILD FILE.ts...
# The files are in clients/web/tests.  server.test.ts needs PowerShell, and site.test.ts the result of tools/site.
set -u
root=$1 build=$2
shift 2
[ $# -gt 0 ] || { echo 'usage: page.sh ROOT BUILD FILE.ts...' >&2; exit 2; }
# Chromium's headless shell has the same engine, and takes half the processor time.  A release runs the whole browser.
CHROMIUM=$({ [ "${WSFCSIM_TEST_LEVEL-}" != release ] && command -v chromium-headless-shell; } ||
  command -v chromium || command -v chromium-browser) || { echo 'there is no chromium'; exit 77; }
case $* in planner* | site*) pages=--planner ;; *) pages=--labs ;; esac
"$root/tools/build_web" $pages && "$root/tools/web_tools" || exit
[ "$*" != site.test.ts ] || [ -e "$root/build/site/index.html" ] || { echo 'the site was not built'; exit 77; }
export CHROMIUM WSFCSIM="$build/wsfcsim" WSFCSIM_SOURCE="$root"

if [ "$*" = server.test.ts ]; then
  "$WSFCSIM" serve --http 127.0.0.1:0 -- true 2>&1 | grep 'has no HTTP' && exit 77
  pwsh=$(sh "$root/tools/build/pwsh" "$root/build/powershell") || { echo "$pwsh"; exit 77; }
  PATH=$(dirname "$pwsh"):$PATH
  export WSFCSIM_LIBRARY="$build/libclusapi.so.0" XDG_CACHE_HOME="$root/build/powershell/cache"
  # shellcheck source=tests/support/sandbox.sh
  . "$root/tests/support/sandbox.sh"
  confine_if_possible "$WSFCSIM"
fi

failed=
for file; do
  node "$root/clients/web/tests/$file" || failed="$failed $file"
done
[ -z "$failed" ] || { echo "failed:$failed"; exit 1; }
