#!/bin/sh
# Over wsfcsim-ssh, an Ansible module drains a node, the stock modules give their results, and a crashed node is unreachable.
# Usage: ansible.sh BUILD ROOT POWERSHELL WORK
set -u
command -v ansible >/dev/null || { echo 'install ansible-core' && exit 77; }
allowed_gaps='/bin/true;username of Ansible?s win_service;Ansible?s become;the DLL kernel32.dll'
# shellcheck source=tests/remote/real_hosts.sh
. "$2/tests/remote/real_hosts.sh"
# shellcheck source=tests/remote/ansible_windows.sh
. "$root/tests/remote/ansible_windows.sh"
mkdir library
cat >library/drain_node.ps1 <<'END'
#!powershell
#Requires -Module Ansible.ModuleUtils.Legacy
Set-Content C:\Windows\Temp\drained.txt (hostname)
$node = Suspend-ClusterNode $env:COMPUTERNAME -Drain -Wait
Exit-Json @{ changed = $true; state = "$($node.State)"; note = "$(Get-Content \\NODE1\C$\Windows\Temp\drained.txt)" }
END
over_ssh='ansible_connection=ssh ansible_shell_type=powershell ansible_ssh_executable=wsfcsim-ssh'
drain() {
  ansible all -i "$1," -M library -m drain_node -T 300 -e "$over_ssh"
}
expect 0 '"state": "Paused"' drain node1
cp out played
expect 0 '"note": "NODE1"' cat played
expect 0 '^SQL01 NODE2 +Online' tell 'Get-ClusterGroup SQL01'
tell reset
expect 0 'failed=0' env WSFCSIM_KEEP_POWERSHELL=1 ansible-playbook -i node2, -T 300 -e "$over_ssh" "$root/tests/remote/stock_modules.yml"
tell 'show gaps' | sed '1,2d; s/  */ /g' >gaps
printf '%s\n' "command /bin/true 1 Ansible's win_command" "parameter username of Ansible's win_service 1 Ansible's win_service" >wanted
expect 0 '' diff wanted gaps
expect 2 'failed to become' ansible all -i node2, -m win_shell -a hostname -T 300 -e "$over_ssh" \
  --become --become-method runas --become-user SYSTEM
expect 0 "Ansible's become" tell 'show gaps'
tell 'fault host NODE2 crash' >/dev/null
expect 4 'node2 does not answer' drain node2
[ "$bad" = 0 ]
