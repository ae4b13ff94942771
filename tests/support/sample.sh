# shellcheck shell=sh
# The samples of long tests, for scripts; sourced.  sample.h describes the two variables.

# one_in OF: prints OF, or 1 if this level checks every case.
one_in() { if [ "${WSFCSIM_TEST_LEVEL:-release}" = release ]; then echo 1; else echo "$1"; fi; }

# sampled_lines OF: copies one line in OF, or all lines if this level checks every case.
sampled_lines() { awk -v of="$(one_in "$1")" -v n="${WSFCSIM_SAMPLE:-0}" 'NR % of == n % of'; }
