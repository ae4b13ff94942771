# Leaves out the list of gaps that wsfcsim shell writes to standard error. Its lines can arrive among those of the output.
filter Skip-GapList {
    $isListed = "$_" -cmatch '^(wsfcsim: these were used|  (behaviour|class|command|control code|feature|function|parameter|property|value) )'
    if ($_ -isnot [Management.Automation.ErrorRecord] -or -not $isListed) { $_ }
}
