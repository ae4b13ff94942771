#!/bin/sh
# run --explain tells what happened and why, in bounded space; run --show prints values, not hashes.
# Usage: explain.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
stories=$root/tests/command/explained live=$root/scenarios/start-here/live-migration.scn

fail() { bad=$((bad + 1)) && echo "FAILED $1"; }

# tells CODE ARGUMENT...: the explanation has the lines of standard input, in this order.  Line breaks do not matter.
tells() {
  wanted=$1
  shift
  expect "$wanted" '' "$wsfcsim" run --explain "$@" </dev/null
  tr '\n' ' ' <out | tr -s ' ' >joined
  awk 'BEGIN { getline rest <"joined" }
    { at = index(rest, $0); if (at == 0) { print "missing: " $0; exit 1 } rest = substr(rest, at + length($0)) }' ||
    { fail "$*" && cat out; }
}
at_most() { [ "$(wc -l <out)" -le "$1" ] || fail "expected at most $1 lines, not $(wc -l <out)"; }
fits() { ! LC_ALL=C grep -E '^[ -~]{101,}$' out || fail 'a line has more than 100 columns'; }

# --- the README shows the output of its first command, from the control code on ---
expect 0 '' grep -qx 'tools/wsfcsim run scenarios/start-here/live-migration.scn --explain --db lab.db' "$root/README.md"
awk '/^```text/ { inside = 1; next } /^(\$ |```)/ && inside { exit } inside' "$root/README.md" >readme
tells 0 "$live" --db lab.db <<'END'
CLUSCTL_RESOURCE_VM_START_MIGRATION
[VmState 2 Enabled, MigrationState 1 Setup]
END
{ echo ... && sed -n '/> control /,$p' out; } | diff readme - || fail 'the README differs from the output'
cp out unpaced
at_most 30
fits
sed -n 's/^\$ \(sqlite3 \)/\1/p' "$root/README.md" | sh >queried
[ -s queried ] || fail "the README's query prints nothing"
sed -n '/^\$ sqlite3 /{n;p;}' "$root/README.md" | diff - queried || fail "the README's query prints something else"

# --- commands that read are told only if they fail ---
cp "$stories/cluster.inc" .
printf 'include cluster.inc\ncheck node HV1 State Up\ncheck node HV2 State Down\n' >checks.scn
tells 1 checks.scn <<'END'
> check node HV2 State Down ! check failed: State of HV2 is Up ! The scenario expects another output in line 3
Outputs that differ from what it expects: 1.
checks.scn:3: at
END
! grep -q 'check node HV1' out || fail 'a check that holds was told'
printf 'include cluster.inc\nfault host HV1 crash\nnonsense\n' >broken.scn
tells 2 broken.scn <<'END'
Host lost power.
broken.scn:3:1: unknown command
END

# --- many VMs, a long time, and long names ---
{
  printf 'host H%s memory=1024GiB\n' 1 2 3
  echo 'network LAN bandwidth=10Gbit'
  seq 300 | sed 's/.*/vm V& on H1 memory=1GiB/'
  echo 'New-Cluster -Name BIG -Node H1,H2,H3'
  seq 300 | sed 's/.*/Add-ClusterVirtualMachineRole V&/'
  echo 'Suspend-ClusterNode H1 -Drain -Wait'
} >many.inc
printf 'include many.inc\nfault host H2 crash\nadvance 10min\n' >many.scn
tells 0 many.scn <<'END'
> vm ... (292 more like these)
Meanwhile, 290 more like: The live migration of
and 145 more on H2: Host lost power.
Also, 146 more like: Role
The chart shows the 20 with the most downtime, of 300
END
at_most 250
fits
[ "$(grep -c '^V[0-9]* .*X.* Running on' out)" = 20 ] || fail 'expected 20 rows of VMs that were down'
printf 'include cluster.inc\nfault host HV2 crash every=7d for=1h\nadvance 365d\n' >year.scn
tells 0 year.scn <<'END'
Day 8
Further events are only counted
more like: Node HV2 was removed
|day 1
on day 366.
END
at_most 300
wide=$(seq 30 | sed 's/.*/仮想/' | tr -d '\n')
printf 'host A memory=8GiB\nvm %s-1 on A memory=1GiB\nvm Büro on A memory=1GiB\nadvance 1s\nfault host A crash\nadvance 1s\n' \
  "$wide" >names.scn
expect 0 '^仮想仮想\.\.\.仮想仮想-1   -+X+ +1 s' "$wsfcsim" run --explain names.scn
expect 0 '^Büro {20}-+X+ +1 s' "$wsfcsim" run --explain names.scn
sed 's/仮想/wide/g; s/ü/u/' out >narrow && mv narrow out
fits

# --- with other options ---
tells 0 "$live" --db lab.db --continue <<'END'
00:00:12.288 The run continues from its database.
END
! grep -q 'succeeded' out || fail 'the events of the database were told again'
expect 0 '' "$wsfcsim" run "$live" --explain --pace 100x
diff unpaced out || fail 'the pace changes the explanation'
expect 0 '' "$wsfcsim" run "$live"
digest=$(sed 's/.* digest //' out)
expect 0 "digest $digest" "$wsfcsim" run "$live" --db lab.db --continue
expect 0 ' 0 differences' "$wsfcsim" run --explain "$root/scenarios/combinations" "$root/scenarios/storage-migration"
sed -i.all -E '/\.scn(:[0-9]+)?$/d' out # the paths of files, and of the places of gaps
fits
expect 2 'leave out --connect' "$wsfcsim" run --explain --connect "$live"
expect 2 'leave out --backend win32' "$wsfcsim" run --explain --backend win32 "$live"
expect 2 'cannot be combined' "$wsfcsim" run --explain --show "$live"

# --- run --show ---
cat >values.inc <<'END'
include cluster.inc
(Get-ClusterGroup WEB).Priority = 3000
(Get-ClusterGroup WEB).Description = "Front end"
Set-ClusterOwnerNode -Group WEB HV3,HV1
Set-ClusterQuorum -FileShareWitness \\fs\share
END
echo 'include values.inc' >values.scn
for line in 'group Priority 2000 -> 3000' 'group Description = Front end' 'group PreferredOwners = HV3,HV1' \
  'resource SharePath = \\\\fs\\share' 'resource DnsName = LAB' 'resource Dependencies = \[Cluster IP Address\]'; do
  expect 0 " $line\$" "$wsfcsim" run --show values.scn
done
! grep -E 'Property |[0-9]{17}' out || fail '--show prints a hash'

[ "$bad" = 0 ]
