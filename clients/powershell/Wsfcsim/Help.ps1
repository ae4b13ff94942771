# Puts the text of help.txt into each function of the module, as comment-based help. PowerShell adds the syntax.
[string]$table = [System.IO.File]::ReadAllText("$PSScriptRoot/help.txt") -replace '\r' -replace '(?m)^(#.*)?\n'
foreach ($entry in $table.Trim() -split '\n(?=\S)') {
    [string]$name, [string[]]$fields = $entry -split '\n  (?=\S)'
    $function = $ExecutionContext.InvokeCommand.GetCommand($name, 'Function')
    if ($function.Module -ne $ExecutionContext.SessionState.Module) { continue }
    [string[]]$about = $fields -match '^about:' -replace '^about: ' -replace '\n +', ' '
    [string[]]$examples = $fields -match '^(example|remark):' -replace '\n +', "`n" -replace
        '^example: ', ".EXAMPLE`n" -replace '^remark: ', "`n"
    [string]$synopsis = $about[0] -replace '(?<=\.) .*'
    [string]$help = "<#`n.SYNOPSIS`n$synopsis`n.DESCRIPTION`n$($about -join "`n`n")`n$($examples -join "`n")`n#>"
    $null = $ExecutionContext.InvokeProvider.Item.Set("Function::script:$name", "$help`n$($function.Definition)")
}
