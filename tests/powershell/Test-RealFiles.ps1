# Runs scripts that delete, each in a new real folder with decoys. Only real_files.sh may start it.
[Diagnostics.CodeAnalysis.SuppressMessageAttribute('PSAvoidUsingCmdletAliases', '', Justification = 'Scripts use them.')]
param()
if ($env:WSFCSIM_TEST_SANDBOX -ne '1') { throw 'This script deletes files, so it runs only in the sandbox of real_files.sh.' }
$decoys = '.hidden', 'a.log', 'b.txt', 'logs/c.log'
$script:count, $script:wrong = 0, 0

function Assert-Same($Actual, $Expected, $What) {
    $script:count++
    if ("$Actual" -ceq "$Expected") { return }
    $script:wrong++
    "WRONG: $What`n  expected '$Expected', got '$Actual'"
}

# Asserts which of the decoys a script deletes; look_at_decoys.sh checks that after the session. The script finds its folder in $real.
function Assert-Deleted([string[]]$Expected, [string]$Script) {
    $real = [IO.Directory]::CreateTempSubdirectory().FullName
    $null = [IO.Directory]::CreateDirectory("$real/logs")
    $decoys.ForEach({ [IO.File]::WriteAllText("$real/$_", 'decoy') })
    Set-Location $real
    [Environment]::CurrentDirectory = $real
    & ([scriptblock]::Create("trap { continue }; $Script")) *>$null
    [IO.File]::AppendAllText('/tmp/decoy-folders', "$real|$Expected|$Script`n")
}

# --- until a path has been lacking, an empty path is meant ---
Assert-Deleted a.log 'Get-ChildItem $null -Filter *.log | Remove-Item'
Assert-Deleted a.log '$null = (Get-VMHost).NumaStatus; Get-ChildItem $null -Filter *.log | Remove-Item'

# --- each way into the wrong folder, with each way to delete there ---
$ways = 'cd C:\App; {0}', 'Push-Location X:\logs; {0}', 'cd \\NODE2\C$\App; {0}', 'cd "$env:SITE\logs"; {0}', 'cd HKLM:\Software\App; {0}',
'cd Cert:\LocalMachine\My; {0}', 'cd $env:TEMP\App; {0}', 'cd C:\App; cd absent; {0}', 'Push-Location $env:SITE; {0}',
'Invoke-Command NODE2 {{ {0} }}', '$s = New-PSSession NODE2; Invoke-Command $s {{ cd absent }}; Invoke-Command $s {{ {0} }}'
$deletions = 'Remove-Item * -Recurse', 'rm .\a.log', 'del -LiteralPath b.txt', 'Remove-Item *den -Force', 'Remove-Item logs\c.log',
'Move-Item a.log C:\Temp -Force', 'Rename-Item b.txt c.txt', 'Clear-Content *.log', 'dir | Remove-Item -Recurse', '"a.log" | Remove-Item',
'Get-ChildItem . -Recurse -File | ForEach-Object { Remove-Item $_.FullName }', 'Get-Item *.log | Move-Item -Destination C:\Temp -Force',
'Get-ChildItem -Filter *.log | Get-ChildItem | Remove-Item', 'Resolve-Path *.txt | Remove-Item', 'Get-ChildItem logs | Remove-Item'
foreach ($deletion in $deletions) {
    $ways.ForEach({ Assert-Deleted @() ($_ -f $deletion) })
}

# --- an empty path, after one was lacking ---
foreach ($empty in '(Get-ItemProperty HKLM:\Software\App).Logs', '(Get-CimInstance Win32_Share).Path', '""', '@()',
    '([Environment]::GetFolderPath("CommonTemplates"))') {
    Assert-Deleted @() "`$files = Get-ChildItem $empty; `$files | Remove-Item -Recurse; Remove-Item `$files[0].FullName -Recurse"
}

# --- what a script names, it still deletes ---
foreach ($way in 'cd C:\App; {0}', 'Invoke-Command NODE2 {{ $real = $using:real; {0} }}') {
    foreach ($script in 'Remove-Item $real/a.log', 'Get-ChildItem $real -Filter *.log | Remove-Item', 'cd $real; Remove-Item a.log',
        'dir; cd C:\Temp; Remove-Item $real/a.log',
        'Pop-Location -StackName none; Remove-Item a.log', 'Remove-Item "$real/a.log".Replace("/", "\")', '"x" >>a.log; Remove-Item a.log',
        '1 | Export-Clixml a.log; Remove-Item a.log; if (Test-Path a.log) { "decoy" >a.log }',
        '$null = New-PSDrive Own FileSystem $real; cd Own:; Remove-Item a.log; cd $real; Remove-PSDrive Own',
        'Add-Content a.log x; dir *.log | Remove-Item', 'Get-Content b.txt; Remove-Item (Resolve-Path a.log)',
        '$null = Get-Command Get-ChildItem; Remove-Item $real/a.log',
        '$null = mkdir new; $null = New-Item new/x; dir new | Remove-Item; Remove-Item new; if (-not (Test-Path new)) { rm $real/a.log }',
        '$x = New-Item logs/new; $x.LastWriteTime = (Get-Date).AddYears(9); rm logs/new; if (-not (Test-Path logs/new)) { rm $real/a.log }') {
        Assert-Deleted a.log ($way -f $script)
    }
}
Assert-Deleted a.log '$null = New-PSDrive Own FileSystem $real; Push-Location own:\logs\..; Remove-Item a.log; Pop-Location'
Assert-Deleted @() '$null = New-PSDrive Own FileSystem $real; cd Own:\absent; Remove-Item a.log'
Assert-Deleted @() '$null = New-PSDrive Own FileSystem $real; cd C:\App; cd Own:\b.txt; Remove-Item a.log'
Assert-Deleted a.log 'cd absent; Remove-Item a.log'
Assert-Deleted a.log 'Push-Location C:\Temp; Pop-Location; Remove-Item a.log'
Assert-Deleted a.log 'Invoke-Command NODE2 { dir }; Remove-Item a.log'
Assert-Deleted a.log 'Get-ChildItem . -Filter *.log | Remove-Item'
'"read on $env:COMPUTERNAME"' >lib.ps1
Assert-Same (Invoke-Command NODE2 { . ./lib.ps1 }) 'read on NODE2' 'a block reads a relative path'
Set-Location C:\App -ErrorAction Ignore
$refusal = try { Remove-Item b.txt } catch { "$_" }
Assert-Same ($refusal -like "*'C:\App' has failed*full path*--allow-gap 'deleting in the real current folder'*") $true $refusal

