BeforeAll {
    # Runs a block with all errors hidden, and returns the gaps that it met.
    function Get-GapOf([scriptblock]$block) {
        Clear-SimulatedGap
        try { $null = & $block 2>&1 3>&1 } catch { Write-Verbose "$_" }
        Get-SimulatedGap
    }
    function Get-GapName([scriptblock]$block) { (Get-GapOf $block | ForEach-Object { "$($_.Kind) $($_.Name)" }) -join '; ' }
    $data = Join-Path $PSScriptRoot ../../clients/powershell/data
    $null = Start-SimulatedCluster
    $vm = (Get-VM)[0]
}

Describe 'The record of gaps' {
    AfterEach { Clear-SimulatedGap }

    It 'has "<gap>" after <block>' -ForEach @(
        @{ block = { Get-ADUser x }; gap = 'command Get-ADUser' }
        @{ block = { Invoke-Command NODE2 { try { netsh } catch { 1 } } }; gap = 'command netsh' }
        @{ block = { Get-Command Get-ADUser -ErrorAction Ignore }; gap = '' }
        @{ block = { Get-VMReplication }; gap = 'command Get-VMReplication' }
        @{ block = { Set-VMVideo -VMVideo 1 }; gap = 'command Set-VMVideo' }
        @{ block = { Get-Disk -SerialNumber 1 }; gap = 'parameter Get-Disk -SerialNumber' }
        @{ block = { Set-VMProcessor SQL01 -CompatibilityForMigrationMode CommonClusterFeatureSet }; gap = 'parameter Set-VMProcessor -CompatibilityForMigrationMode' }
        @{ block = { Set-VMProcessor SQL01 -CompatibilityForMigrationMode MinimumFeatureSet }; gap = '' }
        @{ block = { Get-VM -Misspelled }; gap = '' }
        @{ block = { Get-Item . -Stream x }; gap = 'parameter Get-Item -Stream' }
        @{ block = { Get-Item . -Misspelled }; gap = '' }
        @{ block = { $hive = [Microsoft.Win32.Registry]::LocalMachine; $hive.OpenSubKey('a') }; gap = 'feature .NET Microsoft.Win32.Registry' }
        @{ block = { (Get-WmiObject Win32_BIOS).GetText(1) }; gap = 'method ManagementObject.GetText' }
        @{ block = { (Get-WmiObject Msvm_ComputerSystem -Namespace root/virtualization/v2)[1].ElementName = 'a' }; gap = "feature changing the properties of Hyper-V's WMI objects" }
        @{ block = { Invoke-Command NODE2 { 1 } -SessionOption (New-PSSessionOption -OpenTimeout 1 -NoMachineProfile) }; gap = '' }
        @{ block = { (Add-Type -Name Clock -MemberDefinition '[DllImport("Kernel32")] public static extern uint GetTickCount();' -PassThru)::GetTickCount() }; gap = 'feature the DLL kernel32.dll' }
        @{ block = { [Wsfcsim.PrivateMembers]::Check(('PSObject:InstanceMembers', 'PSObject:Gone')) }; gap = 'feature finding gaps in a PowerShell without PSObject.Gone' }
        @{ block = { Get-CimInstance Win32_Service -Filter "Name = 'W32Time'" }; gap = 'value other instances of Win32_Service' }
        @{ block = { Get-CimInstance Win32_Service -Filter "Name = 'ClusSvc'" }; gap = '' }
        @{ block = { Get-NetAdapter 'vEthernet*' -IncludeHidden }; gap = 'feature virtual and hidden adapters of a host' }
        @{ block = { Get-WinEvent -FilterHashtable @{ LogName = 'System'; Id = 1074, 1135 } }; gap = 'feature event 1074' }
        @{ block = { Get-WinEvent System -FilterXPath '*[System[EventID=6008]]' }; gap = 'feature event 6008' }
        @{ block = { Get-EventLog System 1074 }; gap = 'feature event 1074' }
        @{ block = { foreach ($name in $vm.psobject.Properties.Name) { $vm.$name } }; gap = '' }
        @{ block = { $all = $vm | Get-Member -Type Property; $all.Name | ForEach-Object { $vm.$_ } }; gap = '' }
        @{ block = { foreach ($name in 'Name', 'Groups') { $vm.$name } }; gap = 'property VirtualMachine.Groups' }
        @{ block = { Import-Module ActiveDirectory, NotOfWindows -ErrorAction Ignore }; gap = 'module ActiveDirectory' }
        @{ block = { Set-Content $TestDrive/a.ps1 '#Requires -Modules DnsServer'; & $TestDrive/a.ps1 }; gap = 'module DnsServer' }
        @{ block = { Test-Path HKLM:\Cluster }; gap = 'path HKLM:\Cluster' }
        @{ block = { Get-CimInstance Win32_PageFileUsage }; gap = 'class Win32_PageFileUsage' }
        @{ block = { Get-CimInstance MSFT_SmbShare -Namespace root/Microsoft/Windows/SMB }; gap = 'class MSFT_SmbShare' }
        @{ block = { Get-CimInstance Win32_Misspelled }; gap = '' }
        @{ block = { (Get-WmiObject Win32_OperatingSystem).PAEEnabled }; gap = 'property Win32_OperatingSystem.PAEEnabled' }
        @{ block = { Get-CimInstance Win32_OperatingSystem -Filter 'Debug = 1' }; gap = 'property Win32_OperatingSystem.Debug' }
        @{ block = { Invoke-CimMethod Win32_OperatingSystem @{ a = 1 } SetDateTime }; gap = 'method Win32_OperatingSystem.SetDateTime' }
        @{ block = { Get-VM | Where-Object NumaAligned }; gap = 'property VirtualMachine.NumaAligned' }
        @{ block = { Get-VM | Format-Table @{ n = 'a'; e = { $_.Groups } } }; gap = 'property VirtualMachine.Groups' }
        @{ block = { (Invoke-Command NODE1 { Get-VM }).Groups }; gap = 'property VirtualMachine.Groups' }
        @{ block = { (Invoke-Command NODE1 { @{ a = Get-VMHost } }).a | Select-Object NumaStatus }; gap = 'property VMHost.NumaStatus' }
        @{ block = { (Invoke-Command NODE1 { Get-VM }).CPUUsage }; gap = '' }
        @{ block = { (Get-CimInstance Msvm_SummaryInformation -Namespace root/virtualization/v2).ProcessorLoad }; gap = '' }
        @{ block = { (Get-NetAdapter).DriverVersion }; gap = 'property MSFT_NetAdapter.DriverVersion' }
        @{ block = { Get-VM | Format-List * | Out-String; Get-VM | Out-String; Get-VM | Get-VMMemory | ConvertTo-Csv }; gap = '' }
        @{ block = { Invoke-Command NODE1 { Get-VM; Get-Cluster } | Select-Object * }; gap = '' }
        @{ block = { Get-VM | Measure-Object SizeOfSystemFiles -Maximum }; gap = 'property VirtualMachine.SizeOfSystemFiles' }
        @{ block = { $null = @(Get-VM)[0].Groups }; gap = 'property VirtualMachine.Groups' }
        @{ block = { Get-VM | Select-Object * | Where-Object SizeOfSystemFiles -gt 80 }; gap = 'property VirtualMachine.SizeOfSystemFiles' }
        @{ block = { (Invoke-Command NODE1 { Get-VM | Select-Object * }).Groups }; gap = 'property VirtualMachine.Groups' }
        @{ block = { Get-VM | Select-Object * | ConvertTo-Csv; Get-Service | Format-List * | Out-String }; gap = '' }
        @{ block = { (Get-WmiObject Win32_OperatingSystem)['PAEEnabled'] }; gap = 'property Win32_OperatingSystem.PAEEnabled' }
        @{ block = { (Get-Service ClusSvc).DependentServices }; gap = 'property Service.DependentServices' }
        @{ block = { (Get-WindowsFeature Hyper-V).SubFeatures }; gap = 'property Feature.SubFeatures' }
        @{ block = { Get-WinEvent *FailoverClustering/Operational -MaxEvents 1 | Select-Object ThreadId }; gap = 'property WinEvent.ThreadId' }
        @{ block = { Get-Process vmwp }; gap = 'command Get-Process' }
        @{ block = { Start-Job -NoSuchParameter }; gap = 'command Start-Job' }
        @{ block = { Get-Process -Id $PID; Get-Command Get-Process }; gap = '' }
        @{ block = { Invoke-Command NODE2 { Start-Process msiexec.exe } }; gap = 'command msiexec.exe' }
        @{ block = { $one = New-PSSession NODE2; try { Import-PSSession $one } finally { Remove-PSSession $one } }; gap = 'parameter Import-PSSession -Session' }
        @{ block = { New-Object Microsoft.Update.Missing }; gap = 'feature .NET Microsoft.Update.Missing' }
        @{ block = { [Microsoft.Win32.Registry]::LocalMachine.OpenSubKey('Cluster') }; gap = 'feature .NET Microsoft.Win32.Registry' }
        @{ block = { [IO.StreamReader]::new('C:\Temp\a') }; gap = 'path C:\Temp\a in .NET' }
        @{ block = { Invoke-Wsfcsim Get-VMVideo SQL01 }; gap = 'command Get-VMVideo' }
    ) {
        Get-GapName $block | Should -Be $gap
    }

    It 'has no gap for the copy of a value that is set' {
        $other = New-VM Other -NoVHD
        Remove-VM $other -Force
        try {
            $copies = $vm, $other, $vm | Select-Object *
            Get-GapName { $copies[0].HardDrives; $copies[2].HardDrives } | Should -Be ''
            Get-GapName { $copies[1].HardDrives } | Should -Be 'value VirtualMachine.HardDrives'
            Get-GapName { $copies[2].Groups } | Should -Be 'property VirtualMachine.Groups'
        }
        finally { $null = Start-SimulatedCluster }
    }

    It 'counts, names the first line in a remote block, and outlives the cluster' {
        $line = { }.StartPosition.StartLine + 3
        $gap = Get-GapOf {
            Invoke-Command NODE1, NODE2 {
                Get-VMVideo SQL01
            }
            Get-VMVideo SQL01
            Start-SimulatedCluster
        }
        $gap.Count | Should -Be 3
        $gap.Place | Should -Be "${PSCommandPath}:$line"
    }
}

