# Stops a PowerShell that imports the modules outside a sandbox. After a mere error, a script would go on to its
# clean-up, so the process ends. It must use no cmdlet that the modules replace, because that would import them again.
$message = "the modules were not imported, because this PowerShell has no sandbox. Start it as " +
"'wsfcsim powershell -- ARGUMENTS'. Or set WSFCSIM_UNCONFINED=1; a script can then delete your files and use your network."
$files = @((Microsoft.PowerShell.Utility\Get-PSCallStack).ScriptName) -ne $null
$foreign = $files.Where({ -not $_.StartsWith("$PSScriptRoot$([System.IO.Path]::DirectorySeparatorChar)") })
$editing = @($foreign -like '*PSReadLine.psm1')
# Tab imports modules too, and must not end the session. Only a prompt gives PSReadLine a history.
$editor = 'Microsoft.PowerShell.PSConsoleReadLine' -as [type]
$hasPrompt = $editing.Count -gt 0 -or $(try { $editor::GetHistoryItems().Count -gt 0 } catch { $false })
if ($hasPrompt -and $foreign.Count -eq $editing.Count) { throw "wsfcsim: $message" }
[System.Console]::Error.WriteLine("wsfcsim: $message")
[System.Environment]::Exit(2)
