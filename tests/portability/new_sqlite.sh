#!/bin/sh
# A database has one owner and any readers, also with the locking of SQLite 3.51 and later.
# Usage: new_sqlite.sh BUILD ROOT WORK.  Exits with 77 and the reason if that SQLite cannot be installed.
set -eu
build=$1 root=$2 work=$3 version=3.54.1
package=$(sh "$root/tools/build/conda_package" libsqlite $version) || { echo "$package"; exit 77; }

# The system's sqlite3 refuses another version of its library, so the readers keep the old one.
rm -rf "$work" && mkdir -p "$work/bin"
printf '#!/bin/sh\nLD_PRELOAD= exec "%s" "$@"\n' "$(command -v sqlite3)" >"$work/bin/sqlite3"
chmod +x "$work/bin/sqlite3"
export PATH="$work/bin:$PATH" LD_PRELOAD="$package/lib/libsqlite3.so.0"

# The header of a database has the version of the SQLite that wrote it.
echo 'host A memory=8GiB' | "$build/wsfcsim" shell --db "$work/new.db"
writer=$(od -An -tu1 -j96 -N4 "$work/new.db" |
  awk '{ n = ($2 * 256 + $3) * 256 + $4; printf "%d.%d.%d", n / 1000000, n / 1000 % 1000, n % 1000 }')
[ "$writer" = $version ] || { echo "wsfcsim uses SQLite $writer instead of $version"; exit 1; }

sh "$root/tests/command/owner.sh" "$build/wsfcsim" "$root" "$work/owner"
sh "$root/tests/library/library.sh" "$build" "$root" "$work/library"
sh "$root/tests/library/own_database.sh" "$build" "$root" "$work/own_database"
