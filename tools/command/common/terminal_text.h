#ifndef TOOLS_COMMAND_COMMON_TERMINAL_TEXT_H
#define TOOLS_COMMAND_COMMON_TERMINAL_TEXT_H
/* Prints untrusted text. On a terminal, control and bidirectional characters appear as <U+001B>, so
 * that a name cannot move the cursor or hide other text. Files and pipes get the bytes
 * unchanged. */
#include <stdio.h>

void print_text(FILE *stream, const char *text);
void print_format(FILE *stream, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
