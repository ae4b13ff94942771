# Leaves out the list of gaps that wsfcsim shell writes to standard error, and why it fails. These lines can arrive among those of the output.
filter Skip-GapList {
    $isListed = "$_" -cmatch '^(wsfcsim: these were used|wsfcsim: (line \d+: )?the run fails|  (--allow-gap|behaviour|class|command|control code|feature|function|parameter|property|value) )'
    if ($_ -isnot [Management.Automation.ErrorRecord] -or -not $isListed) { $_ }
}
