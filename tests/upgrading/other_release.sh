#!/bin/sh
# Nothing selects the rules of another release.  Its files get one note, and an invalid line does not end its saved work.
# Usage: other_release.sh BUILD ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
wsfcsim=$build/wsfcsim
version=$("$wsfcsim" --version | cut -d ' ' -f 2)
today=${version%.*}
export WSFCSIM_STATE="$work/state"

lines() { printf '%s\n' "$@"; }
say() { lines "$@" | "$wsfcsim" shell; }
say_to_server() { lines "$@" | "$wsfcsim" serve -- "$wsfcsim" shell; }
connected() { "$wsfcsim" serve -- "$wsfcsim" run --connect "$1"; }
library() { WSFCSIM_SCENARIO=$1 "$wsfcsim" capture --library "$build/libclusapi.so"; }
rehearse() { WSFCSIM_UNCONFINED=1 "$wsfcsim" rehearse "$1" --only healthy -- true; }

# prints COUNT PATTERN CODE COMMAND...: so many lines of the output match.
prints() {
  wanted=$1 text=$2 status=$3
  shift 3
  expect "$status" '' "$@" </dev/null
  [ "$(grep -cE -e "$text" out)" = "$wanted" ] || { cp out said && expect 0 "$wanted times '$text' from $*" cat said; }
}

cluster=$(lines 'host A memory=64GiB' 'host B memory=64GiB' 'host C memory=64GiB' 'network LAN bandwidth=10Gbit' \
  'vm WEB on A memory=2GiB' 'New-Cluster -Name LAB -Node A,B,C | Out-Null' 'Add-ClusterVirtualMachineRole WEB | Out-Null')

# --- the line and the variable select nothing ---
# The rules of 0.10 let this check pass.
lines "$cluster" 'Stop-ClusterNode A,B | Out-Null' 'check never stopped node B while node A State Down' >plain.scn
lines 'defaults 0.10' 'include plain.scn' >false-pass.scn
expect 1 'check failed: B was stopped' "$wsfcsim" run plain.scn
digest=$(sed -n 's/.* digest //p' out)
expect 1 " 1 difference.* $digest\$" "$wsfcsim" run false-pass.scn
for value in 0.2 0.10 nonsense; do
  expect 1 " 1 difference.* $digest\$" env WSFCSIM_DEFAULTS=$value "$wsfcsim" run plain.scn
done
# shellcheck disable=SC2016 # a variable of PowerShell
expect 0 '^42$' say 'defaults 0.2' '$a = 6 * 7' '$a'

for name in 0.1 0.1.0 0.02 0.8.1 0.8x 0.100 9.9 99999999999.1 new; do
  expect 2 "'$name': expected a release of wsfcsim from 0.2 to $today" say "defaults $name"
done
expect 2 'expected one release' say defaults

# --- the note ---
note="written for the rules of wsfcsim 0.8, but runs under those of $today\$"
lines 'defaults 0.8' "$cluster" 'defaults 0.8.0' >old.scn
lines 'include old.scn' 'horizon 1h' >study.scn
prints 1 "$note" 0 "$wsfcsim" run old.scn
prints 1 "$note" 0 "$wsfcsim" run old.scn --db old.db
prints 1 "$note" 0 connected old.scn
prints 1 "$note" 0 "$wsfcsim" shell old.scn
prints 1 "$note" 0 "$wsfcsim" serve old.scn -- true
prints 1 "$note" 0 library old.scn
prints 1 "$note" 0 "$wsfcsim" explore old.scn --depth 1
prints 1 "$note" 2 rehearse old.scn
prints 1 "$note" 2 env PATH="$work" "$wsfcsim" powershell old.scn # before it looks for pwsh
prints 1 "$note" 0 "$wsfcsim" whatif study.scn --trials 4 --jobs 2
for question in --all --size --patch '--lose each'; do
  # shellcheck disable=SC2086 # an option and its value
  prints 1 "$note" 0 "$wsfcsim" whatif old.scn $question
