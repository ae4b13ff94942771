#ifndef SIM_TESTING_LIBRARY_WSFCSIM_H
#define SIM_TESTING_LIBRARY_WSFCSIM_H
/* What libclusapi.so exports beside ClusAPI: the simulated world behind the cluster.  Texts are
 * UTF-8.  The answers are JSON objects, for WsfcsimFree(); NULL: out of memory.
 *
 *   {"ok":true,"time":12.288176,"values":[{"Name":"SQL01","IsClustered":true}],"errors":[],
 *    "notices":[],"types":[{"first":0,"class":"VirtualMachine",...}],"refused":false,
 *    "output":"...","objects":[{"Name":"SQL01","IsClustered":"True"}],"failed":false,
 *    "succeeded":true}
 *   {"ok":false,"error":"there is no host 'NODE9'","column":12,"status":0}
 *
 * time      The cluster's clock in seconds.
 * values    The objects that the command returns.  A member is a string, a number, a boolean, an
 *           array of strings or null.  Sizes are in bytes and times in seconds.
 * types     What the values of a cmdlet are.  Each item is about those from the index `first` up to
 *           the next item's: their `class` as PowerShell calls it, or null; the labels that the
 *           command prints (`view`), those of them that are aligned `right`, and whether it prints
 *           a `list`; and whether the request for these objects has `failed`.
 * errors    An object for each request that the cluster refused: `message`; the Win32 `status`
 *           and its `reason`, or 0 and null; PowerShell's error `id` and `category`, or null; and
 *           the name of its `exception` type.
 * notices   The warnings that the command prints.
 * refused   True if there are errors.
 * output    What the command prints.  Its wording can change between versions.
 * objects   The rows of the tables in the output, with every cell as a string.
 * failed    True if the line is a `check` or `await` that does not hold, or that proves nothing.
 * succeeded True if WsfcsimRun() would return 0 for the line.
 * note      Present if there is a remark on the line, such as why a check of the history has
 * failed. WsfcsimRun() prints it on stderr. status    Why there is no cluster, as a Win32 code.
 * warnings  Present if there are any: messages that the library prints on stderr for programs that
 *           only call ClusAPI. */
#include "sim/clusapi/sdk/win32_types.h"

