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

# Before Windows Server 2016, the VM of a lost source restarts on the destination while its role is Pending.
for level in 2012 '2012 R2'; do
  for phase in setup 'copying memory' blackout finishing; do
    printf '%s\n' "level $level" 'include no-codes.scn' 'Set-ClusterOwnerNode -Group SQL01 -Owners NODE1,NODE2' \
      "fault host NODE1 crash when SQL01 enters $phase" >lost.scn
    WSFCSIM_SCENARIO=lost.scn build/migrate SQL01 NODE2 >../lost.log 2>&1 || true
    [ "$phase" = finishing ] && wanted='SQL01 is on NODE2' || wanted='not migrated: error 995'
    grep "$wanted" ../lost.log || { echo "level $level, $phase:" && cat ../lost.log && exit 1; }
  done
done

# A test that meets a gap fails the suite.
cat >>migrate_test.c <<'END'
Test(strict, meets_a_gap) {
  char answer[64];
  DWORD size = 0;
  (void)ClusterControl(OpenCluster(NULL), NULL, CLUSCTL_CLUSTER_GET_CLUSDB_TIMESTAMP, NULL, 0, answer, sizeof answer, &size);
}
END
cmake --build build --target migrate_test >../gap.log
! ctest --test-dir build -R '^migrate_test$' --output-on-failure >../gap.log 2>&1 || { echo 'a test with a gap has passed' && exit 1; }
grep "WSFCSIM_ALLOW_GAP='control code CLUSCTL_CLUSTER_GET_CLUSDB_TIMESTAMP'" ../gap.log
