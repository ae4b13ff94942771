# A false check or await fails in PowerShell (docs/testing/assertions.md).
BeforeDiscovery {
    $pairs = Get-Content $PSScriptRoot/../assertions/pairs.txt | Where-Object { $_ -notlike '#*' } |
        ConvertFrom-Csv -Delimiter ';' -Header Before, Holds, Fails |
        ForEach-Object { @{ Before = $_.Before -replace '^-$', '# nothing'; Holds = $_.Holds; Fails = $_.Fails } }
}

BeforeAll {
    $cluster = "$PSScriptRoot/../assertions/cluster.scn"
    $false_ = 'check group web OwnerNode B'

    # Returns the exit code and the output of a script under --strict.
    function Invoke-Strict([string] $Script) {
        Set-Content $TestDrive/script.ps1 $Script
        $program = Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim
        $path = "PATH=$(Split-Path $env:WSFCSIM_TEST_PWSH):$env:PATH"
        $output = env $path $program powershell $cluster --strict -- -NoProfile -File $TestDrive/script.ps1 2>&1
        [pscustomobject]@{ Code = $LASTEXITCODE; Text = $output -join "`n" }
    }
}

Describe 'Assertions' {
    BeforeEach { $null = Start-SimulatedCluster $cluster }

    It 'tell <Holds> from <Fails>' -ForEach $pairs {
        Assert-Wsfcsim $Before
        { Assert-Wsfcsim $Fails } | Should -Throw -ErrorId 'AssertionFailed*'
        { Invoke-Wsfcsim $Fails -ErrorAction Stop } | Should -Throw -ErrorId 'AssertionFailed*'
        Assert-Wsfcsim advance 2s # a fault of the first line that never happens would fail the session
        $null = Start-SimulatedCluster $cluster
        Assert-Wsfcsim $Before
        Assert-Wsfcsim $Holds | Should -BeNullOrEmpty
        Invoke-Wsfcsim $Holds -ErrorAction Stop
    }

    It 'of Assert-Wsfcsim throw for <Line>' -ForEach @(
        @{ Line = 'fault host NODE9 crash'; Reason = "*there is no host 'NODE9'*" }
        @{ Line = 'Suspend-ClusterNode NODE9'; Reason = '*ERROR_CLUSTER_NODE_NOT_FOUND*' }
        @{ Line = 'control "Virtual Machine web" 0x01600004 text=Z'; Reason = '*ERROR_CLUSTER_NODE_NOT_FOUND*' }
        @{ Line = "# two lines`ncheck node A State Down"; Reason = 'check node A State Down: check failed: *' }
    ) {
        { Assert-Wsfcsim $Line } | Should -Throw $Reason
    }

    It 'that hold too early fail, unless they have the word still' {
        Assert-Wsfcsim fault host A crash
        { Assert-Wsfcsim await role web State Online within 1min } | Should -Throw '*not proved: this holds, but*'
        Assert-Wsfcsim await still role web State Online within 1min *>&1 | Should -BeNullOrEmpty
    }

    It 'of Assert-Wsfcsim take words, and ERROR_IO_PENDING' {
        Assert-Wsfcsim check resource 'Virtual Machine web' State Online
        Assert-Wsfcsim move web node=B
        Assert-Wsfcsim await group web OwnerNode B within 1min
    }

    It 'take a list without quotes in <_>' -ForEach 'Assert-Wsfcsim', 'Invoke-Wsfcsim' {
        & $_ host C memory=1GB
        & $_ Add-ClusterNode C
        & $_ Suspend-ClusterNode -Name A,C
        & $_ fault partition A,B C cut
        & $_ advance 1d
        Assert-Wsfcsim check ever paused node A,C
        Assert-Wsfcsim check node C State Down
    }

    It 'run the lines of an array that has a comment: <Lines>' -ForEach @(
        @{ Lines = "# The VM's owner", 'check group web OwnerNode B' }
        @{ Lines = '', '#owner', '', 'check node A State Up', 'check group web OwnerNode B' }
        @{ Lines = 'check resource "Virtual Machine web" State Online # it runs', 'check group web OwnerNode B' }
    ) {
        Set-Content $TestDrive/checks.txt $Lines
        { Assert-Wsfcsim (Get-Content $TestDrive/checks.txt) } | Should -Throw -ErrorId 'AssertionFailed*'
        { Assert-Wsfcsim @Lines } | Should -Throw -ErrorId 'AssertionFailed*'
        { Invoke-Wsfcsim $Lines -ErrorAction Stop } | Should -Throw -ErrorId 'AssertionFailed*'
        Assert-Wsfcsim ($Lines -replace 'OwnerNode B', 'OwnerNode A')
    }

    It 'throw for other arrays of lines: <Lines>' -ForEach @(
        @{ Lines = 'check node A State Up', '', 'check group web OwnerNode B' }
        @{ Lines = 'Get-VM', "# The VM's owner", 'check group web OwnerNode B' }
    ) {
        { Assert-Wsfcsim $Lines } | Should -Throw -ErrorId 'InvalidLine*'
    }

    It 'take the words of one line from an array' {
        $words = 'Set-VM', 'web', '-Notes', 'ticket #1'
        Assert-Wsfcsim $words
        (Get-VM web).Notes | Should -Be 'ticket #1'
    }

    It 'refuse a check of the history until the script has used a reopened database' {
        $null = Start-SimulatedCluster $cluster -Database $TestDrive/lab.db
        $null = Start-SimulatedCluster -Database $TestDrive/lab.db
        Assert-Wsfcsim check node A State Up
        { Assert-Wsfcsim check downtime web below 1s } | Should -Throw '*v_outage*'
        $null = Get-ClusterNode
        Assert-Wsfcsim check downtime web below 1s
        $null = Start-SimulatedCluster $cluster
    }

    It 'get no warning about threads beside a subscription and other runspaces' {
        Register-CimIndicationEvent -Namespace root/MSCluster MSCluster_EventGroupStateChange -SourceIdentifier moved
        try {
            $output = & {
                Assert-Wsfcsim move web node=B
                Wait-Event moved -Timeout 60
                1, 2 | ForEach-Object -Parallel { Import-Module Wsfcsim; Assert-Wsfcsim advance 1min }
                Assert-Wsfcsim check role web OwnerNode B
            } 3>&1
        } finally {
            Unregister-Event moved
            Get-Event | Remove-Event
        }
        $output | Where-Object { $_ -is [System.Management.Automation.WarningRecord] } | Should -BeNullOrEmpty
    }

    It 'leave the status of a control line to the script that uses Invoke-Wsfcsim' {
        Invoke-Wsfcsim 'move nothing' -ErrorAction Stop | Should -BeLike 'ERROR_GROUP_NOT_FOUND*'
    }

    It 'write an error for <_>' -ForEach @(
        'Invoke-Wsfcsim $false_', '$null = Invoke-Wsfcsim $false_', 'Invoke-Wsfcsim $false_ | Out-Null'
        '[void](Invoke-Wsfcsim $false_)', 'Invoke-Wsfcsim $false_ > $null', '$false_ | Invoke-Wsfcsim'
        'if ($true) { Invoke-Wsfcsim $false_ }', '1 | ForEach-Object { Invoke-Wsfcsim $false_ }'
        'function Test-Owner { Invoke-Wsfcsim $false_ }; Test-Owner', 'function Test-Owner { Invoke-Wsfcsim $false_ }; $null = Test-Owner'
        '(1, 2).ForEach({ Invoke-Wsfcsim $false_ })', '$steps = @{ Last = { Invoke-Wsfcsim $false_ } }; & $steps.Last'
        'class Dropping { static [string] Test($line) { Invoke-Wsfcsim $line; return "" } }; $text = [Dropping]::Test($false_)'
    ) {
        $ErrorActionPreference = 'Stop'
        $script = [scriptblock]::Create($_)
        { & $script } | Should -Throw '*check failed: OwnerNode of web is A'
    }

    It 'only return their text for <_>' -ForEach @(
        '$text = Invoke-Wsfcsim $false_; $text', 'Invoke-Wsfcsim $false_ | Select-Object -First 5'
        'if (Invoke-Wsfcsim $false_) { "check failed" }', '"$(Invoke-Wsfcsim $false_)"', '@(Invoke-Wsfcsim $false_)[0]'
        '$all = foreach ($i in 1) { Invoke-Wsfcsim $false_ }; $all', 'while (Invoke-Wsfcsim $false_) { "check failed"; break }'
        'function Test-Owner { Invoke-Wsfcsim $false_ }; $text = Test-Owner; $text'
        '"check failed" | Where-Object { Invoke-Wsfcsim $false_ }'
        '@("check failed").Where({ Invoke-Wsfcsim $false_ })', '$all = @(1).ForEach{ Invoke-Wsfcsim $false_ }; $all'
        '(1 | Select-Object @{ Name = "Text"; Expression = { Invoke-Wsfcsim $false_ } }).Text'
        'class Returning { static [string] Test($line) { return Invoke-Wsfcsim $line } }; $text = [Returning]::Test($false_); $text'
        'Invoke-Wsfcsim $false_ -ErrorAction Ignore'
    ) {
        $ErrorActionPreference = 'Stop'
        & ([scriptblock]::Create($_)) | Should -BeLike 'check failed*'
    }
}

