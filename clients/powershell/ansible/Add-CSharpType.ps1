# Stands in front of Ansible's compiler. A kept PowerShell has most of the types already. And win_powershell before
# ansible.windows 3.7 asks Windows for a console, which a simulated host does without.
param(
    [string[]]$References, [switch]$IgnoreWarnings, [switch]$PassThru, $AnsibleModule, [string]$TempPath,
    [switch]$IncludeDebugInfo, [string[]]$CompileSymbols
)
$console = '\[DllImport\([^\]]*\]\s*public static extern (\w+) ((?:Alloc|Free)Console|GetConsoleWindow|[GS]etStdHandle)'
$PSBoundParameters['References'] = @($References) -replace "$console(\([^)]*\));", 'public static $1 $2$3 { return default($1); }'
# Ansible finds an assembly by one of its types, and scripts get a replacement for this one.
$PSBoundParameters['References'] = $PSBoundParameters['References'] -replace '-Type System\.Diagnostics\.EventLog\b', '$&Entry'
$source = -join ($References + $CompileSymbols)
if ($source -cmatch '(?m)^namespace Ansible\.Become\b') { [Wsfcsim.Gaps]::Record('Feature', "Ansible's become") }
if ([Wsfcsim.AnsibleModules]::Compiled.Contains($source) -and -not $PassThru) { return }
$PSBoundParameters['IgnoreWarnings'] = $true # .NET calls much obsolete that Windows PowerShell accepts
try { & ${function:Add-CSharpType} @PSBoundParameters }
catch {
    [Wsfcsim.Gaps]::Record('Feature', 'C# of an Ansible module that PowerShell 7 cannot compile')
    throw
}
$null = [Wsfcsim.AnsibleModules]::Compiled.Add($source)
