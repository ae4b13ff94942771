# Prints JSON with one member on each line, except where a whole object or array fits on a line.
# Equal numbers in a row, as among percentiles, become "NUMBER (N times)".
function next_token(   token) {
  sub(/^ +/, "", text)
  if (!match(text, /^("([^"\\]|\\.)*"|[-+.0-9a-z]+|.)/)) { print "the JSON ends too early"; exit 1 }
  token = substr(text, 1, RLENGTH)
  text = substr(text, RLENGTH + 1)
  return token
}

# Returns the value that begins with the token.  Commas and colons are copied, so that a missing one shows.
function value(token, indent,   wide, tall, item, times) {
  if (token != "{" && token != "[") {
    for (times = 1; token ~ /^[0-9]/ && index(text, "," token ",") == 1; times++) text = substr(text, length(token) + 2)
    return times > 1 ? token " (" times " times)" : token
  }
  wide = token
  tall = token "\n" indent "  "
  while ((token = next_token()) != "}" && token != "]") {
    item = value(token, indent "  ")
    wide = wide item (token == "," || token == ":" ? " " : "")
    tall = tall item (token == "," ? "\n" indent "  " : token == ":" ? " " : "")
  }
  return (length(indent wide) < 190 ? wide : tall) token
}

{ text = text $0 }
END { whole = value(next_token(), ""); print whole text }
