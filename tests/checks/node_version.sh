#!/bin/sh
# The scripts that need Node.js name a version that is too old, and are skipped.  Usage: node_version.sh ROOT WORK
set -u
root=$1 work=$2
rm -rf "$work" && mkdir -p "$work/bin" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck disable=SC2016 # the mock reads the variable
printf '#!/bin/sh\necho "$VERSION"\n' | tee bin/node >bin/npm && chmod +x bin/node bin/npm || exit 2
PATH=$work/bin:$PATH

for version in 9 18 25; do
  for tool in build_web web_tools lint_javascript; do
    expect 77 "need Node.js 26 or later with npm, and this is Node.js $version:" env VERSION=v$version.11.0 "$root/tools/$tool"
  done
done
expect 77 'need Node.js 26 or later with npm:' env VERSION= "$root/tools/build_web"

# shellcheck source=tools/build/prerequisites.sh
. "$root/tools/build/prerequisites.sh"
for VERSION in v26.0.0 v100.1.0; do
  export VERSION
  expect 0 '' check_node
done
[ "$bad" = 0 ]
