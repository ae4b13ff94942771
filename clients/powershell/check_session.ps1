# session.pssc runs this after its imports. PowerShell goes on in silence if one of them fails, and Restart-Computer
# would then restart this computer. Older versions of PowerShell must be able to parse this file.
if (($env:WSFCSIM_REHEARSAL -or $env:WSFCSIM_NEEDS_CLUSTER) -and -not ${function:Restart-Computer}) {
    [System.Console]::Error.WriteLine(
        "wsfcsim: the script was not started, because PowerShell $($PSVersionTable.PSVersion) could not import " +
        "the modules in $PSScriptRoot. They need 7.6 or later, and a complete installation. $($Error[-1])")
    [System.Environment]::Exit(2)
}
