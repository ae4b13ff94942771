#ifndef TOOLS_COMMAND_COMMON_HELP_TEXT_H
#define TOOLS_COMMAND_COMMON_HELP_TEXT_H
/* Help for a terminal: how a command is used, and below it what it does, in lines of at most 96
 * characters. */
#include "sim/text/text.h"

void help_text_add(struct text *out, const char *usage, const char *help);

/* The length of the first sentence: what a list of commands shows. */
int help_text_summary(const char *help);

#endif
