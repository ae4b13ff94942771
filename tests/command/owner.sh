#!/bin/sh
# One database has one owner, whatever name leads to it; and what it has committed stays when its file
# is renamed or its log deleted.  Usage: owner.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
mkfifo lines

# own DATABASE: a shell that has a cluster there, and waits for lines on descriptor 3.
own() {
  "$wsfcsim" shell --db "$1" <lines >answers 2>&1 &
  owner=$!
  exec 3>lines
  : >answers
  tell 'host A memory=8GiB' 'show time'
}
# tell LINE...: and waits for the answer to the last one, or for the end.
tell() {
  : >answers
  printf '%s\n' "$@" >&3
  until grep -q . answers || ! kill -0 "$owner" 2>/dev/null; do sleep 0.05; done
}
release() {
  exec 3>&-
  wait "$owner"
  ended=$?
}
holds() { # DATABASE HOSTS
  expect 0 "^$2\$" sqlite3 "$1" "select group_concat(name, '') from v_node"
}

# --- other names of a file that somebody owns ---
mkdir -p data/inner
own data/a.db
ln -s a.db data/link.db
ln -s ../a.db data/inner/link.db
ln -s data folder
ln data/a.db data/hard.db
for name in data/a.db data/../data/a.db "$PWD/data/a.db" data/link.db data/inner/link.db folder/a.db data/hard.db; do
  expect 2 'in use by another process' sh -c "echo 'host B memory=8GiB' | '$wsfcsim' shell --db '$name'"
done
expect 1 'locked' sh -c "sqlite3 data/a.db-owner 'begin exclusive' || exit 1" # what older versions look for
tell 'host B memory=8GiB' 'show time'
release
holds data/a.db AB
for name in data/link.db folder/a.db data/hard.db; do
  expect 0 '0.000000 s' sh -c "echo 'show time' | '$wsfcsim' shell --db '$name'"
done

# --- an idle reader keeps no owner out, and lets no second one in ---
mkfifo queries
begin_reading() {
  rm -f rows
  sqlite3 read.db <queries >rows &
  reader=$!
  exec 4>queries
  echo 'select count(*) from v_node;' >&4
  eventually test -s rows
}
end_reading() {
  echo .quit >&4
  exec 4>&-
  wait "$reader"
}
continue_in() { echo 'show time' | "$wsfcsim" shell --db "$1"; }
echo 'host R memory=8GiB' | tee one.scn | "$wsfcsim" shell --db read.db
begin_reading
expect 0 '0.000000 s' continue_in read.db
expect 0 '' "$wsfcsim" serve --db read.db -- true
expect 0 ' 0 differences' "$wsfcsim" run one.scn --db read.db --replace
own read.db
ln read.db read-hard.db
for name in read.db read-hard.db; do
  expect 2 'in use by another process' continue_in $name
done
end_reading
expect 2 'in use by another process' continue_in read-hard.db
release
expect 1 '' test -e read.db-wal
holds read.db RA

# --- an owner of an older version has no lock but this ---
sqlite3 data/a.db-owner <lines >locked &
older=$!
exec 3>lines
echo "begin exclusive; select 'locked';" >&3
until grep -q locked locked; do sleep 0.05; done
for name in data/a.db data/link.db; do
  expect 2 'in use by another process' sh -c "echo 'show time' | '$wsfcsim' shell --db '$name'"
done
exec 3>&-
wait "$older"

# --- killed: SQLite keeps the last commits beside the name that was used ---
own killed.db
tell 'host B memory=8GiB' 'show time'
ln killed.db other.db
kill -9 "$owner"
release
expect 2 'the same file as .*killed.db, which has the last commits' \
  sh -c "echo 'show time' | '$wsfcsim' shell --db other.db"
expect 0 '0.000000 s' sh -c "echo 'show time' | '$wsfcsim' shell --db killed.db"
holds other.db AB

# --- renamed, with its folder or alone; its log deleted: said, and nothing committed is lost ---
# lose COMMAND DATABASE
lose() {
  own box/lost.db
  tell 'host B memory=8GiB' 'show time'
  eval "$1"
  tell 'host C memory=8GiB'
  release
  expect 0 'renamed, replaced or deleted' cat answers
  [ "$ended" = 2 ] || { bad=$((bad + 1)); echo "$1: the owner ended with $ended"; }
  holds "$2" AB
  expect 0 '0.000000 s' sh -c "echo 'show time' | '$wsfcsim' shell --db $2"
  rm -rf box moved
  mkdir box
}
mkdir box
lose 'mv box/lost.db box/found.db' box/found.db
lose 'mv box moved; mkdir box' moved/lost.db
lose 'rm box/lost.db-wal' box/lost.db
lose 'mv box/lost.db box/found.db; sqlite3 box/lost.db "create table t(x)"' box/found.db
# Between its last commit and its end.
own box/lost.db
mv box/lost.db box/found.db
release
holds box/found.db A
expect 1 '' test -e box/lost.db-wal

# --- a file, and a folder, that may not be written; root may, and is somebody else here ---
folder=$(mktemp -d)
somebody=$([ "$(id -u)" = 0 ] && echo 'setpriv --reuid=65534 --regid=65534 --clear-groups')
cp "$wsfcsim" "$folder/wsfcsim"
echo 'host A memory=8GiB' | "$wsfcsim" shell --db "$folder/a.db"
echo 'host B memory=8GiB' >"$folder/b.scn"
cp "$folder/a.db" "$folder/b.db" # nobody opens it while the folder is writable, so it has no -shm file
chmod 444 "$folder/a.db" "$folder/b.db" "$folder/b.scn"
chmod 777 "$folder"
expect 2 'it is read-only' sh -c "echo 'host B memory=8GiB' | $somebody '$folder/wsfcsim' shell --db '$folder/a.db'"
chmod 555 "$folder"
expect 2 'new.db: the database cannot be opened: its folder does not exist, or cannot be written' \
  sh -c "echo 'host B memory=8GiB' | $somebody '$folder/wsfcsim' shell --db '$folder/new.db'"
expect 2 'it is read-only' sh -c "$somebody '$folder/wsfcsim' run '$folder/b.scn' --db '$folder/b.db' --replace"
holds "$folder/a.db" A
chmod 755 "$folder"
rm -rf "$folder"

# --- names that are no files ---
for name in '' ':memory:' 'file:x.db' /dev/null box; do
  expect 2 '(expected|is not) .*file' "$wsfcsim" shell --db "$name"
  expect 2 '(expected|is not) .*file' "$wsfcsim" run "$root/scenarios/start-here/live-migration.scn" --db "$name"
done
[ "$bad" = 0 ] && echo 'one owner a database'
[ "$bad" = 0 ]
