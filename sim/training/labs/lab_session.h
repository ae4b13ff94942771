#ifndef SIM_TRAINING_LABS_LAB_SESSION_H
#define SIM_TRAINING_LABS_LAB_SESSION_H
/* An attempt in a session. Once it has started, use the session as usual: session_run() refuses
 * what the lab does not permit, undo stops at the task, and the checks follow undo and restore. */
#include "sim/scenario/session.h"
#include "sim/training/labs/lab_attempt.h"
#include "sim/training/labs/submission.h"

struct lab_session;

/* Runs the lab's setup in a session that has no cluster. Takes over `lab`, also on failure. Returns
 * NULL and sets `error` on failure; the session is then as it was. */
struct lab_session *lab_session_start(struct session *session, struct lab *lab,
                                      char error[LAB_ERROR_SIZE]);

/* The same, but an invalid line of the setup is skipped, and named in a line of `skipped`.  A lab
 * cannot be corrected without losing its submissions. */
struct lab_session *lab_session_start_for_replay(struct session *session, struct lab *lab,
                                                 struct text *skipped, char error[LAB_ERROR_SIZE]);

/* Frees the attempt. The session keeps its cluster, and must still be open. NULL is allowed. */
void lab_session_end(struct lab_session *lab);

struct lab_attempt *lab_session_attempt(const struct lab_session *lab);

/* Appends the trainee's work as the text of a submission. Returns false and sets `error` if it
 * cannot be one. */
bool lab_session_submit(struct lab_session *lab, const char *trainee, struct text *text,
                        char error[LAB_ERROR_SIZE]);

#endif
