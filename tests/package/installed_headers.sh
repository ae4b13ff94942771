#!/bin/sh
# The installed headers need nothing of the source tree, and no header is installed without a reason.
# Usage: installed_headers.sh PREFIX ROOT
set -eu
list=$2/packaging/installed_headers.txt
cd "$1/include/wsfcsim"
status=0
fail() {
  echo "$1"
  status=1
}

# A search also finds the includes that only C++ or Windows reads.
included=$(grep -rhE '^ *# *include *("|<model/|<sim/)' . | sed -E 's/^[^"<]*["<]([^">]*).*/\1/' | sort -u)
for file in $included; do
  [ -e "$file" ] || fail "$file is not installed, but these files include it: $(grep -rlF "$file" .)"
done

files=$(find model sim -type f)
for file in $files; do
  echo "$included" | cat - "$list" | grep -qxF "$file" || fail "$file is internal, but it is installed"
done

headers=$(grep '^[a-z]' "$list" | grep -v wide_streams) # that one is C++
for header in $headers; do
  echo "#include <$header>" | cc -std=c11 -fshort-wchar -I. -Werror=implicit -fsyntax-only -x c - ||
    fail "$header does not compile alone"
done
exit $status
