#!/bin/sh
# Runs `wsfcsim rehearse` for a Pester test, in the sandbox if possible.  Usage: as_a_user.sh ARGUMENT...
# shellcheck source=tests/support/sandbox.sh
. "$(dirname "$0")/../support/sandbox.sh"
PATH=${WSFCSIM_LIBRARY%/*}:${WSFCSIM_TEST_PWSH%/*}:$PATH
confine_if_possible
exec wsfcsim rehearse "$@" 2>&1 # PowerShell would read two streams in any order
