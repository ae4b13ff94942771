#ifndef TOOLS_COMMAND_COMMON_PROMPT_SESSION_H
#define TOOLS_COMMAND_COMMON_PROMPT_SESSION_H
/* Tells a command at which a person types from one that runs a test. `command` ends with NULL. */
#include <stdbool.h>

/* Whether the command is a shell of this computer at a terminal, such as a plain bash. */
bool command_is_system_prompt(char *const *command);

/* Whether it is that, or PowerShell, 'wsfcsim shell' or a lab that waits at a terminal. */
bool command_is_prompt(char *const *command);

#endif
