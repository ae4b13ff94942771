#!/bin/sh
# tools/test in a small tree whose builds do nothing: levels, samples, the order of parts, the deadline and the verdict.
# Usage: queue.sh ROOT WORK
# shellcheck disable=SC2016 # the files are written as they stand
# shellcheck disable=SC2065,SC2266 # tools/test is not the shell's command "test"
set -u
root=$1 work=$2
rm -rf "$work"
mkdir -p "$work/tools/build" "$work/tests" "$work/build/release-tests/tests" "$work/build/dev/tests" "$work/bin"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
cp "$root/tools/test" tools
cp -R "$root/tests/queue" tests
cat "$root/tools/build/prerequisites.sh" - >tools/build/prerequisites.sh <<'END'
need() { echo "$1" >>"$root/needed"; }
missing() { :; }
try_to_install() { :; }
install_pinned_tools() { :; }
build() { [ "$2" = build.ninja ] || [ ! -e "$root/broken" ]; }
END
unset WSFCSIM_TEST_CACHE WSFCSIM_CMDLETS
export WSFCSIM_SAMPLE=9 XDG_CACHE_HOME="$work/cache"

# As CMake writes it.
cat <<'END' | tee build/dev/tests/CTestTestfile.cmake >build/release-tests/tests/CTestTestfile.cmake
# CMake generated Testfile
add_test([=[unit]=] "sh" "-c" "test -e CTestTestfile.cmake; echo \"$? $OWN\"")
set_tests_properties([=[unit]=] PROPERTIES  ENVIRONMENT "OWN=own" LABELS "quick" PASS_REGULAR_EXPRESSION "other;0 own" _BACKTRACE_TRIPLES "a;1;b")
add_test([=[first]=] "sh" "-c" "exit 77")
set_tests_properties([=[first]=] PROPERTIES  LABELS "program" TIMEOUT "300")
add_test([=[second]=] "sh" "-c" "echo right; kill -s TERM $$")
set_tests_properties([=[second]=] PROPERTIES  LABELS "program" PASS_REGULAR_EXPRESSION "right")
add_test([=[slow]=] "true")
set_tests_properties([=[slow]=] PROPERTIES  LABELS "optimised;thorough")
END

# --- the project's own parts ---
listed() { tools/test --list "$@" | grep -E '^(asan/)?(unit|first|second|slow)$|^mutants/(8|9)$|survey-0' | xargs; }
expect 0 '^unit first$' listed --only '^(unit|first)$'
expect 0 '^unit first second slow asan/unit$' listed --thorough
expect 0 '^unit first second slow asan/unit asan/first mutants/9$' listed --full
expect 0 '^unit first second slow asan/unit asan/first asan/second sessions/survey-0 mutants/8 mutants/9$' listed --release
expect 0 "^$(listed --release)\$" listed
expect 0 '^2 passed, 0 failed, 0 skipped' tools/test --only '^unit$'
expect 1 '' grep full needed
expect 1 '^FAILED first$' tools/test --only '^first$'
expect 1 '^FAILED second$' tools/test --only '^second$'
expect 2 "no part matches 'third'" tools/test --only third
expect 2 '^usage' tools/test --full --release
expect 2 'expected one pattern' tools/test --only
expect 2 'WSFCSIM_SAMPLE: expected a number' env WSFCSIM_SAMPLE=1/4 tools/test

# --- the mechanism ---
cat >tests/queue/parts.cmake <<'END'
build_part(program quick any all)
part(sample full SAMPLE 1/2 COST 500 RUN true)
part(other-sample full SAMPLE 0/2 RUN false)
part(short quick RUN sh -c [[echo "$WSFCSIM_TEST_LEVEL,$WSFCSIM_TEST_CACHE,$WSFCSIM_CMDLETS" >settings]])
part(long quick COST 100 RUN sh -c "echo 'not this line'; echo 'no tool'; exit 77")
part(user thorough NEEDS build/program RUN true)
END
expect 0 '^2 passed, 0 failed, 1 skipped$' tools/test
cp out quick
expect 0 '^SKIPPED long: no tool$' cat quick
expect 0 '^ +[0-9]+ +[0-9]+  short$' cat quick
expect 0 '^quick,,$' cat settings
expect 0 '^3 parts were left out: --thorough runs 1 of them, --full 2 and --release all$' sh -c 'tail -n 2 quick | head -n 1'
expect 0 '^2 parts were left out: --full runs 1 of them and --release all$' tools/test --thorough
expect 0 '^1 part was left out: --release runs all$' tools/test --full
expect 0 '^5 parts were left out: --release without --only runs all$' tools/test --only short
expect 0 '^4 passed, 0 failed, 1 skipped$' tools/test --full
expect 0 "^full,$work/cache/wsfcsim-tests,\$" cat settings
expect 0 '' env WSFCSIM_TEST_CACHE= tools/test --full
expect 0 '^full,,$' cat settings
expect 1 '^FAILED other-sample$' env WSFCSIM_TEST_CACHE=/given tools/test --release
expect 0 '^release,,\*$' cat settings
: >broken
expect 1 '^0 passed, 2 failed, 0 skipped$' tools/test --only user
rm broken

# A quick run also has the tests for files that are changed, new, or not yet in the upstream branch.
if command -v git >/dev/null; then
  echo 'subject("src/|other/" PARTS us.* sample)' >tests/queue/subjects.cmake
  mkdir src && : >src/old.c
  commit() { git add src && git -c user.name=Test -c user.email=test@example.invalid commit -qm "$1"; }
  git init -q . && commit first && git branch upstream
  expect 0 '^2 passed' tools/test
  : >src/new.c
  expect 0 '^added for the files that you have changed: user$' tools/test
  commit second
  expect 0 '^2 passed' tools/test
  git branch -q --set-upstream-to upstream
  expect 0 '^3 passed' tools/test
  rm -rf .git
fi

# With no core there is one part at a time, so the log has the order in which they started.
printf '#!/bin/sh\necho 0\n' >bin/getconf
chmod +x bin/getconf
sed -i '/build.program\|^build_part/d' tests/queue/parts.cmake
started() { PATH=$work/bin:$PATH tools/test --full >/dev/null && sed -n 's/^[0-9/]* Test: //p' build/test.log | xargs; }
expect 0 '^long short sample$' started

# The clock jumps by 75 minutes after tools/test has read it.
printf '#!/bin/sh\nif [ -e "%s" ]; then echo 5500; else : >"%s"; echo 1000; fi\n' "$work/began" "$work/began" >bin/date
chmod +x bin/date
late() { rm -f began && PATH=$work/bin:$PATH tools/test "$@"; }
expect 0 '^SKIPPED sample: no sample starts after 75 minutes$' late --full
expect 0 '^1 passed, 0 failed, 2 skipped$' late --full
expect 0 '^1 passed, 0 failed, 0 skipped$' late --release --only '^sample'
[ "$bad" = 0 ]
