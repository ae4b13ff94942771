#!/bin/sh
# Every scenario that wsfcsim writes names its defaults, and those of earlier releases keep theirs.
# Usage: written_scenarios.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
wsfcsim=$build/wsfcsim vectors=$root/tests/vectors old=$root/tests/vectors/release-0.3.0/scenarios
newest=$("$wsfcsim" --version | sed 's/.* \([0-9]*\.[0-9]*\)\..*/\1/')
export WSFCSIM_STATE="$work/state"

# --- what is written ---
printf '%s\n' 'host N1 memory=64GiB' 'host N2 memory=64GiB' 'network LAN bandwidth=10Gbit' 'vm WEB on N1 memory=2GiB' \
  'New-Cluster -Name LAB -Node N1,N2' 'Add-ClusterVirtualMachineRole -VMName WEB' >own.scn
"$wsfcsim" run own.scn --rewrite >/dev/null
inventory() { "$wsfcsim" "$@" "$vectors/estate/get-vm.csv" --host-memory 256GiB; }
for release in 0.2 "$newest"; do
  [ "$release" = "$newest" ] || export WSFCSIM_DEFAULTS="$release"
  line="^defaults $release\$"
  expect 0 "$line" "$wsfcsim" capture --library "$build/libclusapi.so"
  expect 0 "$line" inventory import
  expect 0 "$line" "$wsfcsim" import "$vectors/inventory/version-1.json"
  expect 0 "$line" "$wsfcsim" calibrate "$vectors/measured/postgresql.csv"
  expect 0 "$line" inventory whatif --size --study
  expect 0 "$line" "$wsfcsim" whatif own.scn --lose each --study
  expect 0 "$line" "$wsfcsim" whatif own.scn --size --study
  expect 0 '' "$wsfcsim" whatif "$root/studies/one-machine.scn" --trials 1 --no-guesses --shard 1/1 --out "shard-$release"
  expect 0 "$line" cat "shard-$release/study.scn"
  expect 0 '' "$wsfcsim" whatif --merge "shard-$release"
  unset WSFCSIM_DEFAULTS
done

# --- what earlier releases wrote ---
# gets RELEASE FILE [LINE]: the shell gives the file's cluster these defaults, after that line.
gets() {
  rm -f got.scn
  printf '%s\n' "${3:-}" "run $2" 'save got.scn' | "$wsfcsim" shell >said 2>&1
  expect 0 "^defaults $1\$" cat got.scn said
}
"$wsfcsim" calibrate "$vectors/measured/postgresql.csv" 2>/dev/null | grep -v '^defaults' >measured.scn
for file in "$old/captured.scn" "$old/imported.scn" "$old/collected.scn" measured.scn; do
  cp "$file" written.scn
  gets 0.3 written.scn
  expect 0 'written.scn: .* if 0.2.0 wrote it' cat said
done
sed 's/$/\r/' "$old/imported.scn" | iconv -f UTF-8 -t UTF-16 >written.scn
gets 0.3 written.scn
gets 0.2 written.scn 'defaults 0.2'
export WSFCSIM_DEFAULTS=0.2
gets 0.2 written.scn
unset WSFCSIM_DEFAULTS

# Since 0.4.0 each file names its defaults.
for name in captured imported collected calibrated sized saved; do
  for release in 0.4 0.5 0.6 0.7 0.8 0.9 0.10 0.11; do
    cp "$vectors/release-$release.0/scenarios/$name.scn" written.scn
    gets $release written.scn
  done
done

# In 0.2 a VM that crashes twice is restarted where it was.  Later it fails over.
{ echo 'language 1' && cat own.scn && printf '\n%s' 'fault vm WEB crash' 'advance 2min' 'fault vm WEB crash' 'advance 2min'; } >saved.scn
printf '%s\n' 'seed 2' 'include saved.scn' >includes.scn
printf '%s\n' 'include includes.scn' 'check group WEB OwnerNode N1' >checks.scn
gets 0.2 saved.scn
gets 0.2 includes.scn
expect 0 ' 0 differences' "$wsfcsim" run checks.scn
expect 0 ' 0 differences' "$wsfcsim" run checks.scn --db checks.db
expect 0 ' 0 differences' "$wsfcsim" serve -- "$wsfcsim" run --connect checks.scn
expect 0 '^defaults 0.2$' "$wsfcsim" whatif saved.scn --lose each --study
printf '%s\n' 'include saved.scn' 'horizon 1h' >study.scn
expect 0 '' "$wsfcsim" whatif study.scn --out results
expect 0 '"defaults": "0.2"' cat results/summary.json
expect 0 '^N1$' sh -c "echo '(Get-ClusterGroup WEB).OwnerNode' | '$wsfcsim' serve saved.scn --journal journal -- '$wsfcsim' shell"
expect 0 '' "$wsfcsim" replay journal
{ echo 'language 1' && echo 'host N1 memory=8GiB' && echo nonsense; } >wrong.scn
expect 2 'wrong.scn:3: .*nonsense' "$wsfcsim" serve wrong.scn -- true
expect 0 '' env WSFCSIM_SCENARIO=saved.scn WSFCSIM_DB=library.db "$wsfcsim" capture --library "$build/libclusapi.so"
expect 0 '^N1$' sh -c "echo '(Get-ClusterGroup WEB).OwnerNode' | '$wsfcsim' shell --db library.db"
for release in 0.2 0.3 0.4 0.5 0.6 0.7 0.8 0.9 0.10 0.11; do
  expect 0 '' "$wsfcsim" whatif "$vectors/release-$release.0/part1/study.scn" --trials 1 --no-guesses --out "again-$release"
  expect 0 "\"defaults\": \"$release\"" cat "again-$release/summary.json"
done

# --- what people wrote gets the newest defaults ---
for heading in '# A comment\nlanguage 1' '# Imported from our spreadsheet.' 'host N0 memory=8GiB\ninclude measured.scn'; do
  { printf '%b\n' "$heading" && cat own.scn; } >person.scn
  gets "$newest" person.scn
done

# --- a shell on a server takes its language from the server's cluster ---
{ echo 'defaults 0.2' && cat own.scn; } >earlier.scn
ask() { echo '(Get-ClusterGroup WEB).OwnerNode' | "$wsfcsim" serve "$1" -- "$wsfcsim" shell; }
expect 0 '^N1$' ask earlier.scn
expect 0 '^N1 +Up +Node' ask own.scn

echo "$bad failed"
[ "$bad" = 0 ]
