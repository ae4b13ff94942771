# Puts `mark` before each line.  Breaks a line after an encoded line end, and at a blank if it is very long.
# A backslash shows such a break.
{
  for (rest = $0; ; rest = substr(rest, cut + 1)) {
    cut = index(rest, "&#10;") ? index(rest, "&#10;") + 4 : length(rest)
    if (cut > 220 && match(substr(rest, 1, 160), /.* /)) cut = RLENGTH
    if (cut == length(rest)) break
    print mark " " substr(rest, 1, cut) "\\"
  }
  print mark (rest == "" ? "" : " " rest)
}
