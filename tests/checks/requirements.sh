#!/bin/sh
# The checker of requirements must find what is wrong with them, and say it.
# Usage: requirements.sh ROOT WORK
set -u
root=$1 work=$2
rm -rf "$work"
mkdir -p "$work/docs/requirements" "$work/tests" "$work/scenarios"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
csv=docs/requirements/a.csv
check() {
  printf 'id,status,statement,source,fate,because\n%s\n' "$1" >$csv
  printf '/* %s */\n' "$2" >tests/a_test.c
  WSFCSIM_ROOT=$work "$root/tools/requirements"
}
expect 0 '^2 requirements: 2 tested, 0 modelled, 0 not' check 'A-01,DOCUMENTED,"One, two",page,tested,
A-02,DOCUMENTED,Two,page,tested,' 'A-01..02'
expect 0 '1 not modelled' check 'A-01,DOCUMENTED,One,page,tested,
A-02,DOCUMENTED,Two,page,not modelled,too early' 'A-01'
expect 1 'docs/requirements has no A-02' check 'A-01,DOCUMENTED,One,page,tested,' 'A-01 A-02'
expect 1 'docs/requirements has no A-03' check 'A-01,DOCUMENTED,One,page,tested,
A-02,DOCUMENTED,Two,page,tested,' 'A-01..03'
expect 1 'a.csv:2: A-01 is said to be tested, and no test names it' check 'A-01,DOCUMENTED,One,page,tested,' 'nothing'
expect 1 'A-01: DOCUMENTED, and no test shows it' check 'A-01,DOCUMENTED,One,page,modelled,' 'nothing'
expect 0 '1 modelled' check 'A-01,INFERRED,One,page,modelled,' 'nothing'
expect 1 'nothing says why' check 'A-01,DOCUMENTED,One,page,page is wrong,' 'nothing'
expect 1 'is no fate' check 'A-01,DOCUMENTED,One,page,done,' 'A-01'
expect 1 'twice' check 'A-01,DOCUMENTED,One,page,tested,
A-01,DOCUMENTED,Two,page,tested,' 'A-01'
expect 1 'six columns' check 'A-01,DOCUMENTED,One,page,tested' 'A-01'
cite() {
  rm -rf model sim docs/generated a.md scenarios/a.scn tests/vectors
  mkdir -p docs/generated "$(dirname "$1")"
  echo '| T1 | A start is accepted. | documented |' >docs/generated/fault-matrix.md
  printf '%s\n' "$2" >"$1"
  check 'A-01,DOCUMENTED,One,page,tested,
M-CC1,DOCUMENTED,Two,page,label,
R1,INFERRED,Three,page,label,
failover.md 4,INFERRED,Four,page,label,' 'A-01'
}
expect 0 '^1 requirements: .*; 3 labels$' cite model/a.c '/* A-01, M-CC1, R1, T1 (failover.md 4) */'
for label in A-02 M-CC2 M-Q5b S-G T2 F3b I1 R2 XYZ-001 'failover.md 5'; do
  expect 1 "^model/a.c:1: docs/requirements has no $label\$" cite model/a.c "/* M-CC1, $label. */"
done
expect 1 'has no A-02' cite sim/a.c 'const char *rule = "A-01..02";'
expect 1 'has no T2' cite sim/a.cs 'Start(); // T1 and T2'
expect 1 'has no T2' cite sim/a.h ' * the second line of a comment (T2)'
expect 1 'has no T2' cite model/a.def 'MIGRATION(T2, NONE)'
expect 1 'has no T2' cite scenarios/a.scn '# The start is refused (T2).'
expect 1 'has no T2' cite a.md 'The start is refused (T2).'
expect 0 '' cite scenarios/a.scn 'vm T2 on WEB-001 # in rack R7'
expect 0 '' cite sim/a.c '/* UTF-16, SHA-256, S-1-5-18, [A-Z0-9], I64 and 2012 R2 */'
expect 0 '' cite tests/vectors/release-0.1.0/a.scn '# M-CC2'
expect 1 'is no id' check 'M-CC1,INFERRED,One,page,modelled,' 'nothing'
expect 1 'expected id,status' sh -c "sed -i 1d $csv; WSFCSIM_ROOT=$work $root/tools/requirements"
[ "$bad" = 0 ] && echo 'the checker finds what is wrong'
[ "$bad" = 0 ]
