#!/bin/sh
# Follows pages of the manual as a reader would, each in an empty folder (see transcript.awk).
# Usage: examples.sh FOLDER_OF_THE_PROGRAM EXAMPLES WORK PAGE...
set -u
PATH=$1:$PATH examples=$2 work=$3
export examples WSFCSIM_STATE="$work/.state" NO_COLOR=1
shift 3
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/support/sandbox.sh
. "$here/../support/sandbox.sh"
confine_if_possible
unset APP_LOGS # the script of sandbox.md cleans that folder, or else the current one
bad=0 commands=0

# Prints the first expected line that the output lacks. "..." stands for any text.
first_missing() {
  awk 'function fits(text, pattern, parts, count, i, at) {
      count = split(pattern, parts, /\.\.\./)
      if (count < 2) return text == pattern
      for (i = 1; i <= count; i++) {
        at = parts[i] == "" ? 1 : index(text, parts[i])
        if (at == 0 || (i == 1 && at > 1)) return 0
        text = substr(text, at + length(parts[i]))
      }
      return 1
    }
    { while ((getline text < ".output") > 0) if (fits(text, $0)) next; print "the line \"" $0 "\""; exit }' .expected
}

# A reader types the lines at a prompt, where a refusal or a gap fails nothing.  Here they come from a pipe.
fails_only_as_pipe() {
  [ $? = 1 ] && [ -s .typed ] && grep -q '^wsfcsim: .*the run fails, because' .output &&
    ! grep -qE 'check failed: |not within |not proved: |the output differs' .output
}

# shellcheck disable=SC2317 # called by the generated script
follow() {
  if grep -q -e ' --sandbox ' .command && problem=$(sandbox_problem wsfcsim); then
    echo "$1: SKIPPED, because $problem" && return
  fi
  commands=$((commands + 1))
  if sh .command <.typed >.output 2>&1 || fails_only_as_pipe; then missing=$(first_missing); else missing='exit code 0'; fi
  [ -n "$missing" ] || return 0
  bad=$((bad + 1))
  printf '%s: expected %s from: %s\n' "$1" "$missing" "$(cat .command)"
  tail -n 40 .output | sed 's/^/  | /'
}

for page in "$@"; do
  if [ "${page##*/}" = sandbox.md ] && sandbox_problem wsfcsim; then exit 77; fi
  cd / && rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
  if grep -q '^\$ tools/wsfcsim ' "$page"; then # it is read in a checkout
    mkdir tools && ln -s "$(command -v wsfcsim)" tools/ && ln -s "$examples/scenarios" "$examples/studies" "$examples/tests" .
  fi
  awk -f "$here/transcript.awk" "$page" >.script
  grep -q '^follow ' .script || { echo "$page: expected a console block" && exit 1; }
  # shellcheck source=/dev/null
  . ./.script
done
echo "$commands commands of the manual, $bad failed"
[ "$bad" = 0 ]
