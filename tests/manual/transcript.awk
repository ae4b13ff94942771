# Turns a page of the manual into a shell script that follows it; tests/manual/examples.sh runs that.
#   "Save this as `NAME`:" before a block    writes the block to that file
#   "$ COMMAND" in a console block           runs the command
#   "> LINE"                                 is typed into the last command
#   any other line there                     must appear in its output, in this order
function here(file, text) { printf "cat >%s <<'END_OF_TEXT'\n%sEND_OF_TEXT\n", file, text }
function flush() {
  if (command == "") return
  here(".command", command "\n"); here(".typed", typed); here(".expected", expected)
  printf "follow '%s:%d'\n", FILENAME, line
  command = typed = expected = ""
}
/^```/ && !inside { inside = 1; console = $0 == "```console"; text = ""; next }
/^```/ { inside = 0; if (name != "") { flush(); here(name, text) } name = ""; next }
!inside && /Save (this|it) as `[^`]*`:$/ { count = split($0, parts, "`"); name = parts[count - 1] }
!inside { next }
!console { text = text $0 "\n"; next }
/^\$ / { flush(); command = substr($0, 3); line = FNR; next }
/^> / { typed = typed substr($0, 3) "\n"; next }
$0 != "..." { expected = expected $0 "\n" }
END { flush() }
