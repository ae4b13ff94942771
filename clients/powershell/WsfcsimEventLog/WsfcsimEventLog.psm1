. $PSScriptRoot/../replaceable_module.ps1 $PSScriptRoot
