#!/bin/sh
# Follows docs/testing/tutorial-c.md in a copy of its project, and then types the commands of its workflow.
# The environment must already lead to wsfcsim and its libraries.  Usage: c_tutorial.sh DOCS WORK
set -eu
docs=$1 work=$2
here=$(cd "$(dirname "$0")" && pwd)
page=$docs/testing/tutorial-c.md project=$docs/examples/migration-test
rm -rf "$work" && mkdir -p "$work"
# shellcheck disable=SC2016 # the backticks are Markdown
{ printf '```console\n$ cp -r "%s/." .\n```\n' "$project" && cat "$page"; } >"$work/page.md"
sh "$here/examples.sh" "$(dirname "$(command -v wsfcsim)")" "$docs/.." "$work/reader" "$work/page.md"

# The lines of C and YAML that the page quotes are those of the project, with the test that the reader adds.
cd "$work/reader"
awk '/^```(c|yaml)$/ { inside = 1; next } /^```/ { inside = 0 } inside' "$page" >../quoted
cat ./*.c .github/workflows/test.yml >../sources
! grep -vxFf ../sources ../quoted || { echo 'the project does not have these lines of the page' && exit 1; }

cp -r "$project" ../job && cd ../job
sed -n 's/^ *- run: \(c.*\)/\1/p' .github/workflows/test.yml >../job.sh
sh -e ../job.sh >../job.log 2>&1 || { cat ../job.log && exit 1; }
grep '100% tests passed' ../job.log
