# The keys of CIM instances: Get-CimInstance always returns them, and nothing acts on an object that lacks them.
BeforeAll {
    $cluster = @{ Namespace = 'root/MSCluster' }
    function Get-Snapshot {
        "$(Get-ClusterNode | ForEach-Object { $_.Name, $_.State, $_.NodeWeight }) $(Get-ClusterGroup | ForEach-Object { $_.Name, $_.State, $_.Priority })"
    }
    function Get-Keyless([string] $Class, [string] $Name) {
        $instance = Get-CimInstance @cluster $Class -Filter "Name = '$Name'"
        $instance.CimInstanceProperties['Name'].Value = $null
        $instance
    }
    function Get-PartialNode([string] $Columns = 'State, NodeWeight') { Get-WmiObject @cluster -Query "SELECT $Columns FROM MSCluster_Node WHERE Name = 'NODE2'" }
}

Describe 'The keys of a CIM instance' {
    BeforeEach { $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn -Clock virtual }
    AfterEach { Remove-StandIn; Clear-SimulatedGap }

    It 'are returned for every class, but not shown by Get-WmiObject' {
        $null = New-VMSwitch Guests -NetAdapterName LAN
        New-VM Second -NewVHDPath C:\a.vhdx -NewVHDSizeBytes 1GB -SwitchName Guests | Checkpoint-VM -Passthru | Out-Null
        Start-VM Second
        $tried = 0
        foreach ($row in Import-Csv $PSScriptRoot/../../clients/powershell/data/Cim/classes.csv) {
            $space = @{ Namespace = $row.namespace; ErrorAction = 'Stop' }
            $properties = (Get-CimClass @space $row.class).CimClassProperties
            $keys = $properties.Where({ "$($_.Flags)" -match 'Key' }).Name
            if ($row.instances) { $keys | Should -Not -BeNullOrEmpty -Because $row.class }
            $whole = @(if ($keys) { Get-CimInstance @space $row.class })
            if (-not $whole) { continue }
            $tried++
            $other = @($properties.Name.Where({ $_ -notin $keys })) + '__CLASS' | Select-Object -First 1
            # A subclass can have other keys than the class of the query.
            $readKeys = { "$($row.class) $($_.CimInstanceProperties.Where({ "$($_.Flags)" -match 'Key' }))" }
            $expected = $whole | ForEach-Object $readKeys
            Get-CimInstance @space $row.class -Property $other | ForEach-Object $readKeys | Should -Be $expected
            Get-CimInstance @space -Query "SELECT $other FROM $($row.class)" | ForEach-Object $readKeys | Should -Be $expected
            $shown = (Get-WmiObject @space $row.class -Property $other | Select-Object -First 1).PSStandardMembers.DefaultDisplayPropertySet.ReferencedPropertyNames
            $shown | Should -Contain $other
            $keys.Where({ $_ -in $shown }) | Should -BeNullOrEmpty -Because $row.class
        }
        $tried | Should -BeGreaterThan 60
    }

    It 'are the only properties that are added' {
        $node = Get-CimInstance @cluster MSCluster_Node -Property State -Filter "Name = 'NODE2'"
        "$($node.CimInstanceProperties.Where({ $null -ne $_.Value }).Name | Sort-Object)" | Should -Be 'Name State'
    }

    It 'lead <_> to the selected node' -ForEach @(
        { Get-CimInstance @cluster -Query "SELECT State FROM MSCluster_Node WHERE Name = 'NODE2'" | Invoke-CimMethod -MethodName Pause }
        { Get-CimInstance @cluster MSCluster_Node -Property State -Filter "Name = 'NODE2'" | Invoke-CimMethod -MethodName Pause }
        { Invoke-CimMethod @cluster -Query "SELECT State FROM MSCluster_Node WHERE Name = 'NODE2'" -MethodName Pause }
        { (Get-PartialNode 'Name').Pause() }
        { (Get-PartialNode '__PATH, State').Pause() }
    ) {
        $null = & $_
        (Get-ClusterNode | Where-Object State -EQ Paused).Name | Should -Be NODE2
    }

    It 'lead Remove-CimInstance to the selected group, whose name is no pattern' {
        $null = 'Old1', 'Old*' | ForEach-Object { Add-ClusterGroup $_ }
        Get-CimInstance @cluster MSCluster_ResourceGroup -Property State -Filter "Name = 'Old*'" | Remove-CimInstance -ErrorAction Stop
        (Get-ClusterGroup Old*).Name | Should -Be Old1
    }

    It 'are required by <_>' -ForEach @(
        { (Get-PartialNode).Pause() }
        { $node = Get-PartialNode; $node.NodeWeight = 0; $node.Put() }
        { (Get-PartialNode).Get() }
        { (Get-PartialNode).GetRelated() }
        { Get-Keyless MSCluster_Node NODE2 | Invoke-CimMethod -MethodName Pause }
        { Get-Keyless MSCluster_Node NODE2 | Set-CimInstance -Property @{ NodeWeight = 0 } }
        { Get-Keyless MSCluster_Node NODE2 | Get-CimAssociatedInstance }
        { Get-Keyless MSCluster_ResourceGroup Files | Remove-CimInstance }
        { Set-StandIn -Class MSCluster_Node @{ State = 7 }; Invoke-CimMethod @cluster -Query 'SELECT * FROM MSCluster_Node WHERE State = 7' -MethodName Pause }
        { Get-CimInstance @cluster -Query 'ASSOCIATORS OF {MSCluster_Node.State="0"}' }
        { Get-CimInstance -Namespace root/virtualization/v2 -Query 'ASSOCIATORS OF {Msvm_ComputerSystem.CreationClassName="Msvm_ComputerSystem"}' }
    ) {
        $ErrorActionPreference = 'Stop'
        $before = Get-Snapshot
        $_ | Should -Throw '*expected a value for its key Name*'
        Get-Snapshot | Should -Be $before
    }

    It 'are needed for the path of a WMI object' {
        $node = Get-PartialNode
        "$node$($node.__PATH)$($node.Name)" | Should -Be ''
    }

    It 'are not needed by the only operating system' {
        (Get-WmiObject Win32_OperatingSystem -Property Caption -ComputerName NODE3).Reboot().ReturnValue | Should -Be 0
    }
}
