# CIM and WMI: instances, queries, associations, methods, changes, sessions and errors, for the cluster and
# for virtual machines.
BeforeDiscovery {
    # a condition, and the groups of cluster.scn that it finds
    $queries = @(
        , ("Name = 'sql01'", 'SQL01')
        , ("GroupType = 111 AND OwnerNode <> 'NODE1'", 'WEB01')
        , ("Name LIKE '%l%s' OR Name LIKE '[s-w]__01'", 'SQL01 WEB01 Files Volumes')
        , ("Name LIKE '[^s]%' AND GroupType = 111", 'WEB01')
        , ("NOT (GroupType <> 111) AND 'NODE1' = OwnerNode", 'SQL01')
        , ('IsCore = TRUE AND State = 0', 'Cluster Group')
        , ('GroupType >= 111 AND GroupType < 112 AND Status IS NULL', 'SQL01 WEB01')
        , ('GroupType = 111 AND Description IS NOT NULL AND Priority > 1999', 'SQL01 WEB01')
        , ("Status = 'OK'", '')
    ) | ForEach-Object { @{ Condition = $_[0]; Found = $_[1] } }

    # a command that is refused, its error id without the cmdlet, and its category
    $refusals = @(
        , ('Get-CimInstance MSCluster_Nothing -Namespace root/MSCluster', 'HRESULT 0x80041010', 'MetadataError')
        , ('Get-CimInstance MSCluster_Node', 'HRESULT 0x80041010', 'MetadataError')
        , ('Get-CimInstance MSCluster_Node -Namespace root/nothing', 'HRESULT 0x8004100e', 'MetadataError')
        , ('Get-CimInstance MSCluster_Node -Namespace root/MSCluster -Filter "Nothing = 1"', 'HRESULT 0x80041017', 'InvalidArgument')
        , ('Get-CimInstance MSCluster_Node -Namespace root/MSCluster -Filter "Name = ''A\B''"', 'HRESULT 0x80041017', 'InvalidArgument')
        , ('Get-CimInstance MSCluster_Node -Namespace root/MSCluster -Filter "State = ''Up''"', 'HRESULT 0x80041017', 'InvalidArgument')
        , ('Get-CimInstance MSCluster_Node -Namespace root/MSCluster -Property Nothing', 'HRESULT 0x80041017', 'InvalidArgument')
        , ('Get-CimInstance -Namespace root/MSCluster -Query "SELECT * FROM MSCluster_Node WHERE"', 'HRESULT 0x80041017', 'InvalidArgument')
        , ('Get-CimInstance -Namespace root/MSCluster -Query "ASSOCIATORS OF {MSCluster_Node.Name=''X''}"', 'HRESULT 0x80041002', 'ObjectNotFound')
        , ('Get-CimClass MSCluster_Nothing -Namespace root/MSCluster', 'HRESULT 0x80041002', 'ObjectNotFound')
        , ('Get-CimInstance MSCluster_Node -Namespace root/MSCluster -ComputerName nowhere', 'HRESULT 0x803381b9', 'ConnectionError')
        , ('New-CimSession nowhere', 'HRESULT 0x803381b9', 'ConnectionError')
        , ('$group | Invoke-CimMethod -MethodName Nothing', 'HRESULT 0x80041002', 'ObjectNotFound')
        , ('$group | Invoke-CimMethod -MethodName MoveToNewNode -Arguments @{ NodeName = "X" }', 'HRESULT 0x800713b2', 'NotSpecified') # 5042
        , ('$group | Invoke-CimMethod -MethodName MoveToNewNode -Arguments @{ Nothing = 1 }', 'HRESULT 0x80041001', 'InvalidArgument')
        , ('$group | Invoke-CimMethod -MethodName ExecuteGroupControl', 'HRESULT 0x8004100c', 'NotImplemented')
        , ('$group | Set-CimInstance -Property @{ State = 1 }', 'MiClientApiError_Ok', 'NotSpecified')
        , ('$group | Set-CimInstance -Property @{ Nothing = 1 }', 'MiClientApiError_Ok', 'NotSpecified')
        , ('$group | Set-CimInstance -Property @{ Priority = 17 }', 'HRESULT 0x8007000d', 'NotSpecified')
        , ('$group | Set-CimInstance -Property @{ Priority = "high" }', 'HRESULT 0x80041001', 'InvalidArgument')
    ) | ForEach-Object { @{ Command = $_[0]; Id = $_[1]; Category = $_[2] } }
}

