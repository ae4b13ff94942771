#!/bin/sh
# Runs one part of tools/test, and records its times for report.sh.  Usage: part.sh WORK NAME COMMAND...
file=$1/parts/$(echo "$2" | tr / _) name=$2
shift 2
began=$(date +%s)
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
