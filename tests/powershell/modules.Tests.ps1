# The modules as a whole: what they export, their objects, errors, time and clusters.
BeforeDiscovery {
    $data = "$PSScriptRoot/../../clients/powershell/data/FailoverClusters"
    $cmdlets = Import-Csv $data/cmdlets.csv
}

BeforeAll {
    $data = "$PSScriptRoot/../../clients/powershell/data/FailoverClusters"
    $scenario = Join-Path $PSScriptRoot cluster.scn
}

Describe 'The module FailoverClusters' {
    It 'has 168 cmdlets and 11 aliases' {
        $names = Get-Command -Module FailoverClusters
        ($names | Where-Object CommandType -eq Cmdlet).Count | Should -Be 168
        ($names | Where-Object CommandType -eq Alias).Count | Should -Be 11
    }

    It 'has the parameters of the real cmdlets' {
        $differences = foreach ($row in Import-Csv $data/parameters.csv | Where-Object type) {
            $its = (Get-Command $row.cmdlet).Parameters[$row.parameter]
            $sets = $row.sets ? $row.sets -split ';' : '__AllParameterSets'
            $type = $row.type -replace 'ciminstance', 'CimInstance' -replace '^.*CredentialAttribute.*$', 'pscredential'
            $known = $type -as [type]
            $ok = $its -and ($known ? $its.ParameterType -eq $known : $its.ParameterType.FullName.Replace('+', '.').EndsWith($type.Replace('+', '.'))) -and
                -not (Compare-Object $sets @($its.ParameterSets.Keys)) -and
                -not (Compare-Object @($row.aliases -split ';' -ne '') @($its.Aliases))
            foreach ($set in $its.ParameterSets.Values) {
                $ok = $ok -and $set.IsMandatory -eq [bool]$row.mandatory -and
                    $set.Position -eq ($row.position ? [int]$row.position : [int]::MinValue) -and
                    $set.ValueFromPipeline -eq ($row.pipeline -match 'value') -and
                    $set.ValueFromPipelineByPropertyName -eq ($row.pipeline -match 'property')
            }
            if (-not $ok) { "$($row.cmdlet) -$($row.parameter)" }
        }
        $differences | Should -BeNullOrEmpty
    }

    It 'has no other parameters' {
        $table = Import-Csv $data/parameters.csv | Where-Object type | Group-Object cmdlet -AsHashTable
        $others = foreach ($cmdlet in Import-Csv $data/cmdlets.csv) {
            $known = @($table[$cmdlet.cmdlet].parameter) + [System.Management.Automation.Cmdlet]::CommonParameters
            if ($cmdlet.impact) { $known += 'WhatIf', 'Confirm' }
            (Get-Command $cmdlet.cmdlet).Parameters.Keys | Where-Object { $_ -notin $known } | ForEach-Object { "$($cmdlet.cmdlet) -$_" }
        }
        $others | Should -BeNullOrEmpty
    }

    It 'says that <_> is not modelled' -ForEach ($cmdlets | Where-Object { -not $_.handler -and $_.cmdlet -match '^Get-Cluster(Access|HCSVM)$' } | ForEach-Object cmdlet) {
        { & $_ -ErrorAction Stop } | Should -Throw "The cmdlet $_ is not modelled."
    }
}