Describe 'Everything that the tables of <_> call not modelled' -ForEach 'FailoverClusters', 'Hyper-V' {
    AfterEach { Clear-SimulatedGap }

    BeforeAll {
        $module = $_
        $cmdlets = Import-Csv $data/$module/cmdlets.csv
        $parameters = Import-Csv $data/$module/parameters.csv | Where-Object type | Group-Object cmdlet -AsHashTable

        function New-Blank([type]$type) { [System.Runtime.CompilerServices.RuntimeHelpers]::GetUninitializedObject($type) }

        # A value that binds to the type and is no default.
        function New-Value([type]$type) {
            $type = [Nullable]::GetUnderlyingType($type) ?? $type
            if ($type.IsArray) { return , @(New-Value $type.GetElementType()) }
            if ($type.IsEnum) { return [enum]::GetValues($type)[-1] }
            switch ($type.Name) {
                { $_ -in 'SwitchParameter', 'Boolean' } { $true; break }
                { $_ -in 'String', 'StringCollection', 'CimSession', 'Object', 'PSObject' } { 'NODE1' }
                { $type.IsPrimitive -or $_ -in 'DateTime', 'TimeSpan' } { 7 }
                Guid { New-Guid }
                Hashtable { @{ a = 1 } }
                SecureString { [securestring]::new() }
                PSCredential { [pscredential]::new('user', [securestring]::new()) }
                VirtualMachine { $vm }
                default { New-Blank $type }
            }
        }

        # The arguments of a set that has this parameter.
        function New-Arguments([string]$cmdlet, [string]$parameter) {
            $set = (Get-Command $cmdlet).ParameterSets | Where-Object { -not $parameter -or $parameter -in $_.Parameters.Name } |
                Sort-Object { -not $_.IsDefault } -Stable | Select-Object -First 1
            $arguments = @{}
            foreach ($one in $set.Parameters | Where-Object { $_.IsMandatory -or $_.Name -eq $parameter }) {
                $arguments[$one.Name] = New-Value $one.ParameterType
            }
            $arguments
        }
    }

    It 'is recorded as a cmdlet' {
        $names = $cmdlets.Where({ $_.handler -in '', 'AbsentFeatures.Get' }).cmdlet
        $gaps = Get-GapOf {
            foreach ($name in $names) {
                $arguments = New-Arguments $name
                try { & $name @arguments } catch { Write-Verbose "$_" }
            }
        }
        $names.Where({ $_ -notin $gaps.Name }) | Should -BeNullOrEmpty
    }

    It 'is recorded as a parameter' {
        $rows = $cmdlets.Where({ $_.handler -notin '', 'AbsentFeatures.Get' }).ForEach({ $parameters[$_.cmdlet] }).Where({ $_.modelled })
        $missed = foreach ($row in $rows) {
            $arguments = New-Arguments $row.cmdlet $row.parameter
            if ($row.modelled -eq 'no:True') { $arguments[$row.parameter] = $false }
            if ($row.type -like 'string=*') { $arguments[$row.parameter] = $row.type.Split(';')[-1] }
            if (-not (Get-GapOf { & $row.cmdlet @arguments })) { "$($row.cmdlet) -$($row.parameter)" }
        }
        $rows.Count | Should -BeGreaterThan 20
        $missed | Should -BeNullOrEmpty
    }

    It 'is recorded as a property' {
        $rows = Import-Csv $data/$module/classes.csv | Where-Object known -eq no
        $gaps = Get-GapOf {
            foreach ($row in $rows) {
                $space = $row.class -eq 'VirtualHardDisk' ? 'Vhd' : $module -replace '-'
                $type = "Microsoft.$space.PowerShell.$($row.class)" -as [type]
                (New-Blank $type).($row.property)
            }
        }
        $gaps.Name | Should -Be $rows.ForEach({ "$($_.class).$($_.property)" })
    }
}

