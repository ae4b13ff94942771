# shellcheck shell=sh
# Crosses the rows of kinds.txt with an interface; sourced after expect.sh, in a work folder.

# column N: that column of the chosen rows, which are in the file "rows".
column() { awk -F ' :: ' "{ print \$$1 }" rows; }
all_rows() { grep -v '^#' "$1/tests/gaps/kinds.txt"; }

# with_advice RUNNER: runs it with the options or the variable that the file "failed" has.
with_advice() (
  runner=$1
  eval "$(sed -n "s/^  \(WSFCSIM_ALLOW_GAP='.*'\)\$/export \1/p" failed)"
  eval "set -- $(sed -n "s/^ *\(--allow-gap '.*'\)\$/\1/p" failed | tr '\n' ' ')"
  "$runner" "$@"
)

with_rule() (export WSFCSIM_STRICT="$1" && "$2")
only_listing() { with_rule 0 "$1"; }

# cross EXIT_CODE RUNNER: the function RUNNER meets the chosen gaps, and passes its arguments on as options.
# It must fail for each of these gaps, and pass with what it has printed.
cross() {
  expect "$1" '' "$2"
  # A rehearsal prints its options as a part of its whole command.
  { cat out && grep '^  wsfcsim rehearse ' out | grep -o -e "--allow-gap '[^']*'"; } >failed
  grep -E "^ *(--allow-gap |WSFCSIM_ALLOW_GAP=)'" failed >advice
  column 1 >names
  while read -r name; do
    expect 0 '' grep -F -e "'$name'" -e "'$name;" -e ";$name;" -e ";$name'" advice
  done <names
  expect 0 '\(allowed\)' with_advice "$2"
}
