#!/bin/sh
# A command that starts a client exits with 2 if the client would have no cluster, and runs none of its lines.
# Usage: unusable_cluster.sh BUILD ROOT POWERSHELL.  Exits with 77 and the reason if there is no PowerShell.
# shellcheck disable=SC2016 # the variables are PowerShell's
set -u
build=$1 root=$2 tools=$3 work=$3/unusable_cluster
pwsh=$(sh "$root/tools/build/pwsh" "$tools") || { echo "$pwsh"; exit 77; }
export PATH="$build:${pwsh%/*}:$PATH" XDG_CACHE_HOME="$tools/cache" WSFCSIM_LIBRARY="$build/libclusapi.so.0"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"

printf 'host NODE1 memory=64GiB\nnetwrok LAN\n' >typo.scn
echo 'no database' | tee damaged.db >copy.db
set -- -NoProfile -Command '$null = New-Item started'
# In the sandbox, a server opens the database.  Without it, the session does.
switches='0 1'
! sandbox_problem wsfcsim || switches=1
for switch in $switches; do
  export WSFCSIM_UNCONFINED="$switch"
  expect 2 'typo.scn:2: ' env WSFCSIM_DB=new.db wsfcsim powershell typo.scn --strict -- "$@"
  # The database has kept no half-built cluster, which the next session would resume.
  expect 2 'typo.scn:2: ' env WSFCSIM_DB=new.db WSFCSIM_SCENARIO=typo.scn wsfcsim powershell </dev/null
  expect 2 'damaged.db' env WSFCSIM_DB=damaged.db wsfcsim powershell -- "$@"
  expect 2 'typo.scn:2' wsfcsim serve typo.scn -- touch started
  expect 2 'WSFCSIM_SERVER excludes' env WSFCSIM_SCENARIO=typo.scn PSModulePath="$root/clients/powershell" \
    wsfcsim serve -- pwsh -NoProfile -Command 'Get-ClusterNode -ErrorAction Ignore; $null = New-Item started'
  expect 0 '' cmp damaged.db copy.db
  expect 1 '' test -e started
done

# A job cannot open the database that its unconfined session holds. It still runs, with a gap.
expect 1 "the session's cluster in a job" env WSFCSIM_DB=new.db wsfcsim powershell --unconfined --strict -- -NoProfile -Command \
  'Start-Job { try { Get-ClusterNode } catch { }; New-Item "$using:PWD/started" } | Wait-Job'
expect 0 '' test -e started
[ "$bad" = 0 ]
