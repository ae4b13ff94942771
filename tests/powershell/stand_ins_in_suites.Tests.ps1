# Stand-ins that tests set and remove. Each block runs on NODE1, in a runspace that has run a file of stand-ins.
Describe 'In a suite' {
    AfterEach { Clear-SimulatedGap }

    BeforeAll {
        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        $env:WSFCSIM_STAND_INS = "$TestDrive/stand-ins.ps1"
        Set-Content $env:WSFCSIM_STAND_INS {
            Set-StandIn -Service Backup Running
            Set-StandIn -Registry HKLM:\Vendor @{ Build = 7 }
            Set-StandIn -Class Fan @{ Id = 1 }
            function Get-Site { 'Oslo' }
            function Stop-Computer { }
        }.ToString()
        $inCaller = "the caller's stand-in in a remote block: "
    }
    AfterAll { $env:WSFCSIM_STAND_INS = $null }
    BeforeEach { Clear-SimulatedGap }

    It 'a new cluster resets a supplied service' {
        Invoke-Command NODE2 { Stop-Service Backup; Set-Service Backup -StartupType Disabled }
        $null = Start-SimulatedCluster $PSScriptRoot/cluster.scn
        Invoke-Command NODE2 { Get-Service Backup | ForEach-Object { "$($_.Status) $($_.StartType)" } } | Should -Be 'Running Automatic'
    }

    It 'there is "<value>" and the gap "<gap>" in <block>' -ForEach @(
        @{ block = { Set-StandIn -Service Backup Stopped; Remove-StandIn -Service backup; "$((Get-Service Backup).Status)" }; value = 'Running' }
        @{ block = { Set-StandIn -Class Fan @() -ComputerName NODE2; Set-StandIn -Class Fan @{ Id = 2 }; Remove-StandIn -Class Fan -ComputerName NODE2; (Get-CimInstance Fan -ComputerName NODE2).Id }; value = '2' }
        @{ block = { Remove-StandIn -Registry hklm:/vendor/; Test-Path HKLM:\Vendor }; value = 'False'; gap = 'HKLM:\Vendor' }
        @{ block = { Set-StandIn -Command Get-Site { 1 }; Set-StandIn -Property VirtualMachine.Name a; Remove-StandIn; Get-Site; (Get-VM).Name }; value = 'Oslo SQL01' }
        @{ block = { Set-StandIn -Property VirtualMachine.NumaNodesCount 2; Remove-StandIn; (Get-VM).NumaNodesCount }; gap = 'VirtualMachine.NumaNodesCount' }
        @{ block = { Set-StandIn -Command Get-VM { }; Set-StandIn -Command Get-Service { }; Remove-StandIn; (Get-VM).Name; (Get-Service vmms).Name }; value = 'SQL01 vmms' }
        @{ block = { Set-StandIn -Command Get-WURebootStatus { 1 }; Import-Module PSWindowsUpdate; Get-WURebootStatus; Remove-StandIn; Get-WURebootStatus -Silent }; value = '1 False' }
        @{ block = { Remove-StandIn -Command Stop-Computer; ${function:Stop-Computer} -match 'simulated hosts' }; value = 'True' }
        @{ block = { try { Remove-StandIn -Service Typo -ErrorAction Stop } catch { "$_" } }; value = "No stand-in for 'Typo' matches." }
        @{ block = { Set-StandIn -Property VirtualMachine.Notes { throw 'no' }; (Get-VM).Notes }; gap = 'a stand-in that failed: property VirtualMachine.Notes: no' }
        @{ block = { Set-StandIn -Property Fan.Id { 1 / 0 }; (Get-CimInstance Fan).Id }; gap = 'a stand-in that failed: property Fan.Id: Attempted to divide by zero.' }
    ) {
        "$(Invoke-Command NODE1 $block -ErrorAction Stop)" | Should -Be "$value"
        (Get-SimulatedGap).Name -join '; ' | Should -Be "$gap"
    }

    It 'a remote block that asks <ask> misses "<gap>" after <change>' -ForEach @(
        @{ change = { Set-StandIn -Service Backup Stopped -ComputerName NODE2 }; ask = { Get-Service Backup }; gap = 'service Backup on NODE2' }
        @{ change = { Set-StandIn -Service Backup Stopped -ComputerName NODE1 }; ask = { Get-Service Backup } }
        @{ change = { Set-StandIn -Service Backup Running }; ask = { Get-Service Backup } }
        @{ change = { Set-StandIn -Service Backup Stopped }; ask = { Get-Service vmms; Set-StandIn -Service Backup Stopped; Get-Service Backup } }
        @{ change = { Remove-StandIn -Service Backup }; ask = { Get-Service Backup }; gap = 'service Backup' }
        @{ change = { Set-StandIn -Registry HKLM:\Vendor @{ Build = 8 } }; ask = { Get-ItemProperty HKLM:\Vendor }; gap = 'registry HKLM:\Vendor' }
        @{ change = { Set-StandIn -Registry HKLM:\Other @{ Build = 8 } }; ask = { Get-ItemProperty HKLM:\Vendor } }
        @{ change = { Set-StandIn -Class Fan @() }; ask = { Get-CimInstance Fan }; gap = 'class Fan' }
        @{ change = { Set-StandIn -Command Get-VM { } }; ask = { Get-VM }; gap = 'command Get-VM' }
        @{ change = { Set-StandIn -Property VirtualMachine.Notes a }; ask = { (Get-VM).Notes }; gap = 'property VirtualMachine.Notes' }
        @{ change = { Set-StandIn -Property VirtualMachine.Notes a }; ask = { (Get-VM).Name } }
        @{ change = { Set-StandIn -Property MSFT_NetAdapter.Status Down }; ask = { (Get-NetAdapter).Status }; gap = 'property MSFT_NetAdapter.Status' }
    ) {
        # The outer block names no Invoke-Command, which would import the modules each time.
        $null = Invoke-Command NODE1 ([scriptblock]::Create("$change; & ('Invoke-' + 'Command') NODE2 { $ask }")) -ErrorAction Stop
        (Get-SimulatedGap).Name -join '; ' | Should -Be ($gap ? $inCaller + $gap : '')
    }

    It 'the examples of the help run' {
        $examples = 'Set-StandIn', 'Remove-StandIn' | ForEach-Object { (Get-Help $_).examples.example.code }
        $examples.Count | Should -Be 7
        Invoke-Command NODE1 ([scriptblock]::Create($examples -join "`n")) -ErrorAction Stop
    }
}
