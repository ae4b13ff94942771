# Returns the path of the assembly in a cache folder that is named after a hash of its sources. The first import
# compiles it there.
$files = [System.IO.Directory]::GetFiles($PSScriptRoot, '*', 'AllDirectories') -match '\.(cs|csv|def|ps1|txt)$'
$statuses = "$PSScriptRoot/../../model/state/status.def"
if ([System.IO.File]::Exists($statuses)) { $files += $statuses }
[array]::Sort($files, [System.StringComparer]::Ordinal)
$hash = [System.Security.Cryptography.IncrementalHash]::CreateHash('SHA256')
foreach ($file in $files) { $hash.AppendData([System.IO.File]::ReadAllBytes($file)) }
$hash.AppendData([System.Text.Encoding]::UTF8.GetBytes($PSVersionTable.PSVersion))
$name = [System.Convert]::ToHexString($hash.GetHashAndReset(), 0, 8)
$cache = $env:XDG_CACHE_HOME ? $env:XDG_CACHE_HOME : [System.Environment]::GetFolderPath('UserProfile') + '/.cache'
$assembly = "$cache/wsfcsim/powershell/$name/Wsfcsim.PowerShell.dll"
if (-not [System.IO.File]::Exists($assembly)) {
    # This also imports the module Management. Otherwise Join-Path could import Wsfcsim, which has one too.
    $null = New-Item -ItemType Directory -Force "$cache/wsfcsim/powershell/$name"
    # A warning or other record of PowerShell would end up in the output of the user's script.
    [System.Console]::Error.WriteLine('wsfcsim: compiling the PowerShell modules for their first use...')
    try { & "$PSScriptRoot/compile_apart.ps1" -Output $assembly }
    catch {
        # A PowerShell that wsfcsim has started must not go on, or wait for input, without the modules.
        if (-not $env:WSFCSIM_PROGRAM) { throw }
        [System.Console]::Error.WriteLine("wsfcsim: $_")
        [System.Environment]::Exit(2)
    }
}
$assembly
