#include "sim/text/terminal_safety.h"
#include <stdbool.h>

/* UTF-8 of one character; a byte that begins none is one by itself. */
static size_t decode(const unsigned char *text, unsigned *number) {
  size_t more = text[0] >= 0xF0 ? 3 : text[0] >= 0xE0 ? 2 : text[0] >= 0xC2 ? 1 : 0;
  *number = more == 0 ? text[0] : text[0] & (0x3Fu >> more);
  for (size_t i = 1; i <= more; i++) {
    if ((text[i] & 0xC0) != 0x80) {
      *number = text[0];
      return 1;
    }
    *number = *number << 6 | (text[i] & 0x3Fu);
  }
  return 1 + more;
}

static bool is_obeyed(unsigned c) {
  bool control = (c < 0x20 && c != '\n' && c != '\t') || (c >= 0x7F && c < 0xA0);
  bool direction = c == 0x061C || c == 0x200E || c == 0x200F || (c >= 0x202A && c <= 0x202E) ||
                   (c >= 0x2066 && c <= 0x2069);
  return control || direction;
}

void terminal_write_safely(FILE *stream, const char *text) {
  const char *unwritten = text; /* stderr has no buffer, so harmless text is written in one piece */
  while (*text != '\0') {
    unsigned number = 0;
    if (*text >= ' ' && *text <= '~') { /* nearly all text, which need not be decoded */
      text++;
      continue;
    }
    size_t bytes = decode((const unsigned char *)text, &number);
    if (is_obeyed(number)) {
      (void)fprintf(stream, "%.*s?", (int)(text - unwritten), unwritten);
      unwritten = text + bytes;
    }
    text += bytes;
  }
  (void)fputs(unwritten, stream);
}
