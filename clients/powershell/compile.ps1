# Generates C# for the cmdlets, classes and enums in data/MODULE/*.csv, and compiles it with source/*/*.cs.
#   compile.ps1 -Output FILE.dll             builds the assembly with PowerShell's own compiler
#   compile.ps1 -Generated FILE.cs           writes only the generated C#, for Wsfcsim.PowerShell.csproj
param([string]$Output, [string]$Generated)
$ErrorActionPreference = 'Stop'
# The module Wsfcsim also has a Join-Path. Importing it for that would start this script again, without end.
Import-Module Microsoft.PowerShell.Management, Microsoft.PowerShell.Utility
$PSModuleAutoLoadingPreference = 'None'
$code = [System.Text.StringBuilder]::new()
function Add([string]$line) { [void]$code.AppendLine($line) }
function Text([string]$value) { '"' + $value.Replace('\', '\\').Replace('"', '\"') + '"' }
function Texts([string[]]$values) { @(foreach ($value in $values) { Text $value }) -join ', ' }

# Classes with a hand-written part in source/ read their properties from the cluster on each access.
$live = Select-String -Path (Join-Path $PSScriptRoot source/*/*.cs) -Pattern 'partial class (\w+) : ' | ForEach-Object { $_.Matches[0].Groups[1].Value }

# --- translation of the tables' PowerShell type names to C# ---

$known = @{
    'string' = 'string'; 'int' = 'int'; 'int16' = 'short'; 'long' = 'long'; 'uint16' = 'ushort'; 'uint32' = 'uint'; 'uint64' = 'ulong'; 'bool' = 'bool'
    'byte' = 'byte'; 'char' = 'char'; 'object' = 'object'; 'datetime' = 'System.DateTime'
    'guid' = 'System.Guid'; 'timespan' = 'System.TimeSpan'; 'version' = 'System.Version'; 'hashtable' = 'System.Collections.Hashtable'
    'switch' = 'SwitchParameter'; 'psobject' = 'PSObject'; 'pscredential' = 'PSCredential'; 'securestring' = 'System.Security.SecureString'
    'ciminstance' = 'Wsfcsim.CimInstance'
    'CimSession' = 'Wsfcsim.CimSession'
    'System.Management.Automation.CredentialAttribute()' = 'PSCredential'
}
$otherNamespaces = '^Microsoft\.(PowerShell\.Cmdletization\.GeneratedTypes|Vhd|Virtualization)\.'

function TypeOf([string]$name) {
    if ($name -match '^System\.Nullable\[(.+)\]$') {
        $inner = $Matches[1]
        $type = TypeOf $inner
        if ($module.missing[$inner]) { $module.missing[$inner] = 'enum' }
        return "$type`?"
    }
    if ($name.EndsWith('[]')) { return "$(TypeOf $name.Substring(0, $name.Length - 2))[]" }
    if ($known.Contains($name)) { return $known[$name] }
    if ($name -match $otherNamespaces) {
        $at = $name.LastIndexOf('.')
        $module.homes[$name.Substring($at + 1)] = $name.Substring(0, $at)
        if ($name.Substring($at + 1) -notin $module.types) { $module.missing[$name.Substring($at + 1)] = 'class' }
    }
    elseif ($name -notmatch '[.+]' -and $name -notin $module.types) { $module.missing[$name] = 'class' }
    $name.Replace('+', '.')
}

# Value types become nullable, because a property that is not modelled returns null.
function PropertyType([string]$name) {
    if ($name -match '^System\.Nullable<(.+)>$') { return PropertyType $Matches[1] }
    if ($name -in $module.enumNames -or $name -match '^System\.(U?Int\d\d|Boolean|DateTime|TimeSpan|Guid)$') { return "$name`?" }
    if ($name -in $module.types -or $name -match '^System\.(String|Version|Byte\[\])$|^(System\.Collections\.Generic\.ICollection<)?Cluster\w+(>|\[\])?$') { return $name }
    if ($name.EndsWith('[]') -and $name.TrimEnd('[]'.ToCharArray()) -in $module.enumNames) { return $name }
    'object'
}

# --- cmdlets ---

function AttributesOf($parameter) {
    $common = @()
    if ($parameter.mandatory) { $common += 'Mandatory = true' }
    if ($parameter.position) { $common += "Position = $($parameter.position)" }
    if ($parameter.pipeline -match 'value') { $common += 'ValueFromPipeline = true' }
    if ($parameter.pipeline -match 'property') { $common += 'ValueFromPipelineByPropertyName = true' }
    $lines = foreach ($set in $parameter.sets -split ';') {
        $all = $set ? @("ParameterSetName = $(Text $set)") + $common : $common
        "[Parameter($($all -join ', '))]`n"
    }
    -join $lines
}

# Handlers read the bound parameters, so a field is enough. Properties would take a third longer to compile.
function FieldOf($parameter) {
    $type, $values = $parameter.type -split '='
    -join @(
        if ($values -match '^(\d+)\.\.(\d+)?$') { "[ValidateRange(($type)$($Matches[1]), $($Matches[2] ?? "$type.MaxValue"))]`n" }
        elseif ($values) { "[ValidateSet($(Texts ($values -split ';')))]`n" }
        if ($parameter.aliases) { "[Alias($(Texts ($parameter.aliases -split ';')))]`n" }
        if ($parameter.type -match 'CredentialAttribute') { "[Credential]`n" }
        if ($parameter.type -match 'StringCollection') { "[Wsfcsim.Names]`n" }
        if ($parameter.type -eq 'CimSession[]') { "[Wsfcsim.Sessions, AllowEmptyCollection]`n" }
        "public $(TypeOf $type) $($parameter.parameter);`n"
    )
}

# Begins a class that runs a handler.
function Add-Handler($row, [string]$class, $rows) {
    $isGap = -not $row.handler -or $row.handler -eq 'AbsentFeatures.Get'
    if ($row.output) { Add "[OutputType($(Text $row.output))]" }
    Add "public sealed class $class : Wsfcsim.ClusterCmdlet$($isGap ? ', Wsfcsim.IUnmodelledCommand' : '') {"
    if ($isGap) { Add 'bool Wsfcsim.IUnmodelledCommand.HasBegun => HasBegun;' }
    Add "internal override string CmdletName => $(Text $row.cmdlet);"
    Add "internal override string OutputName => $($row.output ? (Text $row.output) : 'null');"
    if ($row.impact) { Add 'internal override bool Asks => true;' }
    foreach ($force in $rows.Where({ $_.validation -like 'Asks*' })) {
        Add "internal override Wsfcsim.Confirmation Confirmation { get; } = new(Wsfcsim.Confirmation.Rule.$($force.validation), $(Text $force.note));"
    }
    if ('AsInPowerShell' -in $rows.parameter) { Add 'internal override bool DiffersFromScenario => true;' }
    $piped = foreach ($parameter in $module.writes ? $rows : @()) {
        foreach ($kind in $parameter.scenario -split ' ' -like 'piped:*' -replace 'piped:|-') { "(""$kind"", ""$($parameter.parameter)"")" }
    }
    if ($piped) { Add "internal override (string Kind, string Parameter)[] Piped => new[] { $($piped -join ', ') };" }
    # "no:VALUE" refuses every value but that default.
    $unmodelled = @(foreach ($parameter in $rows) { if ($parameter.modelled -like 'no*') { $parameter.parameter + $parameter.modelled.Substring(2) } })
    $unmodelled = @([System.Linq.Enumerable]::Distinct([string[]]$unmodelled))
    if ($unmodelled) { Add "internal override string[] Unmodelled => new[] { $(Texts $unmodelled) };" }
    Add ("protected override void Run() " + ($row.handler ? "=> Wsfcsim.$($row.handler)(this);" :
            "=> $($module.unmodelled);"))
}

function Add-Cmdlet($row) {
    $verb, $noun = $row.cmdlet -split '-', 2
    $traits = @((Text $verb), (Text $noun))
    if ($row.default_set) { $traits += "DefaultParameterSetName = $(Text $row.default_set)" }
    if ($row.impact) { $traits += 'SupportsShouldProcess = true', "ConfirmImpact = ConfirmImpact.$($row.impact)" }
    Add "[Cmdlet($($traits -join ', '))]"
    if ($row.aliases) { Add "[Alias($(Texts ($row.aliases -split ';')))]" }
    $class = & $module.class $verb $noun
    $rows = @($module.parameters[$row.cmdlet] ?? @())
    $parameters = @($rows.Where({ $_.type }))
    if ($row.handler -eq 'partial') { Add "public sealed partial class $class {" } else { Add-Handler $row $class $rows }
    foreach ($nested in @($parameters.type) -like "*$class+*" -replace '.*\+') {
        Add (EnumOf $module.enums.Where({ $_.Name -eq $nested })[0])
    }
    $next = 0
    foreach ($parameter in $parameters) {
        # A parameter that differs between its sets has several rows, one after the other.
        $isLast = $parameters[++$next].parameter -ne $parameter.parameter
        # Most rows repeat one of another cmdlet, and function calls are slow in PowerShell.
        $key = $parameter.sets, $parameter.mandatory, $parameter.position, $parameter.pipeline -join ','
        [void]$code.Append(($module.attributes[$key] ??= AttributesOf $parameter))
        if (-not $isLast) { continue }
        if ($row.cmdlet -eq 'Get-VM' -and $parameter.parameter -eq 'ClusterObject') { Add '[Wsfcsim.NotVMId]' }
        if ($parameter.validation -like 'NotNull*') { Add "[Validate$($parameter.validation)]" }
        $key = $parameter.parameter, $parameter.type, $parameter.aliases -join ','
        [void]$code.Append(($module.fields[$key] ??= FieldOf $parameter))
    }
    Add '}'
}

# --- enums and classes ---

function EnumOf($enum) {
    $bits = $enum.Group | ForEach-Object { [decimal]$_.value } | Where-Object { $_ -gt 0 -and ([ulong]$_ -band ([ulong]$_ - 1)) -eq 0 }
    # Windows displays these enums as comma-separated lists, so they are flags.
    $flags = $enum.Name -match 'StatusInformation$|Characteristics$|Reasons$|Behavior$' -and $bits
    "$($flags ? '[System.Flags] ' : '')public enum $($enum.Name) : $($enum.Group[0].base) { $(($enum.Group | ForEach-Object { "$($_.name) = $($_.value)" }) -join ', ') }"
}

function Add-Enum($enum) {
    switch ($enum.Name) {
        VmMigrationType { Add "public static class NativeGroupHelp { $(EnumOf $enum) }" }
        S2DDiskUsage { Add "public static class ClusterStorageSpacesDirectDisk { $(EnumOf $enum) }" }
        default { Add (EnumOf $enum) }
    }
}

# Base classes that parameters have as their type.
$bases = @{
    VMIdeController = 'VMDriveController'; VMScsiController = 'VMDriveController'
    VirtualMachine = 'VirtualMachineBase'; VMSnapshot = 'VirtualMachineBase'
}

function Add-Class($class) {
    $isComponent = $class.Group.Where({ $_.property -cin 'VMId', 'VMName', 'Id' }).Count -eq 3
    $parents = ($bases[$class.Name], ($isComponent ? 'Wsfcsim.IVMComponent' : $null)).Where({ $_ }) -join ', '
    Add "public sealed partial class $($class.Name)$($parents ? " : $parents" : '') {"
    foreach ($property in $class.Group) {
        $type = PropertyType $property.type
        $quoted = Text $property.property
        $isGap = $property.known -eq 'no'
        $get = $isGap ? "Wsfcsim.PropertyGaps.Unknown<$type>($(Text $class.Name), $quoted)" : "Get<$type>($quoted)"
        # "is:VALUE" is a default that nothing can change, because the parameter that would is refused.
        if ($property.known -match '^is:(.*)') {
            $value = $type -eq 'System.Boolean?' ? $Matches[1] : "LanguagePrimitives.ConvertTo<$type>($(Text $Matches[1]))"
            Add "public $type $($property.property) => $value;"
            continue
        }
        Add ($class.Name -notin $live -and -not $isGap ? "public $type $($property.property) { get; internal set; }" :
            $module.writes ? "public $type $($property.property) { get => $get; set => Set($quoted, value); }" :
            "public $type $($property.property) => $get;")
    }
    Add '}'
}

# --- modules ---

# Continues in the namespace of a type. `homes` lists the types that are not in the module's own.
function Enter-Namespace([string]$type) { Add "} namespace $($module.homes[$type] ?? $module.space) {" }

function Add-Module([string]$name, [hashtable]$traits) {
    $data = Join-Path $PSScriptRoot data $name
    $script:module = $traits + @{
        parameters = Import-Csv $data/parameters.csv | Group-Object cmdlet -AsHashTable
        attributes = [hashtable]::new(); fields = [hashtable]::new() # C# by the cells that it is made of, case-sensitive
        enums = $traits.isPartial ? @() : (Import-Csv $data/enums.csv | Group-Object enum)
        classes = $traits.isPartial ? @() : (Import-Csv $data/classes.csv | Group-Object class)
        missing = @{} # parameter types that no table defines; they become empty placeholders
    }
    $module.enumNames = [string[]]$module.enums.Name
    $module.types = [string[]]($module.enumNames + $module.classes.Name)
    Add "namespace $($module.commands) {"
    foreach ($row in (Import-Csv $data/cmdlets.csv).Where({ $_.handler -or -not $module.isPartial })) {
        Add "} namespace $($row.cmdlet -like '*-VHD' ? 'Microsoft.Vhd.PowerShell.Cmdlets' : $module.commands) { using $($module.space);"
        Add-Cmdlet $row
    }
    $module.enums | ForEach-Object { Enter-Namespace $_.Name; Add-Enum $_ }
    $module.classes | ForEach-Object { Enter-Namespace $_.Name; Add-Class $_ }
    $module.missing.Keys | Where-Object { $_ -notin $live } | Sort-Object | ForEach-Object {
        Enter-Namespace $_
        Add ($module.missing[$_] -eq 'enum' ? "public enum $_ { }" : "public class $_ { internal $_() { } }")
    }
    Add '}'
}

Add 'using System.Management.Automation;'
Add '#pragma warning disable 108 // a parameter may have the name of a member of every cmdlet'
Add-Module FailoverClusters @{
    space = 'Microsoft.FailoverClusters.PowerShell'; commands = 'Microsoft.FailoverClusters.PowerShell'; writes = $true
    unmodelled = 'throw ClusterCmdletException.NotModelled(CmdletName)'; homes = @{}
    # Error IDs end with the class. In the real module, these three are known to leave the word Cluster out.
    class = { param($verb, $noun) "$verb$($verb -eq 'Get' ? $noun -creplace '^Cluster(?=(Node|Resource|Parameter)$)' : $noun)Command" }
}
Add-Module Hyper-V @{
    space = 'Microsoft.HyperV.PowerShell'; commands = 'Microsoft.HyperV.PowerShell.Commands'
    unmodelled = 'Wsfcsim.AbsentFeatures.Refuse(this)'
    homes = @{ VirtualHardDisk = 'Microsoft.Vhd.PowerShell'; VhdFormat = 'Microsoft.Vhd.PowerShell' }
    class = { param($verb, $noun) "$verb$($noun -ceq 'VHD' -and $verb -ne 'Get' ? 'Vhd' : $noun)" }
}
Add-Module ClusterAwareUpdating @{
    space = 'Microsoft.ClusterAwareUpdating'; commands = 'Microsoft.ClusterAwareUpdating.Commands'; homes = @{}
    class = { param($verb, $noun) "$verb${noun}Command" }
}
# Only the cmdlets that have a handler are generated. Their results are custom objects or CIM instances.
foreach ($folder in 'Storage', 'System') {
    Add-Module $folder @{
        space = 'Wsfcsim'; commands = 'Wsfcsim'; isPartial = $true; homes = @{}
        class = { param($verb, $noun) "$verb${noun}Command" }
    }
}

# --- tables that are read at run time ---

function Add-Tables([string]$class, [string]$folder, [string[]]$tables) {
    Add "namespace Wsfcsim { internal static partial class $class {"
    foreach ($table in $tables) {
        Add "private const string ${table}Table = @""$(Get-Content -Raw (Join-Path $PSScriptRoot "data/$folder/$($table.ToLower()).csv"))"";"
    }
    Add '} }'
}
Add-Tables CimSchema Cim Classes, Properties, Methods
Add-Tables ObjectKeys Hyper-V Objects
Add-Tables WindowsCatalog Windows Modules, Commands, Classes, Members

# --- the functions and aliases of the module Wsfcsim ---

Add 'namespace Wsfcsim { internal static partial class ModuleCommands {'
Add "private const string CompiledVersion = $(Text $PSVersionTable.PSVersion);"
Add "private const bool CompiledOnWindows = $("$IsWindows".ToLower());"
Add 'private static Command[] Compiled() => new Command[] {'
foreach ($command in & "$PSScriptRoot/Wsfcsim/Commands.ps1") {
    $definition = '@"' + $command.Definition.Replace('"', '""') + '"'
    Add "new(CommandTypes.$($command.CommandType), $(Text $command.Name), $definition),"
}
Add '}; } }'

# --- the messages of Win32 errors ---

$table = "$PSScriptRoot/data/status.def", "$PSScriptRoot/../../model/state/status.def" | Where-Object { Test-Path $_ } | Select-Object -First 1
$rows = Get-Content -Path $table -Raw
$statuses = [regex]::Matches($rows, '(?m)^STATUS\((\w+),\s+(\d+),\s+(".*")\)\r?$')
if ($statuses.Count -ne [regex]::Matches($rows, '(?m)^STATUS\(').Count) { throw "${table}: expected STATUS(NAME, NUMBER, `"TEXT`") in every row" }
Add 'namespace Wsfcsim { internal static partial class Win32Status {'
Add 'private static readonly System.Collections.Generic.Dictionary<int, string[]> All = new System.Collections.Generic.Dictionary<int, string[]> {'
$statuses | ForEach-Object { $name, $number, $sentence = $_.Groups[1..3].Value; Add "[$number] = new[] { `"$name`", $sentence }," }
Add '}; } }'

if ($Generated) {
    Set-Content -Path $Generated -Value $code.ToString()
    return
}
$sources = Get-ChildItem (Join-Path $PSScriptRoot source) -Recurse -Filter *.cs | ForEach-Object FullName
$references = @(Get-ChildItem "$PSHOME/ref/*.dll" | ForEach-Object FullName) + [psobject].Assembly.Location + [Microsoft.Management.Infrastructure.CimInstance].Assembly.Location
$work = Join-Path ([System.IO.Path]::GetDirectoryName($Output)) "$([guid]::NewGuid()).cs"
try {
    Set-Content -Path $work -Value $code.ToString()
    # Compile under a unique name and rename, because another session may be building the same file.
    $made = [System.IO.Path]::ChangeExtension($work, '.dll')
    $options = '/optimize', '/features:run-nullable-analysis=never' # tools/lint_csharp runs that analysis
    # A later compiler or .NET can have new warnings, which must not stop a user's import.
    Add-Type -Path (@($work) + $sources) -OutputAssembly $made -OutputType Library -ReferencedAssemblies $references -CompilerOptions $options -IgnoreWarnings -WarningAction Ignore
    Move-Item -Force $made $Output
}
finally {
    Remove-Item -Force -ErrorAction Ignore $work, $made
}
