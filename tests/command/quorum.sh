#!/bin/sh
# Quorum as readers of the database see it, each line in a process of its own; and bad input.
# Usage: quorum.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

typed() { printf '%s\n' "$@" | "$wsfcsim" shell --db lab.db; }
rows() { sqlite3 -separator , -newline ';' lab.db "$1"; }
# after LINE QUERY ROWS
after() {
  expect 0 '' typed "$1"
  expect 0 "^$3;\$" rows "$2"
}
quorum='SELECT * FROM v_quorum' votes='SELECT name, Weight, DynamicWeight, Active FROM v_vote'

expect 0 '' typed 'host A memory=8GiB' 'host B memory=8GiB' 'host C memory=8GiB' 'host D memory=8GiB' \
  'network LAN bandwidth=1Gbit' 'network SAN bandwidth=1Gbit'
after 'New-Cluster LAB -Node A,B,C,D' "$votes" 'A,1,1,1;B,1,1,1;C,1,1,1;D,1,0,1'
after 'Set-ClusterQuorum -FileShareWitness \\FS1\W' "$quorum" 'LAB,Held,File Share Witness,5,3,5'
after '(Get-ClusterNode D).NodeWeight = 0' "$votes" 'A,1,1,1;B,1,1,1;C,1,1,1;D,0,0,1;File Share Witness,1,0,1'
after 'Suspend-ClusterNode B' 'SELECT Active FROM v_vote WHERE name = '"'B'" 1 # a paused node still votes
expect 0 '' typed 'Resume-ClusterNode B'
after 'fault link A B on SAN for=1min' 'SELECT StateName FROM v_network' 'Up;Partitioned'
after 'advance 1min' 'SELECT StateName FROM v_network' 'Up;Up'

expect 2 "the host 'A' is named twice" typed 'fault partition A,B A,C,D'
expect 2 "the host 'D' is on neither side" typed 'fault partition A,B C'
expect 2 "there is no network 'WAN'" typed 'fault link A B on WAN'
expect 2 'expected the name of a network' typed 'fault partition A,B C,D on'
expect 2 'expected lost, denied or return' typed 'fault witness A gone'
expect 2 "there is no .* 'E'" typed 'show quorum as E'

expect 0 '' typed 'Stop-ClusterNode D' 'fault host A crash' 'fault host B crash'
after 'advance 1min' "$quorum" 'LAB,Lost,File Share Witness,3,2,0'
after 'Stop-ClusterNode C' 'SELECT DISTINCT StateName FROM v_network' 'Unavailable'
expect 0 '' typed 'Start-ClusterNode D'
after 'advance 1min' 'SELECT message FROM v_event WHERE id = 5398' '.*: 2, available: 0\..*'
expect 0 '' typed 'Start-ClusterNode C -ForceQuorum'
after 'advance 1min' "$quorum" 'LAB,Forced,File Share Witness,3,2,1'

# A and B come back where they do not reach C: the views show their side, which has quorum.
sides='SELECT (SELECT count(*) FROM other_view), count(*) FROM configuration_copy'
after 'Add-ClusterGroup Forced' "$sides" '0,1'
expect 0 '' typed 'fault partition A,B C,D' 'fault host A return' 'fault host B return'
after 'advance 1min' "SELECT name FROM v_node WHERE StateName = 'Up'" 'A;B'
expect 0 '' typed 'Stop-ClusterNode D' 'Add-ClusterGroup Later -Cluster C'
after 'Add-ClusterGroup Majority' "SELECT name FROM v_group WHERE GroupType > 2" 'Majority'
expect 0 '^1,1;$' rows "$sides"
# damaged SQL SENTENCE
damaged() {
  rm -f damaged.db*
  sqlite3 lab.db '.backup damaged.db'
  sqlite3 damaged.db '.dbconfig enable_trigger off' "$1" >/dev/null
  expect 2 "$2" sh -c "echo 'show time' | '$wsfcsim' shell --db damaged.db"
}
damaged 'UPDATE other_view SET snapshot = substr(snapshot, 1, 99)' 'a view is damaged'
damaged 'DELETE FROM other_view; DELETE FROM other_object; DELETE FROM other_timer' 'a host belongs to one view'
damaged "INSERT INTO other_object VALUES(1, 3, 99, x'4700')" 'an object of a view is damaged'
damaged 'INSERT INTO other_timer VALUES(1, 5, 0, 0, 0, 0, 0, 0)' 'a timer is invalid'
damaged "UPDATE configuration_copy SET snapshot = x''" 'of a stopped node is damaged'
damaged 'UPDATE configuration_copy SET last_of_view = 1' 'checksum'
damaged 'DELETE FROM configuration_copy' 'that a node left with'
expect 0 '' typed 'fault partition A,B C,D mended' 'Start-ClusterNode D'
after 'advance 3min' "SELECT name FROM v_group WHERE GroupType > 2" 'Forced;Later'
expect 0 '^0,0;$' rows "$sides"
expect 0 '^A;B;$' rows 'SELECT nodes FROM v_event WHERE id = 5396'

rm lab.db*
cp "$root/tests/vectors/format-1/finished.db" lab.db
chmod u+w lab.db
expect 0 'not needed; .* of an earlier version' typed 'show quorum'
expect 0 '^Ignored;$' rows 'SELECT StateName FROM v_quorum'

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
