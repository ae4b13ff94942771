# Compares today's rows (table_rows.sh) with the samples in the record of a release.
# Usage: awk -f released_tables.awk RECORD ROWS

function fail(problem) {
  if (!said[problem]++)
    print problem
  failed = 1
}

FNR == NR {
  if ($1 == "file")
    table = $2
  if ($1 == "row") {
    columns[table, $2] = $3
    samples[table, $2]++
    sampled[table " " substr($0, 5)]
  }
  next
}

$2 == "-" {
  if (!strange[$1]++)
    fail($1 ": a program that defines the released macros does not know " $4)
  next
}

$3 != columns[$1, $2] { fail($1 ": " $2 " has " $3 " columns, and was released with " columns[$1, $2]) }
$0 in sampled { remaining[$1, $2]++ }

END {
  for (key in samples) {
    split(key, names, SUBSEP)
    if (2 * remaining[key] <= samples[key])
      fail(names[1] ": most of the recorded rows of " names[2] " are gone; did a column change?")
  }
  exit failed
}
