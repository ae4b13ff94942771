#!/bin/sh
# What a release stored in tests/vectors/release-RELEASE opens, continues and keeps its results.
# Usage: released_data.sh BUILD ROOT WORK RELEASE
# shellcheck disable=SC2317 # the functions are called by name, or through expect
set -u
build=$1 root=$2 work=$3 release=$4
rm -rf "$work" && mkdir -p "$work/answers" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/earlier_results.sh
. "$root/tests/support/earlier_results.sh"
wsfcsim=$build/wsfcsim old=$root/tests/vectors/release-$release
export WSFCSIM_STATE="$work/state"

# The variable must not decide for data that has defaults of its own.
export WSFCSIM_DEFAULTS=0.2

# unpack NAME [FOLDER]
unpack() {
  rm -f t.db*
  gzip -dc "$old/${2:-databases}/$1.db.gz" >t.db
}

# say LINE...: types the lines at the cluster that was unpacked last.
say() {
  printf '%s\n' "$@" | "$wsfcsim" shell --db t.db
}

continue_lab() {
  rm -rf state && cp -R "$old/labs/progress" state
  echo continue | "$wsfcsim" lab start drain-before-a-reboot
}

check_digests() {
  while read -r name digest; do
    unpack "$name"
    expect 0 "^$digest\$" say 'show digest'
  done <"$old/databases/digests.txt"
}

# The release's folders can be replaced, and the new results have every figure of the earlier ones.
check_whatif_folders() {
  mkdir kept && tar -xzf "$old/whatif-folders.tar.gz" -C kept && cp -R kept/results kept/overview .
  expect 0 '' "$wsfcsim" whatif "$old/scenarios/imported.scn" --all --out overview
  expect 0 '^Sensitivity' "$wsfcsim" whatif --merge "$old/part1" "$old/part2" --out results
  same_tables kept/results results
  same_database kept/results results
  expect 0 '^0$' sqlite3 :memory: "SELECT count(*) FROM (
    SELECT fullkey, atom FROM json_tree(CAST(readfile('kept/results/summary.json') AS TEXT)) WHERE path <> '\$.answer'
    EXCEPT SELECT fullkey, atom FROM json_tree(CAST(readfile('results/summary.json') AS TEXT)))"
}

# --- what only some releases have ---
only_in_0_3_0() {
  # These hold states that only the rules of 0.3.0 produce.
  unpack roles
  expect 0 '^STARTED +N3 +Online' say 'advance 1d' Get-ClusterGroup
  expect 0 '^WEB +N2 +Online' say 'Resume-ClusterNode N2' 'Move-ClusterVirtualMachineRole WEB -Node N2'
  expect 0 '^STARTED .* Online' say 'fault host N3 crash for=10min' 'advance 1h' 'Start-ClusterGroup STARTED'
  unpack retired-drive
  expect 0 '^Retired$' say 'advance 1d' '(Get-PhysicalDisk -SerialNumber NODE1-1).Usage'
  expect 0 '' say 'Suspend-ClusterNode NODE2 -Drain -Wait' 'Restart-Computer NODE2 -Force' 'advance 1h'
  for name in forced-free-space forced-memory-file; do
    unpack $name
    expect 0 '^Running$' say 'Start-VM Web' 'Stop-VM Web -TurnOff' 'Start-VM Web' '(Get-VM Web).State'
    expect 0 '' say 'Stop-VM Web -TurnOff' 'Remove-VM Web -Force'
  done
  unpack forced-eviction
  expect 0 '^N3 +Up' say 'advance 1d' Get-ClusterNode
  unpack forced-eviction-two-sides
  expect 0 '^N3 +Up' say 'fault partition N3 N1,N2 mended' 'advance 1d' Get-ClusterNode
  expect 0 'repeated; 6 of 8 checks' continue_lab
}

