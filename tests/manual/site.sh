#!/bin/sh
# Builds the site, and checks its links.  Usage: site.sh ROOT BUILD
set -u
root=$1
"$root/tools/build_web" --labs && "$root/tools/build_web" --planner && WSFCSIM=$2/wsfcsim "$root/tools/site" || exit
! grep -E 'href="https://github.com' "$root/build/site/index.html" "$root/build/site/docs/install.html" ||
  { echo 'a site without a repository has invented an address'; exit 1; }
WSFCSIM=$2/wsfcsim "$root/tools/site" Example/Cluster-Sim || exit # site.test.ts expects this name
grep -o 'href="fidelity/[a-z-]*.html" class="md-nav' "$root/build/site/docs/fidelity.html" | tr -d '\n' |
  grep -q '/cmdlets\..*/vms\.' || { echo 'expected the pages of fidelity/ in the navigation, sorted by name'; exit 1; }
check() { python3 -B "$root/tests/manual/site_links.py" "$1"; }

# The check must find each kind of problem.
broken=$(mktemp -d) || exit 2
trap 'rm -rf "$broken"' EXIT
for markup in '<a href="missing.html">' '<a href="#missing">' '<a href="/index.html">' '<img src="//host.invalid/a.png">' \
  '<link rel="stylesheet" href="https://host.invalid/a.css">' '<style>@import "https://host.invalid/a.css";</style>'; do
  echo "$markup" >"$broken/index.html"
  check "$broken" | grep -q ', 1 problems$' || { echo "site_links.py accepts $markup"; exit 1; }
done
check "$root/build/site"
