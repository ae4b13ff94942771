#ifndef TESTS_CONSOLE_LANGUAGE_HOST_H
#define TESTS_CONSOLE_LANGUAGE_HOST_H
/* A host without a cluster for the console's PowerShell.  Its commands log their calls in the
 * output:
 *
 *   Get-Thing [COUNT]     objects T1, T2, ... with Name, State, Size and Uptime; Size can be set
 *   Use-Thing ARGUMENTS   prints its arguments and each piped object, and passes that on
 *   Use-Things ARGUMENTS  the same, for all piped objects at once
 *   Deny-Thing REACH      writes 1, an error of this enum ps_reach, and 2
 *   Invoke-Command PLACES BLOCK [ARGUMENTS]
 *   Get-Content PATH, Get-ChildItem PATH, Get-Help NAME */
#include "sim/training/console/language/ps_session.h"

struct language_host {
  struct ps_session *session;
  struct text output; /* an error is a line "error LINE:COLUMN: MESSAGE" */
  size_t steps;       /* the budgets that the last text got */
};

/* Returns false if memory runs out. */
bool language_host_open(struct language_host *host);
void language_host_close(struct language_host *host);

/* Runs a text in slices of `budget` steps, and stops it after `most` steps.  Returns its output. */
const char *language_host_run(struct language_host *host, const char *text, size_t budget,
                              size_t most);

#endif
