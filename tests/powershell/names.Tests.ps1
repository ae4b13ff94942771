# The commands that wsfcsim prints act on one object, and mean the same in PowerShell and in a scenario.
BeforeAll {
    $wsfcsim = Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim
    $names = Get-Content (Join-Path $PSScriptRoot ../vectors/awkward-names.txt)
    $bystanders = 'db1', 'web2', 'whom', 'ab', 'a', 'b', '1024', '7'

    function Get-Quoted([string] $Name) { '"' + $Name.Replace('"', '""') + '"' }

    # Only the VMs with awkward names cannot leave H1.
    $lines = @(
        'host H1 memory=64GiB features=2', 'host H2 memory=64GiB', 'network LAN bandwidth=10Gbit'
        $names | ForEach-Object { "vm $(Get-Quoted $_) on H1 memory=1GiB" }
        $bystanders | ForEach-Object { "vm $_ on H1 memory=1GiB compatibility=yes" }
        'New-Cluster -Name C -Node H1,H2', 'Get-VM | Add-ClusterVirtualMachineRole')
    Set-Content $TestDrive/names.scn $lines
}

Describe 'Names in generated commands' {
    It 'lets the pipeline of whatif --mobility change its own VMs only' {
        $answer = & $wsfcsim whatif $TestDrive/names.scn --mobility
        $answer -match 'Confirmed by simulation' | Should -Not -BeNullOrEmpty
        $pipelines = $answer -match 'Stop-VM'
        $pipelines | Should -HaveCount 1
        $null = Start-SimulatedCluster $TestDrive/names.scn -Clock virtual
        $chosen = & ([scriptblock]::Create(($pipelines[0] -replace ' \| ForEach-Object .*')))
        $chosen.Name | Sort-Object | Should -BeExactly ($names | Sort-Object)
        & ([scriptblock]::Create($pipelines[0]))
        Get-VM | Where-Object State -NE Running | Should -BeNullOrEmpty
        (Get-VM | Get-VMProcessor).CompatibilityForMigrationEnabled | Should -Not -Contain $false
    }

    It 'lets the fix for a single VM stop that VM only' {
        $null = Start-SimulatedCluster $TestDrive/names.scn -Clock virtual
        foreach ($name in $names) {
            $own = "vm $(Get-Quoted $name) on H1 memory=1GiB"
            Set-Content $TestDrive/one.scn ($lines | Where-Object { $_ -notlike 'vm *' -or $_ -ceq $own })
            $stop = ((& $wsfcsim whatif $TestDrive/one.scn --mobility) -match '\| Stop-VM$').Trim()
            $get = $stop -replace ' \| Stop-VM$'
            (& ([scriptblock]::Create($get))).Name | Should -BeExactly $name
            Invoke-Wsfcsim "$get | Format-List Name" | Should -BeExactly "Name : $name"
            & ([scriptblock]::Create($stop))
        }
        (Get-VM | Where-Object State -EQ Running).Name | Sort-Object | Should -Be ($bystanders | Sort-Object)
    }

    It 'prints pipelines after which the VMs can live-migrate' {
        $vms = 1, 2 | ForEach-Object {
            "New-VM LOCAL$_ 1GB -ComputerName H1 -Path D:\VMs -NewVHDPath D:\VMs\$_.vhdx -NewVHDSizeBytes 1GB"
            "Start-VM LOCAL$_", "vm ISO$_ on H1 memory=1GiB", "vm ALONE$_ on H1 memory=1GiB", 'advance 1min'
            "Add-ClusterVirtualMachineRole -VMName LOCAL$_", "Add-ClusterVirtualMachineRole -VMName ISO$_"
            "Set-VMDvdDrive ISO$_ -Path D:\setup.iso", "Set-ClusterOwnerNode -Resource 'Virtual Machine ISO$_' -Owners H1"
        }
        Set-Content $TestDrive/tied.scn @(
            'host H1 memory=64GiB', 'host H2 memory=64GiB', 'network LAN bandwidth=10Gbit', 'disk 1 size=1TiB gpt'
            'New-Cluster -Name C -Node H1,H2', 'Get-ClusterAvailableDisk | Add-ClusterDisk', 'advance 1min'
            'Add-ClusterSharedVolume "Cluster Disk 1"'
            $vms)
        $pipelines = (& $wsfcsim whatif $TestDrive/tied.scn --mobility) -cmatch '^  [A-Z][a-z]+-'
        $pipelines | Should -HaveCount 4
        $null = Start-SimulatedCluster $TestDrive/tied.scn -Clock virtual
        $null = $pipelines | ForEach-Object { & ([scriptblock]::Create($_)) }
        $null = Suspend-ClusterNode H1 -Drain -Wait
        Get-VM -ComputerName H2 | Where-Object State -EQ Running | Should -HaveCount 6
    }

    It 'forwards the name of a VM to the library as a name' {
        $null = Start-SimulatedCluster $TestDrive/names.scn -Clock virtual
        foreach ($vm in Get-VM | Where-Object Name -In $names) {
            $vm | Set-VM -Notes $vm.Name
            ($vm | Get-VMProcessor).VMName | Should -BeExactly $vm.Name
            ($vm | Get-VMNetworkAdapter).VMName | Should -BeExactly $vm.Name
            ($vm | Get-VMIntegrationService -Name Heartbeat).VMName | Should -BeExactly $vm.Name
            (Get-ClusterGroup -VMId $vm.Id | Get-VM).Name | Should -BeExactly $vm.Name
        }
        foreach ($vm in Get-VM) { "$($vm.Notes)" | Should -BeExactly ($vm.Name -in $names ? $vm.Name : '') }
    }

    It 'runs the cmdlets of an import in PowerShell' {
        # While some roles have no priority, each of the others gets a line with its name.
        $rows = @($names | ForEach-Object { @{ Name = $_; Priority = 'High' } }) +
        @($bystanders | ForEach-Object { @{ Name = $_; Priority = '' } })
        $rows | Select-Object Name, Priority, @{ n = 'ComputerName'; e = { 'H1' } }, @{ n = 'MemoryGB'; e = { 1 } } |
            Export-Csv $TestDrive/vms.csv
        $imported = & $wsfcsim import $TestDrive/vms.csv --host-memory 64GiB 2>$null
        $cmdlets = $imported -match '^(Add-ClusterVirtualMachineRole|\(Get-ClusterGroup) '
        Set-Content $TestDrive/whole.scn $imported
        Set-Content $TestDrive/start.scn ($imported -match '^(host|network|vm|New-Cluster) ')
        foreach ($start in 'whole.scn', 'start.scn') {
            $null = Start-SimulatedCluster $TestDrive/$start -Clock virtual
            if ($start -eq 'start.scn') { $null = & ([scriptblock]::Create($cmdlets -join "`n")) }
            $high = Get-ClusterGroup | Where-Object { $_.Priority -eq 3000 }
            ($high | Get-ClusterGroup).Name | Sort-Object | Should -BeExactly ($names | Sort-Object)
        }
    }

    It 'runs the cmdlets of a capture in PowerShell' {
        Set-Content $TestDrive/empty.scn 'host H1 memory=8GiB', 'network LAN bandwidth=1Gbit', 'New-Cluster C -Node H1'
        Set-Content $TestDrive/real.scn @'
include empty.scn
Add-ClusterGroup 'pay$(Get-Date) [1]*'
(Get-ClusterGroup 'pay$(Get-Date) `[1`]`*').Description = '$(throw) "x" `n'
(Get-ClusterGroup 'pay$(Get-Date) `[1`]`*').AntiAffinityClassNames = @('a,b', '$c')
'@
        $before, $env:WSFCSIM_SCENARIO = $env:WSFCSIM_SCENARIO, "$TestDrive/real.scn"
        try { $captured = & $wsfcsim capture --with-secrets --library $env:WSFCSIM_LIBRARY 2>$null }
        finally { $env:WSFCSIM_SCENARIO = $before }
        $null = Start-SimulatedCluster $TestDrive/empty.scn -Clock virtual
        $null = & ([scriptblock]::Create($captured -match '^(Add|\(Get)-ClusterGroup ' -join "`n"))
        $role = Get-ClusterGroup pay*
        $role.Name | Should -BeExactly 'pay$(Get-Date) [1]*'
        $role.Description | Should -BeExactly '$(throw) "x" `n'
        $role.AntiAffinityClassNames | Should -Be 'a,b', '$c'
    }
}
