# Returns the functions and aliases of the module Wsfcsim, for the PowerShell that runs this script. compile.ps1 puts
# them into the assembly, so that an import need not generate or parse them. Only an import into another version of
# PowerShell, whose cmdlets have other parameters, runs this again (ModuleCommands.cs).
# A function is kept as its body, so Help.ps1 puts its help inside.
$module = [psmoduleinfo]::new({
        # Calling this cmdlet by its name would import its module.
        $utility = [System.Reflection.Assembly]::Load('Microsoft.PowerShell.Commands.Utility')
        $script:setAlias = [System.Management.Automation.CmdletInfo]::new('Set-Alias', $utility.GetType('Microsoft.PowerShell.Commands.SetAliasCommand'))
        . $PSScriptRoot/Nodes.ps1
        . $PSScriptRoot/Proxies.ps1
        if (-not $IsWindows) { . $PSScriptRoot/WindowsNames.ps1 }
        . $PSScriptRoot/Help.ps1
        Export-ModuleMember -Function * -Alias *
    })
$module.ExportedFunctions.Values
$module.ExportedAliases.Values
