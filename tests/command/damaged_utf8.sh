#!/bin/sh
# Every reader refuses a file that has the mark of UTF-8 and a damaged byte, and names the line.
# Usage: damaged_utf8.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"
export WSFCSIM_STATE="$work/state"

# damaged FILE LINE...: each ~ becomes the byte that Windows-1252 has for an umlaut.
damaged() {
  file=$1
  shift
  { printf '\357\273\277' && printf '%s\r\n' "$@" | LC_ALL=C tr '~' '\374'; } >"$file"
}
shell_reads() { "$wsfcsim" shell <"$1"; }
says='the file has the byte order mark of UTF-8, but a byte in this line is damaged'

table hosts.csv 'Host,RAM (GB)' HV1,128
damaged vms.csv 'VM,Host,RAM (GB)' München,HV1,8 Z~rich,HV1,8
refuses "vms.csv:3: $says" vms.csv hosts.csv
damaged inventory.json '{"format": "wsfcsim-inventory",' '"cluster": "Z~rich"}'
refuses "inventory.json:2: $says" inventory.json

damaged cluster.scn '# München' '# Z~rich'
table outer.scn 'include cluster.scn'
for file in cluster.scn outer.scn; do
  expect 2 "cluster.scn:2: $says" "$wsfcsim" run $file
done
expect 2 "cluster.scn:2: $says" "$wsfcsim" whatif cluster.scn --lose each
expect 2 "2: .*$says" shell_reads cluster.scn

mkdir labs
damaged labs/course.txt '' Z~rich
expect 2 "course.txt:2: $says" "$wsfcsim" lab list --labs labs
damaged one.txt 'wsfcsim submission 2' 'trainee: J~rgen'
damaged course.txt 'wsfcsim course 1' 'trainee: J~rgen' 'labs: 1'
for file in one.txt course.txt; do
  "$wsfcsim" lab grade $file >grades 2>&1
  expect 0 "line 2: $says" cat grades
done

# Without the mark, the same bytes are Windows-1252.
printf 'VM,Host,RAM (GB)\nZ\374rich,HV1,8\n' >vms.csv
expect 0 '^vm Zürich ' "$wsfcsim" import vms.csv hosts.csv
[ "$bad" = 0 ]