BeforeAll {
    $scenario = Join-Path $PSScriptRoot cluster.scn
    $cluster = @{ Namespace = 'root/MSCluster' }
    $machines = @{ Namespace = 'root\virtualization\v2' }
}

Describe 'CIM' {
    BeforeEach { $null = Start-SimulatedCluster $scenario -Clock virtual }

    It 'has the values that the cmdlets have' {
        foreach ($pair in ('Node', 'NODE1'), ('ResourceGroup', 'SQL01'), ('Resource', 'Disk'), ('Network', 'LAN'), ('NetworkInterface', 'NODE3 - LAN'), ('ResourceType', 'Physical Disk')) {
            $instance = Get-CimInstance "MSCluster_$($pair[0])" @cluster -Filter "Name = '$($pair[1])'"
            $object = & "Get-Cluster$($pair[0] -replace '^ResourceGroup', 'Group')" $pair[1]
            $both = $instance.psobject.Properties.Name | Where-Object { $_ -in $object.psobject.Properties.Name -and $null -ne $object.$_ }
            $both.Count | Should -BeGreaterThan 5
            foreach ($property in $both) {
                $expected = $object.$property -is [enum] ? [long]$object.$property : $object.$property
                "$property $($instance.$property)" | Should -Be "$property $($instance.$property -is [bool] ? [bool]$expected : $instance.$property -is [int] ? [int][System.BitConverter]::ToInt32([System.BitConverter]::GetBytes([uint]$expected), 0) : $expected)"
            }
        }
        (Get-CimInstance MSCluster_Cluster @cluster).Name | Should -Be LAB
    }

    It 'has the names of the types' {
        $node = Get-CimInstance MSCluster_Node @cluster | Select-Object -First 1
        $node.pstypenames[0] | Should -BeExactly 'Microsoft.Management.Infrastructure.CimInstance#root/MSCluster/MSCluster_Node'
        $node.pstypenames | Should -Contain 'Microsoft.Management.Infrastructure.CimInstance#CIM_ManagedSystemElement'
        "$node" | Should -Be 'MSCluster_Node (Name = "NODE1")'
        $node.CimClass.CimClassName, $node.CimSystemProperties.Namespace | Should -Be MSCluster_Node, root/MSCluster
        $node | Out-String | Should -Match '(?s)Name +: NODE1.*PSComputerName +: \r?\n'
        $node | Out-String | Should -Not -Match CimInstanceProperties
    }

    It 'finds <Found> where <Condition>' -ForEach $queries {
        (Get-CimInstance MSCluster_ResourceGroup @cluster -Filter $Condition).Name -join ' ' | Should -BeExactly $Found
        (Get-CimInstance @cluster -Query "select * from MSCluster_ResourceGroup where $Condition").Name -join ' ' | Should -BeExactly $Found
    }

    It 'returns the properties that were asked for' {
        $group = Get-CimInstance @cluster -Query "SELECT Name, State FROM MSCluster_ResourceGroup WHERE Name = 'SQL01'"
        $group.Name, $group.State, $group.OwnerNode | Should -Be SQL01, 0, $null
        $group = Get-CimInstance MSCluster_ResourceGroup @cluster -KeyOnly -Filter "Name = 'SQL01'"
        $group.Name, $group.State | Should -Be SQL01, $null
        ($group | Get-CimInstance).OwnerNode | Should -Be NODE1
    }

    It 'has the instances of the classes below one' {
        (Get-CimInstance CIM_ComputerSystem @cluster).Name | Should -Be LAB, NODE1, NODE2, NODE3
        Get-CimInstance CIM_ComputerSystem @cluster -Shallow | Should -BeNullOrEmpty
    }

    It 'knows what belongs together' {
        $node = Get-CimInstance MSCluster_Node @cluster -Filter "Name = 'NODE2'"
        (Get-CimAssociatedInstance $node -ResultClassName MSCluster_ResourceGroup).Name | Should -Be WEB01
        (Get-CimAssociatedInstance $node MSCluster_NodeToActiveResource).Name | Should -Contain 'Virtual Machine WEB01'
        $files = Get-CimInstance MSCluster_ResourceGroup @cluster -Filter "Name = 'Files'"
        ($files | Get-CimAssociatedInstance -ResultClassName MSCluster_Resource).Name | Should -Be Disk, Share
        (Get-CimInstance MSCluster_ResourceToDependentResource @cluster | Where-Object { $_.Antecedent.Name -eq 'Share' }).Dependent.Name | Should -Be Disk
        (Get-CimInstance @cluster -Query "ASSOCIATORS OF {MSCluster_ResourceGroup.Name='SQL01'} WHERE AssocClass = MSCluster_NodeToActiveGroup").Name | Should -Be NODE1
        "$(Get-CimInstance @cluster -Query "REFERENCES OF {MSCluster_ResourceGroup.Name='SQL01'} WHERE ResultClass = MSCluster_NodeToActiveGroup")" |
            Should -Be 'MSCluster_NodeToActiveGroup (GroupComponent = MSCluster_Node (Name = "NODE1"), PartComponent = MSCluster_ResourceGroup (Name = "SQL01"))'
    }

    It 'has every association of the table' {
        $associations = Import-Csv "$PSScriptRoot/../../clients/powershell/data/Cim/properties.csv" | Where-Object source -eq each
        Set-ClusterOwnerNode -Group Files -Owners NODE2
        Checkpoint-VM SQL01
        $null = Set-ClusterQuorum -DiskWitness Disk -ErrorAction Ignore
        $null = Set-ClusterQuorum -FileShareWitness \\fs\witness
        ($associations | Where-Object { -not (Get-CimInstance $_.class -Namespace $_.namespace) }) | Should -BeNullOrEmpty
        (Get-CimInstance MSCluster_Cluster @cluster).QuorumTypeValue | Should -Be 2
    }

    It 'carries out methods' {
        $group = Get-CimInstance MSCluster_ResourceGroup @cluster -Filter "Name = 'Files'"
        $group | Invoke-CimMethod -MethodName TakeOffline -Arguments @{ TimeOut = 60 }
        ($group | Get-CimInstance).State | Should -Be 1
        $null = Invoke-CimMethod @cluster -Query "SELECT * FROM MSCluster_ResourceGroup WHERE Name = 'Files'" -MethodName BringOnline -Arguments @{ TimeOut = 60 }
        (Get-ClusterGroup Files).State | Should -Be Online
        $null = $group | Invoke-CimMethod -MethodName MoveToNewNode -Arguments @{ NodeName = 'NODE3'; TimeOut = 60 }
        (Get-ClusterGroup Files).OwnerNode | Should -Be NODE3
        $null = $group | Invoke-CimMethod -MethodName SetPreferredOwners -Arguments @{ NodeNames = 'NODE2', 'NODE1' }
        ($group | Invoke-CimMethod -MethodName GetPreferredOwners).NodeNames | Should -Be NODE2, NODE1
        ($group | Invoke-CimMethod -MethodName GetGroupType).ReturnValue | Should -Be ([int](Get-ClusterGroup Files).GroupType)
        $null = $group | Invoke-CimMethod -MethodName Rename -Arguments @{ NewName = 'Documents' }
        (Get-ClusterGroup Documents).State | Should -Be Online
        $disk = Get-CimInstance MSCluster_Resource @cluster -Filter "Name = 'Disk'"
        $null = $disk | Invoke-CimMethod -MethodName RemovePossibleOwner -Arguments @{ NodeName = 'NODE2' }
        ($disk | Invoke-CimMethod -MethodName GetPossibleOwners).NodeNames | Should -Be NODE1, NODE3
        $null = $disk | Invoke-CimMethod -MethodName AddPossibleOwner -Arguments @{ NodeName = 'NODE2' }
        (Get-ClusterOwnerNode -Resource Disk).OwnerNodes.Count | Should -Be 3
        $made = Invoke-CimMethod @cluster MSCluster_ResourceGroup -MethodName CreateGroup -Arguments @{ GroupName = 'New'; GroupType = 9999 }
        $made.Id | Should -Be (Get-ClusterGroup New).Id
        Invoke-CimMethod @cluster MSCluster_ResourceGroup -MethodName CreateGroup -Arguments @{ GroupName = 'Other' } -WhatIf
        Get-ClusterGroup Other* | Should -BeNullOrEmpty
    }

    It 'migrates live with the parameters of MoveClusterGroupEx' {
        # a list of one property: "Virtual Machine" is VmResdllContextLiveMigration (4)
        $name = [System.Text.Encoding]::Unicode.GetBytes("Virtual Machine`0")
        $list = foreach ($part in 1, 0x40003, $name.Length, $name, 0x10002, 4, 4, 0) { $part -is [int] ? [System.BitConverter]::GetBytes($part) : $part }
        $group = Get-CimInstance MSCluster_ResourceGroup @cluster -Filter "Name = 'SQL01'"
        $null = $group | Invoke-CimMethod -MethodName MoveToNewNodeParams -Arguments @{ NodeName = 'NODE2'; Parameters = [byte[]]$list; Flags = 14 }
        Step-SimulatedTime 5min
        (Get-ClusterGroup SQL01).OwnerNode | Should -Be NODE2
        (Get-WinEvent Microsoft-Windows-Hyper-V-VMMS-Admin -ComputerName NODE1).Id | Should -Contain 20415 # migrated live
    }

    It 'drains a node, and resumes it' {
        $node = Get-CimInstance MSCluster_Node @cluster -Filter "Name = 'NODE1'"
        $null = $node | Invoke-CimMethod -MethodName Pause -Arguments @{ DrainType = 1 }
        Step-SimulatedTime 5min
        $now = $node | Get-CimInstance
        $now.State, $now.NodeDrainStatus | Should -Be 2, 2
        (Get-ClusterGroup SQL01).OwnerNode | Should -Not -Be NODE1
        $null = $node | Invoke-CimMethod -MethodName Resume -Arguments @{ FailbackType = 1 }
        (Get-ClusterNode NODE1).State | Should -Be Up
    }

    It 'only has methods of cmdlets with these parameters' {
        $wrong = foreach ($row in Import-Csv "$PSScriptRoot/../../clients/powershell/data/Cim/methods.csv" | Where-Object cmdlet -match '^\w+-\w+ ') {
            $name, $words = $row.cmdlet -split ' '
            $words -match '^-' | Where-Object { $_.Substring(1) -notin (Get-Command $name).Parameters.Keys } | ForEach-Object { "$($row.class) $($row.method): $name $_" }
            $known = $row.parameters -split ';' | ForEach-Object { ($_ -split ' ')[-1] }
            $words -notmatch '^[-$]|^true$' -replace '[|=].*$' | Where-Object { $_ -notin $known } | ForEach-Object { "$($row.class) $($row.method): $_" }
        }
        $wrong | Should -BeNullOrEmpty
    }

    It 'stores changes' {
        $group = Get-CimInstance MSCluster_ResourceGroup @cluster -Filter "Name = 'SQL01'"
        $group.Priority = 3000
        (Get-ClusterGroup SQL01).Priority | Should -Be 2000
        Set-CimInstance $group
        (Get-ClusterGroup SQL01).Priority | Should -Be 3000
        $now = $group | Set-CimInstance -Property @{ AutoFailbackType = 1; AntiAffinityClassNames = 'Database', 'Large' } -PassThru
        $now.AutoFailbackType | Should -Be 1
        (Get-ClusterGroup SQL01).AntiAffinityClassNames | Should -Be Database, Large
        { $group.State = 1 } | Should -Throw '*ReadOnly*'
        $machine = Get-CimInstance MSCluster_Resource @cluster -Filter "Name = 'Virtual Machine SQL01'"
        $machine.PrivateProperties.pstypenames[0] | Should -Be 'Microsoft.Management.Infrastructure.CimInstance#root/MSCluster/MSCluster_Property_Resource_Virtual_Machine'
        $machine.PrivateProperties.OfflineAction = 2
        Set-CimInstance $machine
        (Get-ClusterResource 'Virtual Machine SQL01' | Get-ClusterParameter OfflineAction).Value | Should -Be 2
    }

    It 'has the classes of the table' {
        (Get-CimClass MSCluster_NodeTo* root\MSCluster).CimClassName.Count | Should -Be 3
        (Get-CimClass @cluster -MethodName MoveToNewNode).CimClassName | Should -Be MSCluster_ResourceGroup
        Get-CimClass MSCluster_Node @cluster | Out-String | Should -Match '(?s)NameSpace: root/MSCluster.*MSCluster_Node +\{.*\{Caption'
    }

    It 'reaches other computers, and sessions to them' {
        $session = New-CimSession NODE2 -Name Second
        $session.ComputerName, $session.Protocol | Should -Be NODE2, WSMAN
        $found = Get-CimInstance MSCluster_Cluster @cluster -CimSession $session
        $found.Name, $found.PSComputerName | Should -Be LAB, NODE2
        (Get-CimInstance MSCluster_Cluster @cluster -ComputerName LAB, NODE3).PSComputerName | Should -Be LAB, NODE3
        (Get-CimSession -Name Sec*).Id | Should -Be $session.Id
        $session | Remove-CimSession
        Get-CimSession | Should -BeNullOrEmpty
        Invoke-Wsfcsim fault host NODE2 crash
        { Get-CimInstance MSCluster_Cluster @cluster -ComputerName NODE2 -ErrorAction Stop } | Should -Throw 'WinRM cannot complete the operation*'
    }

    It 'writes errors as CIM servers do: <Command>' -ForEach $refusals {
        $group = Get-CimInstance MSCluster_ResourceGroup @cluster -Filter "Name = 'Files'"
        $wrong = @(& ([scriptblock]::Create($Command)) 2>&1)
        $wrong.Count | Should -Be 1
        $wrong[0].FullyQualifiedErrorId | Should -BeLike "$Id,Microsoft.Management.Infrastructure.CimCmdlets.*Command"
        $wrong[0].CategoryInfo.Category | Should -Be $Category
        $wrong[0].Exception | Should -BeOfType Microsoft.Management.Infrastructure.CimException
    }

    It 'has virtual machines and their host' {
        $all = Get-CimInstance Msvm_ComputerSystem @machines
        $all.ElementName | Should -Be NODE1, SQL01
        $all.Caption | Should -Be 'Hosting Computer System', 'Virtual Machine'
        $all[1].Name | Should -Be (Get-VM SQL01).Id
        $summary = Get-CimInstance Msvm_SummaryInformation @machines -ComputerName NODE2 -Filter "ElementName = 'WEB01'"
        $summary.MemoryUsage, $summary.EnabledState, $summary.HostComputerSystemName | Should -Be 4096, 2, NODE2
    }

    It 'changes the state of a virtual machine' {
        $machine = Get-CimInstance Msvm_ComputerSystem @machines -Filter "ElementName = 'SQL01'"
        foreach ($state in 9, 2, 6, 2, 3, 2) {
            ($machine | Invoke-CimMethod -MethodName RequestStateChange -Arguments @{ RequestedState = $state }).ReturnValue | Should -Be 0
            ($machine | Get-CimInstance).EnabledState | Should -Be $state
        }
        ($machine | Invoke-CimMethod -MethodName RequestStateChange -Arguments @{ RequestedState = 2 }).ReturnValue | Should -Be 32775
    }
}

