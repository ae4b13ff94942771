#!/bin/sh
# Builds the assembly of the PowerShell modules, WORK/Wsfcsim.PowerShell.dll, with the .NET SDK.  Exits with 77 and the
# reason if a tool or NuGet package is unavailable, and with 1 if the sources do not compile.
# Usage: powershell_assembly.sh ROOT WORK [MSBUILD_OPTION...]
set -u
root=$1 work=$2
shift 2
project=$root/clients/powershell/Wsfcsim.PowerShell.csproj
mkdir -p "$work"
(cd "$root" && dotnet --version) >/dev/null 2>&1 || { echo 'the .NET SDK 11 or later is not installed'; exit 77; }
pwsh=$(sh "$root/tools/build/pwsh" "$work") || { echo "$pwsh"; exit 77; }
if ! dotnet build "$project" -nologo -v quiet -c Release --disable-build-servers -o "$work/out" \
  "-p:ArtifactsPath=$work" "-p:Pwsh=$pwsh" -p:RunAnalyzers=false -p:NuGetAudit=false "$@" >"$work/log" 2>&1; then
  sort -u "$work/log"
  grep -q 'error NU1301' "$work/log" || exit 1
  echo 'the NuGet packages cannot be downloaded'
  exit 77
fi
cp "$work/out/Wsfcsim.PowerShell.dll" "$work/"
