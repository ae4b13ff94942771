# For reasons_of_scripts.sh: each test says what Pester must report for it.
Describe 'A test' {
    It 'passes if it clears its gap' { $null = (Get-VM SQL01).SizeOfSystemFiles; Clear-SimulatedGap }
    It 'passes if it has allowed its gap' {
        $env:WSFCSIM_ALLOW_GAP = 'Win32_Share'
        Get-CimInstance Win32_Share -ErrorAction SilentlyContinue
    }
    It 'fails for a hidden error' { Get-CimInstance Win32_PageFileUsage -ErrorAction SilentlyContinue }
    It 'passes after a test that has failed' { Get-VM | Should -Not -BeNullOrEmpty }
    It 'fails for a gap that an earlier test has met' { try { Get-CimInstance Win32_PageFileUsage -ErrorAction Stop } catch { $null = $_ } }
    It 'fails for a gap in a module' { & (New-Module { function Get-Size { (Get-VM SQL01).SizeOfSystemFiles } }) Get-Size }
    It 'fails for a gap in a remote block' { Invoke-Command NODE1 { (Get-VM SQL01).SizeOfSystemFiles } }
    It 'fails for an error of the simulation that is displayed' { Step-SimulatedTime never }
    It 'passes for a setting on which nothing depends' { Set-VMProcessor SQL01 -RelativeWeight 200 }
}
