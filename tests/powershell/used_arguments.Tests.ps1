# A host or a piped object is used, refused, or recorded as a gap. The calls come from the commands' own metadata, and
# need no expected output. The cluster and the required values are those of agreement.txt.
BeforeAll {
    Push-Location $TestDrive # Get-ClusterLog writes into the current folder
    $WarningPreference = 'SilentlyContinue'
    $data = "$PSScriptRoot/../../clients/powershell/data"
    $text = Get-Content "$PSScriptRoot/../console/agreement.txt"
    ($text -match '^(all|disks): ' -replace '^\w+: ') + @(
        "Add-ClusterSharedVolume 'Cluster Disk 2'", "Move-ClusterSharedVolume 'Cluster Disk 2' -Node N2", 'Checkpoint-VM APP -SnapshotName Fresh'
        'New-ClusterAffinityRule Near -RuleType SameNode', 'New-ClusterFaultDomain Rack2 -Type Rack', 'advance 1min'
        'Get-Cluster | Set-ClusterParameter Own 1 -Create'
    ) | Set-Content disks.scn
    $null = Start-SimulatedCluster disks.scn -ErrorAction Stop
    $null = Add-ClusterCheckpoint -ResourceName 'Cluster Name' -RegistryCheckpoint Software

    $unmodelled = (Import-Csv "$data/FailoverClusters/cmdlets.csv", "$data/Hyper-V/cmdlets.csv").Where({ -not $_.handler -or $_.handler -like 'Absent*' }).cmdlet
    $script:commands = (Get-Command -Module FailoverClusters, Hyper-V -CommandType Cmdlet).Where({ $_.Name -notin $unmodelled })
    $script:rows = Import-Csv "$data/FailoverClusters/parameters.csv", "$data/Hyper-V/parameters.csv" | Group-Object cmdlet -AsHashTable

    $script:clusterObjects = [ordered]@{}
    foreach ($noun in 'Node', 'Group', 'Resource', 'SharedVolume', 'ResourceType', 'Network', 'NetworkInterface') {
        $clusterObjects[$noun] = & "Get-Cluster$noun" | Select-Object -Last 2
    }
    $vm = Get-VM APP
    $script:objects = @(
        $vm; Get-VMSwitch Guests; Get-VMSnapshot APP; Get-VMNetworkAdapter APP; Get-VMHardDiskDrive APP; Get-VMDvdDrive APP; Get-VMScsiController APP
        Get-VMMemory APP; Get-VMProcessor APP; Get-VMFirmware APP; Get-VMComPort APP 1; Get-VMIntegrationService APP Heartbeat; Get-VMBios WEB
        Get-VMHost; Compare-VM APP N2; Get-ClusterAvailableDisk
    )
    $script:values = @{
        VMName = 'APP'; VMId = $vm.Id; Id = $vm.Id; 'Get-VMSnapshot -Id' = (Get-VMSnapshot APP).Id; 'Get-VMSwitch -Id' = (Get-VMSwitch Guests).Id
        DestinationHost = 'N2'; Group = 'Files'; Groups = 'Files'; Provider = 'Tier2'; Number = 1; SizeBytes = 20GB
        ParentPath = 'C:\ClusterStorage\Volume1\APP.vhdx'; DestinationStoragePath = 'C:\ClusterStorage\Volume1\Moved'
    }
    foreach ($row in $text -match '^= ') { $null, $name, $value = $row -split ' ', 3; $values[$name] ??= $value.Trim("'") }
    $script:instances = @{ Set = Get-ClusterGroupSet Tier1; Rule = Get-ClusterAffinityRule Apart; Domain = Get-ClusterFaultDomain -Name Rack1 }

    function Get-Value($Command, $Parameter) {
        $type = $Parameter.ParameterType.GetElementType() ?? $Parameter.ParameterType
        if ($type -eq [switch]) { return $true }
        if ($type.IsEnum) { return [enum]::GetValues($type)[0] }
        if ($Parameter.Name -eq 'Name' -and $Command.Noun -eq 'VM') { return 'APP' }
        if ($Parameter.Name -eq 'InputObject' -and $Command.Name -cmatch '(Set|Rule|Domain)(Dependency)?$') { return $instances[$Matches[1]] }
        $given = $values["$Command -$($Parameter.Name)"] ?? $values[$Parameter.Name]
        $objects.Where({ $_ -is $type -and $type -notin [psobject], [object] }, 'First')[0] ?? $given ?? 1
    }

    # The mandatory arguments of each parameter set that is modelled. One that takes an ID gets it.
    function Get-Call($Command) {
        $refused = @($rows[$Command.Name] ?? @()).Where({ $_.modelled -like 'no*' }).parameter
        foreach ($set in $Command.ParameterSets) {
            $required = $set.Parameters.Where({ $_.IsMandatory -or ($_.Name -in 'Id', 'Name' -and $_.Position -eq 0 -and $Command.Noun -eq 'VM') })
            if ($required.Where({ $_.Name -in $refused })) { continue }
            $arguments = @{}
            $required.ForEach({ $arguments[$_.Name] = Get-Value $Command $_ })
            @{ Set = $set; Arguments = $arguments; Piped = $required.Where({ $_.ValueFromPipeline }).Name }
        }
    }

    # The digest would also show that each call takes simulated time.
    function Get-State {
        $lines = 'VM', 'VMHost', 'VMSwitch', 'VMMigrationNetwork' | ForEach-Object { "Get-$_" }
        $lines += 'Snapshot', 'NetworkAdapter', 'HardDiskDrive', 'DvdDrive', 'ScsiController', 'Memory', 'Processor', 'IntegrationService' |
            ForEach-Object { "Get-VM$_ *" }
        ($lines -replace '$', ' | Format-List *') + 'Get-ChildItem' | Invoke-Wsfcsim | Out-String | ForEach-Object { $_ -replace '(?m)^Uptime.*' }
    }

    # Returns the output, the errors and the gaps.
    function Invoke-Call($Command, [hashtable]$Arguments, $Piped) {
        $given = $Arguments + @{ ErrorAction = 'SilentlyContinue'; ErrorVariable = 'errors' }
        if ($Command.Parameters.ContainsKey('Confirm')) { $given.Confirm = $false }
        Clear-SimulatedGap
        try { $output = @(if ($null -ne $Piped) { $Piped | & $Command @given } else { & $Command @given }) }
        catch { $output, $errors = @(), @($_) }
        @{ Output = $output; Errors = @($errors); Gaps = @(Get-SimulatedGap) }
    }
}

