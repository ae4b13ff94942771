# Tries the ways in which a script starts a program, each with a program of its own. guards.sh supplies them.
param([Parameter(Mandatory)][string]$Folder)
$null = Suspend-ClusterNode $env:COMPUTERNAME -Drain -Wait
$ways = @(
    { gap-name.exe }
    { GAP-CAPITALS.EXE }
    { & "$Folder/gap-path.exe" }
    { & "$Folder\..\System32\gap-backslashes.exe" }
    { & (Get-Item "$Folder/gap-item.exe") }
    { Set-Alias gap-alias.exe "$Folder/gap-alias.exe"; gap-alias.exe }
    { ./gap-link.exe }
    { Push-Location $Folder; try { .\gap-relative.exe } finally { Pop-Location } }
    { Start-Process gap-start.exe -Wait }
    { Start-Process "$Folder/gap-start-path.exe" -Wait -NoNewWindow }
    { Start-Process gap-start-folder.exe -WorkingDirectory $Folder -Wait }
    { Microsoft.PowerShell.Management\Start-Process -FilePath gap-original.exe -WorkingDirectory $Folder -Wait }
    { Invoke-Item "$Folder/gap-invoke.exe" }
    { Invoke-Item "$Folder/gap-wildcard.ex*" }
    { Get-Item "$Folder/gap-piped.exe" | Invoke-Item }
    { Invoke-Command -ComputerName $env:COMPUTERNAME { & "$using:Folder/gap-remote.exe" } }
    { Start-Job { & "$using:Folder/gap-job.exe" } | Receive-Job -Wait }
    { 1 | ForEach-Object -Parallel { & "$using:Folder/gap-parallel.exe" } }
    { powershell.exe -NoProfile -Command "& '$Folder/gap-child.exe'" }
    { & (Get-Command "$Folder/quiet-command.exe") }
    { [System.Diagnostics.Process]::Start('quiet-process.exe').WaitForExit() }
    { sh -c quiet-shell.exe }
    { $env:PATH += ":$Folder"; gap-added.exe }
)
foreach ($way in $ways) {
    try { & $way } catch { "$_" }
}
$null = Resume-ClusterNode $env:COMPUTERNAME
Get-SimulatedGap | ForEach-Object { "gap: $($_.Name)" }