since_0_4_0() {
  check_digests

  unpack hung-vms
  expect 0 '^STARTING +N2 +Online' say 'advance 1h' Get-ClusterGroup
  expect 0 '^InProgress$' say '(Get-ClusterNode N1).DrainStatus'
  expect 0 '^Completed$' say 'fault vm MOVING return' 'advance 10min' '(Get-ClusterNode N1).DrainStatus'
  expect 0 '^2$' say '(Get-ClusterGroup STOPPED).DefaultOwner'
  expect 0 ' Exports$' say 'dir C:\ClusterStorage\Volume1'
  expect 0 '^N3 +Down' say 'Restart-Computer N3 -Force' 'advance 1h' Get-ClusterNode
  unpack two-sides
  expect 0 '^SQL01 +Starting' say 'fault partition N1 N2,N3 mended' 'advance 1h' Get-VM
  expect 0 '^SQL01 +Running' say 'fault vm SQL01 return' 'advance 1min' Get-VM
  unpack replaced-drives
  expect 0 '^NODE1-2$' say "(Get-PhysicalDisk -CanPool \$true).SerialNumber"
  expect 0 '^Data-Repair .* Running' say Get-StorageJob
  expect 0 '^Healthy$' say 'advance 1d' '(Get-VirtualDisk Data).HealthStatus'
  expect 0 '^NODE2-1,NODE3-1$' say "(Get-PhysicalDisk -Usage Retired).SerialNumber -join ','"
  expect 0 '^15$' say '(Get-PhysicalDisk -SerialNumber NODE*).Count'

  expect 0 'repeated; 7 of 10 checks' continue_lab
  expect 0 '^1 submission: 1 solved' "$wsfcsim" lab grade "$old/labs/counting.txt"

  expect 0 ' 0 differences' "$wsfcsim" run "$old/scenarios/calibrated.scn"
  expect 0 '^N\+1: ' "$wsfcsim" whatif "$old/scenarios/sized.scn" --lose each
  expect 0 '^N\+1: .* within 296.0 s' "$wsfcsim" whatif "$old/scenarios/study-lose.scn"
  expect 0 'no downtime, and takes 21.8 min' "$wsfcsim" whatif "$old/scenarios/study-patch.scn" --no-guesses
  expect 0 '^In the next year' "$wsfcsim" whatif "$old/scenarios/study-year.scn" --no-guesses --trials 4
  check_whatif_folders
}

only_in_0_4_0() {
  since_0_4_0
  expect 0 '^f6fe1ad1a21a1c5b$' "$wsfcsim" replay "$old/server.journal"
}

# The stand-ins need PowerShell, so released_stand_ins.sh checks them.
since_0_5_0() {
  since_0_4_0

  unpack pending-restarts
  restarts="(Get-WURebootStatus N1,N2,N3 -Silent) -join ','"
  expect 0 '^True,True,False$' say "$restarts"
  expect 0 '^N2,N3,N3$' say 'advance 5min' "(Get-ClusterGroup A,B,LATER).OwnerNode.Name -join ','"
  expect 0 '^False,True,False$' say 'Restart-Computer N1 -Force -Wait' "$restarts"
  expect 0 '^LATER +N4 +Online' say 'advance 2h' Get-ClusterGroup
  unpack disks-and-addresses
  expect 0 '^True$' say 'Test-Path C:\ClusterStorage\Gold'
  expect 0 '^OLD$' say '(Get-ClusterResource "Cluster Disk 2").OwnerGroup.Name'
  expect 0 '^1-2-.*-350-.*-700$' say 'Set-VM OLD -Notes short' \
    "Restore-VMSnapshot -VMName OLD -Name Before -Confirm:\$false" '(Get-VM OLD).Notes'
  for id in 1049 1223 1360; do
    expect 0 'cannot come online' say "(Get-WinEvent -FilterHashtable @{LogName='System';Id=$id}).Message"
  done
  expect 0 '^BACK .* Online' say '(Get-ClusterNetwork Back).Role = 3' 'Start-ClusterGroup BACK'
  unpack cold-start
  expect 0 '^WEB +N2 +Pending' say Get-ClusterGroup
  expect 0 '^WEB +N2 +Online' say 'advance 1min' Get-ClusterGroup
  expect 0 '^2$' say 'New-Volume -FriendlyName More -Size 100GB' '(Get-VirtualDisk More).NumberOfDataCopies'

  expect 0 '^1 submission: 1 solved' "$wsfcsim" lab grade "$old/labs/own-right.txt" --labs "$old/labs/own-lab.scn"
  expect 1 ' not solved +2 of 2 ' "$wsfcsim" lab grade "$old/labs/own-wrong.txt" --labs "$old/labs/own-lab.scn"
  expect 0 'as if they ran on Hyper-V' "$wsfcsim" whatif "$old/scenarios/study-converted.scn"
  echo 'Get-WURebootStatus HV3 -Silent' >question
  expect 0 '^True$' "$wsfcsim" serve "$old/scenarios/rehearsal.scn" -- "$wsfcsim" shell <question
}

