#ifndef TOOLS_COMMAND_POWERSHELL_SANDBOX_H
#define TOOLS_COMMAND_POWERSHELL_SANDBOX_H
/* `wsfcsim powershell --sandbox`: one session in the sandbox of rehearsals, on our own streams. */
#include "sim/text/text.h"

/* Refuses a cluster outside the sandbox. Returns an exit code. */
int powershell_sandbox_check(void);

/* Runs `command`, which begins with "pwsh", and returns its exit code. The only real file that it
 * can write is `gap_file`. `changes` receives the lines about the files that it has changed. */
int powershell_sandbox_run(char *const *command, const char *gap_file, struct text *changes);

#endif
