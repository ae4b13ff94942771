BeforeAll {
    # The other arguments are options of the rehearsal.
    function Invoke-Script([string] $Text) {
        Set-Content $TestDrive/s.ps1 $Text
        $path = "PATH=$(Split-Path $env:WSFCSIM_LIBRARY):$(Split-Path $env:WSFCSIM_TEST_PWSH):$env:PATH"
        (env $path wsfcsim rehearse --time-limit 5min @args '--' pwsh -NoProfile -File $TestDrive/s.ps1 2>&1) -join "`n"
    }
    $drain = '$null = Suspend-ClusterNode HV2 -Drain -Wait'
}

Describe 'A rehearsed script' {
    It 'keeps its exit code: <Head>, <Body>' -ForEach @(
        @{ Head = '#Requires -Modules Storage'; Body = 'exit 7'; Verdict = 'exit code 7' }
        @{ Head = '#Requires -Modules Storage'; Body = '[CmdletBinding()] param() exit 7'; Verdict = 'exit code 7' }
        @{ Head = 'using module Storage'; Body = 'exit 7'; Verdict = 'exit code 7' }
        @{ Head = '#Requires -Modules Storage'; Body = 'throw 1'; Verdict = 'exit code 1' }
        @{ Head = '#Requires -Modules Storage'; Body = 'sh -c "exit 5"'; Verdict = 'restarted no node' }
        @{ Head = '#Requires -Modules NoSuchModule'; Body = 'exit 7'; Verdict = 'exit code 1' }
    ) {
        Invoke-Script "$Head`n$Body" | Should -BeLike "*healthy *$Verdict*"
    }

    It 'has one clock with its stopwatches and jobs' {
        Invoke-Script @'
$watch = New-Object System.Diagnostics.Stopwatch
$watch.Start()
foreach ($start in 'Start-Job', 'Start-ThreadJob') {
    $job = & $start { [Threading.Thread]::Sleep(500); Start-Sleep 285 }
    while ($job.State -ne 'Completed') { Start-Sleep 60 }
}
"minutes: $($watch.Elapsed.Minutes) $(Invoke-Command HV2 { $w = [Diagnostics.Stopwatch]::StartNew(); Start-Sleep 180; $w.Elapsed.Minutes })"
'@ | Should -BeLike '*minutes: 10 3*'
    }

    It 'gets time while it polls without sleeping' {
        Invoke-Script @'
$null = Suspend-ClusterNode HV2 -Drain
while ((Get-ClusterNode HV2).DrainStatus -ne 'Completed') { }
$end = [datetime]::Now.AddHours(1)
while ((Get-ClusterNode HV2).State -ne 'Up' -and [datetime]::Now -lt $end) { }
'@ | Should -BeLike '*Still waiting after 3 h (s.ps1:4)*contains ?datetime?::Now*'
    }

    It 'is told what to try after <Text>' -ForEach @(
        @{ Text = 'Suspend-ClusterNode HV1 -Cluster LAB -Drain -Wait; Wsfcsim\Restart-Computer HV1'; Advice = 'ERROR    The cluster is called PROD*--cluster LAB -- ' }
        @{ Text = 'Invoke-Command N7 { 1 }; Get-CimInstance Win32_BIOS -ComputerName N8'; Advice = 'ERROR    The hosts*N7 and N8*--nodes *N7,N8,HV1' }
        @{ Text = 'Read-Host "Go on? (y/n)"'; Advice = '"Go on? (y/n)" (s.ps1:1)*--yes -- ' }
        @{ Text = 'Read-Host "Ticket number"'; Advice = "--answer 'Ticket number=TEXT' -- " }
        @{ Text = 'Get-WURebootStatus -Silent'; Advice = '--restart-pending -- ' }
        @{
            Text = 'Invoke-OwnDrain; Get-DnsServerZone; Wsfcsim\Restart-Computer HV1; Get-VMVideo'
            Advice = 'FINDING*not modelled, which may be the cause: Get-DnsServerZone.*not found, which may be the cause: Invoke-OwnDrain.*but not found:?  command Invoke-OwnDrain'
        }
    ) {
        Invoke-Script $Text --only healthy | Should -BeLike "*$Advice*"
    }

    It 'finds a restart pending, and is told that its task does not run' {
        Invoke-Script @"
if (Get-WURebootStatus -ComputerName HV2 -Silent) { $drain }
Register-ScheduledTask Later -Action (New-ScheduledTaskAction -Execute pwsh)
"@ --only healthy --restart-pending | Should -BeLike '*note     Paused or stopped HV2*Scheduled tasks never run*'
    }
}

