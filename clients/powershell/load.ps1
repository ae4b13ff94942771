# Loads the assembly of the modules.  The package includes it, and a checkout has it in a cache.
# This runs at every start, so leave the work to C#: each call of a method costs milliseconds the first time, and
# a cmdlet of PowerShell's modules Management and Utility would import its module.
$loaded = 'Wsfcsim.Library' -as [type] # set if another of our modules has loaded it
# wsfcsim sets this variable inside each of its sandboxes.
if (-not $loaded -and $env:WSFCSIM_UNCONFINED -ne '1') { & "$PSScriptRoot/refuse_import.ps1" }
# The sandbox of `wsfcsim remote` has no cache folder, and is told where the assembly is.
$ready = $loaded ? $loaded.Assembly.Location : $env:WSFCSIM_ASSEMBLY ?? "$PSScriptRoot/Wsfcsim.PowerShell.dll"
if (-not [System.IO.File]::Exists($ready)) { $ready = & "$PSScriptRoot/cached_assembly.ps1" }
Import-Module $ready
[Wsfcsim.ModuleStart]::Begin($ExecutionContext, $PSScriptRoot)
