#!/bin/sh
# An Ansible module drains a node over SSH.  sshd opens no port: it is the ProxyCommand of ssh.
# Usage: ansible.sh BUILD ROOT POWERSHELL WORK
set -u
build=$1 root=$2 tools=$3 work=$4
skip() {
  echo "$1"
  exit 77
}
if ! command -v ansible >/dev/null || [ ! -x /usr/sbin/sshd ]; then skip 'install ansible-core and openssh-server'; fi
mkdir -p "$tools"
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || skip "$pwsh"
rm -rf "$work"
mkdir -p "$work/library"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
PATH=$build:$(dirname "$pwsh"):$PATH

ssh-keygen -q -t ed25519 -N '' -f host_key && ssh-keygen -q -t ed25519 -N '' -f user_key || exit 1
echo "node1 $(cat host_key.pub)" >known_hosts
# The server's command completes this file, because the socket's path is not known before.
cat >sshd_config <<END
HostKey $work/host_key
AuthorizedKeysFile $work/user_key.pub
StrictModes no
UsePAM no
ForceCommand PATH='$PATH' XDG_CACHE_HOME='$tools/cache' WSFCSIM_LIBRARY='$build/libclusapi.so.0' wsfcsim powershell --node NODE1 -- -NoProfile -Command "\$SSH_ORIGINAL_COMMAND"
END
problem=$(/usr/sbin/sshd -t -f sshd_config 2>&1) || skip "sshd cannot run here: $problem"
cat >ssh_config <<END
ProxyCommand /usr/sbin/sshd -i -f $work/sshd_config
IdentityFile $work/user_key
IdentitiesOnly yes
IdentityAgent none
UserKnownHostsFile $work/known_hosts
END
cat >library/drain_node.ps1 <<'END'
#!powershell
#Requires -Module Ansible.ModuleUtils.Legacy
$node = Suspend-ClusterNode $env:COMPUTERNAME -Drain -Wait
Exit-Json @{ changed = $true; node = $node.Name; state = "$($node.State)" }
END
cat >play.sh <<'END'
echo "SetEnv WSFCSIM_SERVER=$WSFCSIM_SERVER" >>sshd_config
ansible all -i node1, -M library -m drain_node -e ansible_shell_type=powershell -T 300 </dev/null &&
  echo Get-ClusterGroup SQL01 | wsfcsim shell
END
export ANSIBLE_SSH_ARGS="-F $work/ssh_config" ANSIBLE_HOME="$work/home" ANSIBLE_LOCAL_TEMP="$work/home" LC_ALL=C.UTF-8
expect 0 '^SQL01 NODE2 +Online' wsfcsim serve -- sh play.sh
cp out played
expect 0 '"state": "Paused"' cat played
[ "$bad" = 0 ]
