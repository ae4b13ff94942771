#!/bin/sh
# Prints all that wsfcsim shows of a stored database.  It opens a copy, and lets no simulated time pass.
# Usage: dump_database.sh WSFCSIM DATABASE[.gz]
# Each line is one fact, with tabs between its fields:
#   VIEW     ROW                        a row, with the columns that the view had in 0.11.0
#   COMMAND  OBJECT  PROPERTY  VALUE    a property; OBJECT is the position in the output and the first value
#   COMMAND  text    LINE               any other output
#   COMMAND  error   STATUS             a failure, without its wording
#   VIEW or COMMAND  count  NUMBER      the number of rows or objects
# The records in tests/vectors/release-0.11.0/shown depend on these commands and on this format.
set -eu
[ $# = 2 ] || { echo 'usage: dump_database.sh WSFCSIM DATABASE[.gz]' >&2 && exit 2; }
wsfcsim=$1 stored=$2
views=$(dirname "$0")/../vectors/release-0.11.0/databases/views.txt
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
db=$work/copy.db
export LC_ALL=C WSFCSIM_STATE="$work/state"

# Versions of SQLite print real numbers differently, so these get six decimals.
print_views() {
  awk -v q="'" '{
    row = ""
    for (i = 2; i <= NF; i++) {
      column = "v.\"" $i "\""
      row = row (i > 2 ? " || " q "," q " || " : "") \
        "iif(typeof(" column ") = " q "real" q ", printf(" q "%.6f" q ", " column "), quote(" column "))"
    }
    print "SELECT " q $1 q ", replace(" row ", char(10), " q "\\n" q ") FROM " $1 " v ORDER BY 2;"
    print "SELECT " q $1 q ", " q "count" q ", count(*) FROM " $1 ";"
  }' "$views" | sqlite3 -bail -init /dev/null -tabs "$db"
}

names() {
  sqlite3 -init /dev/null "$db" "SELECT '\"' || name || '\"' FROM $1 ORDER BY name"
}

list() {
  printf '%s | Format-List *\n' "$@"
}

# ask_side [NODE]: the commands for the side of this node, or for the side that answers by default.
ask_side() {
  on=${1:+ -Cluster $1} as=${1:+ as $1}
  for objects in "Get-Cluster${1:+ -Name $1}" "Get-ClusterNode$on" "Get-ClusterGroup$on" "Get-ClusterResource$on" \
    "Get-ClusterResourceType$on" "Get-ClusterNetwork$on" "Get-ClusterSharedVolume$on"; do
    list "$objects" "$objects | Get-ClusterParameter"
  done
  list "Get-ClusterGroup$on | Get-ClusterOwnerNode" "Get-ClusterResource$on | Get-ClusterOwnerNode" \
    "Get-ClusterResource$on | Get-ClusterResourceDependency" "Get-ClusterQuorum$on" "Get-ClusterSharedVolumeState$on" \
    "Get-ClusterAvailableDisk$on" "Get-ClusterGroupSet$on" "Get-ClusterAffinityRule$on" "Get-ClusterNetworkInterface$on"
  printf "show %s$as\n" quorum moves queue
  names v_host | while read -r host; do printf 'show %s %s%s\n' host "$host" "$as" node "$host" "$as"; done
  names v_vm | while read -r vm; do printf 'show %s %s%s\n' vm "$vm" "$as" guest "$vm" "$as"; done
}

ask_host() {
  for noun in VM VMHost VMSwitch VMMigrationNetwork NetAdapter WURebootStatus; do
    list "Get-$noun -ComputerName $1"
  done
  for noun in Disk Partition Volume NetIPAddress; do
    list "Get-$noun -CimSession $1"
  done
  for noun in Bios ComPort DvdDrive Firmware HardDiskDrive IdeController IntegrationService Memory NetworkAdapter \
    NetworkAdapterVlan Processor ScsiController Security Snapshot; do
    list "Get-VM -ComputerName $1 | Get-VM$noun"
  done
}

ask() {
  printf 'show %s\n' time switches
  list Get-ClusterFaultDomain Get-ClusterS2D Get-StoragePool Get-VirtualDisk Get-PhysicalDisk Get-StorageJob \
    Get-StorageNode Get-StorageSubSystem Get-HealthFault Get-CauRun Get-CauReport
  ask_side
  # The views show one side of a partition.  The nodes of any other side are no members there.
  names "v_node WHERE StateName NOT IN ('Up', 'Paused')" | while read -r node; do ask_side "$node"; done
  names v_host | while read -r host; do ask_host "$host"; done
}

# In the shell's output, a digest ends the answer to each command.
print_answers() {
  awk -v OFS='\t' '
    function end_object() { object = ""; failed = 0 }
    NR == FNR { commands[++total] = $0; next }
    { command = commands[done + 1]; sub(/ \| Format-List \*$/, "", command) }
    length($0) == 16 && /^[0-9a-f]+$/ {
      if (command !~ /^show|Get-ClusterParameter$/) print command, "count", count + 0
      done++; count = 0; end_object(); next
    }
    /^$/ { end_object(); next }
    /^WARNING: / { next }
    /^Get-[A-Za-z0-9]+ : / { failed = 1; next }
    failed && /^ / { print command, "error", (match($0, /[A-Z0-9_]+, [0-9x]+[0-9A-F]*\)$/) ? substr($0, RSTART, RLENGTH - 1) : ""); next }
    !match($0, / +:( |$)/) { print command, "text", $0; next }
    {
      name = substr($0, 1, RSTART - 1); value = substr($0, RSTART + RLENGTH)
      if (object == "") object = command ~ /^show/ ? "-" : ++count " " value
      # A private property is an object of its own.  Its position would shift if a release adds another one.
      if (command !~ /Get-ClusterParameter$/) print command, object, name, value
      else if (name == "Object") owner = value
      else if (name == "Name") parameter = value
      else print command, owner, parameter "." name, value
    }
    END { exit done != total }' "$work/commands" "$work/answers"
}

# copy_to FILE
copy_to() {
  gzip -dcf "$stored" >"$1"
  [ ! -e "$stored-wal" ] || cat "$stored-wal" >"$1-wal"
}

# For a cluster with the defaults of 0.2, the shell of 0.11.0 read the scenario language, as --json does.
has_defaults_of_0_2() {
  copy_to "$work/probe.db"
  [ "$(sqlite3 -init /dev/null "$work/probe.db" 'PRAGMA user_version')" -lt 3 ] &&
    ! sqlite3 -init /dev/null "$work/probe.db" 'SELECT defaults FROM cluster' 2>/dev/null | grep -q '[1-9]'
}

answer() {
  # Exit code 1 says that a request was refused, which is one of the facts.
  has_defaults_of_0_2 || { "$wsfcsim" shell --db "$db" || [ $? = 1 ]; return; }
  "$wsfcsim" shell --json --db "$db" | sed '$!s/$/,/; 1s/^/[/; $s/$/]/' >"$work/json"
  sqlite3 -init /dev/null -newline '' :memory: \
    "SELECT value ->> 'output' FROM json_each(CAST(readfile('$work/json') AS TEXT))"
}

copy_to "$db"
"$wsfcsim" shell --db "$db" </dev/null >&2 # converts or repairs the copy
print_views
ask >"$work/commands"
awk '{ print; print "show digest" }' "$work/commands" | answer >"$work/answers"
print_answers