Describe 'The questions of a rehearsed script' {
    It 'are answered in every form' {
        $answers = [ordered]@{
            'Read-Host "Restart HV2? [y/N]"' = 'y'
            'Read-Host "Cluster name"' = 'PROD'
            'Write-Warning Careful -WarningAction Inquire; 1' = '1'
            'Read-Host "Ticket [new]"' = 'a=b'
            'Read-Host "Send a report? (y/n)"' = 'n'
            'Write-Host "Sure? (Y/N)" -NoNewline; Read-Host' = 'Y'
            'Write-Host "Press any key"; $Host.UI.RawUI.ReadKey("NoEcho,IncludeKeyDown").VirtualKeyCode' = '13'
            '1 | ForEach-Object { $Host.UI.PromptForChoice("Drain", "Now?", ("&No", "&Yes"), 0) }' = '1'
            '(Get-Credential admin).UserName' = 'rehearsal@wsfcsim.invalid'
            '& { param([Parameter(Mandatory)][string[]] $ComputerName) $ComputerName }' = 'HV1'
            '& { [CmdletBinding(SupportsShouldProcess)] param() $PSCmdlet.ShouldProcess(1) } -Confirm' = 'True'
            '(Suspend-ClusterNode HV2 -Drain -Wait -Confirm).State' = 'Paused'
            'Invoke-Command HV3 { Read-Host "Ready?" }' = 'y'
            '$before = Get-Date; pause; ((Get-Date) - $before).Minutes' = '1'
        }
        $script = $answers.Keys.ForEach({ "'<' + `$($_) + '>'" }) -join "`n"
        $output = Invoke-Script $script --only healthy --yes --answer 'ticket [new]=a=b' --answer 'send*report=n'
        [regex]::Matches($output, '<(.*)>').ForEach({ $_.Groups[1].Value }) | Should -BeExactly @($answers.Values) -Because $output
        $output | Should -BeLike '*Answered: "Restart HV2? ?y/N?" (s.ps1:1) with "y"*'
    }

    It 'get the answer that lets the script go on, or none' {
        $null = Start-SimulatedCluster $PSScriptRoot/../rehearsal/cluster.scn
        $questions = [ordered]@{
            y = 'Do you want to restart all nodes? [N]', 'Host restarted?', 'Cancelled jobs exist. Go on? (y/n)'
            Yes = 'Continue (Yes or No)', "Type 'no' if you want to stop, or 'Yes' to go on", 'Type Yes, or press Enter to cancel'
            'REBOOT HV1' = 'Type REBOOT HV1 to go on', 'Type the word REBOOT HV1', "Enter 'REBOOT HV1' to confirm"
            go = 'Please type in go to reboot the node'
            C = 'Press C to continue with the next node'
            '' = "Type 'q' to quit, or press Enter", "Press Enter to continue or type 'exit' to leave", 'Press any key to exit'
            PROD = 'Type the cluster name to confirm', 'Cluster to patch?', 'Type name of cluster', 'Enter the host cluster'
            HV1 = 'Which node of the cluster?', 'Node to drain?', 'Type hostname', "Enter the node name (or type 'q' for quit)"
            none = 'Skip the drain? [y/N]', 'Do you want to abort? (y/n)', 'Select a node [1-3]', 'SMTP server',
            'Seconds to wait between nodes', 'Are you sure? Enter CONFIRM', 'Continue? (J/N)'
        }
        $wrong = foreach ($answer in $questions.Keys) {
            $questions[$answer] | Where-Object { ([Wsfcsim.Consent]::To($_) ?? 'none') -cne $answer }
        }
        $wrong | Should -BeNullOrEmpty
    }

    It 'are not confirmed before the drain has ended or the host is back' {
        Invoke-Script @'
Suspend-ClusterNode HV2 -Drain
Read-Host 'Press Enter once the drain has completed'
Wsfcsim\Restart-Computer HV2
Read-Host 'Press Enter when HV2 is back'
Resume-ClusterNode HV2
'@ --yes | Should -BeLike '*healthy    ok*full       note*last-vote  FINDING*stays-off  note*2 runs ended at a question*'
    }

    It 'get no answer from --yes if the healthy run did not ask them' {
        $script = @"
function Confirm-Step { if ((Read-Host 'Continue? (y/n)') -ne 'y') { exit 1 } }
Confirm-Step
try { $drain -ErrorAction Stop } catch { Confirm-Step }
Wsfcsim\Restart-Computer HV2
"@
        Invoke-Script $script --only full --yes | Should -BeLike '*note *asks a question*Answered*'
        Invoke-Script $script --only full --answer continue=y | Should -BeLike '*FINDING*HV2 was restarted while*'
    }

    It 'do not include the confirmation of a real cmdlet' {
        Set-Content $TestDrive/precious 1
        Invoke-Script "Get-Item $TestDrive/precious | Remove-Item -Confirm" --yes --answer '*=y' |
            Should -BeLike '*Remove-Item is not simulated*'
        "$TestDrive/precious" | Should -Exist
    }
}

