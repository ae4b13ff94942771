#!/bin/sh
# OpenStack's os-win, as Debian packages it, migrates VMs on a server whose clock follows the wall clock.
# Usage: os_win.sh BUILD ROOT
set -u
build=$1 root=$2
[ -e /usr/lib/python3/dist-packages/os_win ] || { echo 'the package python3-os-win is not installed'; exit 77; }
export LD_LIBRARY_PATH="$build" PYTHONDONTWRITEBYTECODE=1
exec "$build/wsfcsim" serve "$root/tests/serve/os_win.scn" --clock 20x --strict -- \
  /usr/bin/python3 "$root/tests/serve/os_win_driver.py" "$root/docs/examples" "$build/wsfcsim"
