#ifndef TOOLS_COMMAND_COMMON_TERMINAL_TEXT_H
#define TOOLS_COMMAND_COMMON_TERMINAL_TEXT_H
/* What others have named, printed for people.  On a terminal, control characters and those that
 * turn the direction of writing are shown by their number, as <U+001B>: a name must not move the
 * cursor or hide what stands behind it.  Files and pipes get every byte as it is. */
#include <stdio.h>

void print_text(FILE *stream, const char *text);
void print_format(FILE *stream, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
