#include "sim/text/terminal_safety.h"
#include "sim/text/characters.h"
#include <stdbool.h>

static bool is_obeyed(unsigned c) {
  bool control = (c < 0x20 && c != '\n' && c != '\t') || (c >= 0x7F && c < 0xA0);
  bool direction = c == 0x061C || c == 0x200E || c == 0x200F || (c >= 0x202A && c <= 0x202E) ||
                   (c >= 0x2066 && c <= 0x2069);
  return control || direction;
}

void terminal_write_safely(FILE *stream, const char *text) {
  const char *unwritten = text; /* stderr has no buffer, so harmless text is written in one piece */
  while (*text != '\0') {
    const char *start = text;
    if (*text >= ' ' && *text <= '~') { /* nearly all text, which need not be decoded */
      text++;
    } else if (is_obeyed(utf8_take(&text))) {
      (void)fprintf(stream, "%.*s?", (int)(start - unwritten), unwritten);
      unwritten = text;
    }
  }
  (void)fputs(unwritten, stream);
}
