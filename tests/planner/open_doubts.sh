#!/bin/sh
# While a doubt is open, no question has a positive verdict, however the cluster gets to whatif.
# Usage: open_doubts.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2317 # expect calls the functions
# shellcheck disable=SC2086 # questions and inputs have several words
set -u
# shellcheck source=tests/estate/inventory_checks.sh
. "$2/tests/estate/inventory_checks.sh"
export WSFCSIM_STATE="$work/state"

open='^Not checked: .*HV3.*\. If that changes nothing: '
json() { sqlite3 :memory: "SELECT json_extract(readfile('results/summary.json'), '\$.$1')"; }
first_line() { "$wsfcsim" whatif "$@" 2>notes | head -n 1; }

# lacks PATTERN [FILE...]: neither the last command's output nor these files have it.
lacks() {
  cp out printed
  expect 1 '' grep -E "$@" printed
}

# keep NAME ARGUMENT...: makes NAME.scn and NAME.db from the lists.
keep() {
  name=$1
  shift
  expect 0 '' "$wsfcsim" import "$@"
  "$wsfcsim" import "$@" >"$name.scn" 2>notes
  expect 0 '' "$wsfcsim" run "$name.scn" --db "$name.db"
}

# on_each_route CODE PATTERN NAME LISTS QUESTION: asks the lists, their scenario, their database,
# and what --study prints for each of them.
on_each_route() {
  trials=$(echo "$5" | grep -o -e '--trials.*') # a printed study does not have their number
  for input in "$4" "$3.scn" "$3.db"; do
    expect "$1" "$2" "$wsfcsim" whatif $input $5 --check
    case $5 in --all* | --mobility) continue ;; esac
    "$wsfcsim" whatif $input ${5%"$trials"} --study >printed.scn 2>notes
    case $5 in
    --size* | --headroom*) # these print a cluster, which survives a loss if they have found one
      [ "$1" = 1 ] || expect "$1" '' "$wsfcsim" whatif printed.scn --lose each --check ;;
    *) expect "$1" "$2" "$wsfcsim" whatif printed.scn --check $trials ;;
    esac
  done
}

# HV3 runs no VM and has no state.  BIG fits on no other host, so every answer about it is negative.
table vms.csv 'VM,Host,RAM (GB)' SQL,HV1,24 APP,HV2,24 WEB,HV2,8
table big.csv 'VM,Host,RAM (GB)' BIG,HV1,200 APP,HV2,24
table hosts.csv 'Host,RAM (GB)' HV1,256 HV2,128 HV3,128
keep open vms.csv hosts.csv
keep answered vms.csv hosts.csv --row HV3=up
keep negative big.csv hosts.csv
expect 0 '^doubt .*HV3.* open$' cat open.scn

# --- each question on each route ---
year='--year --mtbf 200d --trials 40'
for question in '--lose each' --size '--headroom 8GiB' --mobility --patch "$year" '--all --trials 40'; do
  answered=0
  [ "$question" != --mobility ] || answered=3 # a list has no processor models
  on_each_route 3 "$open" open 'vms.csv hosts.csv' "$question"
  on_each_route $answered '' answered 'vms.csv hosts.csv --row HV3=up' "$question"
  on_each_route 1 'Caution: .*HV3' negative 'big.csv hosts.csv' "$question"

  expect 0 '' "$wsfcsim" whatif open.scn $question --out results
  lacks '^(Proved:|Sensitivity: the .* holds)|onfirmed by simulation|Not checked.*Not checked'
  lacks 'class="(verdict )?(good|doubtful)"|#009E73|>Nothing' results/report.html
  expect 0 '' "$wsfcsim" whatif answered.scn $question --out results
  lacks 'changes nothing|open question' results/report.html results/summary.json
done

# The user's answer can also make the verdict negative, and deleting the line answers too.
table tight.csv 'VM,Host,RAM (GB)' SQL,HV1,72 APP,HV2,72
table small.csv 'Host,RAM (GB)' HV1,128 HV2,128 HV3,128
expect 3 "${open}N\\+1" "$wsfcsim" whatif tight.csv small.csv --lose each --check
expect 1 '^Not N\+1' "$wsfcsim" whatif tight.csv small.csv --row HV3=down --lose each --check
grep -v ' open$' open.scn >deleted.scn
expect 0 '^N\+1' "$wsfcsim" whatif deleted.scn --lose each --check

# New hosts, growth and a change of the hosts replace the cluster, but not its doubts.
for input in open.scn open.db; do
  for question in '--size --host-memory 256GiB' '--all --host-memory 256GiB --trials 40' \
    '--all --growth 20% --trials 40' '--lose each --hosts +0,+1' '--lose each --include-off'; do
    expect 3 "$open" "$wsfcsim" whatif $input $question --check
  done