Describe 'An object of the cluster' {
    BeforeEach { $null = Start-SimulatedCluster $scenario -Clock virtual }

    It 'is compared by its name, in any case' {
        (Get-ClusterGroup | Where-Object OwnerNode -eq node1).Name | Should -Contain SQL01
        (Get-ClusterGroup SQL01).OwnerNode -eq 'NODE2' | Should -BeFalse
    }

    It 'stands for its name' {
        $node = Get-ClusterNode NODE3
        (Move-ClusterGroup Files -Node $node).OwnerNode.Name | Should -Be NODE3
        (Get-ClusterNode $node, NODE1).Count | Should -Be 2
        Get-ClusterGroup Files | Select-Object Name, OwnerNode | ConvertTo-Csv | Select-Object -Last 1 | Should -Be '"Files","NODE3"'
    }

    It 'is this node where a cmdlet about nodes has no name' {
        (Suspend-ClusterNode).Name | Should -Be $env:COMPUTERNAME
        (Resume-ClusterNode).State | Should -Be Up
        Stop-ClusterNode -WhatIf
        (Get-ClusterNode $env:COMPUTERNAME).State | Should -Be Up
    }

    It 'is written to at once' {
        $role = Get-ClusterGroup SQL01
        $role.Priority = 3000
        (Get-ClusterGroup SQL01).Priority | Should -Be 3000
        (Get-Cluster).SameSubnetThreshold = 15
        (Get-Cluster).SameSubnetThreshold | Should -Be 15
        $role.AntiAffinityClassNames = 'Database', 'Large'
        (Get-ClusterGroup SQL01).AntiAffinityClassNames | Should -Be Database, Large
        $role.Name = 'SQL02'
        $role.State | Should -Be Online
        { (Get-ClusterGroup SQL02).Priority = 17 } | Should -Throw '*ERROR_INVALID_DATA*'
        { (Get-ClusterGroup SQL02).State = 'Offline' } | Should -Throw '*could not be set*'
    }

    It 'has every property that the table does not leave out' {
        (Get-Content $scenario) -replace '^level.*', 'level 2025' | Set-Content TestDrive:/newest.scn
        $null = Start-SimulatedCluster TestDrive:/newest.scn
        $objects = (Get-Cluster), (Get-ClusterNode NODE1), (Get-ClusterGroup SQL01), (Get-ClusterResource Disk), (Get-ClusterNetwork LAN)
        $known = Import-Csv $data/classes.csv | Group-Object class -AsHashTable
        foreach ($object in $objects) {
            $wanted = $known[$object.GetType().Name]
            $object.psobject.Properties.Name | Should -Be $wanted.property
            ($wanted | Where-Object known -ne no | Where-Object { $null -eq $object.($_.property) }).property | Should -BeNullOrEmpty
        }
    }

    It 'is shown with the columns of the real cmdlet' {
        $lines = (Get-ClusterGroup Files | Out-String).Trim() -split '\r?\n'
        $lines[0] | Should -Be 'Name  OwnerNode State'
        $lines[2].TrimEnd() | Should -Be 'Files NODE1     Online'
    }
}

Describe 'An error' {
    BeforeAll { $null = Start-SimulatedCluster $scenario -Clock virtual }

    It 'does not end a list' {
        $found = Get-ClusterGroup X, SQL01 -ErrorAction SilentlyContinue -ErrorVariable wrong
        $found.Name | Should -Be SQL01
        $wrong.Count | Should -Be 1
        $wrong[0].FullyQualifiedErrorId | Should -Be 'ClusterObjectNotFound,Microsoft.FailoverClusters.PowerShell.GetClusterGroupCommand'
        $wrong[0].Exception.GetType().Name | Should -Be ClusterCmdletException
        $wrong[0].Exception.ErrorCode | Should -Be 5013
    }

    It 'says which parameter is not modelled' {
        { Clear-ClusterNode NODE1 -CleanupDisks } | Should -Throw 'The parameter -CleanupDisks of Clear-ClusterNode is not modelled.'
    }

    It 'comes from a scenario that does not parse, and the cluster goes on' {
        $wrong = Join-Path $TestDrive wrong.scn
        Set-Content $wrong 'host'
        { Start-SimulatedCluster $wrong -ErrorAction Stop } | Should -Throw '*wrong.scn:1: *'
        (Get-Cluster).Name | Should -Be LAB
    }
}

