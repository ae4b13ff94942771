#!/bin/sh
# The pictures of a study's report, drawn by a browser without a network: none is empty.
# Usage: report_pictures.sh WSFCSIM ROOT WORK.  77: there is no browser, the last line says so.
set -eu
wsfcsim=$1 root=$2 work=$3
browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome) || {
  echo 'there is no Chromium'
  exit 77
}
rm -rf "$work"
mkdir -p "$work"
as_root=
[ "$(id -u)" != 0 ] || as_root=--no-sandbox # Chromium does not start as root without it

# pictures PAGE: each section that is shown, and how many marks its picture has.
pictures() {
  # shellcheck disable=SC2086 # no argument or one
  "$browser" --headless $as_root --disable-gpu --no-first-run --disable-background-networking \
    --disable-component-update --disable-sync --user-data-dir="$work/profile" \
    --virtual-time-budget=20000 --dump-dom "file://$1" 2>"$work/browser.log" >"$work/page"
  grep -q 'data-drawn="all"' "$work/page"
  awk 'BEGIN { RS = "<figure " }
    /^id="(arms|losses|curves|worst)"/ {
      name = $0; sub(/^id="/, "", name); sub(/".*/, "", name)
      marks = 0
      while (match($0, /class="mark-(rect|symbol|line|rule) role-mark[^>]*>(<path[^>]*>(<\/path>)?)+/)) {
        part = substr($0, RSTART, RLENGTH)
        marks += gsub(/<path[^>]* d="M[^"]+"/, "", part)
        $0 = substr($0, RSTART + RLENGTH)
      }
      print name, marks
    }' "$work/page"
}

# Only a crash that leaves a VM down gives the chart of the hosts, so the study gets a VM without a role.
cp "$root/studies/one-machine.inc" "$work"
sed '/^include /a vm LOCAL on HV01 memory=1GiB' "$root/studies/one-more-host.scn" >"$work/year.scn"
"$wsfcsim" whatif "$work/year.scn" --trials 60 --out "$work/year" >/dev/null
if grep -q 'const vegaModules = null' "$work/year/report.html"; then
  echo 'this build has no Vega (Debian: libjs-vega)'
  exit 77
fi
pictures "$work/year/report.html" | tee "$work/marks"
[ "$(awk '$2 >= 1' "$work/marks" | wc -l)" = 4 ]

# What has nothing to draw is noticed.
sed 's/"kind":"machine"/"kind":"nothing"/g' "$work/year/report.html" >"$work/empty.html"
pictures "$work/empty.html" >"$work/marks"
[ "$(awk '$2 >= 1' "$work/marks" | wc -l)" = 2 ]

# A study of one crash has no chart of the other hosts' crashes, and begins with its answer and the reason.
"$wsfcsim" whatif "$root/studies/witness-site.scn" --out "$work/witness" >/dev/null
pictures "$work/witness/report.html" >"$work/marks"
[ "$(awk '$1 == "losses" { print $2 }' "$work/marks")" = 0 ]
grep -q '<p id="sentence"[^>]*>"witness in a third site" is better [^<]* within [0-9.]* s\.</p>' "$work/page"
grep -q '<p id="rest">.*(quorum is lost)' "$work/page"
grep -q '<pre> *Why: .*They did not get the vote of the witness' "$work/page"

# The first chart shows what has decided, although both arms have one outage.
"$wsfcsim" whatif "$root/studies/shorter-isolation.scn" --out "$work/isolation" >/dev/null
pictures "$work/isolation/report.html" >"$work/marks"
grep -q '<figure id="arms"><figcaption><b>Total VM downtime<.*>290 s<.*>80 s<' "$work/page"

# The report names its study, and says why its table has fewer outages than the key `outages`.
"$wsfcsim" whatif "$root/studies/crash-while-patching.scn" --out "$work/patching" >/dev/null
pictures "$work/patching/report.html" >"$work/marks"
grep -q '<title>crash-while-patching.scn: What-if study</title>' "$work/page"
grep -q '<h1 id="question">HV2 crashes [^<]* is that enough?</h1><p [^>]*>[^<]* crash-while-patching.scn<' "$work/page"
grep -q '<td>4 hosts</td><td>0</td><td>45.5 min</td><td>2</td><td>40.7 min</td><td>400 ms</td>' "$work/page"
grep -q '<p id="counting" class="note">[^<]* leave out live migration blackouts of up to 2 s\.<' "$work/page"
echo 'the pictures of a study'
