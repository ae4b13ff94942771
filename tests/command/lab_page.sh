#!/bin/sh
# `wsfcsim lab page`, with a page that has no scripts in the place of the built one.  tests/web has the tests of
# the real page.  Usage: lab_page.sh WSFCSIM ROOT WORK
set -u
root=$2 work=$3
rm -rf "$work"
mkdir -p "$work/bin" "$work/class"
cp "$1" "$work/bin/wsfcsim"
cd "$work" || exit 1
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
page() { bin/wsfcsim lab page "$@"; }

# sources PAGE COLUMN: that member of every source, on one line.
sources() {
  sed -n 's|^ *<script type="application/json" id="contents">\([^<]*\)</script>$|\1|p' "$1" >contents.json
  sqlite3 :memory: "select group_concat(json_extract(value, '\$.$2'), ' ')
    from json_each(cast(readfile('contents.json') as text), '\$.sources')
    where json_extract(value, '\$.earlier') is null"
}

# install_parts VERSION
install_parts() {
  mkdir -p share/wsfcsim/web
  sed "s/{{kind}}/lab/; s/{{version}}/$1/" "$root/clients/web/page.html" >share/wsfcsim/web/lab-page.html
  cp -R "$root/clients/web/sandboxes" share/wsfcsim/web
  cp "$root/studies/sixteen-hosts.scn" share/wsfcsim/web/sandboxes
}

version=$(bin/wsfcsim --version | cut -d ' ' -f 2)
cat >class/cluster.scn <<'END'
host HV1 memory=64GiB
host HV2 memory=64GiB
network LAN bandwidth=10Gbit
vm APP on HV1 memory=1GiB
New-Cluster -Name LAB -Node HV1,HV2
Add-ClusterVirtualMachineRole -VMName APP
END
cat >class/move.scn <<'END'
title "</script><!-- <script> & Grüße"
include cluster.scn
task "Move APP to HV2."
Move-ClusterVirtualMachineRole APP -Node HV2
check group APP OwnerNode HV2
END

# The built parts.
expect 2 'lab-page.html: .*missing; tools/build_web' page class --out new.html
install_parts "$version.1"
expect 2 "expected a page built for wsfcsim $version;" page class --out new.html
install_parts "$version"
sed -i '$d' share/wsfcsim/web/lab-page.html
expect 2 'damaged' page class --out new.html
install_parts "$version"

# The built-in course.  Its labs and sandboxes run without a warning.
expect 0 '^Wrote course.html: [0-9]+ labs and 7 practice clusters' page --out course.html
cp out message
expect 1 '' grep warning message
expect 0 "^$(xargs <"$root/scenarios/labs/course.txt") sandbox watch-a-migration four-nodes two-sites spaces-direct bare-hosts sixteen-hosts\$" sources course.html name
expect 0 ' labs and 7 practice clusters' page class/move.scn "$root/scenarios/labs" --out both.html

# A trainer's folder, with files from Windows.
printf 'zz-first\r\nmove\r\n' >class/course.txt
sed '1d; s/$/\r/' class/move.scn | iconv -f UTF-8 -t UTF-16 >class/zz-first.scn
printf 'title "Gr\374\337e"\r\n' >>class/course.txt
printf 'include cluster.scn\nGet-ClusterLog -Destination .\n' >'class/with a log.scn'
expect 0 '2 labs and 2 practice clusters' page class --out class.html
expect 0 '^zz-first move sandbox with a log$' sources class.html name
expect 0 '"title": ?"Grüße"' cat contents.json
expect 0 ' </script><!-- <script> & Grüße ' sources class.html title
expect 0 '^Move-ClusterVirtualMachineRole APP' sources class.html text
cp out texts
expect 1 '' grep include texts
expect 1 '' sh -c 'find . -name "*.log" | grep .'
tr -d '\n' <class/course.txt >order && mv order class/course.txt # as on old Macs
expect 0 '' page "$work/class/" --out again.html
expect 0 '' cmp class.html again.html
expect 0 '' page class --no-solutions --out again.html
expect 1 '' grep Move-Cluster again.html
expect 0 'check group APP OwnerNode HV2' sources again.html text
printf 'include class/cluster.scn\nhint "early"\ncheck node HV1 State Up\n' >checked.scn
expect 0 '2 labs and 3 practice clusters' page class checked.scn --exam --out again.html
expect 1 '' grep -E 'Move-Cluster|check (group|node)|early' again.html
expect 0 '^\[\{"text":"APP is on HV2","kind":"goal"\}\] ' sources again.html goals
cp class/cluster.scn sandbox.scn
expect 0 '0 labs and 2 practice clusters' page class/cluster.scn sandbox.scn --out again.html
expect 0 '^sandbox cluster$' sources again.html name

# Mistakes.
printf 'include class/cluster.scn\nStop-ClusterGroup AP\n' >typo.scn
expect 0 'typo.scn:2: warning: the cluster refuses' page typo.scn --out again.html
printf 'include class/cluster.scn\n\nadvance soon\n' >wrong.scn
expect 2 'wrong.scn:3: ' page class wrong.scn --out new.html
printf 'include class/cluster.scn\ntask "A"\ncheck group APP Colour red\n' >wrong.scn
expect 2 'wrong.scn:3' page wrong.scn --out new.html
printf 'include wrong.scn\n' >outer.scn
expect 2 'wrong.scn:3' page outer.scn --out new.html
expect 2 'already has class/move.scn' page class class/move.scn --out new.html
expect 2 'no lab or scenario' page bin --out new.html
expect 2 'nowhere.scn: ' page nowhere.scn --out new.html
expect 2 'expected --out' page class
expect 1 '' test -e new.html
echo '<!doctype html><title>Notes</title>' >notes.html
for taken in notes.html class/cluster.scn class/course.txt share/wsfcsim/web/lab-page.html; do
  expect 2 'cannot be written' page class --out "$taken"
done

# The page must know which lines another release saved, because one of them is invalid.
expect 0 'warning: this line does not hold' page "$root/tests/vectors/release-0.8.0/scenarios/half-a-cluster.scn" --out saved.html
expect 0 '^# Saved by wsfcsim 0.8$' sources saved.html text

# shellcheck disable=SC2154 # set by expect.sh
[ "$bad" = 0 ]
