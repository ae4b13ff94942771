#ifndef TOOLS_COMMAND_REHEARSE_SCRIPT_SANDBOX_H
#define TOOLS_COMMAND_REHEARSE_SCRIPT_SANDBOX_H
/* The sandbox of `rehearse --sandbox` and `powershell --sandbox`. A rehearsal without one passes
 * NULL to these functions, except to those that begin a run and list its files. */
#include "sim/text/string_list.h"
#include "tools/command/rehearse/sandbox_files.h"

struct script_sandbox;

/* Checks that bubblewrap works, and chooses the files that `command` sees. It can also read
 * `inputs`. The environment must be that of the runs. Errors begin with `subcommand`. Returns an
 * exit code. Call script_sandbox_close() in either case. */
int script_sandbox_open(const char *subcommand, char *const *command,
                        const struct string_list *inputs, struct script_sandbox **opened);

/* Creates the throw-away files of a run. `options` are further ones for bwrap, and end with NULL.
 * Prints an error and returns false on failure. */
bool script_sandbox_begin_run(struct script_sandbox *sandbox, const char *const *options);

/* Appends the words that start `command` in the current run; start them in a new session. The
 * commands of a run share its files, but each has its own loopback and process IDs. */
void script_sandbox_wrap(const struct script_sandbox *sandbox, char *const *command,
                         struct string_list *words);

/* Appends a line for each of these paths that exists, but not in the sandbox. */
void script_sandbox_list_hidden(const struct script_sandbox *sandbox,
                                const struct string_list *paths, struct text *lines);

/* Lists the throw-away files of the current run, without PowerShell's and the hosts' drives. */
void script_sandbox_list_files(const struct script_sandbox *sandbox, struct sandbox_files *files);

/* Removes the files of the run. Its processes must have ended. */
void script_sandbox_end_run(struct script_sandbox *sandbox);

void script_sandbox_close(struct script_sandbox *sandbox);

#endif
