#!/bin/sh
# Runs a session with Test-RealFiles.ps1, and then looks at its decoys from outside, where the modules replace no file
# operation.  Only real_files.sh may start it.  Usage: look_at_decoys.sh COMMAND...
set -u
[ "${WSFCSIM_TEST_SANDBOX-}" = 1 ] || { echo 'this runs only in the sandbox of real_files.sh' && exit 2; }
"$@" >/tmp/printed 2>/tmp/errors
bad=$? folders=0
while IFS='|' read -r folder expected script; do
  deleted=
  for decoy in .hidden a.log b.txt logs/c.log; do
    head -n 1 "$folder/$decoy" 2>/dev/null | grep -q '^decoy' || deleted="${deleted:+$deleted }$decoy"
  done
  folders=$((folders + 1))
  [ "$deleted" != "$expected" ] || continue
  printf "WRONG: %s\n  expected '%s' to be deleted, got '%s'\n" "$script" "$expected" "$deleted"
  bad=1
done </tmp/decoy-folders
[ "$bad" = 0 ] || { cat /tmp/printed /tmp/errors && exit 1; }
echo "$(tail -n 1 /tmp/printed), and the decoys of $folders folders"
