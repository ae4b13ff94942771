#!/bin/sh
# The SQL views of hardware.  Usage: hardware_views.sh WSFCSIM
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$1" shell --db "$work/lab.db" >"$work/log" <<'END'
host A memory=8GiB reserve=1GiB vendor=AMD os=2025
network LAN bandwidth=10Gbit
vm PLAIN on A memory=1GiB
New-VMSwitch Guests -NetAdapterName LAN
New-VHD D:\base.vhdx -SizeBytes 1GB -Fixed
New-VHD D:\child.vhdx -ParentPath D:\base.vhdx -Differencing
New-VM APP 2GB -Generation 2 -SwitchName Guests -VHDPath D:\child.vhdx
Set-VM APP -ProcessorCount 4 -Notes "it's new"
Set-VMNetworkAdapter -VMName APP -StaticMacAddress 00155D010203
Set-VMNetworkAdapterVlan -VMName APP -Access -VlanId 7
END
sqlite3 "$work/lab.db" >"$work/views" <<'END'
select name, LogicalProcessorCount, Vendor, MemoryCapacity >> 30, OperatingSystem from v_host;
select name, Generation, ProcessorCount, MemoryStartup >> 30, Notes from v_vm_settings order by 1;
select Path, VhdType, Size >> 20, FileSize >> 20, ParentPath, host, vm from v_disk order by 1;
select * from v_switch;
select * from v_adapter order by 1;
END
diff - "$work/views" <<'END'
A|32|AMD|8|2025
APP|2|4|2|it's new
PLAIN|1|1|1|
D:\base.vhdx|Fixed|1024|1028||A|
D:\child.vhdx|Differencing|1024|4|D:\base.vhdx|A|APP
A|Guests|External|LAN
APP|A|Network Adapter|Guests|00155D010203|1|Access|7
PLAIN|A|Network Adapter||00155D800000|1|Untagged|0
END
