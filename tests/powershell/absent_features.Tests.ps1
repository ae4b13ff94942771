# Hyper-V's cmdlets for features that the simulation does not have.
Describe 'The module Hyper-V' {
    BeforeAll { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }

    It 'has 238 cmdlets with valid parameter sets' {
        (Get-Command -Module Hyper-V -CommandType Cmdlet | Where-Object ParameterSets).Count | Should -Be 238
    }

    It 'has parameters that differ between sets' {
        $sets = (Get-Command New-VHD).Parameters.SizeBytes.ParameterSets
        $sets.FixedWithoutSource.IsMandatory, $sets.Differencing.IsMandatory | Should -Be $true, $false
    }

    It 'says what is not modelled, and obeys -ErrorAction' {
        Get-VMVideo SQL01 -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure.FullyQualifiedErrorId | Should -BeLike 'NotModelled,*'
        { Get-VM | Debug-VM -ErrorAction Stop } | Should -Throw 'The cmdlet Debug-VM is not modelled.'
    }

    It 'lists nothing where there is nothing, but checks the VM or host' {
        $rows = Import-Csv "$PSScriptRoot/../../clients/powershell/data/Hyper-V/cmdlets.csv"
        foreach ($command in Get-Command $rows.Where({ $_.handler -eq 'AbsentFeatures.Get' }).cmdlet) {
            $key, $name = $command.Parameters.VMName ? ('VMName', 'SQL01') : ('ComputerName', 'NODE2')
            $known, $unknown = @{ $key = $name }, @{ $key = 'NOBODY' }
            & $command @known -ErrorAction Stop | Should -BeNullOrEmpty
            { & $command @unknown -ErrorAction Stop } | Should -Throw '*NOBODY*'
        }
    }
}
