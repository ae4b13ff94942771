#!/bin/sh
# The line `defaults` and WSFCSIM_DEFAULTS, and the files that record them.
# Usage: defaults.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
export WSFCSIM_STATE="$work/state"
version=$("$wsfcsim" --version | cut -d ' ' -f 2)
release=${version%.*} host='host NODE1 memory=8GiB'
lab=$root/tests/vectors/release-0.2.0/move.scn

say() {
  printf '%s\n' "$@" | "$wsfcsim" shell
}

expect 2 "'0.1': expected a release of wsfcsim from 0.2 to $release" say 'defaults 0.1'
expect 2 "'0.20': expected a release" say 'defaults 0.20'
expect 2 'expected one release' say defaults
expect 2 "already has the defaults of $release; this line must precede hosts" say "$host" 'defaults 0.2'
expect 0 '' say 'defaults 0.2.0' "$host" 'defaults 0.2'
expect 2 "WSFCSIM_DEFAULTS='new': expected a release" env WSFCSIM_DEFAULTS=new "$wsfcsim" run "$lab"

# A saved session names the version and the defaults once, however often it is loaded and saved.
expect 0 '' say "$host" 'save newest.scn'
expect 0 "^defaults $release\$" cat newest.scn
expect 0 "^# Saved by wsfcsim $version\$" cat newest.scn
expect 0 '' sh -c "echo 'save again.scn' | WSFCSIM_DEFAULTS=0.2 '$wsfcsim' shell newest.scn"
expect 0 '' cmp newest.scn again.scn

# What the variable chose is recorded, and wins later.
export WSFCSIM_DEFAULTS=0.2
expect 0 '' say "$host" 'save old.scn'
expect 0 '' sh -c "printf '%s\n' 'advance 1s' 'submit server.txt' 'save served.scn' |
  '$wsfcsim' serve '$lab' --journal journal -- '$wsfcsim' shell"
expect 0 '' sh -c "echo 'submit shell.txt' | '$wsfcsim' lab start '$lab'"
expect 0 '' "$wsfcsim" whatif "$root/studies/one-machine.scn" --trials 2 --no-guesses --shard 1/2 --out part1
unset WSFCSIM_DEFAULTS
for file in old.scn served.scn server.txt shell.txt part1/shard.txt; do
  expect 0 '^defaults:? 0.2$' cat "$file"
done
expect 0 "\"version\":\"$version\",\"defaults\":\"0.2\"" head -n 1 journal
expect 0 '' "$wsfcsim" replay journal
! grep -q 'cannot be compared' out || expect 0 'the digests of this version are compared' false
expect 0 '' "$wsfcsim" whatif "$root/studies/one-machine.scn" --trials 2 --no-guesses --shard 2/2 --out part2
expect 2 "part2: this shard was run with the defaults of $release, an earlier one with those of 0.2" \
  "$wsfcsim" whatif --merge part1 part2

# A study's own line reaches arms that build their cluster themselves.
printf '%s\n' 'defaults 0.2' 'arm "own"' "$host" 'vm A on NODE1 memory=1GiB' 'New-Cluster -Name C -Node NODE1' \
  'Add-ClusterVirtualMachineRole -VMName A' trial 'horizon 1h' >study.scn
expect 0 '' "$wsfcsim" whatif study.scn --out results
expect 0 '"defaults": "0.2"' cat results/summary.json

# A release is a name and not a number: 0.10 is not 0.1, and it has the corrections of 0.9.
expect 2 "WSFCSIM_DEFAULTS='0.1': expected a release" env WSFCSIM_DEFAULTS=0.1 "$wsfcsim" run "$lab"
for name in 0.1.0 0.100; do expect 2 "'$name': expected a release" say "defaults $name"; done
expect 2 'already has the defaults of 0.10;' say 'defaults 0.10.0' "$host" 'defaults 0.9'
create_twice() {
  say "defaults $1" "$host" 'host NODE2 memory=8GiB' 'network LAN bandwidth=10Gbit' 'fault network LAN down' \
    'New-Cluster -Name HALF -Node NODE1,NODE2' 'fault network LAN up' 'New-Cluster -Name WHOLE -Node NODE1,NODE2' \
    '(Get-Cluster).Name' 2>/dev/null | tail -n 1
}
expect 0 '^HALF$' create_twice 0.8
expect 0 '^WHOLE$' create_twice 0.9
expect 0 '^WHOLE$' create_twice 0.10
sed 's/^defaults .*/defaults 0.10/' study.scn >ten.scn
expect 0 '' "$wsfcsim" whatif ten.scn --shard 1/1 --out ten-shard
expect 0 '' "$wsfcsim" whatif --merge ten-shard --out ten
expect 0 '"defaults": "0.10"' cat ten/summary.json
expect 0 '^0.10$' sqlite3 ten/results.db "SELECT value FROM study WHERE name = 'defaults'"

# Defaults of a later release are refused, never replaced by others.
sed 's/^defaults: .*/defaults: 9.9/' shell.txt >later.txt
expect 1 'line 6: expected a release of wsfcsim from' "$wsfcsim" lab grade later.txt --labs "$lab"
sed '1s/"defaults":"0.2"/"defaults":"9.9"/' journal >later.journal
expect 2 'later.journal:1: the journal has defaults that this version does not know' "$wsfcsim" replay later.journal

# shellcheck disable=SC2154 # of expect.sh
[ "$bad" = 0 ]
