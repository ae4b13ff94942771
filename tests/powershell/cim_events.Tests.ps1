# CIM events, and instances that are made and deleted.  The time-outs only end a test that has failed.
BeforeAll {
    $cluster = @{ Namespace = 'root/MSCluster' }
    function Receive-Next {
        $next = Wait-Event watched -Timeout 60
        $next | Remove-Event
        $next.SourceEventArgs.NewEvent
    }
}

Describe 'A CIM event' {
    BeforeEach { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }
    AfterEach {
        Get-EventSubscriber | Unregister-Event
        Get-Event | Remove-Event
    }

    It 'has each state that the query asks for, in order' {
        Register-CimIndicationEvent @cluster -SourceIdentifier watched -Query "SELECT * FROM MSCluster_EventResourceStateChange WHERE EventObjectName = 'Share' AND EventNewState < 100"
        $null = Move-ClusterGroup Files NODE3 -Wait 0
        Step-SimulatedTime 5min
        (Receive-Next).EventNewState | Should -Be 3
        $online = Receive-Next
        $online.EventNewState, $online.EventGroup, $online.EventNode, $online.EventObjectPath | Should -Be 2, Files, NODE3, 'MSCluster_Resource.Name="Share"'
    }

    It 'of <Class> follows <Command>' -ForEach @(
        @{ Class = 'ObjectAdd'; Command = 'Add-ClusterGroup New'; Told = 'New 3' }
        @{ Class = 'ObjectAdd'; Command = 'Add-ClusterResource New Files "Generic Service"'; Told = 'New 4' }
        @{ Class = 'ObjectRemove'; Command = 'Add-ClusterGroup New | Remove-ClusterGroup -Force'; Told = 'New 3' }
        @{ Class = 'StateChange'; Command = 'Suspend-ClusterNode NODE2'; Told = 'NODE2 2' }
        @{ Class = 'GroupStateChange'; Command = 'Start-SimulatedCluster; Stop-ClusterGroup SQL01'; Told = 'SQL01 3' }
        @{ Class = 'PropertyChange'; Command = '(Get-ClusterGroup Files).Priority = 1000'; Told = 'Files 3' } # no cmdlet follows: the timer finds it
        @{ Class = 'PropertyChange'; Command = '(Get-Cluster).Description = "new"'; Told = 'LAB 1' }
    ) {
        Register-CimIndicationEvent @cluster "MSCluster_Event$Class" -SourceIdentifier watched
        $null = & ([scriptblock]::Create($Command))
        Receive-Next | ForEach-Object { "$($_.EventObjectName) $($_.EventObjectType)" } | Should -Be $Told
    }

    It 'runs an action that calls the cluster' {
        $job = Register-CimIndicationEvent @cluster MSCluster_EventObjectAdd -Action {
            New-Event watched -MessageData (Get-ClusterGroup $EventArgs.NewEvent.EventObjectName).State
        }
        $null = Add-ClusterGroup New
        (Wait-Event watched -Timeout 60).MessageData | Should -Be Offline
        Remove-Job $job -Force
    }

    It 'does not come after Unregister-Event' {
        Register-CimIndicationEvent @cluster MSCluster_Event -SourceIdentifier ended
        Register-CimIndicationEvent @cluster MSCluster_Event -SourceIdentifier watched
        Unregister-Event ended
        $null = Add-ClusterGroup New
        Receive-Next | Should -Not -BeNullOrEmpty
        (Get-Event).SourceIdentifier | Should -Not -Contain ended
    }

    It 'compares the instances of a class' {
        Register-CimIndicationEvent -Namespace root/virtualization/v2 -ComputerName NODE2 -SourceIdentifier watched -Query (
            "SELECT * FROM __InstanceModificationEvent WITHIN 5 WHERE TargetInstance ISA 'Msvm_ComputerSystem' AND TargetInstance.EnabledState <> PreviousInstance.EnabledState")
        Stop-VM NEW01 -ComputerName NODE2 -TurnOff
        Step-SimulatedTime 5s
        $change = Receive-Next
        $change.TargetInstance.ElementName, $change.PreviousInstance.EnabledState, $change.TargetInstance.EnabledState | Should -Be NEW01, 2, 3
    }

    It 'is refused for <From>' -ForEach @(
        @{ From = 'MSCluster_Node'; Part = 'expected MSCluster_Event' }
        @{ From = '__InstanceCreationEvent'; Part = 'expected WITHIN' }
        @{ From = 'MSCluster_Event WHERE Nothing = 1'; Part = 'Invalid query' }
    ) {
        { Register-CimIndicationEvent @cluster -Query "SELECT * FROM $From" -ErrorAction Stop } | Should -Throw "*$Part*"
        Get-EventSubscriber | Should -BeNullOrEmpty
    }
}

Describe 'A CIM instance' {
    BeforeEach { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }

    It 'is made in memory only' {
        $made = New-CimInstance Own @{ Name = 'A'; Sizes = 1, 2 } -Key Name -ClientOnly
        "$made", $made.Sizes[1], $made.CimInstanceProperties['Sizes'].CimType | Should -Be 'Own (Name = "A")', 2, SInt32Array
        { New-CimInstance @cluster MSCluster_Node -ErrorAction Stop } | Should -Throw '*not modelled*'
    }

    It 'is deleted, also over DCOM' {
        $null = Add-ClusterGroup New
        $session = New-CimSession NODE2 -SessionOption (New-CimSessionOption Dcom)
        $session.Protocol | Should -Be DCOM
        Get-CimInstance @cluster MSCluster_ResourceGroup -Filter "Name = 'New'" -CimSession $session | Remove-CimInstance
        Remove-CimSession $session
        Get-ClusterGroup Ne* | Should -BeNullOrEmpty
        { Remove-CimInstance @cluster -Query "SELECT * FROM MSCluster_ResourceGroup WHERE Name = 'Files'" -ErrorAction Stop } | Should -Throw '*could not be removed*'
    }
}
