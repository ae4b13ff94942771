#!/bin/sh
# The sandbox keeps a SQLite database and its companions as one.  Usage: databases.sh BUILD ROOT
# shellcheck disable=SC2016,SC2317 # the scripts expand their variables; functions are called through expect
set -u
# shellcheck source=tests/sandbox/place.sh
. "$2/tests/sandbox/place.sh"

# killed DATABASE ROW: adds a row, and dies with it in the WAL.
cat >"$work/bin/killed" <<'END'
#!/bin/sh
sqlite3 "$1" 'PRAGMA journal_mode = WAL' 'CREATE TABLE IF NOT EXISTS t (a)' "INSERT INTO t VALUES ('$2')" '.shell kill -KILL $PPID' >/dev/null
[ -s "$1-wal" ]
END
chmod +x "$work/bin/killed"

# has_rows DATABASE ROWS: looks at a copy, because SQLite would write the WAL back.
has_rows() {
  rm -f "$work"/copy.db*
  for suffix in '' -wal -journal; do [ ! -e "$1$suffix" ] || cp "$1$suffix" "$work/copy.db$suffix"; done
  expect 0 "^$2 ok\$" sqlite3 "$work/copy.db" "SELECT group_concat(a, ' ') || ' ' || (SELECT * FROM pragma_integrity_check) FROM t"
}

# --- a killed session that is continued ---
expect 0 '^  created       lab.db$' session 'killed lab.db one'
said 1 'wal|shm'
has_rows lab.db one
expect 0 '^  replaced      lab.db; the earlier version is lab.db.~1~$' session 'killed lab.db two'
said 1 'appended'
has_rows lab.db 'one two'
expect 0 'lab.db.~2~$' session "sqlite3 lab.db \"INSERT INTO t VALUES ('three')\""
said 1 'not removed'
expect 1 '' test -e lab.db-wal
has_rows lab.db 'one two three' && has_rows lab.db.~1~ one && has_rows lab.db.~2~ 'one two'

expect 0 'created       hot.db$' session "sqlite3 hot.db 'CREATE TABLE t (a)' 'INSERT INTO t VALUES (1)' 'PRAGMA cache_size = 1' BEGIN \
  'INSERT INTO t SELECT zeroblob(9999) FROM generate_series(1, 99)' '.shell exec kill -KILL \$PPID'; test -s hot.db-journal"
has_rows hot.db 1

# --- a query changes nothing, and a removal or an append does not reach it ---
expect 0 '^3$' session 'sqlite3 -readonly lab.db "SELECT count(*) FROM t"'
said 1 'lab.db'
expect 0 'not removed   lab.db$' session 'rm lab.db; echo other >lab.db-wal'
expect 1 '' test -e lab.db-wal
mkdir folder && sqlite3 folder/mine.db "CREATE TABLE t (a); INSERT INTO t VALUES ('mine')" && cp folder/mine.db before
expect 2 'mine.db.new$' session 'echo more >>folder/mine.db'
expect 0 '' cmp before folder/mine.db

# --- a database of the user, with commits in its WAL ---
expect 0 '' killed folder/mine.db waiting
expect 2 "^  not replaced  folder/mine.db; the script's version is folder/mine.db.new$" session 'killed folder/mine.db script'
has_rows folder/mine.db 'mine waiting' && has_rows folder/mine.db.new 'mine waiting script'
expect 2 'mine.db.new$' session 'rm -r folder; mkdir folder; sqlite3 folder/mine.db "CREATE TABLE t (a); INSERT INTO t VALUES (1)"'
has_rows folder/mine.db 'mine waiting' && has_rows folder/mine.db.new 1
mv folder/mine.db-wal orphan.db-wal
expect 2 'orphan.db.new$' session 'rm orphan.db-wal; sqlite3 orphan.db "CREATE TABLE t (a)"'
expect 1 '' test -e orphan.db

# --- an own database that another process has open, without a lock or a change ---
sleep 600 3<lab.db &
background=$!
expect 2 'lab.db, which another program has open' session "sqlite3 lab.db \"INSERT INTO t VALUES ('four')\""
has_rows lab.db 'one two three' && has_rows lab.db.new 'one two three four'

# --- a server outside ---
move() { echo "echo 'Move-ClusterVirtualMachineRole SQL01 -Node $1' | wsfcsim shell $2"; }
owner='SELECT owner FROM v_vm'
printf 'host NODE%s memory=64GiB\n' 1 2 3 >three.scn
printf '%s\n' 'network LAN bandwidth=10Gbit' 'vm SQL01 on NODE1 memory=4GiB' 'New-Cluster -Name LAB -Node NODE1,NODE2,NODE3 | Out-Null' \
  'Add-ClusterVirtualMachineRole SQL01 | Out-Null' >>three.scn
expect 0 'created       served.db$' session 'wsfcsim run three.scn --db served.db'
wsfcsim serve --db served.db --clock virtual --ready ready 2>"$work/server.log" &
server=$! background="$background $!"
eventually test -e ready
expect 2 'not replaced  served.db' session "$(move NODE2 '--db served.db')"
expect 0 '^NODE3$' sh -c '. ./ready; wsfcsim powershell -- "$0"' "$(move NODE3 ''); sqlite3 served.db '$owner'"
said 1 served.db
kill "$server"
expect 0 '' wait "$server"
expect 0 '^NODE3$' sqlite3 served.db "$owner"
expect 0 '^NODE2$' sqlite3 served.db.new "$owner"

# --- with WSFCSIM_DB, a script sees each commit, and cannot damage the database ---
export WSFCSIM_DB=session.db WSFCSIM_SCENARIO=three.scn
expect 0 '^NODE1 NODE2$' session "before=\$(sqlite3 session.db '$owner'); $(move NODE2 '') >/dev/null
  echo \$before \$(sqlite3 session.db '$owner'); cp session.db copy.db; cp session.db-wal copy.db-wal"
said 1 'session.db'
expect 0 '^NODE2$' sqlite3 copy.db "$owner"
expect 0 '^second writer: 2$' session "rm -f session.db session.db-wal; sqlite3 session.db 'DROP TABLE cluster'
  (unset WSFCSIM_SERVER; $(move NODE1 '--db session.db')); echo second writer: \$?; $(move NODE3 '')"
expect 0 '^NODE3$' sqlite3 session.db "$owner"
expect 0 '' session "$(move NODE2 ''); wsfcsim run three.scn --connect"
expect 0 '^NODE2$' sqlite3 session.db "$owner"
expect 0 'not written   session.db$' session "$(move NODE1 '--db session.db')" --sandbox
expect 0 '^NODE2$' sqlite3 session.db "$owner"
unset WSFCSIM_DB WSFCSIM_SCENARIO
repeat_as_plain_user
[ "$bad" = 0 ]
