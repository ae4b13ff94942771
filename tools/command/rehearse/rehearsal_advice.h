#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_ADVICE_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_ADVICE_H
/* Says what a command has missed, and how to rehearse it next. The functions append to `text`. */
#include "tools/command/rehearse/rehearsal_runs.h"
#include "tools/command/rehearse/rehearsal_stage.h"

/* A space and an option, quoted for a shell. `value` may be NULL. */
void rehearsal_add_option(const char *option, const char *value, struct text *text);

/* The user's command line without the option `replaced` and with `options`, indented and without a
 * line end. */
void rehearsal_add_command_with(const struct command_line *line, const char *replaced,
                                const char *options, struct text *text);

/* The same with one more option. `value` may be NULL. */
void rehearsal_add_command(const struct command_line *line, const char *option, const char *value,
                           struct text *text);

/* A line about a cluster or hosts that the command asked for in vain, if it did. */
void rehearsal_add_missing_name(const struct rehearse_settings *settings,
                                const struct rehearsal_outcome *outcome,
                                const struct cluster *cluster, struct text *text);

/* Lines about the commands and hosts that were missing before the finding or the end. */
void rehearsal_add_possible_cause(const struct rehearsal_outcome *outcome, struct text *text);

/* Returns the option that would help a run that could not be judged, or NULL. Appends its value to
 * `value`, and its purpose to `text`. */
const char *rehearsal_choose_next_option(const struct rehearse_settings *settings,
                                         const struct rehearsal_outcome *outcome,
                                         struct text *value, struct text *text);

/* Lines with the command to try after a run that could not be judged. */
void rehearsal_add_next_step(const struct rehearse_settings *settings,
                             const struct rehearsal_outcome *outcome, struct text *text);

#endif
