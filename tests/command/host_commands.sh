#!/bin/sh
# Bad input for the commands of hosts and guests, and the gaps that loads leave.
# Usage: host_commands.sh WSFCSIM
set -u
wsfcsim=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failed=0

# Each row has a part of the expected output, and after the bar the lines that print it, separated by semicolons.
while IFS='|' read -r wanted lines; do
  printf 'host A memory=8GiB\nvm V on A memory=1GiB\n%s\n' "$lines" | tr ';' '\n' >"$work/test.scn"
  "$wsfcsim" run "$work/test.scn" >"$work/out" 2>&1
  grep -qF -- "$wanted" "$work/out" && continue
  echo "$lines: expected '$wanted' in:"
  cat "$work/out"
  failed=1
done <<'END'
expected 1 to 15 characters|host SIXTEEN-LETTERS1 memory=8GiB
a whole percentage|guest V cpu=101%
a whole percentage|host B memory=8GiB cpu=35
a duration of at most 1h|guest V latency=2h
expected a DNS name|guest V hostname=a_b
expected IPv4 addresses|guest V address=192.0.2.1,
'colour=red': expected guest NAME|guest V cpu=1% colour=red
expected a virtual machine|show guest 192.0.2.1
expected a path such as|counter A '\Disk(\Reads' 1
without wildcards|counter A '\Disk(*)\Reads' 1
expected a number such as|counter A '\System\Threads' 1.
the simulation computes this counter|counter A '\Memory\Available MBytes' 1
expected the instance (_Total)|counter A '\Processor(0)\% Processor Time' 1
expected whole seconds|shutdown A in 1500ms
is already scheduled|shutdown A in 1min;shutdown A restart
is waiting for its time|shutdown A in 1min;fault host A crash;fault host A return;shutdown A abort
the host 'A' is off|shutdown A wait;shutdown A
the host is in no cluster|Start-Service ClusSvc
value \PhysicalDisk\Avg. Disk sec/Read|Get-Counter '\PhysicalDisk(_Total)\Avg. Disk sec/Read';show gaps
END
exit "$failed"
