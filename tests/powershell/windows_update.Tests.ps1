# Windows Update, the registry, scheduled tasks and event logs of a host (docs/testing/windows-update.md).
AfterAll { $null = Start-SimulatedCluster -Clock slept }

Describe 'A host' {
    AfterEach { Clear-SimulatedGap }

    BeforeEach {
        $null = Start-SimulatedCluster $PSScriptRoot/../../scenarios/updating/three-nodes.inc -Clock virtual
        Clear-SimulatedGap
    }

    It 'waits for a restart after <_>' -ForEach @(
        { Install-WindowsUpdate -AcceptAll -IgnoreReboot }
        { Get-WUInstall -Confirm:$false -Category 'Critical Updates', 'Security Updates' -NotTitle Preview }
        { Get-WindowsUpdate -Install -AcceptAll -KBArticleID (Get-WUList).KBArticleIDs }
        { Get-WindowsUpdate | Install-WindowsUpdate -AcceptAll }
        { New-CimInstance MSFT_WUOperationsSession -Namespace root/Microsoft/Windows/WindowsUpdate | Invoke-CimMethod -Name ApplyApplicableUpdates }
        {
            $class = @{ Namespace = 'root/Microsoft/Windows/WindowsUpdate'; ClassName = 'MSFT_WUOperations' }
            $scan = Invoke-CimMethod @class -Name ScanForUpdates -Arguments @{ SearchCriteria = 'IsInstalled=0' }
            Invoke-CimMethod @class -Name InstallUpdates -Arguments @{ Updates = [ciminstance[]]$scan.Updates }
        }
    ) {
        $probes = {
            Get-WURebootStatus -Silent
            Test-Path 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\WindowsUpdate\Auto Update\RebootRequired'
            [bool](Get-ItemProperty 'HKLM:Software\Microsoft\Windows\CurrentVersion\Component Based Servicing\RebootPending' -ErrorAction Ignore)
            (Invoke-CimMethod MSFT_WUSettings -Namespace root\Microsoft\Windows\WindowsUpdate -Name IsPendingReboot).PendingReboot
        }
        $before = Get-Date
        $null = Invoke-Command NODE2 $_ -ErrorAction Stop
        [int]((Get-Date) - $before).TotalMinutes | Should -Be 20
        (Invoke-CauScan).NodeName | Should -Be NODE1, NODE3
        "$(& $probes)" | Should -Be 'False False False False'
        "$(Invoke-Command NODE2 $probes)" | Should -Be 'True True True True'
        Wsfcsim\Restart-Computer NODE2 -Wait
        "$(Invoke-Command NODE2 $probes)" | Should -Be 'False False False False'
        $gap = "$_" -notmatch 'MSFT_' ? 'installing updates in a remote session' :
        "$_" -match 'OperationsSession' ? 'the update class of another version of Windows' : ''
        "$((Get-SimulatedGap).Name)" | Should -Be $gap
    }

    It 'gives "<value>" and the gap "<gap>" in <block>' -ForEach @(
        @{ block = { (Download-WindowsUpdate -AcceptAll).Result; Install-WindowsUpdate -AcceptAll -WhatIf; (Get-WindowsUpdate -AcceptAll).Count }; value = 'Accepted Downloaded 1' }
        @{ block = { $null = Invoke-Wsfcsim 'fault update NODE1 fails'; (Install-WindowsUpdate -AcceptAll)[-1].Result; Get-WURebootStatus -Silent }; value = 'Failed False' }
        @{
            block = { $null = Install-WindowsUpdate -ComputerName NODE3 -AcceptAll -AutoReboot; Step-SimulatedTime 00:01:00 | Out-Null; (Get-ClusterNode NODE3).State }
            value = 'Down'; gap = 'waiting for PSWindowsUpdate to install on another computer'
        }
        @{ block = { (Get-ClusterNode | Get-WindowsUpdate).ComputerName }; value = 'NODE1 NODE2 NODE3' }
        @{ block = { $null = Invoke-Command NODE2 { Download-WindowsUpdate -AcceptAll } -ConfigurationName PowerShell.7 }; gap = 'installing updates in a remote session' }
        @{ block = { $null = Invoke-Command NODE2 { Get-WindowsUpdate }; $null = Install-WindowsUpdate -AcceptAll } }
        @{ block = { $null = Invoke-Command NODE2 { Install-WindowsUpdate NODE3 -AcceptAll } }; gap = 'waiting for PSWindowsUpdate to install on another computer' }
        @{
            block = { $session = New-PSSession NODE2 -ConfigurationName Patching; $null = Invoke-Command $session { Install-WindowsUpdate -AcceptAll }; Remove-PSSession $session }
            gap = 'installing updates through a custom endpoint'
        }
        @{ block = { Wsfcsim\Restart-Computer localhost -Wait }; gap = 'waiting for the restart of the own computer' }
        @{ block = { Invoke-Command NODE2 { Wsfcsim\Restart-Computer -Wait } }; gap = 'waiting for the restart of the own computer' }
        @{ block = { Invoke-Command NODE2 { Wsfcsim\Restart-Computer NODE1 -Wait; Wsfcsim\Restart-Computer } } }
        @{
            block = {
                $scan = Invoke-CimMethod MSFT_WUOperations -Namespace root/Microsoft/Windows/WindowsUpdate -Name ScanForUpdates
                & { param([CimInstance]$Update) $Update.KBArticleID } $scan.Updates[0]
                ([Microsoft.Management.Infrastructure.CimInstance[]](Get-CimInstance Win32_ComputerSystem)).Name
                (New-Object ciminstance Mine).CimSystemProperties.ClassName
            }
            value = '9000001 NODE1 Mine'
        }
        @{ block = { try { [ciminstance](Invoke-Command NODE2 { Get-CimInstance Win32_ComputerSystem }) } catch { 1 } }; value = '1'; gap = 'converting an object to CimInstance' }
        @{ block = { try { & { param([ciminstance[]]$All) $All } (Get-StorageSubSystem) } catch { 1 } }; value = '1'; gap = 'converting an object to CimInstance' }
        @{ block = { try { Get-CimInstance CCM_SoftwareUpdate -Namespace root\ccm\ClientSDK } catch { "$_" } }; value = 'Invalid namespace '; gap = 'root/ccm/ClientSDK' }
        @{
            block = { $null = Invoke-CauRun -Force; (Get-CauReport -Detailed | Export-CauReport -Format HTML -Path C:\r.htm -PassThru).Count; (Get-Content -Raw C:\r.htm) -like '<html>*NODE3,Succeeded*' }
            value = '1 True'; gap = 'Export-CauReport'
        }
        @{ block = { Get-WindowsUpdate -Title Cumulative }; gap = 'Get-WindowsUpdate -Title' }
        @{ block = { Get-WindowsUpdate -Criteria IsInstalled=1 }; gap = 'search criteria of Windows Update' }
        @{ block = { (Get-WindowsUpdate).Size }; gap = 'WindowsUpdate.Size' }
        @{ block = { try { Install-WindowsUpdate -ScheduleJob 18:00 } catch { 1 } }; value = '1'; gap = 'Get-WindowsUpdate -ScheduleJob' }
        @{ block = { try { Invoke-WUJob -Script x -RunNow -Confirm:$false } catch { 1 } }; value = '1'; gap = 'Invoke-WUJob' }
        @{ block = { try { New-Object -ComObject Microsoft.Update.AutoUpdate } catch { 1 } }; value = '1'; gap = 'COM object Microsoft.Update.AutoUpdate' }
        @{ block = { try { [activator]::CreateInstance([type]::GetTypeFromProgID('Microsoft.Update.Session')) } catch { 1 } }; value = '1'; gap = 'COM object Microsoft.Update.Session' }
        @{ block = { $null = Test-CauSetup; $null = Invoke-CauRun -CauPluginArguments @{ IncludeRecommendedUpdates = 'True' } -Force; Get-WindowsUpdate } }
        @{ block = { (Invoke-CauScan -CauPluginArguments @{ QueryString = "IsInstalled=0 and`nType='Driver'" }).Count }; value = '3'; gap = 'CAU plug-in argument QueryString' }
        @{ block = { (Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion').CurrentBuild -eq (Get-CimInstance Win32_OperatingSystem).BuildNumber }; value = 'True' }
        @{ block = { Invoke-Command NODE2 { Get-ItemPropertyValue HKLM:\SYSTEM\CurrentControlSet\Control\ComputerName\ActiveComputerName ComputerName } }; value = 'NODE2' }
        @{ block = { (Get-ItemProperty 'HKLM:\SYSTEM\CurrentControlSet\Control\Session Manager').PendingFileRenameOperations } }
        @{ block = { $null = New-Item HKLM:\SOFTWARE\Mine; Invoke-Command NODE1, NODE2 { Test-Path hklm:\software\mine } }; value = 'True False'; gap = 'HKLM:\software\mine' }
        @{ block = { Test-Path HKLM:\SOFTWARE\Mine }; value = 'False'; gap = 'HKLM:\SOFTWARE\Mine' }
        @{
            block = {
                $null = New-Item HKLM:\SOFTWARE -Name Mine | New-ItemProperty -Name List -Value a, b -PropertyType MultiString
                Set-ItemProperty HKLM:\SOFTWARE\Mine Step '2' -Type DWord
                $key = Get-ItemProperty HKLM:\SOFTWARE\Mine
                $key.Step + 1; $key.List[1]; $null -eq $key.Other
                Remove-ItemProperty HKLM:\SOFTWARE\Mine step
                (Get-Item HKLM:\SOFTWARE\Mine).Property
                $null = New-Item HKLM:\SOFTWARE\Mine\A\B -Force
                Remove-Item HKLM:\SOFTWARE\Mine -Recurse
                Test-Path HKLM:\SOFTWARE\Mine, HKLM:\SOFTWARE\Mine\A\B
            }
            value = '3 b True List False False'
        }
        @{ block = { Set-ItemProperty HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\RunOnce Resume x }; gap = 'changing the registry' }
        @{
            block = {
                $parts = @{ Action = New-ScheduledTaskAction -Execute pwsh -Argument x; Trigger = New-ScheduledTaskTrigger -AtStartup }
                $null = Register-ScheduledTask Resume @parts -CimSession NODE2
                try { New-ScheduledTask @parts | Register-ScheduledTask resume -CimSession NODE2 } catch { $_.CategoryInfo.Category }
                try { Get-ScheduledTask Resume } catch { $_.CategoryInfo.Category }
                Invoke-Command NODE2 { (Get-ScheduledTask Resume).Actions.Arguments; Unregister-ScheduledTask Resume -Confirm:$false }
                Get-ScheduledTask Res* -CimSession NODE2
            }
            value = 'ResourceExists ObjectNotFound x'; gap = 'a scheduled task that never runs'
        }
        @{ block = { New-EventLog Application Patch; Write-EventLog Application Patch 1 Warning text; [Diagnostics.EventLog]::SourceExists('Patch') }; value = 'True' }
        @{ block = { Invoke-Command NODE2 { function global:Install-WindowsUpdate { 'mine' }; (Get-WindowsUpdate).X; Install-WindowsUpdate } }; value = '1 mine' }
        @{ block = { Invoke-Command NODE2 { Set-StandIn -Command Install-WindowsUpdate { 'mine' }; Import-Module PSWindowsUpdate; Install-WindowsUpdate } }; value = 'mine' }
        @{ block = { Invoke-Command NODE2 { Import-Module PSWindowsUpdate; Set-StandIn -Command Install-WindowsUpdate { 'mine' }; Install-WindowsUpdate } }; value = 'mine' }
        @{ block = { Invoke-Command NODE2 { Set-StandIn -Command Get-WindowsUpdate { (PSWindowsUpdate\Get-WindowsUpdate).KB }; Get-WindowsUpdate; Get-WindowsUpdate } }; value = 'KB9000001 KB9000001' }
    ) {
        $ErrorActionPreference = 'Stop'
        "$(& $block)" | Should -Be "$value"
        (Get-SimulatedGap).Name -join '; ' | Should -Be "$gap"
    }

    It 'does not take an empty argument of <_> for the default' -ForEach @(
        'Restart-Computer -ComputerName', 'Stop-Computer -ComputerName', 'Get-Service -Name', 'Get-Service -ComputerName'
        'Stop-Service -Name', 'Restart-Service -InputObject', 'Stop-Service ClusSvc -ComputerName'
        'Set-Service ClusSvc -Status Stopped -ComputerName', 'Get-EventLog System -ComputerName'
    ) {
        foreach ($nothing in '$null', '@()', "''") {
            [scriptblock]::Create("Wsfcsim\$_ $nothing") | Should -Throw -ErrorId 'ParameterArgumentValidationError*'
        }
        (Get-ClusterNode NODE1).State | Should -Be Up
    }

    It 'stores "<new>" in a registry value of the kind <kind> as <type>' -ForEach @(
        @{ kind = 'MultiString'; new = 'a', 'b'; type = 'String[]' }
        @{ kind = 'MultiString'; new = $null; type = 'String[]' }
        @{ kind = 'DWord'; new = '2'; type = 'Int32' }
        @{ kind = 'DWord'; new = 'text'; type = 'String' }
        @{ kind = 'QWord'; new = 2; type = 'Int64' }
        @{ kind = 'Binary'; new = 2, 3; type = 'Byte[]' }
        @{ kind = 'String'; new = 2; type = 'String' }
    ) {
        $null = New-Item HKLM:\SOFTWARE\Mine | New-ItemProperty -Name Step -Value 1 -PropertyType $kind
        Set-ItemProperty HKLM:\SOFTWARE\Mine step $new
        (Get-ItemProperty HKLM:\SOFTWARE\Mine).Step.GetType().Name | Should -Be $type
    }

    It 'has only the session class without a gap in Windows Server 2016' {
        $null = Invoke-Wsfcsim 'host OLD memory=64GiB os=2016'
        $agent = @{ Namespace = 'root/Microsoft/Windows/WindowsUpdate'; CimSession = 'OLD' }
        $null = New-CimInstance MSFT_WUOperationsSession @agent | Invoke-CimMethod -Name ApplyApplicableUpdates
        Get-SimulatedGap | Should -BeNullOrEmpty
        (Invoke-CimMethod MSFT_WUSettings @agent -Name IsPendingReboot).PendingReboot | Should -BeTrue
        (Get-SimulatedGap).Name | Should -Be 'the update class of another version of Windows'
    }

    It 'prefers the module <_> at the end of PSModulePath' -ForEach PSWindowsUpdate, MyAnswers {
        $null = New-Item "$TestDrive/$_/$_/1.0/$_.psm1" -Force -Value "function Get-WindowsUpdate { 'a' }; function Install-WindowsUpdate { 'b' }"
        New-ModuleManifest "$TestDrive/$_/$_/1.0/$_.psd1" -RootModule "$_.psm1" -ModuleVersion 1.0 -FunctionsToExport Get-WindowsUpdate, Install-WindowsUpdate
        $before = $env:PSModulePath
        try {
            $env:PSModulePath += ":$TestDrive/$_"
            Invoke-Command NODE2 { Get-WindowsUpdate; Install-WindowsUpdate } | Should -Be a, b
            Invoke-Command NODE2 { Import-Module PSWindowsUpdate; Install-WindowsUpdate; Get-WindowsUpdate } | Should -Be b, a
        }
        finally { $env:PSModulePath = $before }
    }
}
