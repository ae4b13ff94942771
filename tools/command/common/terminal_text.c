#include "tools/command/common/terminal_text.h"
#include "sim/text/terminal_safety.h"
#include <stdarg.h>
#include <stdlib.h>
#include <uv.h>

void print_text(FILE *stream, const char *text) {
  if (stream == stderr || uv_guess_handle(1) == UV_TTY)
    terminal_write_safely(stream, text);
  else
    fputs(text, stream);
}

void print_format(FILE *stream, const char *format, ...) {
  va_list arguments, again;
  va_start(arguments, format);
  va_copy(again, arguments);
  int length = vsnprintf(NULL, 0, format, arguments);
  char *text = length < 0 ? NULL : malloc((size_t)length + 1);
  if (text != NULL) {
    vsnprintf(text, (size_t)length + 1, format, again);
    terminal_write_safely(stream, text);
  }
  free(text);
  va_end(again);
  va_end(arguments);
}
