#!/bin/sh
# Types the commands of README.md in the current folder, in their order.  Each must succeed, and print the lines that
# the README shows.  It installs whatever they install, so it is meant for a throw-away system.
set -u
work=$(mktemp -d) || exit 2
trap 'rm -rf "$work"' EXIT
. tests/support/sandbox.sh

# A command is a line of a block of sh, a line after "$ " in another block, or `tools/...` in the text.
# The output of the first command is in a later block, which the text announces.
awk -v work="$work" '
  function begin(command) {
    step = sprintf("%s/%02d", work, ++count)
    print command >(step ".command")
    printf "" >(step ".input")
    printf "" >(step ".shown")
  }
  /^```/ { block = block == "" ? $0 : ""; step = announced; announced = ""; next }
  /The first command prints:$/ { announced = work "/01" }
  block == "" {
    for (rest = $0; match(rest, /`tools\/[^`]*`/); rest = substr(rest, RSTART + RLENGTH))
      begin(substr(rest, RSTART + 1, RLENGTH - 2))
    next
  }
  /^PS> / { print substr($0, 5) >(step ".input"); next }
  /^\$ / { begin(substr($0, 3)); next }
  block == "```sh" { begin($0); next }
  step != "" && $0 != "" && $0 != "..." { print >(step ".shown") }' README.md || exit 2
[ -s "$work/01.shown" ] || { echo 'README.md: expected "The first command prints:" and its output'; exit 1; }

passed=0 failed=0
for file in "$work"/*.command; do
  step=${file%.command} began=$(date +%s) expected=0
  command=$(cat "$file") || exit 2
  case $command in
  *'--backend win32'*) echo "SKIPPED $command: it needs Windows" && continue ;;
  'tools/test --full') echo "SKIPPED $command: the release run has these parts already" && continue ;;
  *' --sandbox'* | *'wsfcsim remote'* | *'wsfcsim winrm'*) echo "SKIPPED $command: it needs namespaces" && continue ;;
  *'wsfcsim powershell'* | *'wsfcsim rehearse'*) confine_if_possible tools/wsfcsim ;; # as the README says for a container
  *) unset WSFCSIM_UNCONFINED ;;
  esac
  ! grep -q FINDING "$step.shown" || expected=1
  # shellcheck disable=SC2016 # PowerShell's prompt goes on after an error, and ReadLine fails without a terminal
  [ ! -s "$step.input" ] || echo 'exit @($Error -notmatch "ReadLine").Count' >>"$step.input"
  sh -c "$command" <"$step.input" >"$work/output" 2>&1
  code=$?
  lacking=$(while IFS= read -r line; do grep -qF -e "$line" "$work/output" || printf '%s\n' "$line"; done <"$step.shown")
  if [ $code = $expected ] && [ -z "$lacking" ]; then
    passed=$((passed + 1))
    echo "ok $command ($(($(date +%s) - began)) s)"
    grep -aE '^(installing|fetching|SKIPPED|[0-9]+ passed)' "$work/output" | sed 's/^/  | /'
  else
    failed=$((failed + 1))
    echo "FAILED $command: exit code $code${lacking:+, and it did not print: $lacking}"
    tail -n 60 "$work/output" | sed 's/^/  | /'
  fi
done
echo "$passed commands of the README work, and $failed fail"
[ $failed = 0 ]
