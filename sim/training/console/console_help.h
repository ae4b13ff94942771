#ifndef SIM_TRAINING_CONSOLE_CONSOLE_HELP_H
#define SIM_TRAINING_CONSOLE_CONSOLE_HELP_H
/* Get-Help and Get-Command. */
#include "sim/training/console/language/ps_session.h"

struct words;

/* For the end of the list that a front end prints for `help`. */
#define CONSOLE_HELP_REMARK                                                                        \
  "Variables, script blocks and loops work as in PowerShell: see Get-Help.\n"

/* Whether a line that begins with `help` is Get-Help.  Otherwise it is the front end's own command,
 * which lists the commands, and explains its `own_words` and those of the simulator. */
bool console_help_takes(const struct words *words, const char *const *own_words);

/* Whether the name is one of the two cmdlets, or an alias. */
bool console_help_has(const char *name);

/* Serves a request for such a name. */
void console_help_run(struct ps_session *session, const struct ps_request *request);

#endif
