. (Join-Path $PSScriptRoot ../windows_module.ps1)