Describe 'The simulated world' {
    BeforeEach { $null = Start-SimulatedCluster $scenario -Clock virtual }

    It 'passes the time that a script sleeps' {
        $null = Start-SimulatedCluster $scenario -Clock slept
        # While .NET compiles what ran often, the process does not sleep: then it is tried again.
        foreach ($try in 1..30) {
            $before = [Wsfcsim.Library]::Time
            Start-Sleep -Milliseconds 300
            $passed = ([Wsfcsim.Library]::Time - $before).TotalSeconds
            if ($passed -gt 0.2) { break }
        }
        $passed | Should -BeGreaterThan 0.2
    }

    It 'takes lines of the scenario language' {
        Invoke-Wsfcsim fault host NODE1 crash
        Step-SimulatedTime 5min
        (Get-ClusterNode NODE1).State | Should -Be Down
        (Get-ClusterGroup SQL01).OwnerNode | Should -Not -Be NODE1
        { Invoke-Wsfcsim 'fault host X crash' -ErrorAction Stop } | Should -Throw "there is no host 'X'"
    }

    It 'reads the types and the order of the members of an answer' {
        $parse = [Wsfcsim.Record].GetMethod('Parse', [System.Reflection.BindingFlags]'NonPublic, Static')
        $record = $parse.Invoke($null, '{"z":4294967295,"a":4294967296,"m":12.000000,"b":-1,"t":true,"s":"\u00e9\n","l":[null]}')
        $members = foreach ($name in $record.Names) { "$name $($record[$name].GetType().Name) $($record[$name])" }
        $members | Should -Be 'z UInt32 4294967295', 'a UInt64 4294967296', 'm Decimal 12.000000', 'b Decimal -1',
            't Boolean True', "s String `u{e9}`n", 'l Object[] '
    }

    It 'has a timeline on the clock of Get-Date' {
        Step-SimulatedTime 5min
        Invoke-Wsfcsim fault host NODE1 crash
        Step-SimulatedTime 5min
        $asked = Get-Date
        $lost = Get-SimulatedTimeline | Where-Object Id -eq 1135
        $lost.Nodes | Should -Be NODE2, NODE3
        $lost.Time | Should -BeGreaterThan $asked.AddMinutes(-5.5)
        $lost.Time | Should -BeLessThan (Get-Date)
        Get-SimulatedTimeline -After (Get-Date).AddMinutes(1) | Should -BeNullOrEmpty
        $lost | Out-String | Should -Match '1135 Critical +\{NODE2, NODE3\}'
    }

    It 'says once that another process has a cluster of its own' {
        $job = Start-Job { $env:ComputerName = ''; Import-Module FailoverClusters; $env:ComputerName; (Get-ClusterNode).Count; (Get-ClusterNode).Count } | Wait-Job
        $job | Receive-Job -WarningVariable said -WarningAction SilentlyContinue | Should -Be NODE1, 2, 2
        $said.Count | Should -Be 1
        "$said" | Should -BeLike '*a simulated cluster of its own*'
        Remove-Job $job
    }

    It 'keeps a cluster in a database' {
        $database = Join-Path $TestDrive lab.db
        $null = Start-SimulatedCluster $scenario -Database $database
        $null = Suspend-ClusterNode NODE2
        $null = Start-SimulatedCluster
        (Get-ClusterNode NODE2).State | Should -Be Up
        $null = Start-SimulatedCluster -Database $database
        (Get-ClusterNode NODE2).State | Should -Be Paused
        $null = Start-SimulatedCluster
    }
}

