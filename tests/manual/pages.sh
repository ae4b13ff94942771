#!/bin/sh
# Checks the relative links and anchors of all Markdown files, and the length of those that are not generated.
# Also checks that every page in docs is linked from another one, and that the pages and headings which sources cite exist.
# Usage: pages.sh ROOT
set -u
cd "$1" || exit 2
# Kept files of releases name the pages of their time.
search() {
  grep -rI --exclude-dir='release*' --exclude-dir=node_modules "$@" \
    clients model packaging scenarios sim studies tests tools .github
}
for page in $(search -ohE --exclude='*.csv' '\bdocs/[a-z0-9/._-]+\.md' | sort -u); do
  [ -e "$page" ] || { echo "a source names $page, which does not exist"; exit 1; }
done
# shellcheck disable=SC2046 # the names have no blanks
awk -f tests/manual/fidelity_citations.awk docs/fidelity.md docs/fidelity/*.md docs/requirements/*.csv \
  $(search -l --exclude='*.md' --exclude-dir=earlier fidelity) || exit 1
find . \( -path ./build -o -name .git -o -name node_modules \) -prune -o -name '*.md' -exec awk '
  function resolve(folder, path) {
    # These two pages are read elsewhere: in the top folder of the site, and beside the installed manual.
    if (FILENAME == "./packaging/site/index.md") folder = "./"
    if (FILENAME == "./packaging/powershell.md" && sub(/^\.\.\/wsfcsim\//, "", path)) folder = "./"
    path = folder path
    while (sub(/\/[^\/]*[^\/.]\/\.\.\//, "/", path)) continue
    return path
  }
  function fail(message) { print message; bad++ }
  FNR == 1 { code = 0; pages[FILENAME]; folder = FILENAME; sub(/[^\/]*$/, "", folder) }
  FNR == 521 && FILENAME !~ /generated/ { fail(FILENAME ": longer than about 500 lines; split it") }
  /^ *```/ { code = !code }
  code { next }
  /^#+ / {
    anchor = tolower($0); sub(/^#+ /, "", anchor); gsub(/[^a-z0-9 _-]/, "", anchor); gsub(/ /, "-", anchor)
    anchors[FILENAME "#" anchor]
  }
  {
    gsub(/`[^`]*`/, "")
    for (rest = $0; match(rest, /\]\([^) ]+\)/); rest = substr(rest, RSTART + RLENGTH)) {
      target = substr(rest, RSTART + 2, RLENGTH - 3)
      if (FILENAME == "./packaging/site/index.md" && target ~ /^(labs|planner)\.html/) continue # tools/site builds them
      if (target !~ /^[a-z]+:/) links[target ~ /^#/ ? FILENAME target : resolve(folder, target)] = FILENAME ":" FNR
    }
  }
  END {
    for (link in links) {
      count++
      file = link; sub(/#.*/, "", file); linked[file]
      if (!(file in pages) && system("test -e \"" file "\"") != 0) fail(links[link] ": there is no " file)
      else if (file != link && !(link in anchors)) fail(links[link] ": there is no heading " link)
    }
    for (page in pages) {
      folder = page; sub(/[^\/]*$/, "", folder)
      if (page ~ /^\.\/docs\// && !(page in linked) && !(folder in linked)) fail(page ": no page links to it")
    }
    print count " links, " bad + 0 " problems"
    exit bad > 0
  }' {} +
