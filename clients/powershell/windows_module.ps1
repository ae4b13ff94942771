# The body of a module of Windows, such as Storage, whose modelled commands the module Wsfcsim has. Scripts import or
# require these modules by name. Each manifest selects its commands.
. (Join-Path $PSScriptRoot load.ps1)
Import-Module (Join-Path $PSScriptRoot Wsfcsim/Wsfcsim.psd1) -Global
Export-ModuleMember -Cmdlet *
