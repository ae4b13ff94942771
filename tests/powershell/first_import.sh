#!/bin/sh
# The first import from a checkout compiles the modules once, and a compiler's warning neither stops it nor shows.
# Usage: first_import.sh BUILD ROOT POWERSHELL
# shellcheck disable=SC2016 # the variables are PowerShell's
set -u
root=$2
# shellcheck source=tests/rehearsal/workplace.sh
. "$root/tests/rehearsal/workplace.sh"
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
export WSFCSIM_UNCONFINED=1 # for a plain pwsh
mkdir home tmp clients && cp -R "$root/clients/powershell" clients && ln -s "$root/model" model || exit 2
unset XDG_CACHE_HOME XDG_DATA_HOME XDG_CONFIG_HOME
export PSModulePath="$work/clients/powershell" HOME="$work/home" TMPDIR="$work/tmp"
cat >clients/powershell/source/System/Aged.cs <<'END'
static class Aged
{
    [System.Obsolete]
    static void Old() { }

    static void Use() => Old();
}
END

# A remote block has its host's home folder, in which its job would find no cache.
"$pwsh" -NoProfile -NonInteractive -Command 'Import-Module Wsfcsim
  Invoke-Command NODE2 {
    $service = Start-Job { Import-Module Wsfcsim; (Get-Service vmms).Name } | Receive-Job -Wait -WarningAction Ignore -ErrorAction Ignore
    "$service, assemblies: $(@(Get-ChildItem ~ -Recurse -Force -Filter Wsfcsim*.dll).Count)"
  }' >printed 2>errors
expect 0 '^vmms, assemblies: 0$' cat printed errors
expect 1 '' grep -i obsolete printed errors
[ "$bad" = 0 ]
