#!/bin/sh
# The database view of virtual disks.
# Usage: disk_view.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

cat >views.scn <<'END'
host A memory=64GiB
New-VHD \\FILES\VMs\base.vhdx 4MB -Fixed
New-VHD D:\child.vhdx -ParentPath \\FILES\VMs\base.vhdx
New-VM APP -VHDPath D:\child.vhdx
END
cat >expected.txt <<'END'
D:\child.vhdx|Differencing|4194304|4194304|\\FILES\VMs\base.vhdx|A||APP
\\FILES\VMs\base.vhdx|Fixed|4194304|8388608||||
END
expect 0 rewritten "$wsfcsim" run views.scn --rewrite --allow-gap 'files of VMs on an SMB share'
expect 0 " 0 differences" "$wsfcsim" run views.scn --db views.db --allow-gap 'files of VMs on an SMB share'
sqlite3 views.db 'SELECT * FROM v_disk ORDER BY Path' >rows.txt
expect 0 identical diff -s expected.txt rows.txt

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
