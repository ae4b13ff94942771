# Pings and ports follow cut links. Remote commands still cross them, which is a gap outside labs.
BeforeAll {
    $WarningPreference = 'SilentlyContinue'
    $gap = 'a remote command across a cut link'
    Set-Content "$TestDrive/three.scn" @'
host NODE1 memory=64GiB
host NODE2 memory=64GiB
host NODE3 memory=64GiB
New-Cluster -Name LAB -Node NODE1,NODE2,NODE3 -NoStorage | Out-Null
'@
}

Describe 'After <_>' -ForEach 'fault link NODE1 NODE3', 'fault partition NODE1,NODE2 NODE3' {
    BeforeAll { $fault = $_ }

    BeforeEach {
        $null = Start-SimulatedCluster "$TestDrive/three.scn"
        $session = New-PSSession NODE3
        Invoke-Wsfcsim $fault
        Clear-SimulatedGap
    }

    AfterEach {
        Remove-PSSession $session
        Clear-SimulatedGap
    }

    It 'pings and ports fail between the two hosts' {
        Wsfcsim\Test-Connection NODE3, NODE2 -Quiet | Should -Be $false, $true
        Wsfcsim\Test-Connection NODE3 -Source NODE2 -Quiet | Should -Be ($fault -match 'link')
        (Test-NetConnection NODE3 WINRM).TcpTestSucceeded | Should -BeFalse
        { Test-WSMan NODE3 -ErrorAction Stop } | Should -Throw '*does not answer*'
        Test-WSMan NODE2 | Should -Not -BeNullOrEmpty
        Get-SimulatedGap | Should -BeNullOrEmpty
    }

    It 'a remote command works, and is a gap: <_>' -ForEach @(
        { Invoke-Command NODE3 { 1 } }
        { Invoke-Command $session { 1 } }
        { Get-VMHost -ComputerName NODE3 }
        { Get-CimInstance Win32_OperatingSystem -ComputerName NODE3 }
        { Get-Disk -CimSession NODE3 }
        { Get-Service ClusSvc -ComputerName NODE3 }
    ) {
        & $_ | Should -Not -BeNullOrEmpty
        (Get-SimulatedGap).Name | Should -Be $gap
    }

    It 'a command for a host that is reached is no gap' {
        Invoke-Command NODE2 { Get-VMHost } | Should -Not -BeNullOrEmpty
        Get-VMHost -ComputerName NODE1, NODE2 | Should -HaveCount 2
        Get-SimulatedGap | Should -BeNullOrEmpty
    }
}

Describe 'The lab about a cut link' {
    It 'fails a ping, and shows the other side without a gap' {
        $null = Start-SimulatedLab the-cable-between-two-nodes
        Wsfcsim\Test-Connection NODE3 -Quiet | Should -BeFalse
        (Invoke-Command NODE3 { Get-VM }).Name | Should -Be SQL01
        Get-SimulatedGap | Should -BeNullOrEmpty
    }
}
