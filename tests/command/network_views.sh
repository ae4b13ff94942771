#!/bin/sh
# The database views of virtual switches and network adapters.
# Usage: network_views.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"

cat >views.scn <<'END'
host A memory=64GiB
network LAN bandwidth=10Gbit
vm PLAIN on A memory=1GiB
vm TAGGED on A memory=1GiB
vm NONE on A memory=1GiB generation=2
New-VMSwitch Guests -NetAdapterName LAN
New-VMSwitch Inside -SwitchType Internal
Connect-VMNetworkAdapter TAGGED -SwitchName Guests
Set-VMNetworkAdapterVlan TAGGED -Access -VlanId 7
Remove-VMNetworkAdapter NONE
END
cat >expected.txt <<'END'
A|Guests|External|LAN
A|Inside|Internal|
PLAIN|A|Network Adapter||00155D800000|1|Untagged|0
TAGGED|A|Network Adapter|Guests|00155D800001|1|Access|7
END
expect 0 rewritten "$wsfcsim" run views.scn --rewrite
expect 0 " 0 differences" "$wsfcsim" run views.scn --db views.db
sqlite3 views.db 'SELECT * FROM v_switch ORDER BY Name; SELECT * FROM v_adapter ORDER BY vm' >rows.txt
expect 0 identical diff -s expected.txt rows.txt

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
