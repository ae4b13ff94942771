# Export-WsfcsimInventory.ps1 where Windows differs from the simulator's modules, or something cannot be read.
BeforeAll {
    $collector = Join-Path $PSScriptRoot ../../clients/collector/Export-WsfcsimInventory.ps1
    $wsfcsim = Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim
    $null = Start-SimulatedCluster (Join-Path $PSScriptRoot ../inventory/stretched.scn) -Clock virtual

    # Every file that the collector writes must be usable.
    function Read-Inventory([hashtable] $Options = @{}) {
        $null = & $collector $TestDrive/inventory.json -Force -Days 0 @Options -WarningAction Ignore 2>$null
        $notes = & $wsfcsim import $TestDrive/inventory.json 2>&1
        $LASTEXITCODE | Should -Be 0 -Because "$notes"
        Get-Content -Raw $TestDrive/inventory.json | ConvertFrom-Json
    }

    # On Windows some commands are functions of a module, which do not see the script's preferences.
    function Import-Failure([string[]] $Commands) {
        New-Module Other -ArgumentList $Commands {
            foreach ($command in $args) {
                Set-Item "function:script:$command" {
                    [CmdletBinding()] param($CimSession)
                    $PSCmdlet.WriteError([Management.Automation.ErrorRecord]::new(
                            [Exception] 'Access is denied.', 'Denied', 'PermissionDenied', $CimSession))
                }
            }
        } | Import-Module -Global
    }
    $whole = Read-Inventory
}

Describe 'The collector on Windows' {
    AfterEach { Remove-Module Other -ErrorAction Ignore }

    It 'lists the failures of CDXML functions as problems' {
        $whole.problems | Should -BeNullOrEmpty
        Import-Failure Get-ClusterFaultDomain, Get-ClusterGroupSet, Get-ClusterAffinityRule, Get-NetAdapter
        (Read-Inventory).problems.part | Select-Object -Unique |
            Should -Be 'the fault domains', 'the group sets', 'the affinity rules', 'the switches and adapters'
        Remove-Module Other
        Import-Failure Get-NetIPAddress
        (Read-Inventory).problems | Should -HaveCount $whole.nodes.Count
    }

    It 'works where another product has commands of the same names' {
        Import-Failure Get-Cluster, Get-ClusterNode, Get-ClusterGroup, Get-VM, Get-VMHost, Get-VMSwitch
        $inventory = Read-Inventory
        $inventory.problems | Should -BeNullOrEmpty
        $inventory.vms | Should -HaveCount $whole.vms.Count
    }

    It 'leaves out a resource and a role that have gone meanwhile' {
        Mock Get-ClusterParameter { throw 'The cluster resource could not be found.' } -ParameterFilter {
            "$InputObject" -eq 'Virtual Machine corp web' }
        Mock Get-ClusterOwnerNode { throw 'The group could not be found.' } -ParameterFilter {
            "$InputObject" -eq 'CorpJob' }
        $inventory = Read-Inventory
        $inventory.problems.part | Should -Be 'the role CorpJob', 'the resource Virtual Machine corp web'
        $inventory.resources | Should -HaveCount ($whole.resources.Count - 1)
    }

    It 'reports a property that cannot be read, which PowerShell turns into $null' {
        $role = [pscustomobject] @{ Name = 'gone' } | Add-Member -PassThru ScriptProperty OwnerNode { throw 'Gone.' }
        $roles = @(Get-ClusterGroup) + $role
        Mock Get-ClusterGroup { $roles }.GetNewClosure()
        $problem = (Read-Inventory).problems
        $problem.part | Should -Be 'the role gone'
        $problem.message | Should -BeLike '*Gone.*'
    }

    It 'keeps the other VMs of a node when Get-VM reports an error for one' {
        $found = @(Get-VM -ComputerName CORPE1)
        Mock Get-VM {
            Write-Error 'The object was not found.' -ErrorAction ($PesterBoundParameters.ErrorAction ?? 'Stop')
            $found
        } -ParameterFilter { "$ComputerName" -eq 'CORPE1' }
        $inventory = Read-Inventory
        $inventory.vms | Should -HaveCount $whole.vms.Count
        $inventory.problems.node | Should -Be CORPE1
    }

    It 'anonymizes the dependency <Given>' -ForEach @(
        @{ Given = '( [corp disk] )or([corp [2]]) '; Expected = '^\( \[Resource\d+\] \)or\(\[Resource\d+\]\) $' }
        @{ Given = 'corp disk'; Expected = '^$' }
    ) {
        Mock Get-ClusterResourceDependency { [pscustomobject] @{ DependencyExpression = $Given } }
        $inventory = Read-Inventory @{ Anonymize = $true }
        $inventory.resources.dependency | Should -Match $Expected
        [bool] $inventory.problems | Should -Be ($Expected -eq '^$')
        Get-Content -Raw $TestDrive/inventory.json | Should -Not -Match corp
    }

    It 'records that a rule is soft' {
        $whole.rules.soft | Should -Not -Contain $true
        Mock Get-ClusterAffinityRule {
            [pscustomobject] @{
                Name = 'apart'; RuleType = 'DifferentNode'; Groups = 'corp web', 'corp-dc'; Enabled = 1
                SoftAntiAffinity = 1
            }
        }
        (Read-Inventory).rules.soft | Should -BeTrue
    }

    It 'explains ConstrainedLanguage mode' {
        $shell = [powershell]::Create()
        $shell.Runspace.SessionStateProxy.LanguageMode = 'ConstrainedLanguage'
        try { { $shell.AddCommand($collector).Invoke() } | Should -Throw '*ConstrainedLanguage*with -Cluster*' }
        finally { $shell.Dispose() }
    }

    It 'warns in a remote session' {
        Set-Variable PSSenderInfo remote
        { & $collector $TestDrive/remote.json -WarningAction Stop 3>$null } | Should -Throw '*remote session*'
    }
}
