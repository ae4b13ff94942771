#ifndef SIM_TEXT_HELP_TEXT_H
#define SIM_TEXT_HELP_TEXT_H
/* Help for a terminal: how a command is used, and below it what it does, in lines of at most 80
 * characters. */
#include "sim/text/text.h"

/* Appends `text` to a line that has `column` characters, breaking it at spaces. Further lines are
 * indented by `indent`. */
void help_text_wrap(struct text *out, const char *text, size_t column, size_t indent);

/* Appends an indented term, and its meaning from `column` on.  The meaning of a long term begins in
 * the next line. */
void help_text_pair(struct text *out, const char *term, const char *meaning, size_t column);

void help_text_add(struct text *out, const char *usage, const char *help);

/* The length of the first sentence: what a list of commands shows. */
int help_text_summary(const char *help);

#endif
