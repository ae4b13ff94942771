#ifndef TOOLS_COMMAND_SANDBOX_SCRIPT_SANDBOX_H
#define TOOLS_COMMAND_SANDBOX_SCRIPT_SANDBOX_H
/* The sandbox of a user's script: bubblewrap on an overlay root. One sandbox has one run at a
 * time. A caller without a sandbox may pass NULL, except to begin or refresh a run. */
#include "tools/command/sandbox/change_summary.h"

/* The database of the server outside, which the script can read but not change. */
#define SANDBOX_DATABASE_VARIABLE "WSFCSIM_SERVER_DB"

struct script_sandbox;

/* Call it first, once, and before libuv has a loop. Prints a refusal and returns false on failure.
 */
bool script_sandbox_enter(const char *subcommand);

/* Checks that bubblewrap works, and compiles the PowerShell modules. Prints a refusal and returns
 * NULL on failure. */
struct script_sandbox *script_sandbox_open(const char *subcommand, char *const *command);

/* For runs side by side, call this between runs and then fork. Returns false if such runs would
 * share a real file, or on failure. */
bool script_sandbox_prepare_forks(struct script_sandbox *sandbox);

/* Makes the fork's copy a sandbox of its own. All temporary files of the fork then go to a folder
 * that no run sees, and that the original sandbox removes. Prints a refusal and returns false on
 * failure. Call script_sandbox_close() in either case. */
bool script_sandbox_separate(struct script_sandbox *sandbox);

/* Mounts the files of a run. Only the server's socket, the gap file and the paths of `shared` lead
 * out; that list ends with NULL. Prints a refusal and returns false on failure. Call
 * script_sandbox_end_run() in either case. */
bool script_sandbox_begin_run(struct script_sandbox *sandbox, const char *const *shared);

enum sandbox_role {
  SANDBOX_SILENT,
  SANDBOX_REPORTING, /* it reports on SANDBOX_REPORT_DESCRIPTOR, as sandbox_init.h says */
  SANDBOX_SESSION    /* bwrap also describes its child on the descriptor after that one */
};

/* Appends the words that start `command` in the current run; start them in a new session. The
 * commands of a run share its files, but each has its own loopback and process IDs. */
void script_sandbox_wrap(const struct script_sandbox *sandbox, enum sandbox_role role,
                         char *const *command, struct string_list *words);

/* Lets the run see real files that were created or replaced since it began. */
void script_sandbox_refresh(const struct script_sandbox *sandbox);

/* The processes of the run must have ended. `summary` receives its changes; it may be NULL unless
 * they are kept. */
void script_sandbox_end_run(struct script_sandbox *sandbox, bool keeps,
                            struct change_summary *summary);

void script_sandbox_close(struct script_sandbox *sandbox);

#endif
