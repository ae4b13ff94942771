#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_SANDBOX_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_SANDBOX_H
/* The sandbox of `rehearse --sandbox`. A rehearsal without one passes NULL to these functions. */
#include "sim/text/string_list.h"
#include "tools/command/serve/host_folders.h"

struct rehearsal_sandbox;

/* Checks that bubblewrap works, and chooses the files that `command` sees. The environment must be
 * that of the runs. Returns an exit code. Call rehearsal_sandbox_close() in either case. */
int rehearsal_sandbox_open(char *const *command, struct rehearsal_sandbox **opened);

/* Creates the throw-away files of a run whose server listens on the path `server`. Prints an error
 * and returns false on failure. */
bool rehearsal_sandbox_begin_run(struct rehearsal_sandbox *sandbox, const char *server,
                                 struct host_folders *hosts);

/* Appends the words that start `command` in the current run; start them in a new session. The
 * commands of a run share its files, but each has its own loopback and process IDs. */
void rehearsal_sandbox_wrap(const struct rehearsal_sandbox *sandbox, char *const *command,
                            struct string_list *words);

/* Appends a line for each of these paths that exists, but not in the sandbox. */
void rehearsal_sandbox_list_hidden(const struct rehearsal_sandbox *sandbox,
                                   const struct string_list *paths, struct text *lines);

/* Removes the files of the run. Its processes must have ended. */
void rehearsal_sandbox_end_run(struct rehearsal_sandbox *sandbox);

void rehearsal_sandbox_close(struct rehearsal_sandbox *sandbox);

#endif