AfterAll {
    Pop-Location
    $null = Start-SimulatedCluster
}

Describe 'An argument' {
    It 'that names a host is obeyed, in every parameter set' {
        $before = Get-State
        $count = 0
        $faults = foreach ($command in $commands.Where({ $_.ModuleName -eq 'Hyper-V' })) {
            foreach ($call in (Get-Call $command).Where({ 'ComputerName' -in $_.Set.Parameters.Name })) {
                $namesVM = $call.Arguments.Keys.Where({ $_ -match '^(VM)?Id$|^VMName$' -or ($_ -eq 'Name' -and $command.Noun -eq 'VM' -and $command.Verb -ne 'New') })
                foreach ($computer in @('Nowhere') + ($namesVM -and $command.Noun -ne 'VMSwitch' ? @('N2') : @())) {
                    $count++
                    $result = Invoke-Call $command ($call.Arguments + @{ ComputerName = $computer })
                    if ($result.Output -or -not $result.Errors) { "$command, set $($call.Set.Name), ignores $computer" }
                }
            }
        }
        $faults -join "`n" | Should -BeNullOrEmpty
        $count | Should -BeGreaterThan 150
        Get-State | Should -Be $before
    }

    It 'that is a piped cluster object selects, is refused, or is a gap' {
        $count = 0
        $faults = foreach ($command in $commands.Where({ $_.Name -like 'Get-Cluster*' -and $_.Parameters.ContainsKey('InputObject') })) {
            $whole = Invoke-Call $command @{}
            foreach ($class in $clusterObjects.Keys) {
                $count++
                $results = $clusterObjects[$class].ForEach({ Invoke-Call $command @{} $_ })
                if (-not $results.Where({ $_.Errors -or $_.Gaps -or $whole.Errors -or "$($_.Output.Name)" -ne "$($whole.Output.Name)" })) {
                    "$command ignores a Cluster$class"
                }
            }
        }
        $faults -join "`n" | Should -BeNullOrEmpty
        $count | Should -BeGreaterThan 90
    }

    It 'that is a piped cluster object selects the same in the console, unless the console refuses it or records a gap' {
        $program = Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim
        $compared = 0
        $faults = foreach ($command in $commands.Where({ $_.Name -like 'Get-Cluster*' -and $_.Parameters.ContainsKey('InputObject') })) {
            foreach ($class in $clusterObjects.Keys) {
                $object = $clusterObjects[$class][-1]
                $typed = 'clear gaps', "Get-Cluster$class '$object' | $command | % { '= ' + `$_.Name }", 'show gaps' | & $program shell disks.scn 2>&1
                if (-not ($typed -match 'No gaps')) { continue }
                $compared++
                $result = Invoke-Call $command @{} $object
                $names = $typed -match '^= ' -replace '^= '
                if ($result.Gaps -or "$names".Trim() -ne "$($result.Output.Name)".Trim()) { "$class | ${command}: '$names' in the console" }
            }
        }
        $faults -join "`n" | Should -BeNullOrEmpty
        $compared | Should -BeGreaterThan 15
    }

    It 'binds in every parameter set, by name and through the pipeline' {
        $reasons = @{
            "Microsoft's syntax is ambiguous too" = '^(Compare-VM, set VM\w+Destination|Set-VMSwitchTeam, set SwitchObject_)'
            'only an optional parameter selects the set' = '^(Add-VMNetworkAdapter, set ManagementOS|Move-VMStorage, set NameMultipleDestinations)'
        }
        $count = 0
        $faults = foreach ($command in $commands) {
            foreach ($call in Get-Call $command) {
                foreach ($piped in @('') + $call.Piped) {
                    $count++
                    $arguments = $call.Arguments.Clone()
                    $arguments.Remove("$piped")
                    if ($command.Parameters.ContainsKey('WhatIf')) { $arguments.WhatIf = $true }
                    $result = Invoke-Call $command $arguments $call.Arguments["$piped"] 6>$null
                    $result.Errors.Where({ $_.Exception -is [Management.Automation.ParameterBindingException] }).ForEach({
                            "$command, set $($call.Set.Name), $($piped ? "piped $piped" : 'by name'): $_"
                        })
                }
            }
        }
        @($faults) -notmatch ($reasons.Values -join '|') -join "`n" | Should -BeNullOrEmpty
        $reasons.Keys.Where({ -not ($faults -match $reasons[$_]) }) | Should -BeNullOrEmpty
        $count | Should -BeGreaterThan 400
    }
}
