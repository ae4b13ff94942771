#!/bin/sh
# The database views of Storage Spaces Direct, and its gaps.
# Usage: pool_database.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

cat >views.scn <<'END'
host A memory=64GiB pool-drives=2 pool-drive-size=1TiB
host B memory=64GiB pool-drives=2 pool-drive-size=1TiB
host C memory=64GiB pool-drives=2 pool-drive-size=1TiB pool-media=HDD
New-Cluster -Name LAB -Node A,B,C
Enable-ClusterS2D
New-Volume Data -Size 100GB
fault host C crash
advance 5min
fault drive B 2 fail
advance 1s
END
cat >expected.txt <<'END'
S2D on LAB|5497558138880|322122547200|Warning|Degraded|None
Data|Cluster Virtual Disk (Data)|three-way mirror|107374182400|322122547200|Warning|InService,Incomplete|None|B,C|B
A|1|SSD|1099511627776|Healthy|OK|Auto-Select
A|2|SSD|1099511627776|Healthy|OK|Auto-Select
B|1|SSD|1099511627776|Healthy|OK|Auto-Select
B|2|SSD|1099511627776|Unhealthy|Failed Media|Retired
C|1|HDD|1099511627776|Warning|Lost Communication|Auto-Select
C|2|HDD|1099511627776|Warning|Lost Communication|Auto-Select
END
expect 0 rewritten "$wsfcsim" run views.scn --rewrite
expect 0 " 0 differences" "$wsfcsim" run views.scn --db views.db
sqlite3 views.db 'SELECT * FROM v_pool; SELECT * FROM v_pool_volume; SELECT * FROM v_pool_drive' >rows.txt
expect 0 identical diff -s expected.txt rows.txt

# A removed drive has no row, and the others keep their numbers.
cat >removed.scn <<'END'
host A memory=64GiB pool-drives=3 pool-drive-size=1TiB
host B memory=64GiB pool-drives=2 pool-drive-size=1TiB
New-Cluster -Name LAB -Node A,B
Enable-ClusterS2D
Remove-PhysicalDisk -StoragePoolFriendlyName S2D* -PhysicalDisks A-1
Get-PhysicalDisk -SerialNumber A-2 | Set-PhysicalDisk -Usage Retired
END
cat >expected.txt <<'END'
3298534883328
A|2|OK|Retired
A|3|OK|Auto-Select
B|1|OK|Auto-Select
B|2|OK|Auto-Select
END
expect 0 rewritten "$wsfcsim" run removed.scn --rewrite
expect 0 " 0 differences" "$wsfcsim" run removed.scn --db removed.db
sqlite3 removed.db 'SELECT Size FROM v_pool; SELECT host, number, OperationalStatus, Usage FROM v_pool_drive' >rows.txt
expect 0 identical diff -s expected.txt rows.txt

gaps_of() {
  grep -v '^clear gaps' "$root/scenarios/$1.scn" >uncleared.scn
  echo 'show gaps' | "$wsfcsim" shell uncleared.scn
}
expect 0 'feature thin provisioning' gaps_of spaces-direct/bad-input-changes-nothing
expect 0 'feature nested resiliency' gaps_of spaces-direct/bad-input-changes-nothing
expect 0 'value Invoke-CauRun -SuspendClusterNodeTimeoutMinutes' gaps_of updating/storage-spaces-direct

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