done
expect 0 '' "$wsfcsim" whatif study.scn --shard 1/1 --out shard
prints 1 "$note" 0 "$wsfcsim" whatif --merge shard
prints 1 "$note" 0 say 'defaults 0.8'
prints 1 "$note" 0 say_to_server 'defaults 0.8'
lines 'defaults 0.8' 'Get-ClusterNode | Out-Null' >short.scn
prints 1 "$note" 0 say_to_server 'run short.scn'
expect 0 'wsfcsim 0.2, .*some default values differ' say 'defaults 0.2'
prints 0 'written for' 0 say "defaults $today"
"$wsfcsim" shell old.scn --json </dev/null >answers 2>out
expect 1 '' grep -v '^{"line":.*}$' answers

# --- a saved session with an invalid line ---
# The last check repeats all earlier lines, also the invalid one.
body=$(lines "$cluster" 'fault host Z crash' '----' 'what it printed' '' 'Suspend-ClusterNode C | Out-Null' \
  '(Get-ClusterNode C).State' '----' Paused '' 'check ever node C State Paused')
invalid="this line is invalid: there is no host 'Z'"
lines 'language 1' '# Saved by wsfcsim 0.8.0' "$body" >saved.scn
lines 'language 1' "$body" >unnamed.scn
sed 's/$/\r/' unnamed.scn >windows.scn
lines 'include saved.scn' >includes.scn
for file in saved.scn unnamed.scn windows.scn includes.scn; do
  expect 1 ': 12 commands, 1 difference,' "$wsfcsim" run $file
  prints 1 "$invalid" 1 "$wsfcsim" run $file --db "$file.db"
  expect 1 ': 12 commands, 1 difference,' connected $file
  expect 1 '^C +Paused' say "run $file" Get-ClusterNode
  prints 1 "warning: .*$invalid" 1 "$wsfcsim" serve $file -- true
  prints 1 "$invalid" 0 library $file
  prints 1 "$invalid" 0 "$wsfcsim" explore $file --depth 1
  prints 1 "$invalid" 0 "$wsfcsim" whatif $file --patch --trials 4 --jobs 2
done
expect 1 'wsfcsim 0.2, .*some default values differ' "$wsfcsim" serve unnamed.scn -- true
lines 'language 1' '# Saved by wsfcsim 0.8.0' 'fault host Z crash' 'Suspend-ClusterNode NODE2 | Out-Null' >short.scn
expect 1 '^NODE2 +Paused' say_to_server 'run short.scn' Get-ClusterNode

# The shell saves only the lines that ran, and undoes the file as a whole.
expect 1 '' say 'run saved.scn' 'save again.scn'
expect 0 ' 0 differences' "$wsfcsim" run again.scn
expect 1 '^0$' say 'host FIRST memory=1GiB' 'run saved.scn' undo '(Get-VM).Count'

# A rewrite records the valid lines, and leaves the invalid one with its output.
sed 's/^Paused$/Up/' saved.scn >rewritten.scn
expect 1 "^rewritten.scn:10: not recorded: $invalid" "$wsfcsim" run rewritten.scn --rewrite
expect 0 '' cmp saved.scn rewritten.scn

# A database that cannot be made is not the fault of a line.
expect 2 'old.db' "$wsfcsim" run saved.scn --db old.db
expect 2 'absent/new.db' "$wsfcsim" run saved.scn --db absent/new.db

# --- other files stay strict ---
lines "$body" >person.scn
lines 'language 1' "# Saved by wsfcsim $version" "$body" >today.scn
lines '# Mine' 'language 1' "$body" >commented.scn
lines 'language 1' '' "$body" >spaced.scn
lines 'language 1' "$cluster" 'fault host Z crash' >without-output.scn
lines 'language 1' 'defaults 0.8' "$body" >chosen.scn
lines 'include saved.scn' 'fault host Z crash' >after.scn
for file in person.scn today.scn commented.scn spaced.scn without-output.scn chosen.scn after.scn; do
  expect 2 "^$file:.* no host 'Z'" "$wsfcsim" run $file
  expect 2 'rolled back' say "run $file"
  expect 2 "$file:.* no host 'Z'" "$wsfcsim" serve $file -- true
