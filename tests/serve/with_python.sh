#!/bin/sh
# Runs a test that needs Python in an empty folder.  Usage: with_python.sh WORK COMMAND...
set -eu
command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }
rm -rf "$1"
mkdir -p "$1"
cd "$1"
shift
export PYTHONDONTWRITEBYTECODE=1
exec "$@"