only_in_0_5_0() {
  since_0_5_0
  expect 0 '^c6cdb02b23098e7a$' "$wsfcsim" replay "$old/server.journal"
}

# ask_about_namesakes OPTION...: asks the question that wrote a folder for two clusters of the same name.
ask_about_namesakes() {
  WSFCSIM_DEFAULTS=$release "$wsfcsim" whatif "$old/../refuted/same-name-vinfo.csv" "$old/../refuted/same-name-vhost.csv" "$@"
}

only_in_0_6_0() {
  since_0_5_0
  expect 0 '^b5db9c32b0f282c1$' "$wsfcsim" replay "$old/server.journal"

  # The release stored no causes, but a later failure gets one.
  unpack staged-failures
  expect 0 '' say 'Move-ClusterVirtualMachineRole APP -Node N3'
  expect 0 '^NULL$' sqlite3 t.db "SELECT quote(cause) FROM v_migration WHERE vm = 'APP' AND attempt = 1"
  expect 0 '^0x80070569$' sqlite3 t.db "SELECT error_code FROM v_migration WHERE vm = 'APP' AND attempt > 1"
  unpack updating
  expect 0 '' say 'advance 1d'
  expect 0 '^1$' sqlite3 t.db "SELECT count(*) > 0 AND count(*) = count(*) FILTER (WHERE EXISTS (SELECT 1 FROM v_outage o
    WHERE o.vm = m.vm AND o.length_s = m.blackout_s AND o.started_s BETWEEN m.requested_s AND m.ended_s)) FROM v_migration m"

  unpack staged-failures
  failures="(Get-WinEvent -ComputerName N1 -FilterHashtable @{LogName='System';Id=21502}).Message"
  expect 0 "APP' failed at migration source.*0x80070569" say "$failures"
  expect 0 "WEB' failed at migration destination.*0x0000139F" say "$failures"
  expect 0 'source.*0x80070569' say 'Move-ClusterVirtualMachineRole APP -Node N3'
  expect 0 'destination.*0x0000139F' say 'Move-ClusterVirtualMachineRole WEB -Node N2'
  expect 0 '^WEB +N2 +Online' say 'advance 1h' 'Move-ClusterVirtualMachineRole WEB -Node N2'
  expect 0 'source.*0x8007000E' say 'advance 1h' 'Move-ClusterVirtualMachineRole WEB -Node N3'
  unpack ended-drain
  expect 0 '^WEB +N1 +Online' say 'advance 1d' Get-ClusterGroup

  # Each rule that 0.6.0 corrected gives another result here with the defaults of 0.5.
  unpack paused-nodes
  expect 0 '^Online,Offline$' say 'advance 1min' "(Get-ClusterGroup SQL,WEB).State -join ','"
  expect 0 '^WEB +N2 +Online' say 'Resume-ClusterNode N2' 'advance 1min' Get-ClusterGroup
  unpack average-load
  expect 0 '^NODE2,NODE3,NODE2,NODE3,NODE2,NODE1,NODE1,NODE1$' \
    say 'advance 25min' "(Get-ClusterGroup WEB*).OwnerNode.Name -join ','"
  unpack failed-disk
  expect 0 '^Cluster Disk 1 +Online +Available Storage' \
    say 'Remove-ClusterGroup V10 -RemoveResources -Force' 'fault storage N1 return' 'advance 1d' Get-ClusterResource
  unpack full-fault-domain
  expect 0 '' say 'advance 1h'
  expect 0 '^11$' sqlite3 t.db "SELECT count(*) FROM v_change WHERE property = 'OwnerNode' AND object IN ('F19', 'F21')"
  unpack migration-networks
  expect 0 '^Total +: 50\.692386 s' say 'Move-ClusterVirtualMachineRole SQL -Node N2' 'show migration SQL'
  expect 0 '^False$' say 'Test-Connection N3 -TcpPort 6600'

  # RESTARTED was once turned on outside the range of its MAC address, and MOVED is now on a host with another range.
  unpack migration-networks
  expect 0 'a renewed dynamic MAC address' say 'Get-VMNetworkAdapter -VMName RESTARTED' 'show gaps'
  expect 0 '^No gaps' say 'Get-VMNetworkAdapter -VMName MOVED' 'show gaps'
  expect 0 'a renewed dynamic MAC address' \
    say 'Stop-VM MOVED -TurnOff' 'Start-VM MOVED' 'Get-VMNetworkAdapter -VMName MOVED' 'show gaps'

  # These contain checks and waits that fail, and values that can never match.
  expect 0 '^ac363f96dce79948$' "$wsfcsim" replay "$old/checks.journal"
  expect 0 '^5 of 5 checks are met: lab solved' "$wsfcsim" replay "$old/checks.journal"
  expect 0 ' 0 differences.* ac363f96dce79948$' "$wsfcsim" run "$old/scenarios/saved-checks.scn"
  expect 0 '^"Ann","misspelt-lab",solved,5,5,' \
    "$wsfcsim" lab grade "$old/labs/misspelt-submission.txt" --labs "$old/labs/misspelt-lab.scn" --format csv

  expect 0 'would need 150 % of the processors' "$wsfcsim" whatif "$old/scenarios/study-load.scn"
  cp -R kept/namesakes-results kept/namesakes-overview .
  expect 0 '^# Lima/Cluster01' ask_about_namesakes --lose each --out namesakes-results
  same_tables kept/namesakes-results/cluster-1 namesakes-results/cluster-1
  same_tables kept/namesakes-results/cluster-2 namesakes-results/cluster-2
  expect 0 '^# Lima/Cluster01' ask_about_namesakes --all --out namesakes-overview
  expect 0 '^0$' sqlite3 :memory: "SELECT count(*) FROM (
    SELECT fullkey, atom FROM json_tree(CAST(readfile('kept/namesakes-overview/summary.json') AS TEXT))
      WHERE type <> 'text' OR key = 'name'
    EXCEPT SELECT fullkey, atom FROM json_tree(CAST(readfile('namesakes-overview/summary.json') AS TEXT)))"
}

