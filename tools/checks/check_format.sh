#!/bin/sh
# Checks that clang-format would change no C file.  Exits with 77 and the reason if the pinned version is missing.
# Usage: check_format.sh ROOT
set -eu
root=$1
. "$root/tools/build/prerequisites.sh"
clang_format=$(pinned_tool clang-format) || { echo "$clang_format"; exit 77; }
cd "$root"
find model sim tools tests -name '*.[ch]' -exec "$clang_format" --dry-run -Werror --ferror-limit=3 {} +