#ifdef __cplusplus
extern "C" {
#endif

/* Runs a line of the scenario language, for a test:
 *
 *   if (WsfcsimRun("check group SQL01 OwnerNode NODE2") != 0)
 *     puts(WsfcsimReason());
 *
 * Returns 0 only if the line is valid, nothing was refused, and what it asserts holds.  A refused
 * request returns its Win32 status, as does a `control` line whose status is neither 0 nor
 * ERROR_IO_PENDING.  A text of several lines runs up to the first that does not return 0. */
DWORD WINAPI WsfcsimRun(const char *line);

#define WSFCSIM_INVALID_LINE     22   /* ERROR_BAD_COMMAND */
#define WSFCSIM_ASSERTION_FAILED 668  /* ERROR_ASSERTION_FAILURE */
#define WSFCSIM_REFUSED          4320 /* ERROR_REQUEST_REFUSED: a refusal without a Win32 status */

/* FALSE in the library wsfcsim-real, which has these functions for a test on a real cluster
 * (docs/testing/real-cluster.md).  It runs only `check` and `await`.  Other lines, and the
 * functions that need a simulation, fail there with WSFCSIM_NEEDS_SIMULATION. */
BOOL WINAPI WsfcsimIsSimulated(void);

#define WSFCSIM_NEEDS_SIMULATION 0x20000001 /* no Windows status has bit 29 */

/* Makes this process's next `count` calls of `name` fail with `status`, before they reach the
 * cluster.  `name` is a function of ClusAPI, such as "OpenCluster", or a control code, such as
 * "CLUSCTL_RESOURCE_VM_START_MIGRATION".  This replaces an earlier request for that name, so a
 * count of 0 cancels it.  Returns 0, or ERROR_INVALID_PARAMETER for an unknown name or for
 * failures with the status 0. */
DWORD WINAPI WsfcsimFailCalls(const char *name, DWORD count, DWORD status);

/* How often this process has called the function or sent the control code, failed calls included.
 * Returns -1 for an unknown name. */
LONGLONG WINAPI WsfcsimCallCount(const char *name);

/* Why this thread's last WsfcsimRun(), WsfcsimFailCalls() or WsfcsimCallCount() failed, or "".  The
 * text is valid until the thread's next call of one of them, and must not be freed. */
const char *WINAPI WsfcsimReason(void);

/* Runs a line of the scenario language on the cluster of this process.  A line that is no command
 * changes nothing.
 *
 * "lab FILE" replaces the cluster by that of an exercise and prints its task, "hint" prints the
 * next hint, and "grade" what the checks say; its values have Check, Met and Found.  A comment
 * tells the lab what the program did by other means: "# Move-ClusterGroup SQL01". */
char *WINAPI WsfcsimCommand(const char *line);

/* `progress` is a text such as "Moving SQL01: 40 %", or empty.  Returning FALSE abandons the wait:
 * the answer is then not ok, and what the command has begun goes on. */
typedef BOOL(WINAPI *WSFCSIM_WAIT_CALLBACK)(void *context, const char *progress);

/* Like WsfcsimCommand().  While a command that changes the cluster waits, the calling thread is
 * called back: after each event if the clock jumps, and otherwise several times a second.  Such a
 * wait follows a real clock.  The callback and other threads may use the cluster meanwhile, but
 * without a server they cannot replace it. */
char *WINAPI WsfcsimCommandEx(const char *line, WSFCSIM_WAIT_CALLBACK callback, void *context);

/* Another cluster for this process, instead of the one that the environment describes: from the
 * file of a scenario, from a database, or from a new database that the scenario begins
 * (docs/testing/clusapi.md); NULL and NULL: the small lab.  A scenario is refused for a database
 * that has a cluster.  `clock` is as WSFCSIM_CLOCK has it; NULL: as it was.  Handles of the cluster
 * so far are closed.  Where the new one cannot be, the cluster so far goes on. */
char *WINAPI WsfcsimOpen(const char *scenario, const char *database, const char *clock);

/* The answers that were not modelled so far (docs/gaps.md), like WsfcsimCommand("show gaps").  The
 * values have Kind, Name, Count and Place.  WsfcsimCommand("clear gaps") erases them.  Neither
 * needs a cluster or takes simulated time, and without a server their "time" is 0. */
char *WINAPI WsfcsimGaps(void);

/* Adds a gap of the program's own, such as ("command", "Get-ADComputer", "deploy.ps1:12").  `place`
 * may be NULL. */
void WINAPI WsfcsimNoteGap(const char *kind, const char *name, const char *place);

void WINAPI WsfcsimFree(char *answer);

/* True if WSFCSIM_SERVER was set at the first call.  The cluster is then that of `wsfcsim serve`
 * (docs/testing/serve.md), and WsfcsimOpen() replaces it for all clients.  Answers then also have
 * "loads", a number that changes whenever any client has loaded another scenario or lab. */
BOOL WINAPI WsfcsimIsAttached(void);

/* The hosts' clock in milliseconds, like GetTickCount64(): it runs with the wall clock, and jumps
 * with the cluster (docs/testing/time.md).  It never goes back.  Reading it opens no cluster and
 * takes no simulated time. */
ULONGLONG WINAPI WsfcsimTickCount(void);

/* While set, waits for notifications make the clock jump in every thread of the program, whichever
 * thread made the latest change.  With a server, the calling thread's waits also jump for the work
 * of other clients. */
void WINAPI WsfcsimDriveClock(BOOL drives);

/* For Test-Cluster: writes an HTML report with this body, unless the path holds a file of another
 * kind.  On failure, returns FALSE and copies the reason into the buffer. */
BOOL WINAPI WsfcsimWriteValidationReport(const char *path, const char *body, char *reason,
                                         DWORD reason_size);

#ifdef __cplusplus
}
#endif

#endif
