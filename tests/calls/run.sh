#!/bin/sh
# Starts run.py, with the sanitizer's runtime if the build needs it.  Usage: run.sh BUILD [OPTION...]
set -eu
command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }
here=$(dirname "$0")
python=$(python3 -c 'import sys; print(sys.executable)') # a launcher script must not get the runtime
sanitizer=$(ldd "$1/libclusapi.so" | sed -n 's/.*=> \(.*libasan[^ ]*\) .*/\1/p')
# With malloc(), ASan also sees a read past one of Python's buffers.
[ -z "$sanitizer" ] || export LD_PRELOAD="$sanitizer" ASAN_OPTIONS=detect_leaks=0 PYTHONMALLOC=malloc
PYTHONPATH="$here/../specification" exec "$python" -B "$here/run.py" "$@"
