# Prints an HTML page without its style sheet.  A long line is broken before its block elements.
/<style>/ { in_style = 1; before = substr($0, 1, index($0, "<style>") - 1) }
in_style && !/<\/style>/ { next }
in_style { in_style = 0; $0 = before "<style>..." substr($0, index($0, "</style>")) }
length($0) > 160 {
  gsub(/<(h[1-4]|p|li|tr|div|table|svg|text|rect|line|path|figcaption|details|pre)[ >]/, "\n&")
  sub(/^\n/, "")
}
{ print }
