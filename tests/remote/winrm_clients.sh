#!/bin/sh
# Debian's WinRM clients against `wsfcsim winrm` with a real PowerShell: pywinrm and Go's client migrate a VM, and Ansible
# follows its tutorial.  Usage: winrm_clients.sh BUILD ROOT POWERSHELL WORK
# shellcheck disable=SC2016 # the listener's command expands the variables
set -u
for needed in /usr/bin/ansible-playbook /usr/lib/python3/dist-packages/winrm /usr/bin/go /usr/share/gocode/src/github.com/masterzen/winrm; do
  [ -e "$needed" ] || { echo 'install ansible-core, python3-winrm, golang-go and golang-github-masterzen-winrm-dev' && exit 77; }
done
allowed_gaps='Ansible?s win_updates;.NET System.Security.Principal.IdentityReference'
# shellcheck source=tests/remote/real_hosts.sh
. "$2/tests/remote/real_hosts.sh"
# shellcheck source=tests/remote/ansible_windows.sh
. "$root/tests/remote/ansible_windows.sh"
GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=$tools/go-cache GOFLAGS='' \
  /usr/bin/go build -o go_client "$root/tests/remote/winrm_client.go" || exit 1

# Each client takes a password file and a script, and runs the script on the only host.  Python's client shares one sandbox
# with the host.  Go's stays outside, so each of its command lines gets a sandbox.
python_client() { wsfcsim winrm "$1" -- sh -c '/usr/bin/python3 -B "$0" "${1:-$WSFCSIM_WINRM_PASSWORD_FILE}" "$2"' "$root/tests/remote/winrm_client.py" "$2" "$3"; }
go_client() { wsfcsim winrm "$1" --listen 127.0.0.1:0 -- sh -c './go_client "${0:-$WSFCSIM_WINRM_PASSWORD_FILE}" "$1"' "$2" "$3"; }
move() { echo "(Move-ClusterVirtualMachineRole SQL01 -Node $1 -MigrationType Live).OwnerNode.Name; exit 7"; }

expect 7 '^NODE2.$' python_client NODE1 '' "$(move NODE2)"
expect 0 '^SQL01 NODE2 +Online' tell 'Get-ClusterGroup SQL01'
expect 7 '^NODE1.$' go_client NODE2 '' "$(move NODE1)"
expect 0 '^SQL01 NODE1 +Online' tell 'Get-ClusterGroup SQL01'

expect 0 '^NODE2.?$' wsfcsim winrm NODE2 -- sh -c '/usr/bin/ansible windows -i "$WSFCSIM_WINRM_INVENTORY_INI" -m raw -a hostname'
expect 2 FAILED wsfcsim winrm NODE2 -- sh -c '/usr/bin/ansible windows -i "$WSFCSIM_WINRM_INVENTORY" -m ansible.windows.win_updates'
expect 0 "module +Ansible's win_updates" tell 'show gaps'

printf %032d 0 >wrong
expect 1 'credentials were rejected' python_client NODE1 wrong exit
expect 1 'error.* 401' go_client NODE1 wrong exit

tell 'fault host NODE2 crash' >/dev/null
expect 1 'ConnectionError|SSLError' python_client NODE2 '' exit
expect 1 'EOF|connection reset|broken pipe' go_client NODE2 '' exit
expect 4 'UNREACHABLE' wsfcsim winrm NODE2 -- sh -c '/usr/bin/ansible windows -i "$WSFCSIM_WINRM_INVENTORY" -m raw -a exit'

# Debian's Ansible comes first, because another one may lack pywinrm.
mkdir bin && ln -s /usr/bin/ansible-playbook bin/
PATH=$work/bin:$PATH env -u WSFCSIM_SERVER -u WSFCSIM_TCP -u WSFCSIM_TOKEN sh "$root/tests/manual/examples.sh" "$build" "$root" "$work/tutorial" \
  "$root/docs/testing/tutorial-ansible.md" && [ "$bad" = 0 ]
