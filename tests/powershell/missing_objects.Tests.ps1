# Gives objects that no longer exist to every command that takes piped objects.  The parameters' types and the
# catalogue say which objects a command takes.  The cluster and the required values are those of agreement.txt.
BeforeAll {
    Import-Module ClusterAwareUpdating
    Push-Location $TestDrive # Get-ClusterLog writes into the current folder
    $data = "$PSScriptRoot/../../clients/powershell/data"
    $text = Get-Content "$PSScriptRoot/../console/agreement.txt"
    $text -match '^(all|pool): ' -replace '^\w+: ' | Set-Content pool.scn
    $null = Start-SimulatedCluster pool.scn -Clock virtual

    $script:values = @{
        Node = 'N2'; DestinationHost = 'N2'; Group = 'Files'; Groups = 'Files'; Provider = 'Print'; Owners = 'N2'; Number = 1
        DestinationStoragePath = 'C:\ClusterStorage\Volume1\Moved'; SizeBytes = 20GB; FriendlyName = 'Fresh'
        MethodName = 'BringOnline'; PhysicalDisks = Get-PhysicalDisk -SerialNumber N2-1; VMNetworkAdapter = Get-VMNetworkAdapter APP
        ParentPath = 'C:\ClusterStorage\Volume1\APP.vhdx'; PhysicalSectorSizeBytes = 512
    }
    foreach ($row in $text -match '^= ') { $null, $name, $value = $row -split ' ', 3; $values[$name] ??= $value.Trim("'") }

    # The arguments that a command needs although its metadata does not require them.
    $script:needs = @{
        'Add-ClusterCheckpoint' = @{ RegistryCheckpoint = 'SOFTWARE\Own' }
        'Compare-VM' = @{ IncludeStorage = $true }
        'New-Volume' = @{ Size = 1GB }
        'Set-CimInstance' = @{ Property = @{ Description = 'text' } }
        'Set-ClusterFaultDomain' = @{ FaultDomain = 'Rack1' }
        'Set-ClusterGroupSet' = @{ StartupDelay = 5 }
        'Set-VMNetworkAdapterVlan' = @{ Untagged = $true }
        'Set-VMSwitchTeam' = @{ NetAdapterName = 'LAN' }
    }

    # The classes that a command takes although neither its parameters' types nor the catalogue name them.
    $script:alsoTakes = @{
        'Checkpoint$' = 'ClusterResource'
        'ClusterParameter' = 'ClusterGroup', 'ClusterResource', 'ClusterSharedVolume', 'ClusterNode', 'ClusterNetwork'
        'Get-(Cluster(Node|Group|Resource)|VM)$' = 'ClusterGroup', 'ClusterResource', 'ClusterNode'
        'Add-ClusterDisk' = 'ClusterDiskInfo'
        '-Cim' = 'MSCluster_ResourceGroup'
    }

    # Why a command, or a call of the form "CLASS | COMMAND" or "COMMAND -PARAMETER CLASS", is not tested.
    $script:reasons = [ordered]@{
        'A report is a copy, which outlasts its run.' = '^Export-CauReport'
        'it takes texts, times or sessions' = '^(\w+-(Path|Date|TimeSpan|Sleep|PSSession|CimSession\w*|CimClass|Wsfcsim|Counter|' +
        'ComputerInfo|WindowsFeature|WinEvent|NetIPAddress|ClusterFaultDomainXML)|mkdir|(Invoke|Measure)-Command|New-CimInstance)$'
        'it takes hosts or their services, which cannot be removed' = '(^|\| )(\w+-(Computer|Service|\w*Connection|WSMan|DnsName|' +
        'HotFix|VMHost\w*)|Get-VMMigrationNetwork|(Add|Clear)-ClusterNode|Test-Cluster)( |$)'
        'the input only selects the cluster' = '(^|\| )(\w+-(Cluster|ClusterQuorum|ClusterFunctionalLevel|ClusterAvailableDisk|HealthFault)|' +
        'Add-Cluster(Generic\w+|Group|ResourceType)|Set-ClusterLog|Get-StorageHealthAction)( |$)'
        'it creates what the input names' = '(^|\| )(New-(VM|VHD|VMSwitch)|Add-VMMigrationNetwork)( |$)'
        'it answers whether the file exists' = 'Test-VHD'
        'the feature is not modelled, and the list is always empty' = '^(Get-VM(ConnectAccess|San|PartitionableGpu|RemoteFXPhysical\w+|ReplicationAuth\w+)$|' +
        '(?!VirtualMachine)\w+ \| Get-VM(Gpu|KeyStorage|Pmem|RemoteFx|NetworkAdapter(Acl|Ext|Rou|Team)))'
        'such an object can only be piped, also while it exists' = '-InputObject VirtualMachine$'
        'the modules take no piped owners' = '^ClusterNode \| Set-ClusterOwnerNode'
    }

    # Objects are read first.  Then each is removed, or renamed by another object.
    $null = 'Add-ClusterNode N3', 'disk 9 size=1GiB' | Invoke-Wsfcsim
    $null = New-Volume -FriendlyName Gone -Size 10GB
    $null = New-Volume -FriendlyName Old -Size 10GB
    $null = New-VM Gone -Generation 2 -Path C:\ClusterStorage\Volume1 -NewVHDPath C:\ClusterStorage\Volume1\Gone.vhdx -NewVHDSizeBytes 1GB
    $null = New-VM GoneToo -Generation 1
    $null = New-VMSwitch Gone -NetAdapterName LAN -EnableEmbeddedTeaming $true
    Add-VMDvdDrive Gone
    Checkpoint-VM GoneToo
    Checkpoint-VM APP -SnapshotName Gone
    Add-VMNetworkAdapter APP -Name Gone
    Add-VMMigrationNetwork 10.9.0.0/24
    $null = 'Gone', 'Old' | ForEach-Object { Add-ClusterGroup $_ | Add-ClusterResource $_ -ResourceType 'Generic Service' }
    $null = Add-ClusterResourceType Gone gone.dll
    $null = New-ClusterGroupSet Gone
    $null = New-ClusterAffinityRule Gone -RuleType SameNode
    $null = New-ClusterFaultDomain -Name Gone -Type Rack
    Step-SimulatedTime 1min
    $disk = Get-VirtualDisk Gone | Get-Disk
    $script:missing = @(
        Get-ClusterGroup Gone, Old; Get-ClusterResource Gone, Old; Get-ClusterSharedVolume '*(Gone)', '*(Old)'
        Get-ClusterNode N3; Get-ClusterNetwork LM; Get-ClusterNetworkInterface -Node N3 -Network LAN
        Get-ClusterResourceType Gone; Get-ClusterGroupSet Gone; Get-ClusterAffinityRule Gone; Get-ClusterFaultDomain -Name Gone
        Get-CimInstance MSCluster_ResourceGroup -Namespace root/MSCluster -Filter "Name = 'Gone'"
        Get-VirtualDisk Gone; $disk; $disk | Get-Partition; $disk | Get-Volume
        Get-VM Gone; Get-VMSwitch Gone; Get-VHD C:\ClusterStorage\Volume1\Gone.vhdx; Compare-VM Gone N2
        Get-VMNetworkAdapter Gone; Get-VMHardDiskDrive Gone; Get-VMDvdDrive Gone; Get-VMScsiController Gone
        Get-VMMemory Gone; Get-VMProcessor Gone; Get-VMFirmware Gone; Get-VMComPort Gone 1
        Get-VMIntegrationService Gone Heartbeat; Get-VMBios GoneToo; Get-VMSnapshot GoneToo; Get-VMIdeController GoneToo 0
        Get-VMSnapshot APP Gone; Get-VMNetworkAdapter APP -Name Gone; Get-VMMigrationNetwork 10.9.0.0/24; Get-ClusterAvailableDisk
    )
    (Get-ClusterGroup Old).Name = 'New'
    (Get-ClusterResource Old).Name = 'New'
    (Get-ClusterSharedVolume '*(Old)').Name = 'New volume'
    (Get-ClusterNetwork LM).Name = 'New'
    Remove-ClusterGroup Gone -RemoveResources -Force
    Remove-ClusterResourceType Gone
    Remove-ClusterGroupSet Gone -Confirm:$false
    Remove-ClusterAffinityRule Gone -Confirm:$false
    Remove-ClusterFaultDomain -Name Gone -Confirm:$false
    Remove-VirtualDisk Gone -Confirm:$false
    Remove-VM Gone, GoneToo -Force
    Remove-VMSwitch Gone -Force
    Remove-VMSnapshot APP Gone
    Remove-VMNetworkAdapter APP -Name Gone
    Remove-VMMigrationNetwork 10.9.0.0/24
    $null = Get-ClusterAvailableDisk | Add-ClusterDisk
    Remove-Item C:\ClusterStorage\Volume1\Gone.vhdx
    Remove-ClusterNode N3 -Force

    $script:rows = Import-Csv (Get-Item "$data/*/parameters.csv") | Group-Object cmdlet -AsHashTable
    $script:unmodelled = (Import-Csv "$data/FailoverClusters/cmdlets.csv", "$data/Hyper-V/cmdlets.csv").Where({ -not $_.handler }).cmdlet
    $script:classes = Import-Csv (Get-Item "$data/*/objects.csv")

    $script:names = $missing.ForEach({ $_.PSTypeNames[0] -replace '.*[./]' })
    $script:usedReasons = [Collections.Generic.HashSet[string]]::new()

    function Test-Reason([string]$Call) {
        foreach ($reason in $reasons.Keys) { if ($Call -match $reasons[$reason]) { $null = $usedReasons.Add($reason); return $true } }
    }

    function Get-TakenClass([string]$Command) {
        # Other commands take a node for its host, which remains.
        $kinds = $Command -match '-(Cluster|VM$)' ? -split $rows[$Command].scenario -like 'piped:*' -replace 'piped:' : @()
        $isStorage = 'StorageObject' -in $rows[$Command].parameter
        foreach ($class in $classes) {
            $isTaker = $class.takers -eq '*' ? $isStorage : ($class.takers -split ';').Where({ $Command -like $_ })
            if ($isTaker -or $class.piped -in $kinds -or $class.getter -eq $Command) { $class.class }
        }
        foreach ($pattern in $alsoTakes.Keys) { if ($Command -match $pattern) { $alsoTakes[$pattern] } }
    }

    # Returns a call for each missing object that the command takes, in the parameter set that has what it needs and
    # requires least.
    function Get-Call($Command) {
        $taken = @(Get-TakenClass $Command.Name)
        $seen = [Collections.Generic.HashSet[int]]::new()
        $own = @($rows[$Command.Name] ?? @())
        $refused = $own.Where({ $_.modelled -like 'no*' }).parameter
        $required = $own.Where({ $_.scenario -match 'required' -and $_.scenario -notmatch 'piped' -and $_.parameter -ne 'Name' }).parameter
        $needed = $needs[$Command.Name] ?? @{}
        $order = { - $_.Parameters.Where({ $needed.Contains($_.Name) }).Count }, { $_.Parameters.Where({ $_.IsMandatory }).Count }
        foreach ($set in $Command.ParameterSets | Sort-Object $order -Stable) {
            foreach ($parameter in $set.Parameters.Where({ $_.ValueFromPipeline -or $_.ValueFromPipelineByPropertyName })) {
                if ($parameter.Name -in $refused) { continue }
                $type = $parameter.ParameterType.GetElementType() ?? $parameter.ParameterType
                $takesAny = $type -in [psobject], [object] -or $type.FullName -eq 'Microsoft.Management.Infrastructure.CimInstance'
                for ($i = 0; $i -lt $missing.Count; $i++) {
                    $fits = $takesAny ? $names[$i] -in $taken : $missing[$i] -is $type -and ($type -ne [Wsfcsim.CimInstance] -or $names[$i] -in $taken)
                    $byValue = $parameter.ValueFromPipeline -and $fits
                    $byName = $parameter.ValueFromPipelineByPropertyName -and $parameter.Name -in 'Name', 'Path', 'Subnet', 'Id' -and $names[$i] -in $taken
                    if (-not ($byValue -or $byName) -or -not $seen.Add($i)) { continue }
                    $arguments = @{}
                    foreach ($name in $needed.Keys) { if ($name -in $set.Parameters.Name) { $arguments[$name] = $needed[$name] } }
                    foreach ($other in $set.Parameters.Where({ $_ -ne $parameter -and ($_.IsMandatory -or $_.Name -in $required) })) {
                        $arguments[$other.Name] ??= $other.ParameterType -eq [switch] ? $true : $values[$other.Name]
                    }
                    if ($Command.Parameters.ContainsKey('Confirm')) { $arguments.Confirm = $false }
                    if ($own.validation -like 'Asks*') { $arguments.Force = $true }
                    @{ Command = $Command; Object = $missing[$i]; Class = $names[$i]; Parameter = $byValue ? $parameter.Name : ''; Arguments = $arguments }
                }
            }
        }
    }

    # An error about a parameter would show nothing.
    $script:aboutObject = "Gone|'N3'|not.found|unable to find|has no (checkpoint|migration)|No network adapter|NOT_SHARED_VOLUME|ALREADY_EXISTS"

    # Returns what is wrong.  The object is piped twice, to see that the command continues after the first error.
    function Test-Call($Command, $Object, [string]$Class, [string]$Parameter, [hashtable]$Arguments) {
        foreach ($isPiped in $Parameter ? $true, $false : $true) {
            $call = $isPiped ? "$Class | $Command" : "$Command -$Parameter $Class"
            if (Test-Reason $call) { return }
            $null = $tested.Add($Command.Name)
            $given = $Arguments + @{ ErrorAction = 'SilentlyContinue'; ErrorVariable = 'errors' } + ($isPiped ? @{} : @{ $Parameter = $Object })
            try { $output = @(if ($isPiped) { $Object, $Object | & $Command @given 2>&1 } else { & $Command @given 2>&1 }) }
            catch { "${call}: terminates: $_"; continue }
            $errors = @($errors.Where({ $_ -is [Management.Automation.ErrorRecord] }))
            if ($output) { "${call}: writes $output" }
            elseif ($errors.Count -lt 1 + $isPiped) { "${call}: $($errors.Count) errors" }
            elseif ("$errors" -notmatch $aboutObject) { "${call}: another error: $($errors[0])" }
        }
    }
}