Describe 'CIM' {
    AfterEach { Clear-SimulatedGap }

    It 'records classes from every row of the table of Windows' {
        $modelled = (Import-Csv $data/Cim/classes.csv).class
        $missed = foreach ($row in Import-Csv $data/Windows/classes.csv) {
            $name = $row.classes.Split(' ').Where({ $_ -notin $modelled })[0] -replace '\*', 'MSFT_Any'
            if ((Get-GapName { Get-CimInstance $name -Namespace $row.namespace }) -ne "class $name") { $name }
        }
        $missed | Should -BeNullOrEmpty
    }

    It 'says that a class of Windows is not modelled, and that another is invalid' {
        { Get-CimInstance Win32_QuickFixEngineering -ErrorAction Stop } | Should -Throw '*not modelled*'
        { Get-CimInstance Win32_Misspelled -ErrorAction Stop } | Should -Throw 'Invalid class*'
    }
}

Describe 'A parameter that is not modelled' {
    It 'is accepted with its default value' {
        Get-GapName {
            New-VMSwitch Test -SwitchType Private | Set-VMSwitch -DefaultQueueVmmqEnabled $false -Notes changed
        } | Should -Be ''
        (Get-VMSwitch Test -ResourcePoolName Primordial).Notes | Should -Be changed
    }
}

