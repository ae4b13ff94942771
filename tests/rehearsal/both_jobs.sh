#!/bin/sh
# Stands in for wsfcsim in the folder that compare_jobs.sh makes. Before a test's rehearsal, it runs that rehearsal with
# --jobs 1 and --jobs 4, and records whether the reports differ. Both are in the sandbox, so the test's files stay as they are.
folder=$(dirname "$(readlink -f "$0")")

# Without a second run there are no jobs. The last two kinds of rehearsal end only by a signal.
# shellcheck disable=SC2016 # the rehearsed shell expands $PPID
has_jobs() {
  case " $* " in *' --only '* | *' --print-scenario '* | *' --unconfined '* | *'$PPID'*) return 1 ;; esac
  [ "$(readlink /proc/$$/fd/1)" != /dev/null ]
}

# report JOBS ARGUMENT...: prints the output, the errors, the exit code and the JUnit report. The test's own is not written.
report() (
  jobs=$1 previous=
  shift
  for word; do
    shift
    [ "$word" = --junit ] || [ "$previous" = --junit ] || set -- "$@" "$word"
    previous=$word
  done
  "$folder/real/wsfcsim" rehearse --sandbox --jobs "$jobs" --junit "$record/$jobs.xml" "$@" 2>"$record/$jobs.errors" </dev/null
  echo "exit code $?"
  cat "$record/$jobs.errors"
  sed -E 's/ time="[0-9.]+"//' "$record/$jobs.xml"
)

# The cluster's clock follows the wall clock for other programs than PowerShell, so their times vary with one job too.
# So does the random name of the hosts' folder, which such a command may write to.
# A report can also quote a script's output, and Pester prints how long it took by the wall clock.
hide_chance() {
  case " $* " in
  *' -- pwsh '*) sed -E -e 's/^(Discovery found .*|Tests completed) in [0-9.]+m?s/\1 in TIME/' -e 's/ [0-9.]+m?s \([0-9.]+m?s\|[0-9.]+m?s\)$/ TIME/' ;;
  *) sed -E -e 's/wsfcsim-hosts-[[:alnum:]]+/HOSTS/' -e 's/\+([0-9]+ (h|min) )*[0-9]+ (s|min) +/+TIME  /g; s/ (in|after|for) [0-9.]+ (s|min)/ \1 TIME/g' ;;
  esac
}

compare() (
  shift
  record=$(mktemp -d "$folder/records/XXXXXX") || exit
  printf '%s\n' "$*" >"$record/command"
  # The lock keeps a test's many rehearsals from starting all at once.
  exec 9>"$folder/lock" && flock 9
  report 1 "$@" 9>&- | hide_chance "$@" >"$record/1"
  for _ in $(seq "$(nproc)"); do
    while [ -e "$folder/busy" ] && [ ! -e "$record/4" ] && kill -0 $$; do :; done &
  done
  report 4 "$@" 9>&- | hide_chance "$@" >"$record/part" && mv "$record/part" "$record/4"
  wait
  diff -u "$record/1" "$record/4" >"$record/difference" && : >"$record/same"
)

if [ "${1-}" = rehearse ] && has_jobs "$@"; then compare "$@" 2>/dev/null; fi
exec "$folder/real/wsfcsim" "$@"