Describe 'The messages of a rehearsed script' {
    BeforeEach {
        $listener = [System.Net.Sockets.TcpListener]::new([ipaddress]::Loopback, 0)
        $listener.Start()
        $port = $listener.LocalEndpoint.Port
        $post = "http://127.0.0.1:$port/secret -Method Post -TimeoutSec 3 -NoProxy"
    }
    AfterEach { $listener.Stop() }

    It 'reach nobody without a cluster file' {
        $output = Invoke-Script @"
`$ErrorActionPreference = 'Stop'
`$PSDefaultParameterValues['Send-MailMessage:From'] = 'a@wsfcsim.invalid'
Send-MailMessage -To b@wsfcsim.invalid -Subject Done -Encoding UTF8 -SmtpServer 127.0.0.1 -Port $port
'text' | irm $post
if ((Microsoft.PowerShell.Utility\Invoke-WebRequest $post).StatusCode -ne 200) { exit 1 }
Invoke-Command HV2 { Invoke-RestMethod $post }
1 | ForEach-Object -Parallel { Invoke-RestMethod $post }
Receive-Job -Wait (Invoke-RestMethod $post &)
Start-Job { Invoke-RestMethod $post } | Receive-Job -Wait
try { & (Get-Command Invoke-RestMethod) $post } catch { 'refused' }
Invoke-RestMethod -Uri http://127.0.0.1:$port/
$drain
"@ --only healthy
        $listener.Pending() | Should -BeFalse
        $output | Should -BeLike '*healthy    ok*Not sent: mail "Done" to b@wsfcsim.invalid (s.ps1:3)*POST to 127.0.0.1*unsent GET*'
        $output | Should -Not -BeLike '*secret*'
    }

    It 'can be mocked' {
        Invoke-Script @"
Invoke-Pester -Container (New-PesterContainer -ScriptBlock {
    Describe Chat { It posts { Mock Invoke-RestMethod { 5 }; Invoke-RestMethod -Uri $post | Should -Be 5 } }
})
"@ | Should -BeLike '*Passed: 1*'
    }

    It 'are sent with a cluster file, unless it has --no-send' {
        $file = "$PSScriptRoot/../rehearsal/cluster.scn"
        Invoke-Script "Invoke-RestMethod $post" $file --no-send | Should -BeLike '*Not sent: POST*'
        $listener.Pending() | Should -BeFalse
        Invoke-Script "Invoke-RestMethod $post" $file | Should -BeLike '*Sent: Invoke-RestMethod*--no-send prevents that*'
        $listener.Pending() | Should -BeTrue
    }
}