Describe 'WMI' {
    BeforeEach { $null = Start-SimulatedCluster $scenario -Clock virtual }

    It 'has the objects of CIM, with the members of System.Management' {
        $group = gwmi MSCluster_ResourceGroup -Namespace root\MSCluster -Filter "Name = 'SQL01'"
        $group.State, $group.OwnerNode, $group.__CLASS | Should -Be 0, NODE1, MSCluster_ResourceGroup
        $group.__PATH | Should -Be '\\NODE1\root\MSCluster:MSCluster_ResourceGroup.Name="SQL01"'
        $group.pstypenames[0] | Should -Be 'System.Management.ManagementObject#root\MSCluster\MSCluster_ResourceGroup'
        (Get-WmiObject -Namespace root\MSCluster -Query "ASSOCIATORS OF {$group} WHERE AssocClass = MSCluster_NodeToActiveGroup").Name | Should -Be NODE1
        $group.GetRelated('MSCluster_Resource').Name | Should -Contain 'Virtual Machine SQL01'
        $node = Get-WmiObject MSCluster_Node Name, State -Namespace root\MSCluster -ComputerName NODE2 | Select-Object -First 1
        $node.Name, $node.__SERVER, $node.__PROPERTY_COUNT | Should -Be NODE1, NODE2, 2
        $node.psobject.Properties.Name | Should -Not -Contain NodeWeight
    }

    It 'has references as paths' {
        $pairs = Get-WmiObject MSCluster_ResourceGroupToResource -Namespace root\MSCluster
        ($pairs | Where-Object PartComponent -eq 'MSCluster_Resource.Name="Disk"').GroupComponent | Should -Be 'MSCluster_ResourceGroup.Name="Files"'
    }

    It 'has methods that take their arguments in order' {
        $group = gwmi MSCluster_ResourceGroup -Namespace root\MSCluster -Filter "Name = 'Files'"
        $group.TakeOffline(60) | Should -BeNullOrEmpty
        $group.Get()
        $group.State | Should -Be 1
        $group.BringOnline(60)
        $group.MoveToNewNode('NODE2', 60)
        $group.Priority = 3000
        $group.Put()
        $now = Get-ClusterGroup Files
        $now.State, $now.OwnerNode, $now.Priority | Should -Be Online, NODE2, 3000
        { $group.MoveToNewNode('X', 60) } | Should -Throw "*could not be moved to 'X'*"
        { $group.Rename('A', 'B', 'C') } | Should -Throw '*takes 2 arguments: NewName, Reason.*'
        $machine = gwmi Msvm_ComputerSystem -Namespace root\virtualization\v2 -Filter "ElementName = 'SQL01'"
        $machine.RequestStateChange(3).ReturnValue | Should -Be 0
        (Get-VM SQL01).State | Should -Be Off
    }

    It 'lists classes' {
        (gwmi -List MSCluster_Network* -Namespace root\MSCluster).Name.Count | Should -Be 3
    }

    It 'writes <Text>' -ForEach @(
        @{ Given = @{ Class = 'Nothing'; Namespace = 'root\MSCluster' }; Text = 'Invalid class "Nothing"'; Category = 'InvalidType' }
        @{ Given = @{ Class = 'MSCluster_Node'; Namespace = 'root\nothing' }; Text = 'Invalid namespace "root\nothing"'; Category = 'InvalidArgument' }
        @{ Given = @{ Class = 'MSCluster_Node'; Namespace = 'root\MSCluster'; Filter = 'Nothing = 1' }; Text = 'Invalid query "select * from MSCluster_Node where Nothing = 1"'; Category = 'InvalidArgument' }
        @{ Given = @{ Class = 'MSCluster_Node'; Namespace = 'root\MSCluster'; ComputerName = 'nowhere' }; Text = 'The RPC server is unavailable*'; Category = 'InvalidOperation' }
    ) {
        $wrong = @(Get-WmiObject @Given 2>&1)
        $wrong.Count | Should -Be 1
        $wrong[0].Exception.Message | Should -BeLike $Text
        $wrong[0].CategoryInfo.Category | Should -Be $Category
        $wrong[0].FullyQualifiedErrorId | Should -BeLike 'GetWMI*,Microsoft.PowerShell.Commands.GetWmiObjectCommand'
    }
}