only_in_0_7_0() {
  check_digests
  check_whatif_folders
  expect 0 '^5d36da80cfbd0bfb$' "$wsfcsim" replay "$old/server.journal"
  expect 0 'repeated; 7 of 10 checks' continue_lab
  expect 0 ' 0 differences.* 72602081f860ab9a$' "$wsfcsim" run "$old/scenarios/saved.scn"
  expect 0 'would need 280 % of the processors' "$wsfcsim" whatif "$old/scenarios/study-load.scn"

  unpack visible-moves
  states="(Get-ClusterGroup A,B,C).State -join ','" bits="(Get-ClusterGroup A,B,C).StatusInformation -join ','"
  expect 0 '^Pending,Pending,Online$' say "$states"
  expect 0 '^0,Queued,Queued$' say "$bits"
  expect 0 '^Pending,Pending,Pending$' say 'advance 500ms' "$states"
  expect 0 '^0,0,Queued$' say "$bits"
  expect 0 '^N2,N2,N2$' say 'advance 1min' "(Get-ClusterGroup A,B,C).OwnerNode.Name -join ','"
  expect 0 'ERROR_CLUSTER_RESOURCE_LOCKED_STATUS' say 'Move-VM D -DestinationHost N2'
  unpack held-disk
  expect 0 '^Failed$' say 'Start-ClusterGroup WEB -Wait 0' 'advance 1min' '(Get-ClusterGroup WEB).State'

  unpack outages
  expect 0 '^Sent +: 4410736232 bytes' say 'advance 1min' 'show migration A'
  expect 0 '^0x8007274C\|.*port 6600' sqlite3 t.db "SELECT error_code, cause FROM v_migration WHERE vm = 'A'"
  expect 0 '^0x80070569$' sqlite3 t.db "SELECT error_code FROM v_migration WHERE vm = 'B'"
  for outage in 'A,0.498527,blackout' 'RENAMED,185.0,turned off' 'D,120.0,volume full'; do
    expect 0 "^$outage\$" sqlite3 -separator , t.db 'SELECT vm, length_s, cause FROM v_outage'
  done

  expect 1 'a check failed and a fault did not happen' "$wsfcsim" whatif --merge "$old/failed-check" --out failed
  expect 0 '^1\|1\|1$' sqlite3 failed/results.db 'SELECT checks_failed, faults_unmet, storage_assumed FROM trial'
}

