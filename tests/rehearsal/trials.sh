# shellcheck shell=sh disable=SC2154 # the test sets wsfcsim
# Runs rehearsals side by side, because they mostly wait; sourced.
count=0

# trial CODE PATTERN ARGUMENT...: the pattern is for the whole output of `wsfcsim rehearse`, as one line.
trial() {
  count=$((count + 1))
  (
    code=$1 pattern=$2
    shift 2
    "$wsfcsim" rehearse "$@" >"$count.out" 2>&1
    got=$?
    [ "$got" = "$code" ] && tr -s '\n ' '  ' <"$count.out" | grep -qE -e "$pattern" && exit
    { printf 'FAILED %s\n  expected exit %s and /%s/, got exit %s and:\n' "$*" "$code" "$pattern" "$got" && cat "$count.out"; } >"$count.failed"
  ) &
}

end_trials() {
  wait
  echo "$count rehearsals"
  ! cat ./*.failed 2>/dev/null
}
