#!/bin/sh
# The zip file for Windows, unpacked into a folder with a space and an accent, does what wsfcsim does on Linux.
# Usage: package.sh ROOT BUILD WINE WORK.  wine.sh has prepared Wine.
set -u
root=$1 build=$2 wine=$3 work=$4
zip=$(sh "$root/packaging/windows_package.sh") || exit 1
rm -rf "$work"
mkdir -p "$work/Mes données"
unzip -q "$zip" -d "$work/Mes données" || exit 1
cd "$work/Mes données"/wsfcsim-* || exit 1
. "$root/tests/support/expect.sh"

# Output goes to a file, because whoever reads a pipe also waits for Wine's services.
wsfcsim() {
  status=0
  "$wine" wsfcsim.exe "$@" </dev/null >raw 2>raw.errors || status=$?
  cat raw raw.errors | tr -d '\r'
  return $status
}
as_on_linux() {
  WSFCSIM_STATE=$PWD/linux-state "$build/wsfcsim" "$@" >linux 2>linux.errors # without the progress of its user
  cat linux.errors >>linux
  expect 0 '.' wsfcsim "$@"
  mv out windows
  expect 0 '' diff linux windows
}

expect 0 '' ls Export-WsfcsimInventory.ps1 README.md CHANGELOG.md LICENSE docs/planning/collector.md studies/sixteen-hosts.scn \
  licenses/libcsv-source/libcsv.c licenses/libmicrohttpd-source/*.orig.tar.* \
  licenses/libcsv-source/windows_libraries.sh licenses/libmicrohttpd-source/windows_libraries.sh \
  licenses/libuv1.txt licenses/pcre2.txt licenses/jansson.txt licenses/zlib.txt licenses/vega.txt
expect 0 ' 0 dead' sh "$root/tests/package/installed_links.sh" .

# The first scenario of the README.
expect 0 'migrated in 12.288176 s' wsfcsim run scenarios/start-here/live-migration.scn --show --db lab.db
expect 0 '^SQL01[|]NODE2[|]Enabled$' sqlite3 lab.db 'select name, owner, VmStateName from v_vm'

# Windows converts text with its own functions.
printf '%s\n' 'host A memory=8GiB' 'vm "Büro – €" on A memory=1GiB' >clean.scn
iconv -f UTF-8 -t WINDOWS-1252 clean.scn >ansi.scn
{ printf '\377\376' && iconv -f UTF-8 -t UTF-16LE clean.scn; } >little.scn
{ printf '\376\377' && iconv -f UTF-8 -t UTF-16BE clean.scn; } >big.scn
for name in ansi little big; do
  as_on_linux run $name.scn
  expect 0 '' grep -q ' digest ' windows
done

# What a planner does.
cp "$root/tests/vectors/estate/vms.csv" "$root/tests/vectors/estate/hosts.csv" \
  "$root/tests/vectors/measured/counters.csv" "$root/tests/vectors/planning/rvtools.xlsx" .
cp "$root/tests/vectors/inventory/version-1.json" inventaire-été.json
as_on_linux import vms.csv hosts.csv
as_on_linux import rvtools.xlsx --place
as_on_linux import inventaire-été.json
as_on_linux whatif inventaire-été.json --lose each
as_on_linux calibrate counters.csv inventaire-été.json
expect 0 '' "$build/wsfcsim" whatif vms.csv hosts.csv --lose each --no-guesses --out on-linux
expect 0 'N\+1: ' wsfcsim whatif vms.csv hosts.csv --lose each --no-guesses --jobs 2 --out results
expect 0 '' diff --strip-trailing-cr on-linux/trials.csv results/trials.csv
expect 0 '<svg ' cat results/report.html
expect 0 '' wsfcsim whatif studies/one-more-host.scn --trials 2 --no-guesses --out results
expect 0 'UW Interactive Data Lab|University of Washington' cat results/report.html # a study's charts need Vega
expect 0 '' wsfcsim whatif --page planner.html
expect 0 '' cmp "$root/build/web/planner.html" planner.html

# What a trainer does.
as_on_linux lab list
mkdir 'Cours été'
cp scenarios/labs/* 'Cours été'
for labs in '' 'Cours été'; do
  expect 0 '' "$build/wsfcsim" lab page ${labs:+"$labs"} --out linux.html
  expect 0 '' wsfcsim lab page ${labs:+".\\$labs"} --out été.html
  expect 0 '' cmp linux.html été.html
done

# A server, with a Windows program, a Linux program and HTTP as its clients.
cp "$root/build/wine/move_vm.exe" simulator
"$wine" wsfcsim.exe serve --clock virtual --http 127.0.0.1:0 --ready ready.env </dev/null >server.out 2>&1 &
server=$!
until [ -e ready.env ] || ! kill -0 $server; do sleep 0.2; done
attached() {
  sh -c '. ./ready.env; exec "$@"' sh "$@"
}
expect 0 '' attached "$wine" simulator/move_vm.exe SQL01 NODE2
expect 0 '^vm SQL01 on NODE2' attached "$build/wsfcsim" capture
expect 2 'serve: --http: address already in use' wsfcsim serve --http "$(sed -n 's|.*_URL=http://||p' ready.env)"
expect 0 '^OK$' attached python3 -B "$root/tests/serve/http_routes.py" "$build/wsfcsim" "$root" served
kill $server

expect 0 'gets START_MIGRATION' sh "$root/tests/wine/resource_dll.sh" "$root" "$build" "$wine"
expect 0 'chooses its own cluster' sh "$root/tests/wine/own_program.sh" "$root" "$wine"
expect 0 'runs on a real cluster' sh "$root/tests/wine/real_suite.sh" "$root" "$build" "$wine"

# The simulator's clusapi.dll is used only if it is named.
expect 2 'system32.clusapi.dll' wsfcsim capture
expect 0 '^New-Cluster ' wsfcsim capture --library 'simulator\clusapi.dll'
[ "$bad" = 0 ]
