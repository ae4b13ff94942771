#!/bin/sh
# Other projects can use a build folder as they use the packages: through pkg-config and through find_package().
# Usage: build_folder.sh BUILD ROOT WORK
set -eu
build=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work/it's a clone/tools/build" "$work/it's a clone/build" && cd "$work"

# tools/environment in a clone whose build is this one.
cp "$root/tools/environment" "it's a clone/tools"
printf '%s() { :; }\n' need use_cached_compiler build >"it's a clone/tools/build/prerequisites.sh"
ln -s "$build" "it's a clone/build/release"
eval "$("it's a clone/tools/environment")"
# Its target also builds the program that `wsfcsim serve --resource-dll` starts.
awk '$1 == "build" && $2 ~ /^(CMakeFiles\/)?developer-libraries:?$/ && / wsfcsim-resource-host( |$)/ { found = 1 } END { exit !found }' \
  "$build/build.ninja" || { echo 'tools/environment does not build wsfcsim-resource-host'; exit 1; }

# shellcheck disable=SC2046 # words
cc "$root/docs/examples/move_vm.c" $(PKG_CONFIG_PATH=$build pkg-config --cflags --libs clusapi) -o move_vm
LD_LIBRARY_PATH='' ./move_vm SQL01 NODE2
# shellcheck disable=SC2046 # words
cc "$root/tests/library/windows_program.c" $(pkg-config --cflags --libs clusapi-win32) -o windows_program
./windows_program
# shellcheck disable=SC2046 # words
cc "$root/tests/package/cluster_user.c" $(pkg-config --cflags --libs wsfcsim) -o cluster_user
./cluster_user
sh "$root/tests/library/entry_points.sh" "$build" "$work/entry_points"
# The example with a listener, as the manual types it.
# shellcheck disable=SC2016 # the backticks are Markdown
{ printf '```console\n$ cp "%s" .\n```\n' "$root/docs/examples/cancel_migration.c" &&
  cat "$root/docs/testing/clusapi.md" "$root/docs/testing/time.md"; } >page.md
sh "$root/tests/manual/examples.sh" "$build" "$root" "$work/reader" "$work/page.md"
sh "$root/tests/manual/c_tutorial.sh" "$root/docs" "$work/tutorial"
