# Mutates valid WQL queries and event filters with a fixed seed. Each mutant must run or be rejected with the
# cmdlet's own error. Any other exception is a bug in a parser.
BeforeAll {
    $null = Start-SimulatedCluster (Join-Path $PSScriptRoot cluster.scn) -Clock virtual
    $null = Test-ClusterResourceFailure Share
    $count = [int]($env:WSFCSIM_MUTANTS ?? 200)
    $fragments = [string[]][char[]]'''"\`()[]{}<>=!,.:/*%^-@$| ' + "`0", "`n", "`u{663}", '', ' NOT ', ' NULL ',
    ' or ', 'z-a', ('9' * 40)

    function Get-Mutant([string]$text, [random]$random) {
        $tokens = [regex]::Matches($text, '\w+|.').Value
        foreach ($edit in 0..$random.Next(2)) {
            $pool = $random.Next(3) ? $fragments : $tokens
            $at = $random.Next($tokens.Count)
            $tokens[$at] = ($random.Next(2) ? $tokens[$at] : '') + $pool[$random.Next($pool.Count)]
        }
        -join $tokens
    }

    function Test-Parser([string[]]$examples, [string]$errorType, [scriptblock]$run) {
        $ErrorActionPreference = 'Stop'
        $examples | ForEach-Object { $null = & $run $_ }
        $random, $rejected = [random]::new(1), 0
        $crashes = foreach ($number in 1..$count) {
            $mutant = Get-Mutant $examples[$number % $examples.Count] $random
            try { $null = & $run $mutant }
            catch {
                if ($_.Exception.GetType().Name -eq $errorType -or $_.CategoryInfo.Category -eq 'ObjectNotFound') {
                    $rejected++
                }
                else { "$mutant => $($_.Exception.GetType().Name): $_" }
            }
        }
        $crashes -join "`n" | Should -BeNullOrEmpty
        $rejected | Should -BeGreaterThan 0
        $rejected | Should -BeLessThan $count
    }

    function Get-Node([string]$filter) {
        Get-CimInstance -Namespace root/MSCluster MSCluster_Node -Filter $filter -ErrorAction Stop
    }
}

Describe 'Mutants of' {
    It 'WQL queries' {
        Test-Parser -errorType CimException -run { Get-CimInstance -Namespace root/MSCluster -Query $args[0] } @(
            "SELECT Name, State FROM MSCluster_Node WHERE NOT (State > 1 OR 'a\\b' = Name) AND Name IS NOT NULL"
            "SELECT * FROM MSCluster_Node WHERE Name LIKE '[m-o]%[^a-c]_'"
            "SELECT * FROM MSCluster_Resource WHERE InstallDate > '20000101000000.000000-480' OR CoreResource = TRUE"
            "ASSOCIATORS OF {\\NODE1\root\MSCluster:MSCluster_Node.Name='NODE1'} WHERE ResultClass = MSCluster_Cluster"
            'REFERENCES OF {MSCluster_ResourceGroup="Files"}'
        )
    }

    It 'WQL event queries' {
        $subscribe = {
            Register-CimIndicationEvent -Namespace root/MSCluster -Query $args[0] -SourceIdentifier mutant
            Unregister-Event mutant
        }
        Test-Parser -errorType CimException -run $subscribe @(
            'SELECT * FROM MSCluster_EventStateChange WITHIN 1.5 WHERE EventNewState <> 0'
            "SELECT * FROM __InstanceModificationEvent WITHIN 2 WHERE TargetInstance ISA 'MSCluster_Node' " +
            'AND TargetInstance.State != PreviousInstance.State'
        )
    }

    It 'event XPath' {
        Test-Parser -errorType ClusterCmdletException -run { Get-WinEvent System -FilterXPath $args[0] } @(
            '*[System[(EventID=1069 or Level<3) and TimeCreated[timediff(@SystemTime) <= 86400000]]]'
            "*[System[TimeCreated[@SystemTime >= '2000-01-01T00:00:00.000Z'] and band(Keywords, -1)]]"
            "Event/EventData/Data[@Name='ResourceName']='Share'"
        )
    }

    It 'event XML' {
        $query = {
            # PowerShell rejects malformed XML before the cmdlet sees it.
            if ($xml = $args[0] -as [xml]) { Get-WinEvent -FilterXml $xml }
        }
        Test-Parser -errorType ClusterCmdletException -run $query @(
            "<QueryList><Query Path='System'><Select>*[System[Level=2]]</Select></Query></QueryList>"
            "<QueryList><Query><Select Path='S[xy]st*'>*</Select><Suppress Path='System'>*[System[EventID=1]]" +
            '</Suppress></Query></QueryList>'
        )
    }
}

Describe 'Unusual input' {
    It 'rejects the WQL condition <_>' -ForEach "Name LIKE '[z-a]'", "Name LIKE '[^]'", "Name < NULL 'x'" {
        { Get-Node $_ } | Should -Throw 'Invalid query*'
    }

    It 'rejects a log name that is an invalid wildcard' {
        { Get-WinEvent -ListLog 'S[' -ErrorAction Stop } | Should -Throw -ErrorId 'Get-WinEvent,*'
    }
}

Describe 'Deep input' {
    It 'rejects WQL that would overflow the stack' {
        { Get-Node ('(' * 100000) } | Should -Throw 'Invalid query*'
        { Get-Node ('NOT ' * 100000) } | Should -Throw 'Invalid query*'
    }

    It 'runs a long list of WQL conditions' {
        (Get-Node ("(Name = 'x') OR " * 5000 + "Name = 'NODE2'")).Name | Should -Be NODE2
    }

    It 'rejects XPath that would overflow the stack' {
        { Get-WinEvent System -FilterXPath ('(' * 100000) -ErrorAction Stop } | Should -Throw '-FilterXPath:*'
    }
}
