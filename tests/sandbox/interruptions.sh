#!/bin/sh
# A crash, a full disk or Ctrl-C at each call that keeps a change damages no file.
# Usage: interruptions.sh BUILD ROOT LIBRARY
# shellcheck disable=SC2016,SC2317 # the scripts expand their variables; functions are called through expect
set -u
# shellcheck source=tests/sandbox/place.sh
. "$2/tests/sandbox/place.sh"
library=$3
rows="SELECT group_concat(a, ' ') || ' ' || (SELECT * FROM pragma_integrity_check) FROM t"
# add ROW: leaves the row in the WAL.
add() { echo "sqlite3 lab.db '.dbconfig no_ckpt_on_close on' 'PRAGMA journal_mode = WAL' 'CREATE TABLE IF NOT EXISTS t (a)' 'INSERT INTO t VALUES ($1)'"; }
expect 0 'created' session "echo old >own; $(add 1)"
echo mine | tee mine.log mine.txt >/dev/null
seq 30000 >"$work/long"
cat mine.log "$work/long" >"$work/appended"
mkdir "$work/start" && cp -a "$work/current" "$HOME/.local" "$work/start"
script="cat ../long >own; cat ../long >>mine.log; echo other >mine.txt; cat ../long >new; sqlite3 lab.db 'VACUUM'; $(add 2)"

is_old_or_new() { [ "$(cat own)" = old ] || { cmp own ../long && [ "$(cat own.~1~)" = old ]; }; }
begins_as_appended() { cmp -n "$(wc -c <mine.log)" mine.log ../appended && [ "$(head -n 1 mine.log)" = mine ]; }

for how in kill full interrupt; do
  number=0
  while number=$((number + 1)) && cd "$work" && rm -rf current mark "$HOME/.local" && cp -a start/current . && cp -a start/.local "$HOME" && cd current; do
    FAIL_AT=$number FAIL_HOW=$how FAIL_MARK=$work/mark LD_PRELOAD=$library wsfcsim powershell -- "$script" >"$work/log" 2>&1
    status=$? before=$bad
    [ -e "$work/mark" ] || break
    expect 0 '' is_old_or_new
    expect 0 '' begins_as_appended
    expect 0 '^mine$' cat mine.txt
    [ ! -e new ] || expect 0 '' cmp new ../long
    expect 0 '^1( 2)? ok$' sqlite3 lab.db "$rows"
    ! grep -q '1 2' out || expect 0 '^1 ok$' sqlite3 lab.db.~1~ "$rows"
    if [ $how != kill ]; then
      expect 0 '' test "$status" = 2
      cmp -s mine.log ../appended || holds mine.log mine
      expect 1 '' sh -c 'ls -A | grep "^\.wsfcsim"'
      expect 0 'mine.txt' cat "$work/log"
    fi
    [ $how != interrupt ] || expect 0 '' sh -c 'cmp own ../long && cmp new ../long && cmp mine.log ../appended && [ -e lab.db.~1~ ]'
    [ "$bad" = "$before" ] || { echo "... with '$how' at the call $number:" && cat "$work/log"; }
  done
  expect 0 '' test "$number" -gt 25
done
[ "$bad" = 0 ]
