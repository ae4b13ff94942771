#!/bin/sh
# Each kind of gap fails a scenario and a ClusAPI program by default, and the exceptions do not (docs/gaps.md).
# Usage: programs.sh BUILD ROOT WORK
# shellcheck disable=SC2016,SC2317 # inner shells expand the variables, and expect and cross call the functions
set -u
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/gaps/crossing.sh
. "$root/tests/gaps/crossing.sh"
PATH=$build:$build/tests:$PATH
cp "$root/tests/gaps/lab.scn" .
check='check role SQL01 State Online'

# meet GAP LINE: chooses what gap_meeter, gap_suite and t.scn do.  t.scn expects whatever the line prints.
meet() {
  case $1 in 'control code '*) GAP_KIND='control code' ;; *) GAP_KIND=${1%% *} ;; esac
  export GAP_KIND GAP_NAME="${1#"$GAP_KIND" }" GAP_LINE="$2"
  [ "$2" != - ] || return 0
  printf '%s\n' 'include lab.scn' "$2" >shows.scn
  wsfcsim run --rewrite shows.scn >/dev/null 2>&1
  { cat shows.scn && echo && echo "$check"; } >t.scn
}

linked() { WSFCSIM_SCENARIO=lab.scn gap_meeter; }
suite() { WSFCSIM_SCENARIO=lab.scn gap_suite; }
served() { wsfcsim serve lab.scn "$@" -- sh -c 'gap_meeter && echo the next step ran'; }
served_suite() { wsfcsim serve lab.scn "$@" -- gap_suite; }
run() { wsfcsim run t.scn "$@"; }
explained() { wsfcsim run t.scn --explain "$@"; }
connected() { wsfcsim serve -- wsfcsim run --connect t.scn "$@"; }
piped() { printf '%s\n' "$GAP_LINE" "$check" | wsfcsim shell lab.scn "$@"; }

# --- every kind, through every interface ---
all_rows "$root" >all
while read -r row; do
  printf '%s\n' "$row" >rows
  meet "$(column 1)" "$(column 2)"
  interfaces='linked suite served served_suite'
  [ "$GAP_LINE" = - ] || interfaces="$interfaces run explained connected"
  case $GAP_KIND in behaviour | 'control code') interfaces="$interfaces piped" ;; esac # the others stop a pipe
  for interface in $interfaces; do
    cross 1 "$interface" </dev/null
    expect 0 'not modelled' only_listing "$interface" </dev/null
  done
  expect 1 'the next step ran' served </dev/null
done <all

# --- a setting on which nothing depends ---
meet 'behaviour Set-VMProcessor -RelativeWeight' 'Set-VMProcessor SQL01 -RelativeWeight 200'
strictly() { with_rule 1 "$1"; }
for interface in linked suite served run connected piped; do
  expect 0 'RelativeWeight.*no result here depends on it' "$interface"
  expect 1 'strict mode fails' strictly "$interface"
done
expect 1 'strict mode fails' run --strict

# --- scenarios ---
meet 'behaviour group property ResiliencyPeriod' '(Get-ClusterGroup SQL01).ResiliencyPeriod = 3600'
expect 1 'ResiliencyPeriod, at t.scn:2$' run --junit report.xml
expect 0 '<failure' cat report.xml
expect 1 '^not ok 1' run --tap
expect 1 '0 differences, 2 failed for gaps' run shows.scn
expect 1 'ResiliencyPeriod, at shows.scn:2$' wsfcsim run shows.scn
expect 1 'ResiliencyPeriod' wsfcsim serve -- wsfcsim run --connect shows.scn
ending() { { cat shows.scn && printf '%s\n' "$@"; } >end.scn && wsfcsim run end.scn; }
expect 1 'the run fails' ending 'await role SQL01 State Online within 1s'
expect 0 '' ending "$check" 'clear gaps'
expect 1 'at end.scn:4$' ending 'clear gaps' '(Get-ClusterGroup SQL01).ResiliencyPeriod = 60' "$check"
expect 0 'not modelled' ending 'task "Keep SQL01 online."' "$check"
expect 1 'the run fails' run --db t.db
expect 1 'the run fails' run --db t.db --continue
as_real() { wsfcsim run "$@" --backend win32 --library "$build/libclusapi.so.0" --allow-changes; }
if [ -f "$build/libclusapi.so.0" ]; then
  expect 1 'the run fails' as_real t.scn
  expect 1 'not modelled' as_real shows.scn
  # At this level, restoring the cluster first tries a function that is too new.
  printf '%s\n' 'level 2008 R2' 'include lab.scn' 'Move-ClusterGroup SQL01 -Node NODE2 | Out-Null' "$check" >old.scn
  expect 0 '1 passed' as_real old.scn --restore
