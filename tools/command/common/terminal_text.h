#ifndef TOOLS_COMMAND_COMMON_TERMINAL_TEXT_H
#define TOOLS_COMMAND_COMMON_TERMINAL_TEXT_H
/* Prints text that may contain a user's, with a ? for characters that a terminal would obey. */
#include <stdio.h>

/* For results.  If stdout is a file or a pipe, it gets the bytes unchanged. */
void print_text(FILE *stream, const char *text);

/* For messages, which often reach a terminal through a pipe or a log: they are always made safe. */
void print_format(FILE *stream, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
