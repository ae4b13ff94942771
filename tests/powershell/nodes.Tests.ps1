# Commands about a node itself reach the simulated host, and never this machine. Tests name the module when they
# restart or stop a computer: if the module lost its function, they fail instead of running PowerShell's cmdlet.
BeforeAll {
    $scenario = Join-Path $PSScriptRoot cluster.scn
    $called = Join-Path $TestDrive called
    $before = $env:PATH
    foreach ($program in 'shutdown', 'reboot', 'poweroff', 'halt', 'systemctl', 'wsfcsim-probe') {
        $file = Join-Path $TestDrive $program
        Set-Content $file "#!/bin/sh`necho $program >>'$called'"
        chmod +x $file
    }
    $env:PATH = "$TestDrive`:$env:PATH"
    foreach ($name in 'Restart-Computer', 'Stop-Computer', 'Invoke-Command', 'Stop-Service') {
        if ((Get-Command $name).Source -ne 'Wsfcsim') { throw "$name is not the module's" }
    }
}

AfterAll { $env:PATH = $before }

Describe 'A simulated node' {
    BeforeEach { $null = Start-SimulatedCluster $scenario -Clock virtual }
    AfterEach { Test-Path $called | Should -BeFalse }

    It 'is restarted by its name, and as this computer' {
        $env:COMPUTERNAME | Should -Be NODE1
        Wsfcsim\Restart-Computer -ComputerName NODE2 -Force -Wait
        Wsfcsim\Restart-Computer -Wait
        (Get-ClusterNode | Where-Object State -eq Up).Count | Should -Be 3
        [Wsfcsim.Library]::Time.TotalMinutes | Should -BeGreaterThan 4
    }

    It 'still runs when Restart-Computer returns without -Wait' {
        foreach ($options in @{ ComputerName = 'NODE2' }, @{ ComputerName = 'NODE3'; Wait = $true; Timeout = 0 }) {
            Wsfcsim\Restart-Computer @options -ErrorAction Stop
            (Get-ClusterNode $options.ComputerName).State | Should -Not -Be Down
            Step-SimulatedTime 90s
            (Get-ClusterNode $options.ComputerName).State | Should -Be Down
            Step-SimulatedTime 5min
        }
    }

    It 'is an error when it is not back within -Timeout, which all hosts share' {
        $began = Get-Date
        Wsfcsim\Restart-Computer NODE2, NODE3 -Wait -For PowerShell -Delay 2 -Timeout 60 -ErrorVariable failed 2>$null
        [int]((Get-Date) - $began).TotalSeconds | Should -Be 60
        $failed.FullyQualifiedErrorId | Should -Be (, 'RestartComputerTimeout,Restart-Computer' * 2)
        "$($failed[1])" | Should -BeLike "*'NODE3'*60 seconds*"
    }

    It 'has a time-out that a script catches by its type' {
        $caught = try { Wsfcsim\Restart-Computer NODE2 -Wait -Timeout 10 -ErrorAction Stop }
        catch [Microsoft.PowerShell.Commands.RestartComputerTimeoutException] { $_ }
        "$caught" | Should -BeLike '*within 10 seconds*'
    }

    It 'is awaited without a limit' {
        Invoke-Wsfcsim timing restart=1000h
        Wsfcsim\Restart-Computer NODE2 -Wait -ErrorAction Stop
        (Get-ClusterNode NODE2).State | Should -Be Up
    }

    It 'is not restarted with an option that needs -Wait' {
        { Wsfcsim\Restart-Computer NODE2 -Timeout 60 -ErrorAction Stop } | Should -Throw '*valid only with -Wait*'
        Step-SimulatedTime 90s
        (Get-ClusterNode NODE2).State | Should -Be Up
    }

    It 'is shut down' {
        Wsfcsim\Stop-Computer NODE3 -Force
        (Get-ClusterNode NODE3).State | Should -Be Down
        { Invoke-Command -ComputerName NODE3 { 1 } -ErrorAction Stop } | Should -Throw "The host 'NODE3' does not answer."
    }

    It 'is not another computer' {
        { Wsfcsim\Restart-Computer nowhere -ErrorAction Stop } | Should -Throw "There is no simulated host 'nowhere'."
    }

    It 'has the Cluster service' {
        Stop-Service ClusSvc -ComputerName NODE2
        (Get-Service ClusSvc -ComputerName NODE2).Status | Should -Be Stopped
        (Get-ClusterNode NODE2).State | Should -Be Down
        Get-Service ClusSvc -ComputerName NODE2 | Start-Service
        (Get-ClusterNode NODE2).State | Should -Be Up
    }

    It 'has event logs' {
        Invoke-Wsfcsim fault host NODE1 crash
        Step-SimulatedTime 5min
        $asked = Get-Date
        $lost = Get-WinEvent -FilterHashtable @{ LogName = 'System'; Id = 1135, 9; Level = 1; StartTime = (Get-Date).AddMinutes(-6) } -ComputerName NODE2
        $lost.Id | Should -Be 1135
        $lost.Message | Should -BeLike '*NODE1*'
        $lost.TimeCreated | Should -BeLessThan (Get-Date)
        $lost.TimeCreated | Should -BeGreaterThan $asked.AddMinutes(-5)
        (Get-WinEvent System -ComputerName NODE2 -FilterXPath '*[System[EventID=1135 and TimeCreated[timediff(@SystemTime) <= 3600000]]]').Id | Should -Be 1135
        (Get-WinEvent -ProviderName '*FailoverClustering' -ComputerName NODE2 -MaxEvents 2).Count | Should -Be 2
        $lost | Out-String | Should -Match 'ProviderName: Microsoft-Windows-FailoverClustering'
        { Get-WinEvent System -ComputerName NODE1 -ErrorAction Stop } | Should -Throw '*RPC server*'
        { Get-WinEvent -FilterHashtable @{ LogName = 'System'; Id = 9 } -ComputerName NODE2 -ErrorAction Stop } | Should -Throw 'No events were found*'
        { Get-WinEvent System -FilterXPath '*[' -ComputerName NODE2 -ErrorAction Stop } | Should -Throw '-FilterXPath*'
    }

    It 'has a drive C:' {
        $null = New-Item -ItemType Directory -Force C:\Temp
        (Get-ClusterLog NODE1 -Destination C:\Temp).FullName | Should -Exist
        Remove-Item -Recurse C:\Temp
    }

    It 'runs a block' {
        $name = 'SQL01'
        $results = Invoke-Command -ComputerName NODE1, NODE2 -ArgumentList 7 {
            param($number)
            [pscustomobject]@{ Node = $env:COMPUTERNAME; Number = $number; Role = $using:name; Other = $scenario }
        }
        $results.Node | Should -Be NODE1, NODE2
        $results.PSComputerName | Should -Be NODE1, NODE2
        $results[0].Number, $results[0].Role, $results[0].Other | Should -Be 7, SQL01, $null
        $group = Invoke-Command -ComputerName NODE1 { Get-ClusterGroup SQL01 }
        $group.State | Should -Be Online
        $group.psobject.TypeNames[0] | Should -BeLike 'Deserialized.*'
        $env:COMPUTERNAME | Should -Be NODE1
    }

    It 'runs a file, and shows what it writes to the host' {
        Set-Content TestDrive:/greet.ps1 'Write-Host "on $env:COMPUTERNAME"'
        "$(Invoke-Command -ComputerName NODE2 -FilePath TestDrive:/greet.ps1 6>&1)" | Should -Be 'on NODE2'
    }

    It 'is the node of one runspace alone' {
        $meeting = [System.Threading.Barrier]::new(2)
        $seen = 'NODE2', 'NODE3' | ForEach-Object -Parallel {
            Import-Module Wsfcsim
            Invoke-Command -ComputerName $_ -ArgumentList $using:meeting {
                $null = $args[0].SignalAndWait(60000)
                "$env:COMPUTERNAME=$((Get-VMHost).Name)"
                $null = $args[0].SignalAndWait(60000)
            }
        }
        $seen | Sort-Object | Should -Be 'NODE2=NODE2', 'NODE3=NODE3'
        $env:COMPUTERNAME | Should -Be NODE1
    }

    It 'runs virtual machines without a cluster' {
        Set-Content TestDrive:/host.scn 'host ALONE memory=8GiB'
        Start-SimulatedCluster TestDrive:/host.scn
        $machine = New-VM APP -Generation 2 | Start-VM -Passthru | Wait-VM -Passthru
        $machine.ComputerName, $machine.State, $machine.Heartbeat | Should -Be ALONE, Running, OkApplicationsHealthy
        $machine.Generation | Should -Be 2
    }

    It 'is restarted from a block' {
        Invoke-Command -ComputerName NODE2 { & ${function:Restart-Computer} -Force }
        (Get-ClusterNode NODE2).State | Should -Not -Be Down
        Step-SimulatedTime 90s
        (Get-ClusterNode NODE2).State | Should -Be Down
    }

    It 'has none of the programs of this machine' {
        { Invoke-Command -ComputerName NODE2 { wsfcsim-probe } -ErrorAction Stop } | Should -Throw '*not recognized*'
        { Invoke-Command -ComputerName NODE2 { & "$using:TestDrive/wsfcsim-probe" } -ErrorAction Stop } | Should -Throw '*not recognized*'
        { Invoke-Command -ComputerName NODE2 { Start-Process wsfcsim-probe } -ErrorAction Stop } | Should -Throw '*runs no programs*'
    }

    It 'has a shutdown program that refuses' {
        # Never call PowerShell's own Restart-Computer here: some versions run /sbin/shutdown whatever PATH says.
        $refused = & "$PSScriptRoot/../../clients/powershell/programs/shutdown" 2>&1
        $LASTEXITCODE | Should -Be 1
        "$refused" | Should -BeLike '*are simulated*'
    }

    It 'leaves other blocks to PowerShell' {
        Invoke-Command { $args[0] + 1 } -ArgumentList 2 | Should -Be 3
    }
}

Describe 'The tests' {
    It 'never restart or stop a computer without naming the module' {
        # The manual's scripts must work on Windows as they are. Only rehearsals run them, and they have their guards.
        $commands = foreach ($file in Get-ChildItem $PSScriptRoot/.. -Recurse -Filter *.ps1 -Exclude Restart.ps1, Update-Nodes.ps1) {
            [System.Management.Automation.Language.Parser]::ParseFile($file, [ref]$null, [ref]$null).
                FindAll({ $args[0] -is [System.Management.Automation.Language.CommandAst] }, $true)
        }
        $commands.GetCommandName() -match '(Restart|Stop)-Computer$' | Sort-Object -Unique |
            Should -Be 'Wsfcsim\Restart-Computer', 'Wsfcsim\Stop-Computer'
    }
}