AfterAll {
    Pop-Location
    $null = Start-SimulatedCluster -Clock slept
}

Describe 'An object that no longer exists' {
    It 'is an error that obeys -ErrorAction, in every command that takes piped objects' {
        $commands = (Get-Command -Module FailoverClusters, Hyper-V, ClusterAwareUpdating, Wsfcsim -CommandType Cmdlet, Function).Where({
                $_.Name -notin $unmodelled -and $_.ParameterSets.Parameters.Where({ $_.ValueFromPipeline -or $_.ValueFromPipelineByPropertyName }, 'First')
            })
        $script:tested = [Collections.Generic.HashSet[string]]::new()
        $faults = foreach ($command in $commands) {
            if (Test-Reason $command.Name) { continue }
            foreach ($call in Get-Call $command) { Test-Call @call }
            if (-not $tested.Contains($command.Name)) { "$command needs a missing object that it takes, or a reason" }
        }
        $faults -join "`n" | Should -BeNullOrEmpty
        $reasons.Keys.Where({ $_ -notin $usedReasons }) | Should -BeNullOrEmpty
    }

    It 'does not keep the next object from being changed' {
        $groups = @($missing[0], (Get-ClusterGroup Files))
        $null = $groups | Start-ClusterGroup -ErrorAction SilentlyContinue -ErrorVariable failures
        $failures.FullyQualifiedErrorId | Should -BeLike 'ClusterObjectNotFound,*'
        "$($failures.TargetObject)" | Should -Be Gone
        $groups[1].State | Should -Be Online
        { $groups | Stop-ClusterGroup -ErrorAction Stop } | Should -Throw -ErrorId 'ClusterObjectNotFound,*'
        $groups[1].State | Should -Be Online
    }

    It 'may be one that the same pipeline has removed' {
        $groups = (Get-ClusterResource '*WEB').OwnerGroup
        $groups.Count | Should -Be 2
        $groups | Remove-ClusterGroup -RemoveResources -Force -ErrorAction SilentlyContinue 2>&1 | Should -BeNullOrEmpty
        (Get-ClusterGroup).Name | Should -Not -Contain WEB
    }
}

Describe 'A VM that was renamed' {
    It 'is still found' {
        $vm = New-VM Before
        Rename-VM Before After
        ($vm | Get-VM -ErrorAction Stop).Name, ($vm | Get-VMMemory -ErrorAction Stop).VMName | Should -Be After, After
    }
}
