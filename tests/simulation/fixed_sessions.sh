#!/bin/sh
# Runs the first 2,000 random sessions, or a sample of one in OF.  Usage: fixed_sessions.sh RANDOM_SESSIONS ROOT OF
set -eu
# shellcheck source=tests/support/sample.sh
. "$2/tests/support/sample.sh"
of=$(one_in "$3")
count=$(((2000 + of - 1) / of))
exec "$1" --seed "$((${WSFCSIM_SAMPLE:-0} % of * count + 1))" --sessions "$count" --database-every 10
