# Blocks on simulated hosts, and the commands that PowerShell has only on Windows.
BeforeAll { $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual }

Describe 'Invoke-Command' {
    It 'evaluates <Block>' -ForEach @(
        @{ Block = { $using:plan.Size }; Expected = 4 }
        @{ Block = { $using:plan['Names'][1] }; Expected = 'b' }
        @{ Block = { "$using:word.$($using:plan.Names[0])" }; Expected = 'w.a' }
        @{ Block = { (Get-ClusterGroup @using:query).Name }; Expected = 'SQL01' }
        @{ Block = { ${using:a b} + $using:a_b }; Expected = 3 }
        @{ Block = { "$using:env:COMPUTERNAME $env:computername" }; Expected = 'NODE1 NODE2' }
        @{ Block = { $null -eq $using:nothing }; Expected = $true }
        @{ Block = { $Port = 5; Invoke-Command NODE3 { "$using:Port $env:COMPUTERNAME" } }; Expected = '5 NODE3' }
        @{ Block = { (Get-Command Get-VM).Source }; Expected = 'Hyper-V' }
        @{ Block = { (Get-ClusterNode | Out-String) -match 'Name +State +Type' }; Expected = $true }
    ) {
        $plan = @{ Size = 4; Names = 'a', 'b' }
        $word, $query, ${a b}, $a_b, $nothing = 'w', @{ Name = 'SQL01' }, 1, 2, $null
        Invoke-Command -ComputerName node2 $Block -ErrorAction Stop | Should -BeExactly $Expected
    }

    It 'refuses a variable that is not set' {
        { Invoke-Command NODE2 { $using:unset } } | Should -Throw -ErrorId 'UsingVariableIsUndefined*'
    }

    It 'takes nodes by position' {
        Invoke-Command (Get-ClusterNode) { hostname } | Should -Be NODE1, NODE2, NODE3
        Invoke-Command (Get-ClusterNode NODE3) { hostname } | Should -Be NODE3
        Invoke-Command NODE2, localhost -ScriptBlock { hostname } | Should -Be NODE2, NODE1
    }

    It 'passes pipeline input, and runs the body of a function' {
        function Add-All([int]$start) { $start + ($input | Measure-Object -Sum).Sum }
        1, 2 | Invoke-Command NODE2 ${function:Add-All} -ArgumentList 10 | Should -Be 13
    }

    It "sends a function of the caller" {
        function Get-Place { $global:visited = $true; hostname }
        Invoke-Command NODE2 { ${function:Get-Place} = ${using:function:Get-Place}; Get-Place } | Should -Be NODE2
        Test-Path variable:visited | Should -BeFalse
    }

    It 'keeps the order of messages, and the output before an exception' {
        $all = Invoke-Command NODE2, NODE3 { 1; Write-Warning w; Write-Verbose 2 -Verbose; throw 'x' } -ErrorAction Continue *>&1
        "$all" | Should -Be '1 w 2 x 1 w 2 x'
        Invoke-Command NODE2 { 1; 2 } | Select-Object -First 1 | Should -Be 1
    }

    It 'leaves nothing for the next block' {
        $look = {
            $global:kept, ${function:Get-Kept}, $alias:kept, $alias:sort, ${function:hostname}.Ast.Extent.Text.Length,
            ${function:Get-Imported}, $PWD.Path, $ErrorActionPreference, $PSDefaultParameterValues.Count, $Error.Count,
            $env:KEPT, $env:PATH, [Environment]::CurrentDirectory, 'text'.Kept, (Test-Path Kept:),
            @(Get-CimSession).Count -join '|'
        }
        $before = Invoke-Command NODE2 $look
        Invoke-Command NODE2 -ErrorAction Stop {
            $global:kept = 1
            function global:Get-Kept { 1 }
            function global:hostname { 1 }
            Set-Alias kept Get-Kept -Scope Global
            Remove-Alias sort
            New-Module { function Get-Imported { 1 } } | Import-Module -Global
            Set-Location $using:TestDrive
            [Environment]::CurrentDirectory = $using:TestDrive
            $global:ErrorActionPreference = 'SilentlyContinue'
            $PSDefaultParameterValues['Get-VM:Name'] = 'none'
            Write-Error lost
            $env:KEPT, $env:PATH = 1, $null
            Update-TypeData -TypeName System.String -MemberType NoteProperty -MemberName Kept -Value 1
            $null = New-PSDrive Kept FileSystem $using:TestDrive -Scope Global
            $null = New-CimSession
        }
        Invoke-Command NODE2 $look -ErrorAction Stop | Should -Be $before
        $env:KEPT | Should -BeNullOrEmpty
    }

    It "does not change the caller's data" {
        $data = @{ Item = [pscustomobject]@{ Numbers = [System.Collections.Generic.List[int]]@(1) } }
        $data.Self = $data
        Invoke-Command NODE2, NODE3 { (++($using:data).Self.Item.Numbers[0]) } | Should -Be 2, 2
        Invoke-Command NODE2 { $args[0].Clear() } -ArgumentList $data
        $data.Item.Numbers | Should -Be 1
    }
}

Describe 'The names of Windows' {
    It 'work <Place>' -ForEach @(
        @{ Place = 'in the session'; Target = @{}; Node = 'NODE1' }
        @{ Place = 'in a block'; Target = @{ ComputerName = 'NODE2' }; Node = 'NODE2' }
    ) {
        Invoke-Command @Target -ScriptBlock {
            (mkdir C:\Names\x).Name
            $null = write 10 9 | sort | tee C:\Names\a
            cp C:\Names\a C:\Names\b
            mv C:\Names\b C:\Names\x\c
            (ls C:\Names\x).Name
            cat C:\Names\x\c
            (diff 1 1, 2).InputObject
            rm C:\Names -Recurse
            (gsv ClusSvc).MachineName
            hostname.exe
        } | Should -Be x, c, 9, 10, 2, $Node, $Node
    }
}

Describe 'A function in front of a cmdlet' {
    It 'has parameters for mocks' {
        Mock Start-Process {}
        Start-Process true -Wait
        Should -Invoke Start-Process -ParameterFilter { $FilePath -eq 'true' -and $Wait }
    }

    It "obeys the caller's preferences" {
        $ErrorActionPreference = 'Stop'
        { Invoke-Command NODE2 { Write-Error failed } } | Should -Throw failed
        { Get-Service none } | Should -Throw '*no service*'
        { mkdir $TestDrive } | Should -Throw '*already exists*'
        Get-Service none -ErrorAction Ignore
        $WhatIfPreference = $true
        Stop-Service ClusSvc
        (Get-Service ClusSvc).Status | Should -Be Running
    }

    It 'passes arguments, input and errors on' {
        (Start-Process false -Wait -PassThru).ExitCode | Should -Be 1
        { Start-Process true -WorkingDirectory no-such-folder -ErrorAction Stop } | Should -Throw '*WorkingDirectory*'
        { Start-Process wsfcsim-no-such-program -NoNewWindow } | Should -Throw '*wsfcsim-no-such-program*'
        '2001-02-03', '2002-02-03' | Get-Date -Format yyyy | Should -Be 2001, 2002
        (Get-Date -UnixTimeSeconds 0 -AsUTC).Year | Should -Be 1970
        (New-TimeSpan -Hours 2).TotalMinutes | Should -Be 120
    }
}
