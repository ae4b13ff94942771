#!/bin/sh
# Runs one part of tools/test, and records its times for report.sh.  Usage: part.sh WORK NAME DEADLINE COMMAND...
# DEADLINE is the time, in seconds since 1970, after which the part does not start; 0 if it always does.
file=$1/parts/$(echo "$2" | tr / _) name=$2 deadline=$3
shift 3
began=$(date +%s)
if [ "$deadline" != 0 ] && [ "$began" -ge "$deadline" ]; then
  echo 'no sample starts after 75 minutes'
  exit 77
fi
echo "$$ $name" >"$file.running"
"$@"
status=$?
rm -f "$file.running"
{
  echo "$(($(date +%s) - began)) $name"
  times
} >"$file.ended"
# CTest ignores the exit code of a test that is judged by its output, but never a signal.
[ "$status" -le 128 ] || kill -s TERM $$
exit "$status"
