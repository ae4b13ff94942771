# shellcheck shell=sh
# The samples of long tests, for scripts; sourced.  sample.h describes the two variables.

# Succeeds at the levels quick and thorough.
is_short_run() { [ "${WSFCSIM_TEST_LEVEL-}" = quick ] || [ "${WSFCSIM_TEST_LEVEL-}" = thorough ]; }

# one_in QUICK FULL: prints the number for this level, or 1 if the level checks every case.
one_in() {
  if is_short_run; then
    echo "$1"
  elif [ "${WSFCSIM_TEST_LEVEL-}" = full ]; then
    echo "$2"
  else
    echo 1
  fi
}

# sampled_lines OF [SAMPLE]: copies one line in OF.
sampled_lines() { awk -v of="$1" -v n="${2:-${WSFCSIM_SAMPLE:-0}}" 'NR % of == n % of'; }
