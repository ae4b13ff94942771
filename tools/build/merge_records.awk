# Prints the union of records of the C interface (tools/record_release), header by header.
# Usage: awk -f merge_records.awk RECORD...
# New headers, includes and lines follow the earlier ones, so a release only adds to the record.

$1 == "file" {
  file = $2
  if (!known[file]++)
    files[++count] = file
  for (i = 3; i <= NF; i++)
    if (!included[file, $i]++)
      includes[file] = includes[file] " " $i
  next
}

!seen[file, $0]++ { lines[file] = lines[file] $0 "\n" }

END {
  for (i = 1; i <= count; i++)
    printf "file %s%s\n%s", files[i], includes[files[i]], lines[files[i]]
}
