BeforeAll {
    . $PSScriptRoot/../rehearsal/Invoke-Script.ps1
    $drain = '$null = Suspend-ClusterNode HV2 -Drain -Wait'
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
'@ --yes | Should -BeLike '*healthy    ok*full       note*last-vote  FINDING*stays-off  note*3 runs ended at a question*'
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
