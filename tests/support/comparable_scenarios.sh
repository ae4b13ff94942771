# shellcheck shell=sh
# For tests of --backend win32; sourced.

# copy_comparable_scenarios BUILD ROOT: writes the folder "scenarios", without the expected outputs that only a
# simulation can show.  Those would make a scenario NOT RUN, and its other lines would not be compared.
copy_comparable_scenarios() {
  cp -R "$2/scenarios" .
  while env -u WSFCSIM_DB "$1/wsfcsim" run --backend win32 --library "$1/libclusapi.so" --dry-run scenarios 2>&1 |
    sed -n 's/^NOT RUN \([^:]*\):\([0-9]*\): .* has an expected output.*/\1 \2/p' | sort -u | grep . >shown; do
    while read -r file line; do sed -i "$((line + 1)),/^\$/d" "$file"; done <shown
  done
}
