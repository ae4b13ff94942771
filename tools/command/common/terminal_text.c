#include "tools/command/common/terminal_text.h"
#include <stdarg.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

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

void print_text(FILE *stream, const char *text) {
  if (uv_guess_handle(stream == stderr ? 2 : 1) != UV_TTY) {
    fputs(text, stream);
    return;
  }
  while (*text != '\0') {
    unsigned number = 0;
    size_t bytes = decode((const unsigned char *)text, &number);
    if (is_obeyed(number))
      fprintf(stream, "<U+%04X>", number);
    else
      fwrite(text, 1, bytes, stream);
    text += bytes;
  }
}

void print_format(FILE *stream, const char *format, ...) {
  va_list arguments, again;
  va_start(arguments, format);
  va_copy(again, arguments);
  int length = vsnprintf(NULL, 0, format, arguments);
  char *text = length < 0 ? NULL : malloc((size_t)length + 1);
  if (text != NULL) {
    vsnprintf(text, (size_t)length + 1, format, again);
    print_text(stream, text);
  }
  free(text);
  va_end(again);
  va_end(arguments);
}
