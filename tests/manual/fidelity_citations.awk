# Checks that the headings exist which comments and tables cite, such as (docs/fidelity/quorum.md, "two-sides").
# A citation of docs/fidelity.md may name a heading of any fidelity page, a switch or a timing.
# Usage: awk -f fidelity_citations.awk FIDELITY_PAGE... SOURCE...
function anchor(heading) {
  heading = tolower(heading); gsub(/[^a-z0-9 _-]/, "", heading); gsub(/ /, "-", heading)
  return heading
}

function check(page, heading) {
  cited++
  if ((page, anchor(heading)) in known) return
  print source ": " page " has no heading " heading
  bad++
}

# `text` has the lines of one source, without the marks that begin a comment's lines.
function check_source(    page) {
  while (match(text, /fidelity(\/[a-z-]+)?\.md/)) {
    page = "docs/" substr(text, RSTART, RLENGTH)
    text = substr(text, RSTART + RLENGTH)
    if (match(text, /^#[a-z0-9-]+/)) check(page, substr(text, 2, RLENGTH - 1))
    else if (match(text, /^, [a-z0-9-]+\)/)) check(page, substr(text, 3, RLENGTH - 3))
    else if (sub(/^[,:]? (rows? )?/, "", text)) {
      if (match(text, /^[a-z0-9]+(-[a-z0-9]+)+/)) check(page, substr(text, 1, RLENGTH))
      while (match(text, /^"[A-Za-z0-9 -]+"/)) {
        check(page, substr(text, 1, RLENGTH))
        sub(/^"[^"]*"(, | and )?/, "", text)
      }
    }
  }
}

FNR == 1 { check_source(); source = FILENAME; text = "" }
FILENAME ~ /\.md$/ {
  if (sub(/^#+ /, "")) { known[FILENAME, anchor($0)]; known["docs/fidelity.md", anchor($0)] }
  if (FILENAME == "docs/fidelity.md" && /^\| `/) known[FILENAME, anchor($2)]
  next
}
/fidelity/ { lines_left = 3 }
lines_left-- > 0 { sub(/^[ \t]*(\*|#|\/\/+)?[ \t]*/, ""); text = text " " $0 }
END {
  check_source()
  print cited " citations of the fidelity pages, " bad + 0 " problems"
  exit bad > 0 || cited == 0
}
