#ifndef SIM_TESTING_SERVER_SHARED_SUBMISSION_H
#define SIM_TESTING_SERVER_SHARED_SUBMISSION_H
/* The submission of a lab that was solved on a server.  Clients overlap, and PowerShell works
 * through ClusAPI, so its commands are entries of the journal, which only a server can replay:
 *
 *   shared STEPS line COMMAND         a command that can change the cluster
 *   shared STEPS read COMMAND         any other command, or a cmdlet that PowerShell reported
 *   shared STEPS call FUNCTION HEX    a ClusAPI call (recorded_call.h)
 *   shared STEPS abandon NUMBER       the wait of that command, counted from 1, ends
 *   shared STEPS end                  all waits end
 */
#include "sim/training/labs/lab_replay.h"

/* As lab_replay(), with its limits.  No other server may be open in the process. */
struct lab_verdict shared_submission_replay(struct lab *lab, const struct submission *submission);

#endif
