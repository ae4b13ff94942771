#!/bin/sh
# Prints the rows of .def tables as a program sees them that defines the named macros.
# Usage: table_rows.sh -IFOLDER...
# Reads lines "TABLE MACRO...", and prints lines "TABLE MACRO COLUMNS ROW".  Whatever else a table
# expands to is printed with the macro "-".  A phrase becomes "...", because wording may change.
set -eu
expanded=$(awk '{
  print "released_table \"" $1 "\""
  for (i = 2; i <= NF; i++)
    print "#define " $i "(...) released_row " $i "(__VA_ARGS__)"
  print "#include <" $1 ">"
  for (i = 2; i <= NF; i++)
    print "#undef " $i
}' | cc -E -P "$@" -x c -)

printf '%s\n' "$expanded" | awk '
function take(token) {
  if (depth > 0 || (macro != "" && token == "(")) {
    depth += (token == "(") - (token == ")")
    columns += depth == 1 && token == ","
    if (token ~ /^".* /)
      token = "\"...\""
    if (token !~ /^"/ || previous !~ /^"/) # a text may continue on the next line
      row = row (previous ~ /^[A-Za-z_]/ && token ~ /^[A-Za-z_]/ ? " " : "") token
    if (depth == 0) {
      print table, macro, columns, row
      macro = ""
    }
  } else if (previous == "released_table") {
    table = substr(token, 2, length(token) - 2)
  } else if (previous == "released_row") {
    macro = row = token
    columns = 1
  } else if (token !~ /^released_(table|row)$/) {
    print table, "-", 0, token
  }
  previous = token
}

{
  for (rest = $0; match(rest, /"([^"\\]|\\.)*"|[A-Za-z_0-9]+|[^ \t]/); rest = substr(rest, next_at)) {
    next_at = RSTART + RLENGTH
    take(substr(rest, RSTART, RLENGTH))
  }
}'