Describe 'Strict mode' {
    It 'fails for each error of the simulator that is displayed' {
        $run = Invoke-Strict @'
Invoke-Wsfcsim check group web OwnerNode B
$null = Invoke-Wsfcsim await group web OwnerNode B within 1min
Invoke-Wsfcsim fault host NODE9 crash
Start-SimulatedCluster nope.scn
Invoke-Wsfcsim Suspend-ClusterNode NODE9
Step-SimulatedTime 600
1 | ForEach-Object -Parallel { Import-Module Wsfcsim; Invoke-Wsfcsim check node A State Down }
Clear-SimulatedGap
'@
        $run.Code | Should -Be 1
        $summary = ($run.Text -split 'strict mode fails the run')[1]
        foreach ($line in 1..6) { $summary | Should -Match "script.ps1:${line}: " }
        $summary | Should -Match 'State of A is Up'
    }

    It 'passes if they are caught, silenced or redirected' {
        $run = Invoke-Strict @'
try { Invoke-Wsfcsim fault host NODE9 crash -ErrorAction Stop } catch { "caught $_" }
try { Assert-Wsfcsim check node A State Down } catch { $_ | Out-String }
Invoke-Wsfcsim fault host NODE9 crash -ErrorAction SilentlyContinue
Start-SimulatedCluster nope.scn 2>$null
$all = Invoke-Wsfcsim fault host NODE9 crash 2>&1
Invoke-Wsfcsim check node A State Down 2>&1
& { Invoke-Wsfcsim fault host NODE9 crash } *>&1
try { Assert-Wsfcsim check node A State Down } catch { $_ }
try { Assert-Wsfcsim check node A State Down } catch { Write-Error $_ }
Write-Error 'the script''s own'
'@
        $run.Code | Should -Be 0 -Because $run.Text
    }

    It 'gives <Notes> notes and passes after <Script>' -ForEach @(
        @{ Notes = 1; Script = '1, 2 | ForEach-Object { Invoke-Wsfcsim ''control "Virtual Machine web" 0x01600004 text=B''; Start-Sleep 60; Move-VM web A }' }
        @{ Notes = 0; Script = 'Move-ClusterVirtualMachineRole web -Node B; Move-VM web A' }
    ) {
        $run = Invoke-Strict $Script
        $run.Code | Should -Be 0 -Because $run.Text
        [regex]::Matches($run.Text, 'note: .*MoveClusterGroupEx').Count | Should -Be $Notes -Because $run.Text
    }

    It 'fails for a failed line of the set-up, even if its warning is hidden' {
        Set-Content $TestDrive/wrong.scn ((Get-Content $cluster) + $false_)
        $run = Invoke-Strict "Start-SimulatedCluster $TestDrive/wrong.scn -WarningAction Ignore"
        $run.Code | Should -Be 1
        $run.Text | Should -Match 'line of the set-up has failed: .*wrong.scn:10'
    }

    It 'is not needed for Assert-Wsfcsim to end a script' {
        $run = Invoke-Strict 'Assert-Wsfcsim check node A State Down; "went" + " on"'
        $run.Code | Should -Be 1
        $run.Text | Should -Not -Match 'went on'
    }
}

