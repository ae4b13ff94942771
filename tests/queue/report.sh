# shellcheck shell=sh disable=SC2154 # tools/test sets the variables
# What tools/test prints during a run and at its end; sourced.  part.sh writes the files in $work/parts.

# CTest is silent until a part ends, so this names the running ones every twenty seconds.
report_running_parts() {
  nap=
  trap 'kill "$nap" 2>/dev/null; exit' TERM
  while kill -0 $$ 2>/dev/null; do
    sleep 20 >/dev/null 2>&1 &
    nap=$!
    wait "$nap"
    running=
    for file in "$work"/parts/*.running; do
      { read -r process name <"$file" && kill -0 "$process"; } 2>/dev/null || continue
      case $name in build/*) [ ! -e "$root/$name/build.log" ] || name="$name ($(build_step "$root/$name/build.log"))" ;; esac
      running=${running:+$running, }$name
    done
    [ -z "$running" ] || printf 'running %s\n' "$running"
  done
}

# Leaves one line for each part.  A failed build would add three for each part that needs it.
without_noise() {
  grep --line-buffered -avE '^ +Start +[0-9]+: |^Internal ctest changing|^Test project |^Failed test dependencies: |Not Run'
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

# Prints the parts that were skipped, failed or left out, and the totals.  Fails if a part failed, or none passed.
report_results() {
  cat "$work"/notes/* 2>/dev/null
  # CTest also calls a part skipped whose build failed.
  is_skipped='starts-with(skipped/@message, "SKIP_")'
  passed=$(results 'count(//testcase[@status="run"])') skipped=$(results "count(//testcase[$is_skipped])")
  failed=$(($(wc -l <"$work/names") - ${passed:=0} - ${skipped:=0}))
  for name in $(names_where "$is_skipped"); do
    printf 'SKIPPED %s: %s\n' "$name" "$(results "string(//testcase[@name='$name']/system-out)" | grep . | tail -n 1)"
  done
  names_where '@status="fail"' | sed 's/^/FAILED /'
  blocked=$(names_where "skipped and not($is_skipped)" | grep -c .)
  [ "$blocked" = 0 ] || echo "$blocked of the failed parts did not run, because a part that they need failed"
  case $(names_where "$is_skipped" | xargs) in
  *build/powershell*) echo 'The PowerShell modules were not tested, because there is no PowerShell.' ;;
  *pester/light*) echo 'The Pester tests of the PowerShell modules did not run, because there is no Pester.' ;;
  esac
  report_left_out
  printf '%s passed, %s failed, %s skipped\n' "$passed" "$failed" "$skipped"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
