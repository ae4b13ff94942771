#ifndef SIM_TRAINING_CONSOLE_TYPED_LINE_H
#define SIM_TRAINING_CONSOLE_TYPED_LINE_H
/* Recognises the typed lines that the scenario language reads as they are. */
#include <stdbool.h>
#include <stddef.h>

/* It begins with a command of the simulator, such as `vm` or `switch`. */
bool typed_line_is_simulators(const char *line);

/* It is this cmdlet with literal arguments, which mean the same in both languages. */
bool typed_line_is_plain(const char *line, const char *cmdlet);

/* Whether the text has a script block or the body of a statement. */
bool typed_line_has_block(const char *text);

/* (Get-ClusterGroup NAME).PROPERTY = VALUE, with literals only.  Scenarios need no quotes there. */
bool typed_line_is_plain_assignment(const char *line);

/* A line that PowerShell refuses, or finds incomplete, may still be one of the scenario language:
 * Get-VM O'Brien, or @{LogName=System}.  This is false if it has anything that only PowerShell
 * could evaluate. */
bool typed_line_may_be_scenarios(const char *line);

/* The console ends some lines with this; see cmdlet_is_as_in_powershell(). */
#define TYPED_LINE_ADDITION " -AsInPowerShell"

/* The length of a line without that addition, for showing it to the user. */
size_t typed_line_shown_length(const char *line);

#endif
