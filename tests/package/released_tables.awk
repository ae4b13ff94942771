# Compares today's rows (table_rows.sh) with the samples in the record of the releases.
# Usage: awk -f released_tables.awk TABLES ROWS RECORD, where table_rows.sh made ROWS from TABLES.

function fail(problem) {
  if (!said[problem]++)
    print problem
  failed = 1
}

FILENAME == ARGV[1] {
  for (i = 2; i <= NF; i++)
    defined[$1, $i]
  next
}

FILENAME == ARGV[2] {
  if ($2 == "-" && !strange[$1]++)
    fail($1 ": a program that defines the released macros does not know " $4)
  if (!has_columns[$1, $2, $3]++)
    column_counts[$1, $2] = column_counts[$1, $2] " " $3
  present[$0]
  next
}

$1 == "file" { table = $2 }

# Each sample is judged alone, so that the rows of other releases cannot outvote it.
$1 == "rows" && (table, $2) in defined {
  for (i = split(column_counts[table, $2], columns); i > 0; i--)
    if (columns[i] != $3)
      fail(table ": " $2 " has " columns[i] " columns, and was released with " $3)
  count = split(substr($0, length($1 $2 $3) + 4), rows, " [|] ")
  remaining = 0
  for (i = 1; i <= count; i++)
    remaining += ((table " " $2 " " $3 " " rows[i]) in present)
  if (2 * remaining <= count)
    fail(table ": most of the recorded rows of " $2 " are gone; did a column change?")
}

END { exit failed }
