# Reads clang's syntax tree of a preprocessed header, and prints what that header itself declares:
#   type NAME
#   variable NAME
#   member STRUCT|PATH|TYPE   TYPE is empty for a bit-field; an array is recorded by its first element
#   constant NAME VALUE
#   bound NAME VALUE          a count or limit of wsfcsim's own, which may grow
#   position NAME             the place of a row in a table, which changes when a row is inserted
# Variables: header=PATH, and bounds=REGEX for the names of limits.

# The first quoted text of a line is the type as it was written.
function split_declaration(    words, n) {
  match($0, /'[^']*'/)
  type = substr($0, RSTART + 1, RLENGTH - 2)
  n = split(substr($0, 1, RSTART - 1), words)
  name = words[n] ~ /:|^implicit$/ ? "" : words[n]
}

function print_members(owner, list,    lines, n, i) {
  n = split(list, lines, "\n")
  for (i = 1; i < n; i++)
    print "member " owner "|" lines[i]
}

function end_records(level) {
  for (; open > 0 && levels[open] >= level; open--) {
    if (tags[open] != "")
      print_members(tags[open], members[open])
    else
      unnamed = members[open] # the following field or typedef names it
  }
}

function add_field(    path, lines, n, i) {
  split_declaration()
  path = name
  while (type !~ /\(\*/ && sub(/ ?\[[0-9]*\]/, "", type))
    path = path "[0]"
  if (type !~ /\((unnamed|anonymous)/) {
    members[open] = members[open] path "|" type "\n"
    return
  }
  n = split(unnamed, lines, "\n")
  for (i = 1; i < n; i++)
    members[open] = members[open] (name == "" ? "" : path ".") lines[i] "\n"
}

function end_constant(is_last) {
  if (constant != "" && is_position)
    print "position", constant
  else if (constant != "")
    print (constant ~ bounds && (is_last || !enum_has_name) ? "bound" : "constant"), constant, value
  constant = ""
}

{
  match($0, /^[-|` ]*/)
  level = RLENGTH / 2
  kind = substr($0, RLENGTH + 1)
  sub(/ .*/, "", kind)
  if (level <= enum_level)
    end_constant(1)
  end_records(level)

  # clang names a file only where it differs from the last one that it named.
  places = $0
  sub(/'.*/, "", places)
  for (; match(places, /[^ <]+\.(h|def):[0-9]/); places = substr(places, RSTART + RLENGTH))
    file = substr(places, RSTART, RLENGTH - 2)
  if (level == 1)
    own = file == header && kind != "FunctionDecl" && $0 !~ / implicit /
}

!own { next }

kind == "RecordDecl" && $NF == "definition" {
  levels[++open] = level
  tags[open] = $(NF - 1) ~ /^(struct|union)$/ ? "" : $(NF - 2) " " $(NF - 1)
  members[open] = ""
}

kind == "FieldDecl" {
  add_field()
  field_level = level
}

kind == "ConstantExpr" && open > 0 && level == field_level + 1 {
  sub(/\|[^|]*$/, "|\n", members[open])
}

kind == "TypedefDecl" {
  split_declaration()
  print "type " name
  if (type == "struct " name || type == "union " name)
    print_members(name, unnamed)
}

level == 1 && kind != "RecordDecl" { unnamed = "" }

kind == "VarDecl" && level == 1 {
  split_declaration()
  print "variable " name
}

kind == "EnumDecl" {
  enum_level = level
  enum_has_name = $NF !~ /:/
  value = -1
  if (enum_has_name)
    print "type enum " $NF
}

kind == "EnumConstantDecl" {
  end_constant(0)
  split_declaration()
  constant = name
  is_position = file ~ /\.def$/
  value = sprintf("%.0f", value + 1)
}

kind == "value:" && constant != "" {
  value = $NF
  is_position = 0
}

END {
  end_constant(1)
  end_records(0)
}