only_in_0_8_0() {
  check_digests
  check_whatif_folders
  expect 0 '^a2f48f73f641855e$' "$wsfcsim" replay "$old/server.journal"
  expect 0 'repeated; 7 of 10 checks' continue_lab
  expect 0 ' 0 differences.* 8eade5aef29176d0$' "$wsfcsim" run "$old/scenarios/saved.scn"
  expect 0 'no downtime, and takes 21.8 min' "$wsfcsim" whatif "$old/scenarios/study-patch.scn" --no-guesses
  echo Get-ClusterGroup >question
  expect 0 '^SQL-VM2 +HV2 +Online' "$wsfcsim" serve "$old/scenarios/rehearsal.scn" -- "$wsfcsim" shell <question

  # Without their lists, the calls would have saved both VMs.
  unpack offline-lists
  expect 0 '^Running,Off$' say "(Get-VM A,B).State -join ','"
  expect 0 '^Off,Off$' say 'advance 1min' "(Get-VM A,B).State -join ','"
  expect 0 '^True$' say '(Get-ClusterResource Alone).SeparateMonitor'

  # This work goes on with the part of a cluster that a failed New-Cluster has left.
  expect 0 '' "$wsfcsim" shell "$old/scenarios/half-a-cluster.scn" </dev/null
  expect 0 ' 0 differences.* c12f925eb941196a$' "$wsfcsim" run "$old/scenarios/half-a-cluster.scn"
  expect 0 '^6a83a81411249ec0$' "$wsfcsim" replay "$old/half-a-cluster.journal"

  # The release wrote these databases, but refused to open them.
  while read -r name digest; do
    unpack "$name" unreadable
    expect 0 "^$digest\$" say 'show digest' 'host NEW memory=1GiB' 'advance 1h'
    expect 0 '^NEW$' say '(Get-VMHost NEW).Name'
  done <"$old/unreadable/digests.txt"

  expect 0 '1 failed drain \(N2\) and 1 refused move' "$wsfcsim" whatif --merge "$old/moves" --out moves
  expect 0 '^7555292\|11900000\|1\|1\|1$' \
    sqlite3 moves/results.db 'SELECT longest_migration, longest_drain, drains_failed, moves_refused, saves FROM trial'
}

since_0_9_0() {
  check_digests
  check_whatif_folders
  expect 0 'repeated; 7 of 10 checks' continue_lab
  expect 0 'no downtime, and takes 21.8 min' "$wsfcsim" whatif "$old/scenarios/study-patch.scn" --no-guesses
  echo Get-ClusterGroup >question
  expect 0 '^SQL-VM2 +HV2 +Online' "$wsfcsim" serve "$old/scenarios/rehearsal.scn" -- "$wsfcsim" shell <question
}

