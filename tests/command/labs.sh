#!/bin/sh
# Checks of a history in the shell, with a database. tests/sim/course_test.c tests the labs themselves.
# Usage: labs.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

# --- what is no check, and what was undone or came before ---
typed() { printf '%s\n' "$1" | "$wsfcsim" shell --db lab.db; }
expect 0 '' typed 'host A memory=8GiB
vm SQL01 on A memory=1GiB
check within 1h'
expect 1 '^check failed: VmState of SQL01 became Paused at 0.100000 s$' typed 'task "Leave it alone."
Suspend-VM SQL01
advance 10s
Resume-VM SQL01
check never vm SQL01 VmState Paused'
expect 1 '^check failed: it took 3600.000000 s$' typed 'task "Be quick."
Suspend-VM SQL01
undo
check never vm SQL01 VmState Paused
advance 1h
check within 59min'
expect 2 "column 28: 'soon': expected a duration" typed 'task "."
check downtime SQL01 below soon'
expect 2 'expected check downtime VM below DURATION' typed 'check downtime SQL01 above 2s'
expect 2 "there is no virtual machine 'SQL02'" typed 'check never vm SQL02 VmState Paused'
expect 2 'expected a part of a command' typed 'check commands without ""'

# --- a database of an earlier version, whose cluster is of another size ---
cp "$root/tests/vectors/format-1/finished.db" earlier.db
expect 1 '^check failed: it took 2.000000 s$' sh -c "printf 'task x\nadvance 2s\ncheck within 1s\n' |
  '$wsfcsim' shell --db earlier.db"

[ "$bad" = 0 ]
