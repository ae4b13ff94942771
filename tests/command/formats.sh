#!/bin/sh
# Databases of every format open, go on with the recorded results, and keep the columns of their
# views; what cannot be renewed stays as it is.
# Usage: formats.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

# copy FROM: as t.db, with what was written ahead.
copy() {
  rm -f t.db*
  cp "$1" t.db
  [ ! -e "$1-wal" ] || cp "$1-wal" t.db-wal
  chmod u+w t.db*
}

# go_on WORLD: continues t.db, and prints the digest at the end.  Under today's rules, only the order of lists and the
# digest may differ from what WORLD has recorded.
go_on() {
  "$wsfcsim" run "$1" --db t.db --continue >report 2>&1
  [ $? -le 1 ] || { cat report && return 2; }
  sed -n 's/^  - //p' report | grep -vxE '[0-9a-f]{16}' | sort >recorded
  sed -n 's/^  + //p' report | grep -vxE '[0-9a-f]{16}' | sort | diff recorded - || return
  sed -n 's/.* commands, .* digest //p' report | grep .
}

found=0
for format in "$root"/tests/vectors/format-*; do
  world=$format/world.scn
  for database in "$format"/*.db; do
    found=$((found + 1))
    copy "$database"
    expect 0 '' go_on "$world"
    digest=$(cat out)
    expect 0 '^ok$' sqlite3 t.db 'PRAGMA integrity_check'
    while read -r view columns; do
      for column in $columns; do
        expect 0 '^1$' sqlite3 t.db \
          "SELECT count(*) FROM pragma_table_info('$view') WHERE name = '$column'"
      done
      expect 0 '' sqlite3 t.db "SELECT * FROM $view"
    done <"$format/views.txt"
    # Once more, as a database of today.
    expect 0 "^$digest\$" go_on "$world"
  done
done
[ "$found" -ge 3 ] || expect 0 '' false

# A cluster in a state that only earlier rules produce keeps running, and then follows today's rules.
answers() {
  printf '%s\n' "$@" | "$wsfcsim" shell --db t.db
}
copy "$root/tests/vectors/earlier-rules/last-node.db"
expect 0 '^Votes *: 1, 1 needed' answers 'advance 1d' 'show quorum'
expect 0 '^WEB *NODE1 *Online' answers 'Get-ClusterGroup WEB'
expect 0 '^Votes *: 3, 2 needed' answers 'fault witness * return' 'advance 1h' 'show quorum'
expect 0 '^Quorum *: lost' answers 'fault witness * lost' 'advance 1h' 'show quorum'

# The host of a quarantined node crashes during its drain, which leaves the timer of that drain.
rm -f t.db*
expect 0 '' answers 'host N1 memory=16GiB' 'host N2 memory=16GiB' 'host N3 memory=16GiB' 'network LAN bandwidth=1Gbit' \
  'vm V on N2 memory=12GiB' 'New-Cluster -Name C -Node N1,N2,N3' 'Add-ClusterVirtualMachineRole -VMName V' \
  '(Get-Cluster).QuarantineThreshold = 1' 'fault service N2 crash for=30s' 'advance 1min' 'fault host N2 crash' 'advance 1min'
expect 0 '^V +N[13] +Online' answers 'advance 1d' 'Get-ClusterGroup V'

# A failure in the middle of renewing leaves the old database, which opens when there is room.
first=$root/tests/vectors/format-1
copy "$first/migrating.db"
digest=$(go_on "$first/world.scn")
copy "$first/migrating.db"
before=$(sqlite3 t.db .dump | cksum)
expect 2 'could not be upgraded from its older format and is unchanged' bash -c "trap '' XFSZ; ulimit -f 40; exec '$wsfcsim' run '$first/world.scn' --db t.db --continue"
expect 0 '^1$' sqlite3 t.db 'PRAGMA user_version'
expect 0 "^$before\$" sh -c 'sqlite3 t.db .dump | cksum'
expect 0 "^$digest\$" go_on "$first/world.scn"

# What was changed by hand, and what is newer, is refused with its reason.
copy "$first/finished.db"
sqlite3 t.db "DROP TRIGGER vm_UPDATE; UPDATE vm SET memory = memory + 1 WHERE id = 0"
expect 2 'the content was changed by another program' "$wsfcsim" run "$first/world.scn" --db t.db --continue
copy "$first/finished.db"
sqlite3 t.db "PRAGMA user_version = 1000"
expect 2 'written by a newer wsfcsim: its format is 1000' "$wsfcsim" run "$first/world.scn" --db t.db --continue
copy "$first/finished.db"
expect 0 '' "$wsfcsim" run "$first/world.scn" --db t.db --continue --allow-gap 'storage affinity of sites'
sqlite3 t.db "DROP TRIGGER setting_UPDATE; UPDATE setting SET value = value + 1 WHERE name = 'schema.size'"
expect 2 'columns, events or properties that this version does not support' "$wsfcsim" run "$first/world.scn" --db t.db --continue

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ] || exit 1
echo "$found databases of older formats"
