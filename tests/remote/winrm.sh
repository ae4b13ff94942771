#!/bin/sh
# `wsfcsim winrm` with a shell script in the place of PowerShell: guards, and then the requests of winrm_requests.py.
# winrm_clients.sh has the real clients.  Usage: winrm.sh WSFCSIM ROOT, in an empty folder.
# shellcheck disable=SC2016 # the listener's command expands the variables
set -u
wsfcsim=$1 root=$2
if [ -z "${WSFCSIM_SERVER-}" ]; then
  mkdir bin tmp
  TMPDIR=$PWD/tmp exec "$wsfcsim" serve --clock virtual --allow-gap 'feature WinRM *' --allow-gap notepad -- sh "$0" "$@"
fi
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
printf '#!/bin/sh\nshift 3 && exec sh -c "$*"\n' >bin/pwsh
chmod +x bin/pwsh
export PATH="$PWD/bin:$PATH" WSFCSIM_UNCONFINED=1 XDG_CACHE_HOME="$PWD/cache"
winrm() { "$wsfcsim" winrm "$@"; }
winrm -- true 2>&1 | grep 'root may not\|has no WinRM' && exit 77

expect 2 'expected --, then a command' winrm NODE1
expect 2 'WSFCSIM_SERVER is not set' env -u WSFCSIM_SERVER "$wsfcsim" winrm -- true
expect 2 "there is no host 'NODE9'" winrm NODE9 -- true
expect 2 'named twice' winrm NODE1 NODE1 -- true
expect 2 'expected an address and a port' winrm --listen 5986 -- true
expect 2 'NODE2 cannot listen on port [0-9]*: address already in use' winrm -- \
  sh -c '"$0" winrm NODE2 --listen "$(head -n 1 "$WSFCSIM_WINRM_ENDPOINTS" | cut -d / -f 3)" -- true' "$wsfcsim"
expect 2 'install the package bubblewrap' env WSFCSIM_UNCONFINED=0 PATH="$PWD/bin" "$wsfcsim" winrm -- true
expect 2 'install the package bubblewrap' env WSFCSIM_UNCONFINED=0 PATH="$PWD/bin" "$wsfcsim" winrm --listen 127.0.0.1:0 -- true
# Without a server, no port would open even if this guard failed.
expect 2 'only a loopback address' env -u WSFCSIM_SERVER "$wsfcsim" winrm --listen 0.0.0.0:0 -- true
expect 2 'only a loopback address' env -u WSFCSIM_SERVER -u WSFCSIM_UNCONFINED "$wsfcsim" winrm --unconfined --listen '[::]:0' -- true
expect 127 'winrm: missing cannot be started' winrm -- missing
expect 7 '^node2.https://127.0.0.1:[0-9]+/wsman.http://127' winrm node2 -- sh -c 'cat "$WSFCSIM_WINRM_ENDPOINTS"; exit 7'
expect 143 '' winrm -- sh -c 'kill $PPID; exec sleep 600'

winrm -- python3 "$root/tests/remote/winrm_requests.py" "$wsfcsim" 2>log || { cat log && exit 1; }
expect 0 '^1$' grep -c 'winrm: a client sent no Basic credentials' log
expect 1 '' sh -c 'grep -s "^State:.[^Z]" "/proc/$(cat left-running)/status" || exit 1'
expect 0 '^0$' sh -c 'find tmp -name "wsfcsim-winrm-*" | wc -l'

rm left-running
expect 137 '' winrm -- python3 "$root/tests/remote/winrm_requests.py" kill "$wsfcsim"
for _ in $(seq 1200); do grep -qs '^State:.[^Z]' "/proc/$(cat left-running)/status" || break; sleep 0.05; done
expect 1 '' sh -c 'test -s left-running && grep -s "^State:.[^Z]" "/proc/$(cat left-running)/status" || exit 1'
[ "$bad" = 0 ]
