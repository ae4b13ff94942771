# Writes the rows of a views.csv as views of a Format.ps1xml.  docs/development/extending.md explains the columns.
#   awk -v space=NAMESPACE -f powershell_views.awk views.csv

# Sets label, alignment and cell for a column such as >Size(M)=Size/MB.
function read_column(column,    parts, property, unit) {
  alignment = sub(/^>/, "", column) ? "Right" : "Left"
  split(column, parts, "/")
  unit = parts[2]
  label = property = parts[1]
  sub(/=.*/, "", label)
  sub(/.*=/, "", property)
  if (unit == "MB")
    cell = "<ScriptBlock>if ($null -ne $_." property ") { $_." property "/1MB }</ScriptBlock>"
  else if (unit == "size")
    cell = "<ScriptBlock>[Wsfcsim.Sizes]::Text($_." property ")</ScriptBlock>"
  else if ($1 == "ClusterResource" && property == "State")
    cell = "<ScriptBlock>if ($_.State -eq 'Online' -and $_.MaintenanceMode) { 'Online(Maintenance)' } else { $_.State }</ScriptBlock>"
  else if (property ~ /^'/)
    cell = "<ScriptBlock>" property "</ScriptBlock>"
  else
    cell = "<PropertyName>" property "</PropertyName>"
}

BEGIN { FS = "," }

FNR > 1 {
  types = $2 == "" ? space "." $1 : $2
  sub(/;.*/, "", $1)
  gsub(/;/, "</TypeName><TypeName>", types)
  headers = items = ""
  count = split($4, columns, ";")
  for (i = 1; i <= count; i++) {
    if (columns[i] ~ /^\?/) # only the console, which sees all hosts, has this column
      continue
    read_column(columns[i])
    headers = headers "          <TableColumnHeader><Label>" label "</Label><Alignment>" alignment "</Alignment></TableColumnHeader>\n"
    items = items "          " ($3 == "list" ? "<ListItem><Label>" label "</Label>" cell "</ListItem>" : "<TableColumnItem>" cell "</TableColumnItem>") "\n"
  }
  printf "    <View>\n      <Name>%s</Name>\n      <ViewSelectedBy><TypeName>%s</TypeName></ViewSelectedBy>\n", $1, types
  if ($3 == "list")
    printf "      <ListControl>\n        <ListEntries><ListEntry><ListItems>\n%s        </ListItems></ListEntry></ListEntries>\n      </ListControl>\n", items
  else
    printf "      <TableControl>\n        <TableHeaders>\n%s        </TableHeaders>\n        <TableRowEntries><TableRowEntry><TableColumnItems>\n%s" \
      "        </TableColumnItems></TableRowEntry></TableRowEntries>\n      </TableControl>\n", headers, items
  print "    </View>"
}
