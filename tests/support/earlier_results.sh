# shellcheck shell=sh
# Compares a folder of what-if results with one that an earlier release wrote; sourced after expect.sh.
# New columns come last, so the columns that the earlier release had must be the same.

# same_tables EARLIER NOW
same_tables() {
  cut -d , -f "1-$(head -n 1 "$1/trials.csv" | tr , '\n' | wc -l)" "$2/trials.csv" >earlier-columns.csv
  expect 0 '' cmp "$1/trials.csv" earlier-columns.csv
  expect 0 '' cmp "$1/outages.csv" "$2/outages.csv"
}

# same_database EARLIER NOW
same_database() {
  for table in study arm trial outage; do
    columns=$(sqlite3 "file:$1/results.db?immutable=1" "SELECT group_concat('\"' || name || '\"') FROM pragma_table_info('$table')")
    expect 0 '^0$' sqlite3 "$2/results.db" "ATTACH '$1/results.db' AS old;
      SELECT count(*) FROM (SELECT * FROM old.$table EXCEPT SELECT $columns FROM main.$table)"
  done
}
