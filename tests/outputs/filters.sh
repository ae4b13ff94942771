#!/bin/sh
# The filters of compare.sh, and the functions that transcripts can call.
# shellcheck disable=SC2154 # compare.sh sets `here` and `version`

# Hides the version and the durations in real time.  Also hides digests, which the scenarios compare,
# and which would change here with each new field of the model.
mask() {
  sed -E -e "s/(wsfcsim[\": ]+)$version/\\1VERSION/g" \
    -e "s/(defaults[\": ]+)${version%\[.\]*}([^0-9]|\$)/\\1RELEASE\\2/g" \
    -e 's/ time="[0-9.]+"/ time="TIME"/; s/^((# )?[0-9]+ scenarios, .*, )[0-9.]+ s$/\1TIME/' \
    -e 's/((digest|"study)[": ]+|,)[0-9a-f]{16,20}/\1DIGEST/g'
}

json() { mask <"$1" | awk -f "$here/json.awk"; }
page() { mask <"$1" | awk -f "$here/page.awk"; }

# The report of a study is a fixed page, with or without Vega, which draws itself from this data.
page_data() { sed -n 's/^<script id="study"[^>]*>\(.*\)<\/script>$/\1/p' "$1" >.data && json .data; }

# Prints only the charts of a page.
charts() { page "$1" | sed -n '/<figure>/,/<\/figure>/p'; }

# Leaves out all but the heading and the first two rows of each table.
short_page() { page "$1" | awk '/<\/?table/ { rows = 0 } /<tr>/ && ++rows == 4 { print "..." } rows < 4'; }

# edited SCRIPT COMMAND...: passes the output through `sed -E`, and keeps the command's exit code.
edited() (
  script=$1
  shift
  "$@" >.unedited
  status=$?
  sed -E "$script" .unedited && exit "$status"
)

# rehearse [OPTION...]: rehearses the shell script on standard input, which can call the function of inputs/tell.sh.
# It is unconfined, so that the output is the same where no sandbox can be made.
rehearse() {
  cat tell.sh - >script.sh
  WSFCSIM_UNCONFINED=1 wsfcsim rehearse "$@" -- sh script.sh </dev/null
}

# Real time moves the clock of a rehearsal while a host restarts, and for a program that only migrates VMs.
untimed() { edited 's/\+([0-9]+ (h|min) )*[0-9]+ s +/+TIME  /g; s/ (in|after) [0-9.]+ (s|min)\./ \1 TIME./' "$@"; }
