# $null and the character 0 in arguments.  The pool's volume has no letter, and the system disk no label or serial number.
BeforeAll {
    (Get-Content "$PSScriptRoot/../console/agreement.txt") -match '^(all|pool): ' -replace '^\w+: ' | Set-Content $TestDrive/pool.scn
    $null = Start-SimulatedCluster $TestDrive/pool.scn -Clock virtual
}

AfterAll { $null = Start-SimulatedCluster -Clock slept }

Describe 'The Storage cmdlets' {
    It 'find only the volumes that have one of the letters' {
        $letters = (Get-Partition).DriveLetter
        $letters | Should -Be 'C', $null
        $letters.ForEach({ Get-Volume -DriveLetter $_ -ErrorAction Ignore }).DriveLetter | Should -Be C
        @(Get-Volume -DriveLetter $letters -ErrorAction Stop).DriveLetter | Should -Be C
        { Get-Volume -DriveLetter $null -ErrorAction Stop } | Should -Throw -ErrorId 'CmdletizationQuery_NotFound_DriveLetter,*'
    }

    It 'match no object with $null or the character 0, in any parameter for texts or letters' {
        $rows = Import-Csv "$PSScriptRoot/../../clients/powershell/data/Storage/parameters.csv" |
            Where-Object { $_.cmdlet -like 'Get-*' -and $_.scenario -and $_.type -match '^(string|char)' }
        $rows.Count | Should -BeGreaterThan 40
        $faults = foreach ($row in $rows) {
            $texts = $row.type -eq 'string' ? $null, "`0", "*`0" : $null, "`0", @(), @($null, $null), @("`0", $null)
            foreach ($text in $texts) {
                $arguments = @{ $row.parameter = $text }
                $found = & $row.cmdlet @arguments -ErrorAction SilentlyContinue -ErrorVariable failures
                if ($found -or "$failures" -match 'quotation') { "$($row.cmdlet) -$($row.parameter) $(ConvertTo-Json $text -Compress): $found $failures" }
            }
        }
        $faults -join "`n" | Should -BeNullOrEmpty
    }

    It 'change nothing for $null' {
        $usages = (Get-PhysicalDisk).Usage
        { Remove-VirtualDisk -FriendlyName $null -Confirm:$false -ErrorAction Stop } | Should -Throw
        Set-PhysicalDisk -FriendlyName $null -Usage Retired -ErrorAction Ignore
        Set-PhysicalDisk -UniqueId $null -Usage Retired -ErrorAction Ignore
        (Get-VirtualDisk).FriendlyName | Should -Be Volume1
        (Get-PhysicalDisk).Usage | Should -Be $usages
    }

    It 'still find a volume by its empty label' {
        (Get-Volume -FileSystemLabel '').DriveLetter | Should -Be C
    }
}

Describe 'Other lists' {
    It 'take $null for an empty text' {
        Get-StorageQoSFlow -InitiatorName $null -ErrorAction Stop | Should -BeNullOrEmpty
        { Get-NetIPAddress -InterfaceAlias $null -ErrorAction Stop } | Should -Throw "*'InterfaceAlias' equal to ''*"
        { New-Volume -FriendlyName A -Size 1GB -StorageTierFriendlyNames $null -ErrorAction Stop } | Should -Throw '*not modelled*'
    }
}

Describe 'The character 0' {
    It 'does not cut the line of <_>' -ForEach @(
        { Set-VM APP -Notes "a`0b" }, { Stop-ClusterGroup "WEB`0" }, { New-Volume -FriendlyName "a`0b" -Size 1GB },
        { Get-Volume -FilePath "C:\`0" }, { Invoke-Wsfcsim "advance 1s`0 and more" }
    ) {
        $failures = @(& $_ 2>&1)
        $failures | Should -HaveCount 1
        "$failures" | Should -BeLike '*character 0*'
    }
}
