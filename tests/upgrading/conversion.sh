#!/bin/sh
# The conversion to format 3 keeps what a database has shown, and keeps all of it or nothing.
# Usage: conversion.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
wsfcsim=$build/wsfcsim vectors=$root/tests/vectors
export WSFCSIM_STATE="$work/state"

unpack() {
  rm -f t.db*
  gzip -dc "$vectors/$1.db.gz" >t.db
}

say() {
  printf '%s\n' "$@" | "$wsfcsim" shell --db t.db
}

# count_notes COMMAND...
count_notes() {
  "$@" 2>&1 | awk '/note: .*retired switch/ { notes++ } END { print notes + 0 }'
}

# --- values that the defaults of 0.2 did not store ---
unpack release-0.11.0/earlier-defaults/settings
expect 0 '^1$' count_notes say
expect 0 '^0$' count_notes say
expect 0 '^3$' sqlite3 t.db 'PRAGMA user_version'
expect 0 '^0$' sqlite3 t.db "SELECT count(*) FROM setting WHERE name = 'switch.memory-file'"
expect 0 '^ *45 +400 +10 +20$' \
  say 'Get-Cluster | Format-Table ClusSvcHangTimeout,ClusterLogSize,RouteHistoryLength,ShutdownTimeoutInMinutes'
expect 0 '^3$' say '(Get-ClusterGroup ROOMY).DefaultOwner'
expect 0 '^3,1$' say 'Add-ClusterResource NEW ROOMY "Generic Service" | Out-Null' \
  "(Get-ClusterResource 'Cluster Name',NEW).RestartThreshold -join ','"

# The first volume is nearly empty, and the second has less room than the memory of its VM.
free="(Get-Volume | Where-Object FileSystem -eq CSVFS).SizeRemaining -join ','"
expect 0 '^107373133824,2147483648$' say "$free"
expect 0 '^107373133824,6442450944$' say 'Stop-VM TIGHT -TurnOff' "$free"
expect 0 '^103078166528,2147483648$' say 'Start-VM TIGHT' 'Start-VM OFF' "$free"

# A VM has failed over, and its ISO file is missing.  Its VmState is still Unknown.
unpack release-0.11.0/earlier-defaults/unknown-state
expect 0 '^VmState +: 0 ' say 'show vm V10'
expect 0 '^Running$' say "Set-VMDvdDrive V10 -Path \$null" 'Get-VM | Where-Object State -eq Running | Stop-VM -TurnOff' \
  'Start-ClusterGroup V10' '(Get-VM V10).State' 'clear gaps'

# Under the rules of 0.3, a shared volume waits for a global group set.
unpack release-0.11.0/earlier-defaults/waiting-volume
expect 0 '^Online$' say 'advance 10s' '(Get-ClusterSharedVolume).State'

# --- a database of format 3 from before the table of cautions ---
unpack before-0.12.0/imported
cp t.db unchanged.db
expect 0 '^Every running VM can live-migrate' "$wsfcsim" whatif t.db --mobility --check
expect 0 '' cmp t.db unchanged.db
expect 0 '' say 'doubt "only the memory is known" memory'
expect 3 '^Not checked.* only the memory is known' "$wsfcsim" whatif t.db --mobility --check
expect 0 '' say 'advance 1h'

# --- switches ---
for name in release-0.11.0/earlier-defaults/switches before-0.12.0/switches; do
  unpack $name
  expect 0 'note: .*retired switch object-properties=documented$' say
  for switch in 'live-pass +: optional' 'retry-on-failure +: once' 'node-releases +: any' 'quorum +: ignored'; do
    expect 0 "^$switch\$" say 'show switches'
  done
  expect 0 '^ *40 +20$' say 'Get-Cluster | Format-Table RouteHistoryLength,ShutdownTimeoutInMinutes'
done
unpack release-0.11.0/databases/two-sides
expect 0 '^0$' count_notes say
for switch in 'live-pass +: always' 'retry-on-failure +: series' 'node-releases +: checked'; do
  expect 0 "^$switch\$" say 'show switches'
done

# The checksum of format 2 covers the retired switches.
unpack release-0.11.0/earlier-defaults/switches
sqlite3 t.db "DROP TRIGGER setting_UPDATE; UPDATE setting SET value = 0 WHERE name = 'switch.memory-file'"
expect 2 'changed by another program' say
expect 0 '^2$' sqlite3 t.db 'PRAGMA user_version'

# --- a database without room for another property ---
unpack release-0.11.0/earlier-defaults/full
for _ in first second; do
  expect 0 '^10,4294967295,64$' say "((Get-Cluster).RouteHistoryLength,
    (Get-ClusterResource 'Cluster Name' | Get-ClusterParameter StatusDNS).Value,
    (Get-ClusterGroup G126 | Get-ClusterParameter P64).Value) -join ','"
done

# --- a full disk, and a kill, after each few pages of a partitioned cluster's conversion ---
# open_within KIB TRAP: SIGXFSZ kills the process, unless TRAP ignores it.
open_within() {
  bash -c "trap '$2' XFSZ; ulimit -c 0; ulimit -f $1; exec '$wsfcsim' shell --db t.db"
}
unpack release-0.2.0/databases/two-sides
before=$(sqlite3 t.db .dump | cksum)
say 'show digest' >whole 2>/dev/null
for trap in '' -; do
  unchanged=0
  for size in $(seq 40 16 1000); do
    unpack release-0.2.0/databases/two-sides
    open_within "$size" "$trap" </dev/null >/dev/null 2>&1
    rm -f seen.db* && cp t.db seen.db && { [ ! -e t.db-wal ] || cp t.db-wal seen.db-wal; }
    expect 0 "^$(cat whole)\$" say 'show digest'
    [ "$(sqlite3 seen.db 'PRAGMA user_version')" = 2 ] || break
    expect 0 "^$before\$" sh -c 'sqlite3 seen.db .dump | cksum'
    unchanged=$((unchanged + 1))
  done
  expect 0 '' test $unchanged -ge 3 -a "$size" -lt 1000
done

# Without room for its conversion, the database can be read, and refuses changes.
unpack release-0.2.0/databases/two-sides
printf '%s\n' 'Get-ClusterNode N1' '(Get-Cluster).RouteHistoryLength' 'Add-ClusterGroup NEW' >lines
expect 2 'could not be upgraded .* the file size limit is exceeded' open_within 40 '' <lines
cp out refused
expect 0 '^N1 +Up' cat refused
expect 0 '^10$' cat refused
expect 0 "^$before\$" sh -c 'sqlite3 t.db .dump | cksum'

# --- reading converts a copy ---
unpack release-0.11.0/earlier-defaults/settings
before=$(cksum <t.db)
chmod a-w t.db
expect 0 '^N\+1: ' "$wsfcsim" whatif t.db --lose each
expect 0 '^1$' count_notes "$wsfcsim" whatif t.db --all --out answers
expect 0 "^$before\$" sh -c 'cksum <t.db'

for file in "$vectors"/release-0.11.0/earlier-defaults/*.db.gz; do
  gzip -dc "$file" >"each-$(basename "$file" .gz)"
done
expect 0 '^5 databases, 0 failures' "$build/tests/continue_databases" each-*.db

echo "$bad failed"
[ "$bad" = 0 ]
