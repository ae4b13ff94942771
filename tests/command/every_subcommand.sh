#!/bin/sh
# The lines and the clusters of random sessions also work in the other subcommands that take them.
# Usage: every_subcommand.sh BUILD WORK [SEED...]
set -u
build=$1 work=$2
shift 2
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
PATH=$build:$PATH
export WSFCSIM_UNCONFINED=1 # a sandbox for each of these many runs would only take time
bad=0 judged=0 studied=0 explored=0 patched=0

complain() {
  bad=$((bad + 1))
  echo "FAILED seed $seed: $1"
  tail -n 8 out | sed 's/^/  | /'
}

# try ARGUMENT...: sets `code`, and succeeds if wsfcsim gave an answer.  It may refuse a cluster, but not crash.
try() {
  wsfcsim "$@" >out 2>&1 </dev/null
  code=$?
  if [ $code -gt 3 ] || grep -qE 'Assertion|\(SIG[A-Z]+\)' out; then complain "$1 $2 has crashed"; fi
  [ $code -le 1 ]
}

# Writes the session's accepted lines, and splits them after the first run of lines that add clustered VMs.
write_history() {
  "$build/tests/random_sessions" --seed "$seed" --print 1 --guarantees 0 --database-every 0 | sed '/^$/,$d; /^#/d' >session
  wsfcsim shell --json <session 2>/dev/null | grep -vE '"ok":false|"output":.*([a-z]-[A-Za-z0-9]+ : |ERROR_|failed|not within)' |
    cut -d , -f 1 | cut -d : -f 2 >accepted
  awk 'NR == FNR { accepted[$1]; next } FNR in accepted' accepted session >history.scn
  : >rest
  awk 'has_role && !/^(vm|Add-ClusterVirtualMachineRole) / { in_rest = 1 } /^Add-ClusterVirtualMachineRole/ { has_role = 1 }
    { print >(in_rest ? "rest" : "cluster.scn") }' history.scn
}

try_rehearsal() {
  set --
  while [ $# -lt 32 ] && IFS= read -r line; do set -- "$@" --fault "$line"; done <rest
  try rehearse cluster.scn --only own "$@" -- sh -c 'printf "%s-ClusterNode N1\n" Suspend Resume | wsfcsim shell' &&
    judged=$((judged + 1))
}

try_study() {
  { cat cluster.scn && echo trial && cat rest; } >study.scn
  try whatif study.scn --trials 1 --jobs 1 --no-guesses && studied=$((studied + 1))
  without=$code
  try whatif study.scn --trials 1 --jobs 1
  [ "$code" = "$without" ] || complain "the sensitivity check changes the exit code from $without to $code"
}

seeds=${*:-$(seq 20 30 890)}
for seed in $seeds; do
  write_history
  try_rehearsal
  try_study
  for file in cluster.scn history.scn; do
    try explore $file --events drain --states 150
    ! grep -q ' 0 violations' out || explored=$((explored + 1))
    [ "$code" != 1 ] || complain "explore $file finds a violation"
  done
  try whatif history.scn --patch --parallel 1,4 --jobs 1 && patched=$((patched + 1))
  ! grep -q 'the question:[0-9]' out || complain 'a line of the question has failed'
done

echo "$bad failed; answers: $judged rehearsals, $studied studies, $explored explorations, $patched patch nights"
[ "$bad" = 0 ] && [ "$judged" -ge 10 ] && [ "$studied" -ge 10 ] && [ "$explored" -ge 20 ] && [ "$patched" -ge 10 ]
