#ifndef TOOLS_COMMAND_SHELL_TYPED_TEXT_H
#define TOOLS_COMMAND_SHELL_TYPED_TEXT_H
/* Collects the lines of the shell's input until they are a complete statement of PowerShell, and
 * runs that through the console (sim/training/console/console.h).  With --json, every line goes
 * to shell_line() instead. */
#include "tools/command/shell/shell.h"

struct typed_text;

/* Returns NULL if memory runs out. */
struct typed_text *typed_text_open(struct shell *shell);
void typed_text_close(struct typed_text *typed);

/* Takes the next line.  If `more_follows`, an `if` statement waits for that line, which may be its
 * `else`.  Returns false after an error, which it has printed. */
bool typed_text_add(struct typed_text *typed, const char *line, bool more_follows);

/* At the end of the input: runs what is left, or reports that it is incomplete. */
bool typed_text_finish(struct typed_text *typed);

/* Whether lines have been collected that have not run. */
bool typed_text_is_open(const struct typed_text *typed);
void typed_text_abandon(struct typed_text *typed);

void typed_text_complete(struct typed_text *typed, const char *line, struct completion *completion);

#endif
