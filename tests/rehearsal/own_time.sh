#!/bin/sh
# A rehearsed program's own time runs out.  Usage: own_time.sh BUILD ROOT POWERSHELL short|languages|hours
# shellcheck disable=SC2016 # the rehearsed shell expands the variables
set -u
build=$1 root=$2 here=$2/tests/rehearsal
# shellcheck source=tools/build/prerequisites.sh
. "$root/tools/build/prerequisites.sh"
has_faketime || { echo 'the package libfaketime is not installed'; exit 77; }
[ -e /usr/bin/python3 ] || { echo 'there is no /usr/bin/python3'; exit 77; }
if [ "$4" = languages ]; then
  # shellcheck source=tests/rehearsal/workplace.sh
  . "$here/workplace.sh"
else
  work=$(mktemp -d) && cd "$work" || exit 2
  trap 'rm -rf "$work"' EXIT
fi
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/rehearsal/trials.sh
. "$here/trials.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
confine_if_possible "$build/wsfcsim"
unset WSFCSIM_FAKETIME
export wsfcsim="$build/wsfcsim" LD_LIBRARY_PATH="$build" PYTHONDONTWRITEBYTECODE=1
cp "$here/movers.scn" cluster.scn && cp "$here/mover.py" "$build/tests/mover" . || exit 2
lacks=
passes='stuck ok .* reported a failure .* No finding in 3 runs\. wsfcsim: note'
false_success='stuck FINDING .* WEB is on HV1, not on HV2'
cut_short='Not judged: the run stuck was cut short\..* --skip stuck -- '

stuck() {
  code=$1 pattern=$2
  shift 2
  trial "$code" "$pattern" cluster.scn --skip source-lost -- "$@"
}

# The same for a command that writes a file for the test.
stuck_unconfined() {
  code=$1 pattern=$2
  shift 2
  trial "$code" "$pattern" cluster.scn --unconfined --skip source-lost -- "$@"
}

compile() { expect 0 '' "$@" -I"$build/include" -I"$root" -L"$build" -lclusapi -lresutils -pthread; }

# Each shell appends the names that the library's files have, and those that they would have if it had made them.
record='echo ${FAKETIME_SHARED-} /faketime_sem_$$ /faketime_shm_$$ | tr " " "\n" >>names'
expect_no_files() {
  while read -r name; do
    expect 1 '' test -e "/dev/shm$name" -o -e "/dev/shm/sem.${name#/}"
  done <names
}

short() {
  trial 0 "$passes" cluster.scn -- ./mover sleep arrived checked 3000
  trial 0 "$passes" cluster.scn -- ./mover listener arrived checked 3000
  trial 1 "$false_success" cluster.scn -- ./mover sleep arrived ignored 1200
  # The library's files reach the sandbox.  Without them, the first shell would make its own, which a subshell removes.
  trial 0 "$passes" cluster.scn -- sh -c 'case ${FAKETIME_SHARED-} in *_$$) exit 3 ;; esac; exec ./mover sleep arrived checked 3000'
  # It waits in one call from before the fault until its time limit, and makes no call afterwards.
  stuck 1 "$false_success" ./mover patient arrived ignored 300
  trial 1 'source-lost FINDING .* WEB is on HV2, not on HV3' cluster.scn --only source-lost -- ./mover sleep moved checked 6000
  trial 1 "$false_success" cluster.scn --unconfined --only stuck -- ./mover sleep arrived ignored 1200
  trial 1 "$false_success" cluster.scn --unconfined --only stuck -- /usr/bin/python3 mover.py event 8 ignored
  lacks=$(sandbox_problem "$wsfcsim")
  # The library must not hide a mistake by stopping or crashing the program, before the fault or after it.
  stuck 1 "$false_success" sh -c '[ -z "${FAKETIME-}" ] && exec ./mover sleep ended ignored'
  stuck_unconfined 1 "$false_success" sh -c './mover sleep ended ignored; [ -z "${FAKETIME-}" ] || { '"$record"'; kill -KILL $$; }'
  stuck 1 "$false_success" python3 mover.py event 8 ignored
  # Nor may a failure count that the fast clock alone has caused.
  stuck 1 "$false_success" sh -c './mover sleep ended ignored && [ -z "${FAKETIME-}" ]'
  trial 1 'own FINDING' cluster.scn --only own --fault 'fault port HV2 blocked' -- sh -c '[ -z "${FAKETIME-}" ] && exec ./mover sleep ended ignored'
  # An interrupted run leaves no file either, and the file of another program stays.
  foreign=$(mktemp /dev/shm/faketime_shm_XXXXXX)
  "$wsfcsim" rehearse cluster.scn --unconfined -- \
    sh -c '[ -z "${FAKETIME-}" ] || { '"$record"'; touch fast; }; exec ./mover sleep arrived checked' >interrupted 2>&1 &
  rehearsal=$!
  eventually test -e fast
  kill "$rehearsal"
  wait
  expect_no_files
  expect 0 '' rm "$foreign"
}

