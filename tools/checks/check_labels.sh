#!/bin/sh
# Reports each cited label that docs/requirements and the fault matrix do not define.
# tools/requirements runs it in the root of the tree.  The exit code is 1 if there is such a label.
set -eu
export LC_ALL=C
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

matrix=docs/generated/fault-matrix.md
awk -F, 'FNR > 1 { print $1 }' docs/requirements/*.csv >"$work/defined"
[ ! -f "$matrix" ] || sed -n 's/^| \([TF][0-9][0-9a-z]*\) |.*/\1/p' "$matrix" >>"$work/defined"
families=$(sed -n 's/^\([A-Z]*\)-[0-9][0-9]*$/\1/p' "$work/defined" | sort -u | paste -sd '|' -)

# These forms are labels wherever they stand: MIG-001, START-01..04, M-CC3, S-G and "failover.md 4".
anywhere="($families)-[0-9]+(\\.\\.[0-9]+)?|[A-Z]-[A-Z]{1,3}[0-9]+[a-z]?|[FMQS]-[A-Z]{1,3}"
anywhere="$anywhere|(?<![/.])[a-z-]+\\.md [0-9]+"
# These forms can also be names of objects, so they count only in comments, pages and the model:
# T12, I1, F3b, and an id of an unknown family.  R5 is a common name, and counts only in the model.
short='T[1-9][0-9]?[a-z]?|I[1-9]|F[1-9][a-z]|[A-Z]{3,}-0[0-9]{2}'
comment='(/\*|//|^\s*\*\s|(^|\s)#\s)'

# cited PATTERN ARGUMENT...: prints FILE:LINE:LABEL for each match.  The files of earlier releases
# cannot change, and the test of this check cites undefined labels on purpose.
cited() {
  pattern=$1
  shift
  grep -rIHnoP --exclude-dir=.git --exclude-dir=node_modules --exclude-dir='release*' --exclude-dir=earlier \
    --exclude-dir=obj --exclude-dir=bin --exclude-dir=dist --exclude=requirements.sh \
    --exclude='*.svg' --exclude='*.json' -e "$pattern(?![\\w-])" "$@" || [ $? = 1 ]
}

# Folders such as build hold generated files, and are not searched.
set --
for path in *.md CMakeLists.txt clients docs model packaging scenarios sim studies tests tools; do
  [ ! -e "$path" ] || set -- "$@" "$path"
done
{
  cited "(?<![\\w-])($anywhere)" "$@"
  cited "(?:$comment|\\G(?!^)).*?(?<![\\w-])\\K($short)" "$@"
  cited "(?<![\\w-])($short)" --exclude='*' --include='*.md' "$@"
  [ ! -d model ] || cited "(?<![\\w-])($short|R[1-9][0-9]?)" model
} >"$work/cited"

sort -u "$work/cited" | awk -F: '
  function require(label) {
    if (label in defined)
      return
    print $1 ":" $2 ": docs/requirements has no " label > "/dev/stderr"
    problems++
  }
  FILENAME != "-" {
    defined[$0] = 1
    next
  }
  split($3, range, /-|\.\./) == 3 && $3 ~ /\.\./ {
    for (i = range[2] + 0; i <= range[3] + 0; i++)
      require(sprintf("%s-%0" length(range[2]) "d", range[1], i))
    next
  }
  { require($3) }
  END { exit problems > 0 }' "$work/defined" -
