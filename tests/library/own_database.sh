#!/bin/sh
# A program may copy or query its own database, and no second writer gets in (docs/database.md).
# Usage: own_database.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work/other" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
program() { WSFCSIM_DB=lab.db "$build/tests/own_database" "$@"; }
write="echo 'Add-ClusterGroup Intruder' | '$build/wsfcsim' shell --db"
groups="SELECT group_concat(name) FROM (SELECT name FROM v_group WHERE name IN ('First', 'Intruder', 'Second') ORDER BY name)"

# survives ACTION PATTERN COMMAND: the command prints this, and the program then ends as usual.
survives() {
  rm -f lab.db* other/*
  expect 0 "$2" program "$1" "$3"
  expect 1 '' test -e lab.db-wal
  expect 0 '^First,Second$' sqlite3 lab.db "$groups"
}
for action in copy query; do
  survives $action '^SQL01$' "sqlite3 lab.db 'SELECT name FROM v_vm'"
  survives $action 'in use by another process' "$write lab.db"
done
survives copy 'in use by another process' "ln lab.db other/hard.db && $write other/hard.db"
# A new database in the place of a renamed one would share its log.
survives copy 'in use by another process' "mv lab.db other && $write lab.db; mv other/lab.db ."

rm -f lab.db*
mkfifo input
exec 3<>input
expect 137 '' program fork true <input 3>&-
expect 0 '' sh -c "$write lab.db"
exec 3>&-
expect 0 '^First,Intruder$' sqlite3 lab.db "$groups"
[ "$bad" = 0 ]