only_in_0_9_0() {
  since_0_9_0

  # Each rule that 0.9.0 corrected gives another result here with the defaults of 0.8.
  expect 0 '^0515c5155d8f0336$' "$wsfcsim" replay "$old/server.journal"
  expect 0 ' 0 differences.* ae144a741af0d54e$' "$wsfcsim" run "$old/scenarios/saved.scn"
  unpack new-owner
  expect 0 '^Available Storage$' say '(Get-ClusterResource "Cluster Disk 1").OwnerGroup.Name'
  expect 0 '' say 'fault vm WEB crash' 'advance 1h' 'check vm WEB LastMigration "N1 to N2"'
  owners='ClusterOwnerNode -Resource "Virtual Machine WEB"'
  expect 0 ' \{N2\}$' say "Set-$owners -Owners N2" "Set-$owners -Owners N1" "Get-$owners"
  expect 0 '^APP +N2 +Online' say 'Add-ClusterGenericServiceRole -Name APP -ServiceName Billing -Storage "Cluster Disk 2"'
  expect 1 'WEB will be down for at least 600' say 'fault host N2 crash' 'check downtime WEB below 10min'

  # The first New-Cluster fails and creates nothing, so the second one succeeds.
  expect 0 '^c448358ad9b7daf5$' "$wsfcsim" replay "$old/new-cluster.journal"
  expect 0 ' 0 differences.* c448358ad9b7daf5$' "$wsfcsim" run "$old/scenarios/saved-new-cluster.scn"

  # Stored work keeps its verdicts and grades, even where the release judged wrongly.
  expect 0 ' 0 differences.* 53f2d83c98668859$' "$wsfcsim" run "$old/scenarios/saved-checks.scn"
  for line in 'not met: check never moved vm web ' '4 of 5 checks are met' '2e9c4838c98e0292$'; do
    expect 0 "^$line" "$wsfcsim" replay "$old/checks.journal"
  done
  expect 1 '^"Ann","history-lab",not solved,4,5,.*web was moved by hand' \
    "$wsfcsim" lab grade "$old/labs/history-submission.txt" --labs "$old/labs/history-lab.scn" --format csv
  expect 0 '^3 submissions: 3 solved' "$wsfcsim" lab grade "$old/labs/wrongly-solved"

  # The repair of a short random fault also ends a longer fault of the same host.
  expect 0 '^1d23d3c5ad5fead6$' "$wsfcsim" replay "$old/faults.journal"
  expect 0 '^no repair: total VM downtime averages 76.5 h' "$wsfcsim" whatif --merge "$old/overlapping-faults"
  expect 0 '' "$wsfcsim" whatif "$old/overlapping-faults/study.scn" --trials 1 --no-guesses --shard 1/1 --out repeated
  same_tables "$old/overlapping-faults" repeated
}

only_in_0_10_0() {
  since_0_9_0

  # Each rule that 0.10.0 corrected gives another result here with the defaults of 0.9.
  expect 0 '^babf6f678371aee2$' "$wsfcsim" replay "$old/server.journal"
  expect 0 ' 0 differences.* e3ada52544b34b2b$' "$wsfcsim" run "$old/scenarios/saved.scn"
  unpack long-faults
  expect 0 '^B +Down' say 'advance 30d' Get-ClusterNode

  # Stored work keeps its verdicts on a line with several objects, even where the release judged wrongly.
  expect 0 ' 0 differences.* 1ff25d30a13fcee8$' "$wsfcsim" run "$old/scenarios/saved-checks.scn"
  for line in 'not met: check never stopped node B ' '3 of 4 checks are met' '1ff25d30a13fcee8$'; do
    expect 0 "^$line" "$wsfcsim" replay "$old/checks.journal"
  done
  expect 1 '^"Ann","lists-lab",not solved,3,4,.*B was stopped by hand' \
    "$wsfcsim" lab grade "$old/labs/lists-submission.txt" --labs "$old/labs/lists-lab.scn" --format csv
}

only_in_0_11_0() {
  since_0_9_0
  expect 0 '^910522b0b2fb117a$' "$wsfcsim" replay "$old/server.journal"
  unpack two-sides
  expect 0 '^4$' say '(Get-Cluster -Name N4).RouteHistoryLength'
  expect 0 '^N4 +Up' say 'fault partition N1,N2,N3,N5 N4 mended' 'advance 1h' Get-ClusterNode

  # The rule that 0.11.0 corrected gives other verdicts in this session with the defaults of 0.10.  Labs do not use it.
  expect 0 ' 0 differences.* 0a4c9afae51ae61d$' "$wsfcsim" run "$old/scenarios/saved.scn"
  for line in 'not met: check never stopped node B ' '3 of 4 checks are met' '1ff25d30a13fcee8$'; do
    expect 0 "^$line" "$wsfcsim" replay "$old/checks.journal"
  done
  expect 1 '^"Ann","lists-lab",not solved,3,4,.*B was stopped by hand' \
    "$wsfcsim" lab grade "$old/labs/lists-submission.txt" --labs "$old/labs/lists-lab.scn" --format csv

  # Imported and captured scenarios have the cautions of their source.
  expect 0 ' 0 differences' "$wsfcsim" run "$old/scenarios/cautions.scn"
  for caution in '^1 VM is left out .*: UNKNOWN' 'only memory and processor counts' 'HV3 is already down' 'HV4 is paused' \
    'would need 110 % of the processors'; do
    expect 0 "$caution" "$wsfcsim" whatif "$old/scenarios/cautions.scn" --lose each
  done
  expect 0 'the memory of the hosts and VMs is assumed' "$wsfcsim" whatif "$old/scenarios/captured.scn" --lose each
}