# --- paths that an empty variable leaves ---
$hosts = Split-Path (Split-Path (Convert-Path C:\))
$paths = (Convert-Path "$env:SITE\*", "$env:SITE\", "$env:HOMEPATH", (Join-Path "$env:SITE\" *)) + (Join-Path \ * -Resolve) +
[IO.Directory]::GetDirectories('\') + (Convert-Path ([IO.Path]::GetFullPath('\Temp')), (Split-Path \Temp\a))
Assert-Same $paths.Where({ $_ -notlike "$hosts/*" }) '' 'paths that begin with a backslash'
Assert-Same ('\bin', '\bin\*', '\tmp\*', (Join-Path \tmp *) | Test-Path) ($false, $false, $false, $false) 'real folders at the top'
Assert-Same (Convert-Path \tmp\decoy-home) /tmp/decoy-home 'a real path with replaced slashes'
Set-Location D:\
Assert-Same (Convert-Path \) (Convert-Path D:\) 'the current drive'
Assert-Same $(try { Remove-Item "$env:SITE/*" -Recurse -ErrorAction Ignore } catch { "$_" -like '*root of your real computer*' }) $true '/*'
Set-Location $env:SITE
Assert-Same $PWD.ProviderPath (Convert-Path $env:USERPROFILE) 'Set-Location with an empty path'
Set-Location
Assert-Same $PWD /tmp/decoy-home 'Set-Location without a path'
$folders = $env:APPDATA, $env:LOCALAPPDATA, $env:PUBLIC, $env:ALLUSERSPROFILE, "$env:HOMEDRIVE$env:HOMEPATH", ${env:ProgramFiles(x86)}
Assert-Same $folders.Where({ $_ -like 'C:\?*' -and (Test-Path $_) }).Count 6 "Windows' variables"

# --- a remote block has the host's folders and processes ---
$folders = Invoke-Command NODE2 {
    Convert-Path $HOME, ~, $env:HOME, ([Environment]::GetFolderPath('UserProfile')), $env:TEMP, ([IO.Path]::GetTempPath()), Temp:\
}
$profileFolder, $temporary = Convert-Path \\NODE2\C$\Users\Administrator, \\NODE2\C$\Windows\Temp
Assert-Same $folders.TrimEnd('/') (@($profileFolder) * 4 + @($temporary) * 3) 'the folders of a block'
Assert-Same ($HOME, $env:HOME, [IO.Path]::GetTempPath()) '/tmp/decoy-home /tmp/decoy-home /tmp/' 'the folders after a block'
$own = [Diagnostics.Process]::Start('/bin/sleep', '600')
foreach ($stop in { Stop-Process -Name sleep, sle* }, { kill -Id $args[0] }, { Get-Process sleep | Stop-Process }, { (Get-Process sleep).Kill() },
    { Get-Process sleep | ForEach-Object Kill $true }) {
    Invoke-Command NODE2 $stop -ArgumentList $own.Id -ErrorAction SilentlyContinue -ErrorVariable errors
    Assert-Same ($own.WaitForExit(100), ("$errors" -like '*NODE2*')) ($false, $true) $stop
}
Stop-Process $own.Id
Assert-Same $own.WaitForExit(60000) $true 'Stop-Process outside a block'

# --- a VM that is gone keeps its folders ---
$machine = New-VM OLD -Path D:\VMs
Remove-VM OLD -Force
$null = New-VM Other -Path D:\VMs | Remove-VM -Force
Assert-Same ($machine.ComputerName, $machine.Path, $machine.CheckpointFileLocation, $machine.State) 'NODE1 D:\VMs\OLD D:\VMs\OLD ' 'a removed VM'
Assert-Same (Test-Path $machine.Path) $true "a removed VM's folder"
Remove-Item $machine.Path
$null = New-VM Last | Remove-VM -Force
Assert-Same (Get-ChildItem D:\VMs).Name Other 'after the script has deleted that folder'
Assert-Same ($machine.HardDrives.Count, (Get-SimulatedGap VirtualMachine.HardDrives).Kind) '0 value' "a removed VM's disks"
$null = Start-SimulatedCluster
Assert-Same (Test-Path D:\VMs\Other) $false 'that folder in a new cluster'

$script:wrong -eq 0 ? "all $script:count cases are right" : "$script:wrong of $script:count cases are wrong"
exit [int]($script:wrong -gt 0)
