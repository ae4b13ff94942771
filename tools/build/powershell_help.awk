# Writes the help file (MAML) for the cmdlets that a module's manifest lists.  Wsfcsim/help.txt explains its own fields.
#   awk -f powershell_help.awk MANIFEST.psd1 [cmdlets.csv parameters.csv]... help.txt
# The catalogue supplies the syntax of its cmdlets, and their description unless help.txt has one.

function escaped(text) {
  gsub(/&/, "\\&amp;", text)
  gsub(/</, "\\&lt;", text)
  gsub(/>/, "\\&gt;", text)
  return text
}

function paragraph(text) { return "<para>" escaped(text) "</para>" }

function add_field(cmdlet, kind, text) { field[cmdlet, kind, ++count[cmdlet, kind]] = text }

# Returns a row of parameters.csv as Get-Command -Syntax prints it.
function syntax_of_row(    type, word) {
  type = $3
  sub(/=.*/, "", type)
  sub(/.*CredentialAttribute.*/, "pscredential", type)
  if (sub(/^System\.Nullable\[/, "", type))
    sub(/\]$/, "", type)
  sub(/.*\./, "", type)
  word = ($5 == "" ? "-" $2 : "[-" $2 "]") (type == "switch" ? "" : " <" type ">")
  return $4 == "" ? "[" word "]" : word
}

# Makes a field "syntax" of each parameter set in the catalogue.  A row that names no set belongs to all sets.
function add_catalogue_syntax(cmdlet,    sets, total, i, row, text) {
  total = split(sets_of[cmdlet], sets, ";")
  for (i = 1; i <= total || i == 1; i++) {
    text = ""
    for (row = 1; row <= count[cmdlet, "row"]; row++)
      if (field[cmdlet, "sets", row] == "" || index(";" field[cmdlet, "sets", row] ";", ";" sets[i] ";"))
        text = text " " field[cmdlet, "row", row]
    add_field(cmdlet, "syntax", text (confirms[cmdlet] ? " [-WhatIf] [-Confirm]" : ""))
  }
}

# Prints a parameter set, and adds the parameters that no earlier set has to the variable `parameters`.
function print_syntax(cmdlet, text,    words, total, i, name, type, is_optional, position, positions, element, line) {
  gsub(/ </, "<", text)
  total = split(text, words, " ")
  for (i = 1; i <= total; i++) {
    name = words[i]
    gsub(/^[[-]+|[]<].*/, "", name)
    type = match(words[i], /<.*>/) ? substr(words[i], RSTART + 1, RLENGTH - 2) : ""
    is_optional = words[i] ~ /\]$/
    position = words[i] !~ /\]</ ? "named" : (cmdlet, name) in position_of ? position_of[cmdlet, name] : positions++
    element = "<c:parameter required=\"" (is_optional ? "false" : "true") "\" position=\"" position "\"><name>" name "</name>"
    if (type != "")
      element = element "<c:parameterValue required=\"true\">" type "</c:parameterValue>"
    line = line element "</c:parameter>"
    if (listed[cmdlet, name]++)
      continue
    if (count[cmdlet, "-" name])
      element = element "<description>" paragraph(field[cmdlet, "-" name, 1]) "</description>"
    parameters = parameters "      " element "</c:parameter>\n"
  }
  print "      <c:syntaxItem><name>" cmdlet "</name>" line "</c:syntaxItem>"
}

function print_cmdlet(cmdlet,    synopsis, i) {
  synopsis = field[cmdlet, "about", 1]
  sub(/\. .*/, ".", synopsis)
  print "  <c:command xmlns=\"http://schemas.microsoft.com/maml/2004/10\">"
  print "    <c:details><c:name>" cmdlet "</c:name><description>" paragraph(synopsis) "</description></c:details>"
  print "    <description>"
  for (i = 1; i <= count[cmdlet, "about"]; i++)
    print "      " paragraph(field[cmdlet, "about", i])
  print "    </description>\n    <c:syntax>"
  parameters = ""
  for (i = 1; i <= count[cmdlet, "syntax"]; i++)
    print_syntax(cmdlet, field[cmdlet, "syntax", i])
  print "    </c:syntax>\n    <c:parameters>\n" parameters "    </c:parameters>\n    <c:examples>"
  for (i = 1; i <= count[cmdlet, "example"]; i++) {
    print "      <c:example><title>Example " i "</title><dev:code>" escaped(field[cmdlet, "example", i]) "</dev:code>"
    print "        <dev:remarks>" paragraph(field[cmdlet, "remark", i]) "</dev:remarks></c:example>"
  }
  print "    </c:examples>\n  </c:command>"
}

BEGIN { FS = "," }

FILENAME ~ /\.psd1$/ {
  total = split($0, names, "'")
  for (i = 2; i <= total; i += 2)
    exported[names[i]] = 1
  next
}

FILENAME ~ /cmdlets\.csv$/ && FNR > 1 && $6 != "" {
  confirms[$1] = $3 != ""
  has_set[$1, $4] = 1 # the default set is the first, and may have no parameter of its own
  sets_of[$1] = $4
  text = $0
  gsub(/^.*,"|"$/, "", text)
  sub(/^Prints/, "Returns", text) # a scenario prints what PowerShell returns
  gsub(/It prints/, "It returns", text)
  described[$1] = text
}

FILENAME ~ /parameters\.csv$/ && FNR > 1 && $3 != "" {
  add_field($1, "row", syntax_of_row())
  add_field($1, "sets", $7)
  position_of[$1, $2] = $5
  total = split($7, names, ";")
  for (i = 1; i <= total; i++)
    if (!has_set[$1, names[i]]++)
      sets_of[$1] = sets_of[$1] (sets_of[$1] == "" ? "" : ";") names[i]
}

FILENAME ~ /\.csv$/ || /^(#|$)/ { next }

/^[^ ]/ { order[++commands] = command = $0 }

/^  [^ ]/ {
  kind = text = substr($0, 3)
  sub(/:.*/, "", kind)
  sub(/^[^:]*: ?/, "", text)
  if (kind == "remark")
    count[command, kind] = count[command, "example"] - 1 # a remark has the number of its example
  add_field(command, kind, text)
}

/^    / { field[command, kind, count[command, kind]] = text = text (kind == "example" ? "\n" : " ") substr($0, 5) }

END {
  print "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<!-- tools/powershell_tables writes this file from Wsfcsim/help.txt. -->"
  print "<helpItems schema=\"maml\" xmlns=\"http://msh\" xmlns:c=\"http://schemas.microsoft.com/maml/dev/command/2004/10\""
  print "  xmlns:dev=\"http://schemas.microsoft.com/maml/dev/2004/10\">"
  for (i = 1; i <= commands; i++) {
    command = order[i]
    if (command in described && !count[command, "syntax"])
      add_catalogue_syntax(command)
    if (command in described && !count[command, "about"])
      add_field(command, "about", described[command])
    if (command in exported && count[command, "syntax"]) # a function has no such field
      print_cmdlet(command)
  }
  print "</helpItems>"
}
