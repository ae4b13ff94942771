#!/bin/sh
# A small study needs little memory.  Usage: study_memory.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
command -v prlimit >/dev/null || { echo 'there is no prlimit'; exit 77; }

expect 0 '^Sensitivity' prlimit --as=$((2 << 30)) "$wsfcsim" whatif "$root/studies/one-more-host.scn" --jobs 1 --trials 4

# The flag nh marks memory that gets no huge pages.  Threads' stacks can have it too, but are much smaller than a world.
if [ -d /sys/kernel/mm/transparent_hugepage ]; then
  # shellcheck disable=SC2016 # for the inner shell
  "$wsfcsim" serve -- sh -c 'cat /proc/$PPID/smaps' >maps
  # shellcheck disable=SC2016 # for awk
  expect 0 ' nh' awk '/^Size:/ { kib = $2 } /^VmFlags:/ && kib > 100000' maps
fi
[ "$bad" = 0 ]
