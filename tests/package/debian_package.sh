#!/bin/sh
# Debian packages of this source, installed and run on a bare Debian 12 in a folder of its own.
# Exits with 77 and the reason where no such folder can be made.
# Usage: debian_package.sh BUILD (of the preset profiled) ROOT
set -eu
build=$1 root=$2
# shellcheck source=tests/package/bare_system.sh
. "$root/tests/package/bare_system.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# The manual makes the packages with the preset release, which takes their files from BUILD.  Other tests are
# running in build/release, so this one configures a folder of its own.
(cd "$root" && cmake --preset release -B "$work/release" && cd "$work/release" && cpack -B "$work/packages") >"$work/log" 2>&1 ||
  { cat "$work/log"; exit 1; }
kept=$build/bare # for image.sh
rm -rf "$kept" && mkdir "$kept" && cp "$work"/packages/*.deb "$kept/"
ls "$work"/packages/wsfcsim_*.deb "$work"/packages/wsfcsim-dev_*.deb
dpkg-deb -x "$work"/packages/wsfcsim_*.deb "$work/program"
[ -x "$work/program/usr/bin/wsfcsim-resource-host" ] || { echo 'the package has no resource host'; exit 1; }
build_of() { "$1" bench --quick --json --only 'model steps, 2 nodes' | grep '"build"'; }
packaged=$(build_of "$work/program/usr/bin/wsfcsim")
[ "$packaged" = "$(build_of "$build/wsfcsim")" ] || { echo "the package is not fully optimised: $packaged"; exit 1; }
# The modules: compiled where this machine can do it, and then PowerShell imports them as they are.
dpkg-deb -x "$work"/packages/wsfcsim-powershell_*.deb "$work/modules"
modules=$work/modules/usr/share/wsfcsim/powershell
[ -x "$modules/programs/shutdown" ] || { echo 'the program that stands before shutdown does not run'; exit 1; }
if pwsh=$(sh "$root/tools/build/pwsh" "$build/powershell_assembly"); then
  WSFCSIM_UNCONFINED=1 PSModulePath=$modules XDG_CACHE_HOME=$work/cache WSFCSIM_LIBRARY=$build/libclusapi.so.0 "$pwsh" -NoProfile -NonInteractive -Command '
    if ((Get-Cluster).Name -ne "LAB") { exit 1 }' || { echo 'the packaged modules do not work'; exit 1; }
  [ ! -e "$work/cache/wsfcsim" ] || { echo 'the packaged modules were compiled again'; exit 1; }
fi
# lintian is not everywhere; where it is, it finds no errors.
if command -v lintian >/dev/null 2>&1; then
  LC_ALL=C.UTF-8 lintian --allow-root --fail-on error "$work"/packages/*.deb
fi
make_bare_system bookworm "$work/system"
cp "$work"/packages/*.deb "$work/system/tmp/"
cp "$root"/tests/package/*.c "$root/tests/package/CMakeLists.txt" "$work/system/tmp/"
tar -C "$work/system" --exclude './tmp/*' --exclude './var/cache/apt/archives/*.deb' -cf "$kept/system.tar" .
inside() { chroot "$work/system" env DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 "$@"; }
inside apt-get update >"$work/log" 2>&1 || { tail "$work/log"; exit 77; }
inside sh -c 'apt-get install -y --no-install-recommends /tmp/wsfcsim_*.deb' >"$work/log" 2>&1 ||
  { tail -n 20 "$work/log"; exit 1; }
inside wsfcsim --version
inside bwrap --version
inside wsfcsim run /usr/share/wsfcsim/scenarios
inside wsfcsim run /usr/share/wsfcsim/scenarios/start-here/live-migration.scn --db /tmp/lab.db
printf 'show time\n' | inside wsfcsim shell
inside wsfcsim lab list >"$work/labs"
grep -q 'Live migration' "$work/labs" || { echo 'the packaged program lists no course'; exit 1; }
if "$root/tools/build_web"; then
  # The program finds the page's parts through /proc/self/exe, and nothing is mounted in this folder.
  mkdir "$work/system/proc/self"
  ln -s /usr/bin/wsfcsim "$work/system/proc/self/exe"
  inside wsfcsim lab page --out /tmp/labs.html
  if [ -e "$root/build/web/planner.html" ]; then
    inside wsfcsim whatif --page /tmp/planner.html
    cmp "$root/build/web/planner.html" "$work/system/tmp/planner.html"
  fi
  rm -r "$work/system/proc/self"
  "$build/wsfcsim" lab page --out "$work/labs.html"
  cmp "$work/labs.html" "$work/system/tmp/labs.html"
fi
cp -r "$root/tests/manual" "$root/tests/support" "$work/system/tmp/"
docs=/usr/share/doc/wsfcsim/docs
inside sh /tmp/manual/examples.sh /usr/bin /usr/share/wsfcsim /tmp/tutorial $docs/training/tutorial-terminal.md $docs/planning/tutorial.md
inside sh -c 'apt-get install -y --no-install-recommends /tmp/wsfcsim-dev_*.deb gcc libc6-dev pkg-config' >"$work/log" 2>&1 ||
  { tail -n 20 "$work/log"; exit 1; }
inside sh -c 'cc /tmp/cluster_user.c $(pkg-config --cflags --libs wsfcsim) -o /tmp/user && /tmp/user'
# The C tutorial, as a user without rights and without this run's variables.
inside sh -c 'apt-get install -y --no-install-recommends /tmp/wsfcsim-powershell_*.deb cmake make libcriterion-dev' >"$work/log" 2>&1 ||
  { tail -n 20 "$work/log"; exit 1; }
chmod -R a+rX "$work/system/tmp/manual" "$work/system/tmp/support"
# Criterion needs /dev/shm, and finds its tests through /proc/self/exe.  The mount ends with the command.
chmod 1777 "$work/system/dev/shm"
with_proc() { unshare --pid --fork --mount-proc="$work/system/proc" "$@"; }
left_out=
with_proc true 2>/dev/null || left_out='the C tutorial is left out, because /proc cannot be mounted here; the rest has passed'
[ -n "$left_out" ] || with_proc chroot --userspec=nobody:nogroup "$work/system" \
  env -i PATH=/usr/bin:/bin HOME=/tmp/nobody sh /tmp/manual/c_tutorial.sh $docs /tmp/nobody
inside test -e /usr/share/doc/wsfcsim/examples/migration-test/.github/workflows/test.yml
inside apt-get remove -y wsfcsim wsfcsim-dev wsfcsim-powershell >"$work/log" 2>&1 || { tail -n 20 "$work/log"; exit 1; }
left=$(cd "$work/system" && find usr -path '*wsfcsim*' -not -path 'usr/share/doc/*')
[ -z "$left" ] || { echo "after removal these are left: $left"; exit 1; }
echo '3 packages installed, run and removed on a bare Debian 12'
[ -z "$left_out" ] || { echo "$left_out" && exit 77; }
