#ifndef TOOLS_COMMAND_REMOTE_HOST_PWSH_H
#define TOOLS_COMMAND_REMOTE_HOST_PWSH_H
/* Runs PowerShell with the modules on a simulated host: as a new process, or in one that is kept.
 */
#include "tools/command/common/pwsh_arguments.h"

/* What a program on a host inherits. */
struct host_console {
  int input, output, errors;           /* descriptors */
  bool uses_crlf;                      /* at the end of its lines of text */
  const struct string_list *variables; /* NAME=VALUE, from the client */
};

/* Replaces this process by pwsh. Returns an exit code, and only on failure. */
int host_pwsh_become(const struct string_list *given, const struct pwsh_dialect *dialect);

/* Returns the exit code, with all 32 bits. */
long host_pwsh_run(const struct host_console *console, const struct string_list *given,
                   bool is_windows_powershell);

/* From now on, host_pwsh_run() uses one process for as long as that lives. */
void host_pwsh_keep(void);

/* The kept process, or 0. It is stopped between its runs, and with it any thread of a script. */
int host_pwsh_kept(void);

#endif
