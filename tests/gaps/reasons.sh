# shellcheck shell=sh
# Crosses the four reasons for which a run fails with an interface (docs/gaps.md); sourced after crossing.sh.
# An interface is a function that runs the lines of the file "lines" on the cluster of "$set_up", and passes its
# arguments on as options.
# shellcheck disable=SC2016,SC2034 # messages have backticks, and set_up is for the interfaces

set_up=lab.scn
lines() { printf '%s\n' "$@" >lines; }
online='check role SQL01 State Online'
moved='Move-ClusterGroup SQL01 -Node NODE2 | Out-Null'
unmet='fault host NODE2 crash when SQL01 enters copying memory'
refused='Suspend-ClusterNode NODE9'

cross_gap() {
  lines '(Get-ClusterGroup SQL01).ResiliencyPeriod = 3600'
  expect 1 'the run fails' "$1"
  cp out failed
  expect 0 'allowed' with_advice "$1"
}

# The message of a program or of PowerShell is the test's own, which can also expect the status.
cross_refusal() {
  lines "$refused"
  expect 1 "NODE9' was refused" "$1"
  cp out failed
  [ "$2" = own-message ] || expect 0 'give the cmdlet -ErrorAction Ignore' cat failed
  lines "$refused -ErrorAction Ignore"
  expect 0 '' "$1"

  lines "$online"
  { cat lab.scn && echo "$refused"; } >refused.inc
  echo 'include refused.inc' >refused.scn
  set_up=refused.scn
  expect 1 'expect its output|record the error' "$1"
  wsfcsim run refused.inc --rewrite >/dev/null
  expect 0 '' "$1"
  set_up=lab.scn
}

cross_unproved() {
  lines 'fault host NODE1 crash' "$online"
  expect 1 'not proved: .*`await settled within 1h` before this line.*`still`' "$1"
  lines 'fault host NODE1 crash' 'await settled within 1h' "$online"
  expect 0 '' "$1"
  # The step for an `await` keeps its limit, which is too short here.
  lines 'fault host NODE1 crash' 'await role SQL01 State Online within 1min'
  expect 1 'replace this line by `await settled within 1min` and a `check`' "$1"
  lines 'fault host NODE1 crash' 'await settled within 1min' "$online"
  expect 1 'not within 1min' "$1"
  lines 'fault host NODE1 crash' 'check still role SQL01 State Online'
  expect 0 '' "$1"
}

cross_unmet() {
  lines "$unmet" "$moved" "$online"
  expect 1 "the run fails, because the fault 'host NODE2 crash' has not happened" "$1"
  cp out failed
  expect 0 'reach that moment, or remove the fault' cat failed
  lines "$moved" "$online"
  expect 0 '' "$1"
  lines "$unmet" 'Move-ClusterVirtualMachineRole SQL01 -Node NODE2 -Wait 0 | Out-Null' 'await settled within 1h' "$online"
  expect 0 '' "$1"
}

# cross_reasons INTERFACE [own-message]
cross_reasons() {
  cross_gap "$1" </dev/null
  cross_refusal "$1" "${2-}" </dev/null
  cross_unproved "$1" </dev/null
  cross_unmet "$1" </dev/null
}
