/* Prints a subcommand's error message for invalid input. */
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

int complain(const char *format, ...) {
  va_list arguments, again;
  va_start(arguments, format);
  va_copy(again, arguments);
  int length = vsnprintf(NULL, 0, format, arguments);
  char *message = length < 0 ? NULL : malloc((size_t)length + 1); /* it may list many bad rows */
  if (message != NULL) {
    vsnprintf(message, (size_t)length + 1, format, again);
    print_format(stderr, "wsfcsim: %s\n", message);
  } else {
    fputs("wsfcsim: out of memory\n", stderr);
  }
  free(message);
  va_end(again);
  va_end(arguments);
  return EXIT_UNUSABLE;
}
