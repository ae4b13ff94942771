#ifndef TOOLS_COMMAND_COMMON_HELP_TEXT_H
#define TOOLS_COMMAND_COMMON_HELP_TEXT_H
/* Help for a terminal: how a command is used, and below it what it does, in lines of at most 80
 * characters. */
#include "sim/text/text.h"

#define HELP_TEXT_LANGUAGE                                                                         \
  "Cmdlets take the parameters they have in Windows PowerShell, including -Cluster NAME. "         \
  "Commands in lower case control the simulation."
#define HELP_TEXT_OPTIONS                                                                          \
  "Options can stand before or after files, as --name VALUE or --name=VALUE. Every argument "      \
  "after -- is a file. Each command takes --help."

/* Appends `text` to a line that has `column` characters, breaking it at spaces. Further lines are
 * indented by `indent`. */
void help_text_wrap(struct text *out, const char *text, size_t column, size_t indent);

void help_text_add(struct text *out, const char *usage, const char *help);

/* The length of the first sentence: what a list of commands shows. */
int help_text_summary(const char *help);

#endif
