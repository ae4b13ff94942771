#!/bin/sh
# Starts run.py.  Usage: run.sh BUILD [OPTION...]
command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }
exec python3 -B "$(dirname "$0")/run.py" "$@"