Describe 'A lab' {
    It 'has a task, hints, and checks of the end and of the way' {
        $null = Start-SimulatedCluster $scenario
        { Test-SimulatedLab -ErrorAction Stop } | Should -Throw 'There is no lab*'
        Start-SimulatedLab | Should -Contain move-without-a-stop
        Start-SimulatedLab move-without-a-stop | Should -Not -BeNullOrEmpty
        Get-SimulatedHint | Should -Not -BeNullOrEmpty
        (Test-SimulatedLab).Met | Should -Contain $false
        Move-ClusterVirtualMachineRole SQL01 NODE2 | Out-Null
        Step-SimulatedTime 30s
        (Test-SimulatedLab).Met | Should -Not -Contain $false
        Suspend-VM SQL01 -ComputerName NODE2
        Step-SimulatedTime 1min
        Resume-VM SQL01 -ComputerName NODE2
        (Test-SimulatedLab | Where-Object Met -eq $false).Check | Should -BeLike 'downtime SQL01*'
    }

    It 'can begin without quorum' {
        $null = Start-SimulatedLab the-site-without-votes-takes-over
        { Get-ClusterNode -ErrorAction Stop } | Should -Throw '*(EPT_S_NOT_REGISTERED, 1753)*'
        Start-ClusterNode LYON1 -ForceQuorum | Out-String | Should -Match 'LYON1 +Joining +Node'
        Step-SimulatedTime 5min
        (Test-SimulatedLab).Met | Should -Not -Contain $false
    }

    It 'sees deeds and shares in ClusAPI calls, and does not really sleep' {
        $null = Start-SimulatedLab the-backup-that-stops-a-drain
        Get-ClusterGroup SQL* | Move-ClusterVirtualMachineRole -Node NODE2 -IgnoreLocked | Out-Null
        (Test-SimulatedLab | Where-Object Met -eq $false).Check | Should -BeLike 'The backup is not disturbed'
        $share = '\\nowhere\x'
        Set-ClusterQuorum -FileShareWitness $share | Out-Null
        Start-Sleep 7200
        $unmet = Test-SimulatedLab | Where-Object Met -eq $false
        $unmet.Check | Should -Contain 'within 1h'
        $unmet.Found | Should -Contain $share
    }

    It 'hears of the commands that it forbids' {
        $lab = Get-Content "$PSScriptRoot/../../scenarios/labs/the-backup-that-stops-a-drain.scn"
        $lab -replace '^check never unlocked.*', 'check commands without "-IgnoreLocked"' | Set-Content $TestDrive/lab.scn
        $null = Start-SimulatedLab "$TestDrive/lab.scn"
        $options = @{ Node = 'NODE2'; IgnoreLocked = $true }
        Move-ClusterVirtualMachineRole SQL01 @options | Out-Null
        (Test-SimulatedLab | Where-Object Met -eq $false).Check | Should -Be 'commands without "-IgnoreLocked"'
    }
}

Describe 'A script of an administrator' {
    It 'patches one node after the other' {
        # On the wall clock its course would depend on how busy this machine is.
        $null = Start-SimulatedCluster $scenario -Clock virtual
        function Start-Sleep([int]$Seconds, [int]$Milliseconds) { Step-SimulatedTime "$(1000 * $Seconds + $Milliseconds)ms" }
        & (Join-Path $PSScriptRoot patch_nodes.ps1) | Out-String | Should -Match 'SQL01 +NODE\d +Online'
        (Get-ClusterGroup | Where-Object State -ne Online).Name | Should -Be 'Available Storage' # it is empty
        (Get-ClusterNode | Where-Object State -ne Up).Count | Should -Be 0
    }
}

Describe 'A program for .NET' {
    It 'finds the cluster behind clusapi.dll' {
        $null = Start-SimulatedCluster $scenario -Clock virtual
        $program = Add-Type -Path "$PSScriptRoot/../../docs/examples/ListRoles.cs" -PassThru
        $output = [System.IO.StringWriter]::new()
        $before = [Console]::Out
        try {
            [Console]::SetOut($output)
            $program.GetMethod('Main', [System.Reflection.BindingFlags]'NonPublic, Static').Invoke($null, $null) | Should -Be 0
        }
        finally { [Console]::SetOut($before) }
        "$output" | Should -Match 'SQL01'
    }
}
