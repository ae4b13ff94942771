# The COM objects of Windows Update (docs/testing/windows-update.md).
AfterAll { $null = Start-SimulatedCluster -Clock slept }

Describe 'The COM API of Windows Update' {
    AfterEach { Clear-SimulatedGap }

    BeforeAll {
        function Find-Update { , (New-Object -ComObject Microsoft.Update.Searcher).Search('IsInstalled=0').Updates }

        function Install-Update {
            $session = New-Object -ComObject Microsoft.Update.Session
            $session.ClientApplicationID = 'test'
            $wanted = New-Object -Com 'microsoft.update.updatecoll'
            foreach ($update in $session.CreateUpdateSearcher().Search("IsInstalled=0 and Type='Software'").Updates) {
                $update.AcceptEula()
                $null = $wanted.Add($update)
            }
            $downloader, $installer = $session.CreateUpdateDownloader(), $session.CreateUpdateInstaller()
            $downloader.Updates = $installer.Updates = $wanted
            $downloader.Priority = 3
            $installer.ForceQuiet = $true
            $downloader.Download().ResultCode
            $result = $installer.Install()
            $result.ResultCode, $result.GetUpdateResult(0).ResultCode, $result.HResult.ToString('X'), $result.RebootRequired
            (New-Object -ComObject Microsoft.Update.SystemInfo).RebootRequired
        }
    }

    BeforeEach {
        $null = Start-SimulatedCluster $PSScriptRoot/../../scenarios/updating/three-nodes.inc -Clock virtual
        Clear-SimulatedGap
    }

    It 'gives "<value>" and the gap "<gap>" in <block>' -ForEach @(
        @{ block = { Install-Update; (Find-Update).Count; (Invoke-CauScan).NodeName }; value = '2 2 2 0 True True 0 NODE2 NODE3' }
        @{ block = { $null = Invoke-Wsfcsim 'updates NODE1 2 no-restart'; Install-Update }; value = '2 2 2 0 False False' }
        @{
            block = { $null = Invoke-Wsfcsim 'fault update NODE1 fails'; (Find-Update).IsDownloaded; Install-Update; (Find-Update).IsDownloaded }
            value = 'False 2 4 4 80240022 False False True'
        }
        @{
            block = { Invoke-Command NODE2 ${function:Install-Update}; (Invoke-CauScan).NodeName }
            value = '2 2 2 0 True True NODE1 NODE3'; gap = 'installing updates in a remote session'
        }
        @{ block = { (Invoke-Command NODE2 { (New-Object -ComObject Microsoft.Update.Searcher).Search('').Updates }).Title }; value = 'Simulated update 1' }
        @{
            block = { $one = (Find-Update).Item(0); $one.KBArticleIDs; $one.Categories.Item(0).Name; $one.InstallationBehavior.RebootBehavior; $null = $one | Out-String }
            value = '9000001 Security Updates 1'
        }
        @{ block = { (New-Object -ComObject Microsoft.Update.Downloader -Property @{ Updates = Find-Update }).Download().HResult }; value = '0' }
        @{ block = { $class = @{ ComObject = 'Microsoft.Update.Installer' }; (New-Object @class).IsBusy }; value = 'False' }
        @{ block = { try { (New-Object -ComObject Microsoft.Update.Installer).Install() } catch { "$_" -match '0x80240024' } }; value = 'True' }
        @{ block = { (Find-Update).MaxDownloadSize }; gap = 'Update.MaxDownloadSize' }
        @{ block = { (Find-Update)[0].IsHidden = $true }; gap = 'Update.IsHidden' }
        @{ block = { try { (New-Object -ComObject Microsoft.Update.Searcher).QueryHistory(0, 1) } catch { 1 } }; value = '1'; gap = 'UpdateSearcher.QueryHistory' }
        @{ block = { try { New-Object -ComObject WScript.Shell } catch { $_.FullyQualifiedErrorId } }; value = 'NamedParameterNotFound,Microsoft.PowerShell.Commands.NewObjectCommand'; gap = 'New-Object -ComObject' }
        @{ block = { (New-Object psobject -Property @{ A = New-Object -ComObject Microsoft.Update.UpdateColl }).A.Count; (New-Object int[] 3).GetType().Name }; value = '0 Int32[]' }
        @{ block = { Invoke-Command NODE2 { Set-StandIn -Command New-Object { 'mine' }; New-Object -ComObject Microsoft.Update.Session } }; value = 'mine' }
        @{ block = { Set-Item Function:local:New-Object { 'mine' }; New-Object -ComObject Microsoft.Update.Session }; value = 'mine' }
    ) {
        $ErrorActionPreference = 'Stop'
        "$(& $block)" | Should -Be "$value"
        (Get-SimulatedGap).Name -join '; ' | Should -Be "$gap"
    }

    It 'exists in a job' {
        Invoke-Command NODE2 {
            Start-Job { (New-Object -ComObject Microsoft.Update.UpdateColl).Count } | Receive-Job -Wait -AutoRemoveJob
        } | Should -Be 0
    }

    It 'gives way to a mock' {
        Mock New-Object { 'mine' } -ParameterFilter { $ComObject -eq 'Microsoft.Update.Session' }
        New-Object -ComObject Microsoft.Update.Session | Should -Be mine
        New-Object version 1, 2 | Should -Be '1.2'
        Should -Invoke New-Object -Times 1 -Exactly
    }
}