languages() {
  compile cc -std=c11 -D_GNU_SOURCE -fsanitize=address "$here/mover.c" -o asan
  compile c++ "$here/mover.cpp" -o waits_for
  if (cd "$root" && dotnet --version) >/dev/null 2>&1; then
    cp "$here/Mover.cs" . && sed s/MoveVm/Mover/ "$root/docs/examples/MoveVm.csproj" >Mover.csproj
    expect 0 '' env DOTNET_CLI_TELEMETRY_OPTOUT=1 dotnet build Mover.csproj -o bin --disable-build-servers
    for wait in sleep delay listener; do
      trial 0 "$passes" cluster.scn -- dotnet bin/Mover.dll "$wait" 600 checked
      stuck 1 "$false_success" dotnet bin/Mover.dll "$wait" 120 ignored
    done
    wait
  else
    lacks='there is no .NET SDK 11'
  fi
  trial 0 "$passes" cluster.scn -- python3 mover.py sleep 600 checked
  stuck 1 "$false_success" python3 mover.py sleep 120 ignored
  stuck 1 "$false_success" env ASAN_OPTIONS=detect_leaks=0 ./asan sleep ended ignored
  stuck 1 "$false_success" ./asan sleep arrived ignored 1200
  stuck 1 "$false_success" ./waits_for 20
  stuck 1 "$false_success" python3 mover.py listener 20 ignored
  stuck 2 "$cut_short" python3 mover.py event 600 checked
  stuck 2 "$cut_short" python3 mover.py listener 600 checked
  # A program that hangs in silence is tried again, too.
  stuck 1 "$false_success" sh -c './mover sleep ended ignored; [ -z "${FAKETIME-}" ] || sleep 100000'
  # These keep the real clock.
  move='Move-ClusterVirtualMachineRole WEB -Node HV2 -ErrorAction Stop'
  clock='echo "${FAKETIME-real}" >>clocks'
  stuck_unconfined 0 'stuck ok' sh -c "$clock; pwsh -NoProfile -Command '$move'"
  if [ -e /usr/bin/ansible ] && [ -e /usr/lib/python3/dist-packages/winrm ]; then
    trial 0 'stuck ok' cluster.scn --skip source-lost -- wsfcsim winrm HV1 -- sh -c \
      '[ -z "${FAKETIME-}" ] || exit 0; /usr/bin/ansible windows -i "$WSFCSIM_WINRM_INVENTORY" -m raw -a "$0" </dev/null' "$move"
    echo '[{hosts: localhost, gather_facts: false, tasks: [{command: ./mover sleep ended checked}]}]' >play.yml
    stuck_unconfined 0 'stuck ok' sh -c "$clock; /usr/bin/ansible-playbook play.yml </dev/null"
  else
    lacks='ansible-core or python3-winrm is not installed'
  fi
  wait
  expect 1 '' grep -v real clocks
}

hours() {
  endless='stuck note .* Still waiting after 3 h.* It never ended.* Not judged: the run stuck was cut short'
  trial 2 'stuck note .* It never ended.* source-lost note .* Not judged' cluster.scn -- python3 mover.py sleep 1000000 checked
  stuck_unconfined 2 "$endless" sh -c "$record"'; exec ./mover timed arrived checked'
  stuck 2 "$endless" sh -c 'until ./mover none ended ignored; sleep 5; ./mover look arrived checked; do :; done'
  # The library has no effect on these.  The first is statically linked, and starts a program for each look.
  printf '%s\n' '#include <stdlib.h>' '#include <unistd.h>' 'int main(void) {' \
    '  if (system("./mover none ended ignored") != 0) return 1;' '  for (int second = 0; second < 600; second++, sleep(1))' \
    '    if (system("./mover look arrived checked") == 0) return 0;' '  return 1;' '}' >static.c
  expect 0 '' cc -static static.c -o static
  stuck 2 "$cut_short" ./static
  stuck 2 "$cut_short" env -u LD_PRELOAD ./mover timed arrived checked 600
  stuck 1 "$false_success" env -u LD_PRELOAD ./mover sleep arrived ignored 200
  wait
  expect_no_files
}

"$4"
end_trials && [ "$bad" = 0 ] || exit 1
[ -z "$lacks" ] || { echo "$lacks"; exit 77; }
