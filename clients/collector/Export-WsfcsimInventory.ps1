#Requires -Version 5.1
<#
.SYNOPSIS
Writes the configuration of a Hyper-V failover cluster to one JSON file for wsfcsim.

.DESCRIPTION
The script only reads: it calls Get- cmdlets on the cluster and its nodes, and writes the one file.
Run it as an administrator on a node, or on a computer with the modules FailoverClusters and Hyper-V.
A node that is down or denies access is listed in the file under "problems".

.PARAMETER Path
The file to write.

.PARAMETER Cluster
The cluster to read. The default is the cluster of this computer.

.PARAMETER Days
How many days of live migration events to read. With 0 no events are read.

.PARAMETER Anonymize
Replaces names and IDs with Node1, VM1 and so on, and leaves out addresses, paths and error messages.

.PARAMETER Force
Replaces the file if it exists.

.EXAMPLE
.\Export-WsfcsimInventory.ps1 inventory.json -Anonymize
#>
[CmdletBinding()]
param(
    [string] $Path = 'inventory.json',
    [string] $Cluster,
    [ValidateRange(0, 3650)] [int] $Days = 30,
    [switch] $Anonymize,
    [switch] $Force
)
Set-StrictMode -Off # older versions of Windows lack some of the properties
$ErrorActionPreference = 'Stop'
$Path = $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($Path)
if (Test-Path -LiteralPath $Path -PathType Container) { throw "$Path is a folder. Expected the name of a file." }
if ((Test-Path -LiteralPath $Path) -and -not $Force) { throw "$Path exists. Use -Force to replace it." }
if (-not (Test-Path -LiteralPath (Split-Path $Path))) { throw "The folder of $Path does not exist." }

# PowerShell 7 on Windows may load FailoverClusters in a compatibility session, whose objects lack their
# nested properties. Windows PowerShell is always installed there.
if ($PSVersionTable.PSEdition -eq 'Core' -and $IsWindows) {
    $arguments = '-Path', $Path, '-Days', $Days
    if ($Cluster) { $arguments += '-Cluster', $Cluster }
    if ($Anonymize) { $arguments += '-Anonymize' }
    if ($Force) { $arguments += '-Force' }
    powershell.exe -NoProfile -File $PSCommandPath @arguments
    exit $LASTEXITCODE
}

$aliases = @{}
$problems = New-Object System.Collections.ArrayList

# Every name goes through this function. It returns the names, or their replacements with -Anonymize.
function Hide([string] $Kind, $Names) {
    if (-not $aliases[$Kind]) { $aliases[$Kind] = @{} }
    $known = $aliases[$Kind]
    foreach ($name in $Names) {
        if ("$name" -eq '') { continue }
        if (-not $Anonymize) { "$name"; continue }
        if (-not $known.ContainsKey("$name")) { $known["$name"] = $Kind + ($known.PSBase.Count + 1) }
        $known["$name"]
    }
}

# Addresses, paths and messages go through this function.
function Get-FreeText($Text) { if ($Anonymize) { '' } else { "$Text" } }

function Get-Number($Object, [string] $Names) {
    $numbers = [ordered] @{}
    foreach ($name in -split $Names) {
        $value = $Object.$name
        if ($null -ne $value) { $numbers[$name] = [long] $value }
    }
    $numbers
}

function Get-Parameter($Object) {
    $values = @{}
    foreach ($parameter in $Object | Get-ClusterParameter) { $values[$parameter.Name] = $parameter.Value }
    $values
}

# Returns what the block returns. If it fails, the failure is recorded and the script continues.
function Read-Part([string] $Part, [string] $NodeName, [scriptblock] $Block) {
    try { & $Block }
    catch {
        Write-Warning "Could not read $Part$(if ($NodeName) { " of $NodeName" }): $_"
        $null = $problems.Add([ordered] @{
                part = $Part; node = "$(Hide Node $NodeName)"
                category = "$($_.CategoryInfo.Category)"; message = Get-FreeText $_
            })
    }
}

# --- The cluster. A failure here ends the script, and no file is written. ---

