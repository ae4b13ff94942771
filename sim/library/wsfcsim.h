#ifndef SIM_LIBRARY_WSFCSIM_H
#define SIM_LIBRARY_WSFCSIM_H
/* What libclusapi.so exports beside ClusAPI: the simulated world behind the cluster.  Texts are
 * UTF-8.  The answers are JSON objects, for WsfcsimFree(); NULL: out of memory.
 *
 *   {"ok":true,"time":12.288176,"refused":false,"output":"...","objects":[{"Name":"SQL01"}]}
 *   {"ok":false,"error":"there is no host 'NODE9'","column":12,"status":0}
 *
 * `time` is the cluster's clock in seconds.  `output` is what the command prints; `objects` are the
 * rows of the tables in it.  `refused`: the cluster did not do what was asked for, and the output
 * says why.  `status`: why there is no cluster, as a Win32 code.  `warnings`, where there are any,
 * are sentences that the library prints on stderr for programs that call ClusAPI alone. */
#include "sim/clusapi/sdk/win32_types.h"

#ifdef __cplusplus
extern "C" {
#endif

/* Runs a line of the scenario language on the cluster of this process.  A line that is no command
 * changes nothing.
 *
 * "lab FILE" replaces the cluster by that of an exercise and prints its task, "hint" prints the
 * next hint, and "grade" what the checks say; its objects have Check, Met and Found.  A comment
 * tells the lab what the program did by other means: "# Move-ClusterGroup SQL01". */
char *WINAPI WsfcsimCommand(const char *line);

/* Another cluster for this process, instead of the one that the environment describes: from the
 * file of a scenario, from a database, or from a new database that the scenario begins
 * (docs/clusapi.md); NULL and NULL: the small lab.  `clock` is as WSFCSIM_CLOCK has it; NULL: as it
 * was.  Handles of the cluster so far are closed.  Where the new one cannot be, the cluster so far
 * goes on. */
char *WINAPI WsfcsimOpen(const char *scenario, const char *database, const char *clock);

void WINAPI WsfcsimFree(char *answer);

#ifdef __cplusplus
}
#endif

#endif