done
lines 'include saved.scn' 'task "Resume C."' 'check node C State Up' >lab.scn
expect 2 "no host 'Z'" "$wsfcsim" serve lab.scn -- true

# --- journals ---
lines "$cluster" >cluster.scn
lines 'Move-ClusterVirtualMachineRole WEB -Node B' 'fault host B crash' 'advance 10min' |
  "$wsfcsim" serve cluster.scn --journal journal -- "$wsfcsim" shell >out 2>&1
expect 0 "\"version\":\"$version\",\"defaults\":\"$today\"" head -n 1 journal
prints 0 'by its times' 0 "$wsfcsim" replay journal
digest=$(cat out)
sed '1s/host B /fault host Z crash\\n&/' journal >invalid.journal
expect 2 "invalid.journal:1: there is no host 'Z'" "$wsfcsim" replay invalid.journal
sed '1s/"version":"[^"]*","defaults":"[^"]*"/"version":"0.11.0","defaults":"0.8"/' invalid.journal >earlier.journal
prints 1 "$note" 0 "$wsfcsim" replay earlier.journal
prints 1 "earlier.journal:1: fault host Z crash: $invalid" 0 "$wsfcsim" replay earlier.journal
expect 0 "^$digest\$" "$wsfcsim" replay earlier.journal
sed '2s/"kind":"line"/"kind":"dll","resource":"Gone","node":"A","answer":"online","after_us":0/' earlier.journal >dll.journal
expect 0 'dll.journal:2: Gone: this line is invalid' "$wsfcsim" replay dll.journal
sed '1s/"defaults":"[^"]*"/"defaults":8/' journal >damaged.journal
expect 2 'damaged.journal:1: expected a release as "defaults"' "$wsfcsim" replay damaged.journal

# A build with the same version and other rules has built another cluster, or has taken other steps.
sed '1s/"digest":"[^"]*"/"digest":"0000000000000000"/' journal >cluster.journal
sed '$s/"steps":/&1/' journal >steps.journal
for file in cluster.journal steps.journal; do
  expect 2 'written by another build' "$wsfcsim" replay $file
done

# --- a retired switch changes nothing, and only its earlier value gets a note ---
digest=$(say "$cluster" 'show digest')
awk -F '"' '/^RETIRED/ { print $2, $4, $6 }' "$root/model/state/retired_switches.def" >retired
expect 0 '^20$' grep -c . retired
while read -r name earlier value; do
  prints 1 "note: .*$name is retired.* $name=$value\$" 0 say "switch $name=$earlier" "$cluster" 'show digest'
  expect 0 "^$digest\$" say "switch $name=$earlier" "$cluster" 'show digest' </dev/null
  prints 0 note: 0 say "switch $name=$value" "$cluster"
done <retired
expect 2 'memory-file is retired, and always takes-space' say 'switch memory-file=maybe'
lines 'switch memory-file=free' "$cluster" >retired.scn
prints 1 'memory-file is retired' 0 "$wsfcsim" run retired.scn
prints 1 'memory-file is retired' 0 "$wsfcsim" serve retired.scn -- true
prints 1 'memory-file is retired' 0 "$wsfcsim" whatif retired.scn --lose each
prints 1 'memory-file is retired' 0 library retired.scn

# --- shards of one version with different rules ---
for part in 1 2; do
  expect 0 '' "$wsfcsim" whatif study.scn --trials 2 --no-guesses --shard $part/2 --out part$part
done
sed 's/^defaults .*/defaults 0.8/' part1/shard.txt >manifest && cp manifest part1/shard.txt
expect 2 "part2: this shard was run with the rules of $today, an earlier one with those of 0.8" "$wsfcsim" whatif --merge part1 part2
sed 's/^defaults .*/defaults new/' manifest >part1/shard.txt
expect 2 'part1: shard.txt is damaged' "$wsfcsim" whatif --merge part1 part2

echo "$bad failed"
[ "$bad" = 0 ]
