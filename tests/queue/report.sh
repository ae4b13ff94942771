# shellcheck shell=sh disable=SC2154 # tools/test sets the variables
# What tools/test prints during a run and at its end; sourced.  part.sh writes the files in $work/parts.

report_beginning() {
  case ${only:+only}$list:$level in
  :quick) duration='about 4 minutes' ;;
  :full) duration='about 50 minutes' ;;
  :release) duration='several hours' ;;
  *) return 0 ;;
  esac
  echo "Building and testing. On two cores, a first run takes $duration."
}

# A part that passes prints nothing, so this names the running ones twice a minute.
report_running_parts() {
  nap=
  trap 'kill "$nap" 2>/dev/null; exit' TERM
  while kill -0 $$ 2>/dev/null; do
    sleep 30 >/dev/null 2>&1 &
    nap=$!
    wait "$nap"
    running=
    for file in "$work"/parts/*.running; do
      { read -r process name <"$file" && kill -0 "$process"; } 2>/dev/null || continue
      case $name in build/*) [ ! -e "$root/$name/build.log" ] || name="$name ($(build_step "$root/$name/build.log"))" ;; esac
      running=${running:+$running, }$name
    done
    [ -n "$running" ] || continue
    finished=$(find "$work/parts" -name '*.ended' | grep -c .)
    [ ! -s "$work/names" ] || running="$running; $finished of $(grep -c . "$work/names") parts have finished"
    printf 'running %s\n' "$running"
  done
}

# Leaves what CTest says of the parts that fail.  Its summary counts skipped parts as passed, so report_results replaces it.
without_noise() {
  grep --line-buffered -avE -e '^$|^ +Start +[0-9]+: |^Internal ctest changing|^Test project |^Failed test dependencies: ' \
    -e '^ *[0-9]+/[0-9]+ Test +#.*( Passed|\*Skipped|\*Not Run) +[0-9.]+ sec$' \
    -e '^[0-9]+% tests passed|^Total Test time|^The following tests |^[[:space:]]+[0-9]+ - [^ ]+ \(' \
    -e '^Errors while running CTest|^Output from these tests are in|^Use "--rerun-failed'
}

# Prints the idle and the total time of all cores since the computer started; Linux only.
processor_ticks() {
  awk '$1 == "cpu" { printf "%.0f %.0f\n", $5 + $6, $2 + $3 + $4 + $5 + $6 + $7 + $8 + $9 }' /proc/stat 2>/dev/null
}

# report_costs TICKS_AT_THE_START.  Parts run side by side, so only the processor time shows what a part costs.
report_costs() {
  times=$root/build/test-times.txt shown=20
  [ "$level" != quick ] || shown=5
  cat "$work"/parts/*.ended 2>/dev/null | awk '
    NR % 3 == 1 { seconds = $1; name = $2 }
    NR % 3 == 0 { split($0, t, /[ms ]+/); printf "%9.0f %8d  %s\n", 60 * (t[1] + t[3]) + t[2] + t[4], seconds, name }' |
    sort -rn >"$times"
  printf '\nThe costliest parts, in seconds (build/test-times.txt has all, and build/test.log their output):\n'
  printf '%9s %8s\n' processor elapsed
  head -n "$shown" "$times"
  elapsed=$(($(date +%s) - began))
  printf 'The run took %s min %s s' $((elapsed / 60)) $((elapsed % 60))
  echo "$1 $(processor_ticks)" | awk 'NF == 4 && $4 > $2 { printf "; the cores were idle for %.0f %% of the time", 100 * ($3 - $1) / ($4 - $2) }'
  printf '.\n\n'
}

results() { xmllint --xpath "$1" "$work/results.xml" 2>/dev/null; }
names_where() { results "//testcase[$1]/@name" | grep -o 'name="[^"]*"' | cut -d '"' -f 2; }
last_lines_of() { results "string(//testcase[@name='$1']/system-out)" | grep . | tail -n "$2"; }

# labelled PATTERN: the names of all parts that have such a label, also of those that are not in this run.
labelled() { ctest --test-dir "$work" -N ${1:+-L "^($1)\$"} </dev/null | sed -n 's/^ *Test *#[0-9]*: //p'; }
count_left_out() { labelled "${1-}" | grep -cvxFf "$work/names"; }

report_left_out() {
  left_out=$(count_left_out)
  if [ "$left_out" = 1 ]; then printf '1 part was left out'; else printf '%s parts were left out' "$left_out"; fi
  case $left_out:${only:+only}:$level in
  0:*) echo ;;
  *::quick) echo ": --full runs $(count_left_out full) of them and --release all" ;;
  *) echo ": --release${only:+ without --only} runs all" ;;
  esac
}

# In a plain run, the failed parts share a few lines.  The other runs have printed their whole output already.
report_failures() {
  # shellcheck disable=SC2046 # the names have no blanks
  set -- $(names_where '@status="fail"')
  [ $# -gt 0 ] || return 0
  for name; do
    echo "FAILED $name"
    [ "$level" != quick ] || last_lines_of "$name" $((12 / $#)) | sed 's/^/  /'
  done
  again=tools/test
  [ "$level" != release ] || again="$again --release"
  [ "$sample" = 0 ] && [ "$level" != release ] || again="WSFCSIM_SAMPLE=$sample $again"
  echo "To repeat what failed, with its whole output: $again --only '^($(echo "$*" | tr ' ' '|'))\$'"
}

# The parts that are not portable share one line.
report_skipped() {
  not_portable=" $(labelled not-portable | xargs) " count=0
  for name in $(names_where "$is_skipped"); do
    case $not_portable in
    *" $name "*) count=$((count + 1)) ;;
    *) printf 'SKIPPED %s: %s\n' "$name" "$(last_lines_of "$name" 1)" ;;
    esac
  done
  [ $count = 0 ] || echo "SKIPPED $count of the parts: they are written for Linux, with GNU's tools, its linker or /proc"
}

# Prints the parts that were skipped, failed or left out, and the totals.  Fails if a part failed, or none passed.
report_results() {
  cat "$work"/notes/* 2>/dev/null
  # CTest also calls a part skipped whose build failed.
  is_skipped='starts-with(skipped/@message, "SKIP_")'
  passed=$(results 'count(//testcase[@status="run"])') skipped=$(results "count(//testcase[$is_skipped])")
  failed=$(($(wc -l <"$work/names") - ${passed:=0} - ${skipped:=0}))
  report_skipped
  report_failures
  blocked=$(names_where "skipped and not($is_skipped)" | grep -c .)
  [ "$blocked" = 0 ] || echo "$blocked of the failed parts did not run, because a part that they need failed"
  case $portable_only:$(names_where "$is_skipped" | xargs) in
  yes:*) echo 'On macOS, the PowerShell modules are not tested, and the tests of <windows.h> and winrm are not built.' ;;
  *build/powershell*) echo 'The PowerShell modules were not tested, because there is no PowerShell.' ;;
  *pester/light*) echo 'The Pester tests of the PowerShell modules did not run, because there is no Pester.' ;;
  esac
  report_left_out
  printf '%s passed, %s failed, %s skipped\n' "$passed" "$failed" "$skipped"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