Describe 'Users fill gaps' {
    It 'with a mock that sees the parameters' {
        Mock Get-StoragePool { 'pool' } -ParameterFilter { $FriendlyName -eq 'S2D*' -and -not $IsPrimordial[0] }
        Get-GapName { $script:pool = Get-StoragePool S2D* -IsPrimordial $false } | Should -Be ''
        $pool | Should -Be pool
    }

    It 'with a module, which hides no cmdlet that works' {
        $null = New-Item -ItemType Directory $TestDrive/Mine
        Set-Content $TestDrive/Mine/Mine.psm1 'function Get-VMFloppyDiskDrive { "mine" }; function Get-VMHost { "wrong" }'
        $before = $env:PSModulePath
        try {
            $env:PSModulePath = "${TestDrive}:$before"
            $session = New-PSSession NODE2
            Clear-SimulatedGap
            Invoke-Command $session { Get-VMFloppyDiskDrive SQL01; (Get-VMHost).Name } | Should -Be mine, NODE2
            Hyper-V\Get-VMFloppyDiskDrive SQL01 | Should -Be mine
            Get-SimulatedGap | Should -BeNullOrEmpty
        }
        finally {
            $env:PSModulePath = $before
            Remove-PSSession $session
            Remove-Module Mine -ErrorAction Ignore
        }
    }

    It 'with a module whose manifest has <Exports>, and which gets the command later' -ForEach @(
        @{ Name = 'Listing'; Exports = "FunctionsToExport = 'Get-Other', 'NAME'; `nAliasesToExport = @()" }
        @{ Name = 'Wildcard'; Exports = "FunctionsToExport = '*'; `nAliasesToExport = @()" }
        @{ Name = 'Silent'; Exports = 'AliasesToExport = @()' }
    ) {
        $folder = New-Item -ItemType Directory $TestDrive/$Name/$Name
        function Write-Module([string] $Command) {
            Set-Content $folder/$Name.psd1 "@{ ModuleVersion = '1.0'; RootModule = '$Name.psm1'`n$($Exports -replace 'NAME', $Command) }"
            Set-Content $folder/$Name.psm1 "function $Command { 'mine' }"
        }
        $before = $env:PSModulePath
        try {
            $env:PSModulePath = "$TestDrive/${Name}:$before"
            Write-Module Get-Nothing
            { Hyper-V\Get-VMFloppyDiskDrive SQL01 -ErrorAction Stop } | Should -Throw
            Write-Module Get-VMFloppyDiskDrive
            Hyper-V\Get-VMFloppyDiskDrive SQL01 | Should -Be mine
        }
        finally {
            $env:PSModulePath = $before
            Remove-Module $Name -ErrorAction Ignore
            Clear-SimulatedGap
        }
    }

    It 'with -SkipSleep, until the next cluster' {
        $null = Start-SimulatedCluster -SkipSleep -Clock virtual
        $start = Get-Date
        Start-Sleep 600
        Invoke-Command NODE2 { Start-Sleep -Milliseconds 60000 }
        [int]((Get-Date) - $start).TotalMinutes | Should -Be 11
        $null = Start-SimulatedCluster -Clock slept
        (Measure-Command { Start-Sleep -Milliseconds 100 }).TotalMilliseconds | Should -BeGreaterThan 90
    }
}
