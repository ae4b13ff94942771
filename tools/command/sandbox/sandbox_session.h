#ifndef TOOLS_COMMAND_SANDBOX_SANDBOX_SESSION_H
#define TOOLS_COMMAND_SANDBOX_SANDBOX_SESSION_H
/* Runs one command in the sandbox, on our own streams and terminal. */
#include "tools/command/sandbox/change_summary.h"
#include "tools/command/sandbox/confinement.h"

/* Makes the session of this process end when its parent does. Call it before the session. */
void sandbox_session_end_with_parent(void);

/* Returns the command's exit code. libuv must have no loop yet, and the process must end soon
 * afterwards. */
int sandbox_session_run(const char *subcommand, enum confinement confinement, char *const *command,
                        struct change_summary *summary);

/* Prints and frees the summary. Returns the exit code of a session that would end with `status`. */
int sandbox_session_conclude(enum confinement confinement, struct change_summary *summary,
                             int status);

/* Both of the above, for a session that keeps its changes. */
int sandbox_session_main(const char *subcommand, char *const *command);

#endif