$source = if ($Cluster) { Get-Cluster -Name $Cluster } else { Get-Cluster }
$clusterNodes = @($source | Get-ClusterNode | Sort-Object { [int] $_.Id })
$witness = ($source | Get-ClusterQuorum).QuorumResource
$migration = Read-Part 'the live migration networks' '' {
    Get-Parameter ($source | Get-ClusterResourceType -Name 'Virtual Machine')
}
$inventory = [ordered] @{
    format = 'wsfcsim-inventory'; version = 1
    collected = (Get-Date).ToUniversalTime().ToString('o'); anonymized = [bool] $Anonymize
    cluster = [ordered] @{
        name = Hide Cluster $source.Name
        functionalLevel = [long] $source.ClusterFunctionalLevel
        witnessType = "$($witness.ResourceType.Name)"
        witnessShare = if ($witness) { Get-FreeText (Get-Parameter $witness).SharePath } else { '' }
        preferredSite = "$(Hide Domain $source.PreferredSite)"
        properties = Get-Number $source 'AutoBalancerLevel AutoBalancerMode ClusterEnforcedAntiAffinity
            CrossSiteDelay CrossSiteThreshold CrossSubnetDelay CrossSubnetThreshold CsvBalancer DrainOnShutdown
            DynamicQuorum GroupDependencyTimeout MaximumParallelMigrations MinimumNeverPreemptPriority
            MinimumPreemptorPriority QuarantineDuration QuarantineThreshold ResiliencyDefaultPeriod ResiliencyLevel
            SameSubnetDelay SameSubnetThreshold SetSMBBandwidthLimit SMBBandwidthLimitFactor'
        parameters = Get-Number $migration 'MoveTypeThreshold'
    }
}
$null = Hide Node $clusterNodes.Name # numbers the replacements in the order of the nodes
$interfaces = @($source | Get-ClusterNetworkInterface | Select-Object Node, Network, Address)
$networks = @($source | Get-ClusterNetwork)
$sharedVolumes = @($source | Get-ClusterSharedVolume)
$mountPoints = @{}
$inventory.volumes = @(foreach ($volume in $sharedVolumes) {
        $info = @($volume.SharedVolumeInfo)[0]
        if ($info) { $mountPoints["$($info.FriendlyVolumeName)\"] = $volume.Name }
        [ordered] @{
            name = Hide Volume $volume.Name; owner = "$(Hide Node $volume.OwnerNode)"; state = "$($volume.State)"
            size = [long] $info.Partition.Size; free = [long] $info.Partition.FreeSpace
        }
    })
$inventory.roles = @(foreach ($role in $source | Get-ClusterGroup) {
        [ordered] @{
            name = Hide Role $role.Name; type = "$($role.GroupType)"; core = [bool] $role.IsCoreGroup
            owner = "$(Hide Node $role.OwnerNode)"; state = "$($role.State)"
            preferredOwners = @(Hide Node ($role | Get-ClusterOwnerNode).OwnerNodes)
            preferredSites = @(Hide Domain $role.PreferredSite)
            antiAffinityClasses = @(Hide Class $role.AntiAffinityClassNames)
            properties = Get-Number $role 'AutoFailbackType FailbackWindowEnd FailbackWindowStart FailoverPeriod
                FailoverThreshold Priority ResiliencyPeriod'
        }
    })
$inventory.resources = @(foreach ($resource in $source | Get-ClusterResource) {
        $type = "$($resource.ResourceType.Name)"
        $parameters = if ($type -eq 'Virtual Machine') { Get-Parameter $resource } else { @{} }
        $dependency = "$(($resource | Get-ClusterResourceDependency).DependencyExpression)"
        if ($Anonymize) {
            $dependency = [regex]::Replace($dependency, '\[(.*?)\](?=\)*( and | or |$))', {
                    param($found) "[$(Hide Resource $found.Groups[1].Value)]" })
        }
        [ordered] @{
            name = Hide Resource $resource.Name; type = $type; role = Hide Role $resource.OwnerGroup
            state = "$($resource.State)"; vm = "$(Hide Id $parameters.VmId)"; dependency = $dependency
            possibleOwners = @(Hide Node ($resource | Get-ClusterOwnerNode).OwnerNodes)
            properties = Get-Number $resource 'PendingTimeout RestartAction RestartDelay RestartPeriod
                RestartThreshold RetryPeriodOnFailure'
            parameters = Get-Number $parameters 'CheckHeartbeat DefaultMoveType OfflineAction'
        }
    })

# --- What newer versions of Windows have. These cmdlets ask a node, not the cluster. ---

$session = @{}
if ($Cluster) { $session.CimSession = $Cluster }
$since2016 = $inventory.cluster.functionalLevel -ge 9
$inventory.faultDomains = @(if ($since2016) {
        Read-Part 'the fault domains' '' {
            foreach ($domain in Get-ClusterFaultDomain @session) {
                $kind = if ("$($domain.Type)" -eq 'Node') { 'Node' } else { 'Domain' }
                [ordered] @{
                    name = Hide $kind $domain.Name; type = "$($domain.Type)"
                    parent = "$(Hide Domain $domain.ParentName)"
                }
            }
        }
    })
$inventory.groupSets = @(if ($since2016) {
        Read-Part 'the group sets' '' {
            foreach ($set in Get-ClusterGroupSet @session) {
                [ordered] @{
                    name = Hide Set $set.Name; roles = @(Hide Role $set.GroupNames)
                    providers = @(Hide Set $set.ProviderNames); trigger = "$($set.StartupDelayTrigger)"
                    properties = Get-Number $set 'IsGlobal StartupCount StartupDelay'
                }
            }
        }
    })
$inventory.rules = @(if ($inventory.cluster.functionalLevel -ge 11) {
        Read-Part 'the affinity rules' '' {
            foreach ($rule in Get-ClusterAffinityRule @session) {
                [ordered] @{
                    name = Hide Rule $rule.Name; type = "$($rule.RuleType)"
                    roles = @(Hide Role $rule.Groups); enabled = [bool] $rule.Enabled
                }
            }
        }
    })

# --- Each node: hardware, VMs and events. ---

function Get-VMRecord($VM, [string] $NodeName) {
    $files = @($VM.ConfigurationLocation) + @($VM.HardDrives | ForEach-Object { $_.Path })
    $volumes = foreach ($file in $files) {
        if ("$file\" -match '^.:\\[^\\]+\\[^\\]+\\') { $mountPoints[$Matches[0]] }
    }
    [ordered] @{
        name = Hide VM $VM.Name; id = Hide Id $VM.Id; host = Hide Node $NodeName; state = "$($VM.State)"
        generation = [long] $VM.Generation; version = "$($VM.Version)"
        processors = [long] $VM.ProcessorCount; processorUsage = [long] $VM.CPUUsage
        compatibility = [bool] ($VM | Get-VMProcessor).CompatibilityForMigrationEnabled
        dynamicMemory = [bool] $VM.DynamicMemoryEnabled
        memoryBuffer = if ($VM.DynamicMemoryEnabled) { [long] ($VM | Get-VMMemory).Buffer } else { 0 }
        memoryStartup = [long] $VM.MemoryStartup; memoryMinimum = [long] $VM.MemoryMinimum
        memoryMaximum = [long] $VM.MemoryMaximum; memoryAssigned = [long] $VM.MemoryAssigned
        memoryDemand = [long] $VM.MemoryDemand
        startAction = "$($VM.AutomaticStartAction)"; startDelay = [long] $VM.AutomaticStartDelay
        switches = @(Hide Switch ($VM.NetworkAdapters | ForEach-Object { $_.SwitchName } | Select-Object -Unique))
        volumes = @(Hide Volume ($volumes | Select-Object -Unique))
    }
}

# The start and the end of live migrations. The fields are the VM's name, its ID, and the blackout in seconds.
$readEvents = {
    $filter = @{
        LogName = 'Microsoft-Windows-Hyper-V-VMMS-Admin'; Id = 20413, 20415, 20417
        StartTime = (Get-Date).AddDays(-$args[0])
    }
    try { $entries = Get-WinEvent -FilterHashtable $filter -ErrorAction Stop }
    catch { if ($_.FullyQualifiedErrorId -like 'NoMatchingEventsFound*') { return } else { throw } }
    foreach ($entry in $entries) {
        $fields = @($entry.Properties | ForEach-Object { "$($_.Value)" })
        @{ Id = $entry.Id; Time = $entry.TimeCreated.ToUniversalTime().ToString('o'); Fields = $fields }
    }
}

$vms = New-Object System.Collections.ArrayList
$events = New-Object System.Collections.ArrayList
$speeds = @{}
$inventory.nodes = @(foreach ($node in $clusterNodes) {
        $name = $node.Name
        $own = @($interfaces | Where-Object { "$($_.Node)" -eq $name })
        $record = [ordered] @{
            name = Hide Node $name; state = "$($node.State)"; build = [long] $node.BuildNumber
            vote = [long] $node.NodeWeight; currentVote = [long] $node.DynamicWeight
            networks = @(Hide Network $own.Network)
        }
        $record
        $hyperV = Read-Part 'the Hyper-V settings' $name { Get-VMHost -ComputerName $name }
        if (-not $hyperV) { continue }
        $record.memory = [long] $hyperV.MemoryCapacity
        $record.processors = [long] $hyperV.LogicalProcessorCount
        $record.migrationEnabled = [bool] $hyperV.VirtualMachineMigrationEnabled
        $record.maximumMigrations = [long] $hyperV.MaximumVirtualMachineMigrations
        $record.migrationPerformance = "$($hyperV.VirtualMachineMigrationPerformanceOption)"
        Read-Part 'the processor and free memory' $name {
            $processor = @(Get-CimInstance Win32_Processor -ComputerName $name)[0]
            $record.processorVendor = "$($processor.Manufacturer)"
            $record.processorModel = "$($processor.Caption)"
            $system = Get-CimInstance Win32_OperatingSystem -ComputerName $name
            $record.freeMemory = [long] $system.FreePhysicalMemory * 1KB
        }
        foreach ($vm in Read-Part 'the VMs' $name { Get-VM -ComputerName $name }) {
            Read-Part 'a VM' $name { $null = $vms.Add((Get-VMRecord $vm $name)) }
        }
        Read-Part 'the switches and adapters' $name {
            $switches = @(Get-VMSwitch -ComputerName $name)
            $record.externalSwitches = @(Hide Switch ($switches | Where-Object SwitchType -EQ External).Name)
            $record.otherSwitches = @(Hide Switch ($switches | Where-Object SwitchType -NE External).Name)
            $adapters = @(Get-NetAdapter -CimSession $name)
            foreach ($address in Get-NetIPAddress -CimSession $name) {
                $network = "$(($own | Where-Object Address -EQ $address.IPAddress).Network)"
                $speed = [long] ($adapters | Where-Object Name -EQ $address.InterfaceAlias).Speed
                $slowest = $speeds[$network]
                if ($speed -and (-not $slowest -or $speed -lt $slowest)) { $speeds[$network] = $speed }
            }
        }
        if ($Days -eq 0) { continue }
        foreach ($entry in Read-Part 'the events' $name { Invoke-Command $name $readEvents -ArgumentList $Days }) {
            $fields = @($entry.Fields)
            $rest = $fields | Select-Object -Skip 2 | ForEach-Object {
                if ($entry.Id -ne 20413 -and $_ -match '^\d+([.,]\d+)?$') { "$_" } else { Get-FreeText $_ }
            }
            $null = $events.Add([ordered] @{
                    id = [long] $entry.Id; time = "$($entry.Time)"; node = Hide Node $name
                    fields = @("$(Hide VM $fields[0])", "$(Hide Id $fields[1])") + @($rest)
                })
        }
    })
$order = "$($migration.MigrationNetworkOrder)".ToLower().Split(';')
$inventory.networks = @(foreach ($network in $networks) {
        $prefix = @($network.Ipv4PrefixLengths)[0]
        [ordered] @{
            name = Hide Network $network.Name; role = [long] $network.Role; metric = [long] $network.Metric
            address = if ($prefix) { Get-FreeText "$($network.Address)/$prefix" } else { '' }
            speed = [long] $speeds[$network.Name]
            migrationExcluded = "$($migration.MigrationExcludeNetworks)" -like "*$($network.Id)*"
            migrationOrder = 1 + [array]::IndexOf($order, "$($network.Id)".ToLower())
        }
    })
$inventory.vms = $vms.ToArray()
$inventory.events = $events.ToArray()
$inventory.problems = $problems.ToArray()

# The file appears only when it is complete.
$unfinished = "$Path.$PID.tmp"
try {
    Set-Content -LiteralPath $unfinished -Value (ConvertTo-Json $inventory -Depth 5) -Encoding UTF8
    Move-Item -LiteralPath $unfinished -Destination $Path -Force
}
finally { Remove-Item -LiteralPath $unfinished -ErrorAction Ignore }
"${Path}: $($clusterNodes.Count) nodes, $($vms.Count) VMs, $($events.Count) events, $($problems.Count) problems"
