# A VM that hangs (docs/fidelity/vms.md), as scripts and typed lines meet it.
BeforeAll {
    $script:scenario = Join-Path $PSScriptRoot cluster.scn

    # The script under test, with production commands only. It returns the roles whose migrations it has canceled.
    function Invoke-Drain([string]$Node, [int]$TimeoutMinutes) {
        $deadline = (Get-Date).AddMinutes($TimeoutMinutes)
        $null = Suspend-ClusterNode $Node -Drain
        while ((Get-ClusterNode $Node).DrainStatus -eq 'InProgress' -and (Get-Date) -lt $deadline) {
            Start-Sleep -Seconds 10
        }
        if ((Get-ClusterNode $Node).DrainStatus -eq 'Completed') { return }
        Get-ClusterGroup | Where-Object { $_.OwnerNode.Name -eq $Node -and $_.GroupType -eq 'VirtualMachine' } |
            ForEach-Object {
                $null = Move-ClusterVirtualMachineRole -Name $_.Name -Cancel -ErrorAction Stop
                $_.Name
            }
        $null = Resume-ClusterNode $Node -Failback Immediate
    }

    function Get-MigrationState([string]$Name) {
        (Get-ClusterResource "Virtual Machine $Name" | Get-ClusterParameter MigrationState).Value
    }
}

Describe 'A VM that hangs' {
    BeforeEach { $null = Start-SimulatedCluster $script:scenario -Clock virtual -SkipSleep }

    It 'is noticed by a drain script with a time-out, which cancels its migration' {
        $null = Invoke-Wsfcsim 'fault vm SQL01 hangs when SQL01 enters data transfer after 1s'
        $start = Get-Date
        Invoke-Drain NODE1 -TimeoutMinutes 10 | Should -Be 'SQL01'
        ((Get-Date) - $start).TotalMinutes | Should -BeGreaterOrEqual 10
        Get-MigrationState SQL01 | Should -Be 4
        (Get-ClusterNode NODE1).State | Should -Be 'Up'
        $vm = Get-VM SQL01 -ComputerName NODE1
        $vm.State | Should -Be 'Running'
        $vm.Uptime.TotalMinutes | Should -BeGreaterOrEqual 10

        $null = Invoke-Wsfcsim 'fault vm SQL01 return'
        Invoke-Drain NODE1 -TimeoutMinutes 10 | Should -BeNullOrEmpty
        (Get-ClusterGroup SQL01).OwnerNode.Name | Should -Not -Be 'NODE1'
    }

    It 'makes a drain with -Wait fail after 30 minutes' {
        $null = Invoke-Wsfcsim 'fault vm SQL01 hangs'
        { Suspend-ClusterNode NODE1 -Drain -Wait -ErrorAction Stop } | Should -Throw '*no progress for 30 minutes*'
        Get-MigrationState SQL01 | Should -Be 2
    }

    It 'makes <Line> fail in the modules and in the console' -ForEach @(
        @{ Before = 'Stop-VM NEW01 -TurnOff'; Line = 'Start-VM NEW01'; Message = "'NEW01' is still Starting" }
        @{ Before = 'Get-VM'; Line = 'Stop-VM NEW01 -Force'; Message = "'NEW01' is still Stopping" }
        @{ Before = 'Get-VM'; Line = 'Save-VM NEW01'; Message = "'NEW01' is still Saving" }
        @{ Before = 'Get-VM'; Line = 'Restart-VM NEW01 -Type Reboot -Force'; Message = "'NEW01' is still Stopping" }
        @{ Before = 'Get-VM'; Line = 'Stop-VM NEW01 -TurnOff'; Message = 'worker process hangs' }
        @{ Before = 'Get-VM'; Line = 'Save-VM WEB01'; Message = "'WEB01' failed to save" }
    ) {
        $lines = "$Before -ComputerName NODE2", 'fault vm *01 hangs'
        $lines | ForEach-Object { $null = Invoke-Wsfcsim $_ }
        { & ([scriptblock]::Create("$Line -ComputerName NODE2 -ErrorAction Stop")) } | Should -Throw "*$Message*"

        $typed = $lines + "try { $Line -ComputerName NODE2 -ErrorAction Stop } catch { `"caught `$_`" }"
        $output = $typed | & (Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim) shell $script:scenario
        @($output) -like "caught *$Message*" | Should -HaveCount 1
    }
}