Describe 'The exit code of a script' {
    It 'is kept after #Requires has imported a module' {
        (Invoke-Strict "#Requires -Modules Storage`nexit 7").Code | Should -Be 7
    }

    It 'is 1 after a false assertion under <Preference>, and <Parameter>' -ForEach @(
        @{ Preference = 'SilentlyContinue'; Parameter = '' }
        @{ Preference = 'Ignore'; Parameter = '-ErrorAction Ignore' }
        @{ Preference = 'Continue'; Parameter = '-ErrorAction SilentlyContinue' }
    ) {
        $run = Invoke-Strict @"
`$ErrorActionPreference = '$Preference'
function Test-Owner { Assert-Wsfcsim $false_ $Parameter }
try { Test-Owner } catch { 'caught ' + `$_.FullyQualifiedErrorId }
Test-Owner
'went' + ' on'
"@
        $run.Code | Should -Be 1 -Because $run.Text
        $run.Text | Should -Match '(?s)caught AssertionFailed.*check failed'
        $run.Text | Should -Not -Match 'went on'
    }
}

Describe 'A mock object of the type CimInstance' {
    It 'binds to the parameters of that type' {
        Mock Get-ClusterGroupSet { New-MockObject -Type Microsoft.Management.Infrastructure.CimInstance }
        Mock Remove-ClusterGroupSet
        Remove-ClusterGroupSet -InputObject (Get-ClusterGroupSet)
        Get-ClusterGroupSet | Remove-ClusterGroupSet
        Should -Invoke Remove-ClusterGroupSet -Times 2 -Exactly
    }
}
