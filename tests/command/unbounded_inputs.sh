#!/bin/sh
# Input that never ends is refused, and a database that cannot be read gets its true message.
# Usage: unbounded_inputs.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2317 # the functions are called through expect
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

# --- a line without an end ---
letters() { tr '\0' a </dev/zero | "$wsfcsim" shell "$@"; }
expect 2 'line 1: a NUL byte' "$wsfcsim" shell </dev/zero
expect 2 '"ok": ?false.*a NUL byte' "$wsfcsim" shell --json </dev/zero
expect 2 'line 1: expected a line of at most 16 MiB' letters
expect 2 '"ok": ?false.*at most 16 MiB' letters --json

# --- files that include each other many times ---
for i in 1 2 3 4 5 6 7; do yes "include $((i + 1)).scn" | head -n 40 >$i.scn; done
echo 'advance 1us' >8.scn
expect 2 '7.scn:[0-9]+: expected at most 20,000 includes in all' "$wsfcsim" run 1.scn
expect 2 'at most 20,000 includes' "$wsfcsim" whatif 1.scn
yes 'include 8.scn' | head -n 20000 >most.scn
expect 0 ' 20000 commands' "$wsfcsim" run most.scn
{ echo 'advance 1us' && head -c 16000000 /dev/zero | tr '\0' '#'; } >large.scn
yes 'include large.scn' | head -n 17 >often.scn
expect 2 '^(wsfcsim: )?often.scn:17: expected at most 256 MiB' "$wsfcsim" run often.scn

# --- a pipe is read only once ---
piped() { printf 'VM,Host,MemoryGB\na,H1,4\nb,H2,4\n' | "$wsfcsim" whatif /dev/stdin --host-memory 64GiB --lose each; }
expect 0 '2 hosts and 2 running VMs' piped

# --- a damaged database ---
"$wsfcsim" run "$root/scenarios/start-here/live-migration.scn" --db lab.db >/dev/null
head -c 20000 lab.db >cut.db
expect 2 'cut.db: the database cannot be read: it is damaged' "$wsfcsim" whatif cut.db --lose each
expect 2 'cut.db: .*damaged' "$wsfcsim" run "$root/scenarios/start-here/live-migration.scn" --db cut.db --continue

# --- a folder that cannot be written ---
# root may write anywhere, unless it gives up that capability.
restricted() { if [ "$(id -u)" = 0 ]; then setpriv --bounding-set -dac_override "$@"; else "$@"; fi; }
folder='50% #1?'
mkdir "$folder" && cp lab.db "$folder" && cp lab.db "$folder/killed.db" && echo commits >"$folder/killed.db-wal"
chmod a-w "$folder"
if restricted true 2>/dev/null && ! restricted touch "$folder/file" 2>/dev/null; then
  expect 0 '^Cluster LAB: 2 hosts and 1 running VM' restricted "$wsfcsim" whatif "$folder/lab.db" --lose each
  expect 2 'killed.db: .*-wal file, which can only be read in a writable folder' restricted "$wsfcsim" whatif "$folder/killed.db" --lose each
  expect 2 'lab.db cannot be locked: its folder must be writable' restricted "$wsfcsim" shell --db "$folder/lab.db" </dev/null
else
  echo 'SKIPPED: a folder that cannot be written, because this user can write everywhere'
fi
chmod u+w "$folder"

echo "$bad failed"
[ "$bad" = 0 ]