fi

# --- a refused line of the set-up ---
printf '%s\n' 'include lab.scn' 'Set-ClusterOwnerNode -Group SQL02 -Owners NODE1' >refused.scn
printf '%s\n' 'include refused.scn' >shows.scn
expect 1 'this line was refused' wsfcsim run shows.scn
expect 1 'the set-up has failed: refused.scn:2' ending "$check" 'clear gaps'
for program in gap_meeter gap_suite; do
  expect 1 'the set-up has failed' env -u GAP_KIND WSFCSIM_ALLOW_GAP='*' WSFCSIM_SCENARIO=refused.scn "$program"
done

# --- what a client accepts, its server accepts too, but not for another client ---
allowed='WSFCSIM_ALLOW_GAP=*Resiliency* GAP_LINE=- gap_meeter'
expect 0 'allowed' wsfcsim serve lab.scn -- sh -fc "$allowed"
expect 1 'the run fails' wsfcsim serve lab.scn -- sh -fc "$allowed && gap_meeter"
expect 1 'strict mode fails' wsfcsim serve lab.scn --strict -- sh -fc "$allowed"
expect 1 "WSFCSIM_ALLOW_GAP='old;behaviour group" env WSFCSIM_ALLOW_GAP=old WSFCSIM_SCENARIO=lab.scn gap_meeter
expect 0 'the next step ran' wsfcsim serve lab.scn --listen 127.0.0.1:0 --allow-gap '*' -- \
  sh -c 'WSFCSIM_ALLOW_GAP= WSFCSIM_SERVER=$WSFCSIM_TCP gap_meeter && echo the next step ran'

# --- a server without a command leaves the judging to its clients ---
wsfcsim serve lab.scn --ready lab.env >server.log 2>&1 &
server=$!
eventually test -s lab.env
expect 1 'the run fails' sh -c '. ./lab.env && gap_meeter'
expect 1 'the run fails' sh -c ". ./lab.env && printf '%s\n' '(Get-ClusterGroup SQL01).ResiliencyPeriod = 60' '$check' | wsfcsim shell"
kill "$server"
expect 0 '' wait "$server"
expect 0 'ResiliencyPeriod' cat server.log

# --- labs, and prompts ---
{ cat lab.scn && printf '%s\n' 'task "Move SQL01."' 'check role SQL01 OwnerNode NODE2'; } >task.scn
expect 0 'not modelled' wsfcsim serve task.scn -- gap_meeter
at_prompt() { printf '%s\r' "$2" exit | XDG_STATE_HOME="$work/state" TERM=dumb script -qec "$1" /dev/null; }
if script -qec true /dev/null </dev/null >/dev/null 2>&1; then
  expect 1 'the run fails' at_prompt 'wsfcsim serve lab.scn -- gap_meeter' ''
  expect 0 'the run fails' at_prompt 'wsfcsim serve lab.scn -- sh' 'gap_meeter; true'
fi

# --- the end of a process neither waits for a thread that reads, nor loses a buffered line ---
if getconf GNU_LIBC_VERSION >/dev/null 2>&1; then
  expect 1 'the run fails' env WSFCSIM_SCENARIO=lab.scn timeout 60 gap_meeter log.txt
  expect 0 '^the last line$' cat log.txt
fi
expect 0 'allowed' env WSFCSIM_SCENARIO=lab.scn WSFCSIM_STRICT=1 WSFCSIM_ALLOW_GAP='*' timeout 60 gap_meeter log.txt
[ "$bad" = 0 ]
