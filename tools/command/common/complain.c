/* Prints a subcommand's error message for invalid input. */
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdarg.h>
#include <stdio.h>

int complain(const char *format, ...) {
  char sentence[4096];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(sentence, sizeof sentence, format, arguments);
  va_end(arguments);
  print_format(stderr, "wsfcsim: %s\n", sentence);
  return EXIT_UNUSABLE;
}
