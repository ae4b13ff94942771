# Lets Debian's ansible-core find the collection ansible.windows; sourced after real_hosts.sh.  The package "ansible" has
# it among a hundred others, so only that one is unpacked.
# shellcheck shell=sh disable=SC2154 # real_hosts.sh sets the variables
collections=/usr/lib/python3/dist-packages
if [ ! -e "$collections/ansible_collections/ansible/windows" ]; then
  unpacked=$tools/ansible-windows
  (
    # Two tests may begin at the same time.
    mkdir -p "$unpacked" && cd "$unpacked" && exec 9>unpack.lock && flock 9 || exit 1
    [ ! -e complete ] || exit 0
    apt-get download ansible >/dev/null 2>&1 &&
      dpkg-deb --fsys-tarfile ansible_*.deb | tar x ".$collections/ansible_collections/ansible/windows" &&
      rm ansible_*.deb && : >complete
  ) || skip 'install the package ansible'
  export ANSIBLE_COLLECTIONS_PATH="$unpacked$collections"
fi
export ANSIBLE_HOME="$work/home" ANSIBLE_LOCAL_TEMP="$work/home" LC_ALL=C.UTF-8