done

# --- the first line and the summary ---
{ grep -v '^doubt' open.scn && printf '%s\n' 'doubt "one" open' 'doubt "aside"' 'doubt "two" open'; } >two.scn
expect 0 '^Not checked: one; two\. If that changes nothing: N\+1: [^:]* Caution: aside\.$' \
  first_line two.scn --lose each --out results
expect 0 '^Not checked: one; two\. ' json verdict.headline
expect 0 '^Not checked$' json verdict.mark
expect 0 '^1$' json verdict.not_checked
expect 0 '^0$' json verdict.negative
expect 0 '^\["one","two"\]$' json verdict.open_doubts
expect 0 '^\["aside"\]$' json verdict.doubts
expect 0 '^Not N\+1.* Caution: [^;]*HV3' first_line negative.scn --lose each --out results
expect 0 '^Problem$' json verdict.mark
expect 0 '^0$' json verdict.not_checked
expect 0 HV3 json 'verdict.open_doubts[0]'
expect 0 '^Remedy, if the open question changes nothing' "$wsfcsim" whatif negative.scn --lose each

# --- what to do ---
for input in open.scn negative.scn; do
  expect 0 '' "$wsfcsim" whatif $input --all --trials 40 --out results
  expect 0 '^First answer the open question\.$' json 'actions[0].text'
  expect 0 HV3 json 'actions[1].text'
done
table vinfo.csv VM,Powerstate,Template,CPUs,Memory,Cluster,Host,Quantity \
  A,poweredOn,False,1,8192,LAB,E1,1 B,poweredOn,False,1,8192,LAB,E2,3
table vhost.csv 'Host,Cluster,# Memory' E1,LAB,131072 E2,LAB,131072
expect 3 '^First answer' "$wsfcsim" whatif vinfo.csv vhost.csv --all --trials 40 --check
lacks '^(Use these hosts|Nothing)'
expect 0 '^Use these hosts' "$wsfcsim" whatif vinfo.csv vhost.csv --column Quantity=nothing --all --trials 40 --check

# --- several clusters: a negative verdict outweighs an open doubt, and that a positive verdict ---
table members.csv 'Host,RAM (GB),Cluster' HV1,128,DOUBTED HV2,128,DOUBTED HV3,128,DOUBTED \
  HV4,128,OTHER HV5,128,OTHER
table fine.csv 'VM,Host,RAM (GB)' A,HV1,8 B,HV2,8 C,HV4,8 D,HV5,8
table full.csv 'VM,Host,RAM (GB)' A,HV1,8 B,HV2,8 C,HV4,72 D,HV5,72
expect 3 '^DOUBTED .* not checked .* First answer' "$wsfcsim" whatif fine.csv members.csv --all --trials 40 --check
cp out table.txt
expect 0 '^DOUBTED' sh -c "grep -E '^(DOUBTED|OTHER) ' table.txt | head -n 1"
expect 0 '^OTHER .* yes' cat table.txt
expect 1 '^DOUBTED .* not checked' "$wsfcsim" whatif full.csv members.csv --all --trials 40 --check

# --- shards and replays ---
for shard in 1 2; do
  expect 0 '' "$wsfcsim" whatif vms.csv hosts.csv $year --shard $shard/2 --out part$shard
done
expect 3 "$open" "$wsfcsim" whatif --merge part1 part2 --check
expect 3 "$open" "$wsfcsim" whatif open.db $year --jobs 2 --check
warning='^[Ww]arning: the results are not checked: .*HV3'
expect 0 "$warning" first_line open.scn --year --replay 1

# --- a study of the user's own, and a rehearsal, have no verdict about the cluster ---
for first in 'include open.scn' 'database open.db'; do
  table study.scn "$first" trial 'fault host * crash mean=30d for=1h' 'horizon 30d'
  expect 0 '' "$wsfcsim" whatif study.scn --trials 4 --no-guesses --out results
  expect 0 'not checked: .*HV3' json 'warnings[0]'
  expect 0 "$warning" first_line study.scn --trials 4 --no-guesses
  expect 0 "$warning" first_line study.scn --replay 1
  expect 0 '' "$wsfcsim" whatif study.scn --trials 4 --no-guesses --shard 1/1 --out part1
  expect 0 "$warning" first_line --merge part1
done
for input in 'vms.csv hosts.csv' open.scn open.db; do
  "$wsfcsim" rehearse $input --unconfined -- true >rehearsal.txt 2>&1
  expect 0 "$warning" cat rehearsal.txt
done
[ "$bad" = 0 ]
