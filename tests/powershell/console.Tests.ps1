# Runs the lines of tests/console/cluster_lines.txt here and in the console of `wsfcsim shell`, and compares their
# results and the cluster after each.
BeforeDiscovery {
    $text = Get-Content -Raw "$PSScriptRoot/../console/cluster_lines.txt"
    $data = "$PSScriptRoot/../../clients/powershell/data"
    $properties = Import-Csv $data/FailoverClusters/classes.csv, $data/Hyper-V/classes.csv |
        Where-Object { $_.known -ne 'no' -and $_.type -notmatch 'DateTime|TimeSpan' } | Group-Object class -AsHashTable
    $script:sections = foreach ($section in $text -split '(?m)^== ' | Select-Object -Skip 1) {
        $title, $lines = $section -split '\r?\n' -match '^[^#]'
        $lacking = "(^|\.)($($lines -match '^- ' -replace '^- ' -join '|'))$"
        $lines = $lines -notmatch '^- ' -replace '^\? (\w+) (.*)', {
            $class = $_.Groups[1].Value
            $names = $properties[$class].property.Where({ "$class.$_" -notmatch $lacking }) -join "','"
            "`$o = $($_.Groups[2]); foreach (`$name in '$names') { `"`$name=`$(`$o.`$name)`" }"
        }
        @{ Title = $title; Lines = $lines }
    }
}

BeforeAll {
    . $PSScriptRoot/gap_list.ps1
    $script:scenario = "$PSScriptRoot/../console/small.scn"
    $script:marker = 'end of the line'

    # Times are left out: every ClusAPI call from PowerShell takes a little simulated time.
    $script:probes = 'Get-ClusterNode', 'Get-ClusterGroup', 'Get-ClusterResource', 'Get-ClusterNetwork',
    'Get-ClusterSharedVolume', 'Get-ClusterQuorum', 'Get-ClusterAffinityRule',
    'Get-VM | Format-Table Name,State,ComputerName'

    function Get-Statement([string]$Line) { "@($Line) | ForEach-Object { `"= `$_`" }" }

    # Tables differ in the alignment of their columns.
    function Join-Line([string[]]$Lines) { ($Lines -notmatch '^[- ]*$').Trim() -replace ' +', ' ' -join "`n" }

    Set-Alias Start-Sleep Skip-Time
    function Skip-Time([int]$Seconds) { $null = [Wsfcsim.Library]::Run("advance ${Seconds}s") }

    # Each result is one text.  The lines share the variables of this function.
    function Invoke-InPowerShell([string[]]$TypedLines) {
        $ErrorActionPreference = 'Continue'
        $null = [Wsfcsim.Library]::Open($script:scenario, $null, 'virtual')
        foreach ($typedLine in $TypedLines) {
            $typedOutput = if ($typedLine -match '^> (.*)') { $null = [Wsfcsim.Library]::Run($Matches[1]) }
            else { try { . ([scriptblock]::Create((Get-Statement $typedLine))) 2>&1 3>&1 } catch { $_ } }
            $typedOutput = $typedOutput | ForEach-Object {
                $_ -is [Management.Automation.ErrorRecord] ? 'ERROR' :
                $_ -is [Management.Automation.WarningRecord] ? "WARNING: $_" : $_
            }
            $typedState = $script:probes | ForEach-Object { [Wsfcsim.Library]::Run($_).Output -split '\n' }
            Join-Line (@($typedOutput) + $typedState)
        }
    }

    function Invoke-InConsole([string[]]$TypedLines) {
        $typed = foreach ($line in $TypedLines) {
            $line -match '^> (.*)' ? $Matches[1] : (Get-Statement $line)
            $script:probes
            "'$script:marker'"
        }
        $program = Join-Path (Split-Path $env:WSFCSIM_LIBRARY) wsfcsim
        $output = @("'$script:marker'") + $typed | & $program shell $script:scenario 2>&1 | Skip-GapList
        $output = $output -notmatch '^(What if:|    \S.*\(\w+, \d+\)$)' -replace '^(\S+ :|The property) .*', 'ERROR'
        (Join-Line $output) -split "\n?$script:marker\n?" | Select-Object -Skip 1
    }
}

Describe 'The console' {
    It 'agrees with the modules about <Title>' -ForEach $script:sections {
        $expected = @(Invoke-InPowerShell $Lines)
        $actual = @(Invoke-InConsole $Lines)
        $differences = for ($i = 0; $i -lt $Lines.Count; $i++) {
            if ($actual[$i] -ceq $expected[$i]) { continue }
            $Lines[$i]
            Compare-Object ($expected[$i] -split '\n') ("$($actual[$i])" -split '\n') -CaseSensitive -SyncWindow 2 |
                Select-Object -First 30 |
                ForEach-Object { "  $($_.SideIndicator -eq '<=' ? 'modules' : 'console'): $($_.InputObject)" }
        }
        if ($differences) { throw ($differences -join "`n") }
    }
}