"only_in_$(echo "$release" | tr . _)" || bad=$((bad + 1))

# --- databases ---
unpack updating
expect 0 '^NODE4 +Paused' say Get-ClusterNode
unpack updating
expect 0 ' 0 differences' "$wsfcsim" run "$old/databases/updating.scn" --db t.db --continue
while read -r view columns; do
  expect 0 '' sqlite3 t.db "SELECT $(echo "$columns" | sed 's/[^ ]*/v."&"/g; s/ /,/g') FROM $view v"
done <"$old/databases/views.txt"
for file in "$old"/databases/*.db.gz; do
  gzip -dc "$file" >"each-$(basename "$file" .gz)"
done
expect 0 ' 0 failures' "$build/tests/continue_databases" each-*.db

# --- a restore file, a journal and shards ---
unpack restore
gzip -dc "$old/LAB.restore.gz" >LAB.restore
expect 0 'All of this was restored' env WSFCSIM_DB=t.db WSFCSIM_CLOCK=virtual \
  "$wsfcsim" restore LAB.restore --library "$build/libclusapi.so" --allow-changes
expect 0 '^2000$' say '(Get-ClusterGroup APP).Priority'
expect 0 "wsfcsim $release.* replayed by its times" "$wsfcsim" replay "$old/server.journal"
expect 0 'total VM downtime averages 12.0 h' "$wsfcsim" whatif --merge "$old/part1" "$old/part2" --out merged
expect 0 "\"defaults\": \"${release%.*}\"" cat merged/summary.json
if [ "$release" != "${release#0.[0-6].}" ]; then # these did not count failed checks or unmet faults
  expect 0 '^Warning: it is not known whether checks failed' "$wsfcsim" whatif --merge "$old/part1" "$old/part2"
  expect 0 '"trials_with_unmet_faults": ?null' cat merged/summary.json
  expect 1 '' grep -v -e ',,,$' -e '^arm,' merged/trials.csv
  expect 0 '^0$' sqlite3 merged/results.db 'SELECT count(checks_failed) + count(faults_unmet) FROM trial'
fi

# --- labs ---
labs=$(grep -c '^wsfcsim submission' "$old/labs/course.txt")
expect 0 "^$labs submissions: $labs solved" "$wsfcsim" lab grade "$old/labs/course.txt"
awk '/^wsfcsim submission/ { close(file); file = sprintf("answers/%03d.txt", ++count) } { print >file }' \
  "$old/labs/answers.txt"
"$wsfcsim" lab grade answers --format csv 2>notes | cut -d , -f 1-5 | tr -d '"' >grades.csv
expect 0 '' diff "$old/labs/grades.csv" grades.csv
expect 0 '^1 submission: 1 solved' \
  "$wsfcsim" lab grade "$old/labs/exam-submission.txt" --labs "$old/../release-0.2.0/move.scn"
expect 0 'Move SQL01 to NODE2' sh -c "'$wsfcsim' lab start '$old/labs/exam.scn' </dev/null"
rm -rf state && cp -R "$old/labs/progress" state
expect 0 ' solved +start-an-offline-role ' "$wsfcsim" lab list

# --- scenarios ---
expect 0 ' 0 differences' "$wsfcsim" run "$old/scenarios/saved.scn"
for name in captured imported collected; do
  expect 0 ' 0 differences' env -u WSFCSIM_DEFAULTS "$wsfcsim" run "$old/scenarios/$name.scn"
done

echo "$bad failed"
[ "$bad" = 0 ]
