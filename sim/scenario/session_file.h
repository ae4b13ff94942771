#ifndef SIM_SCENARIO_SESSION_FILE_H
#define SIM_SCENARIO_SESSION_FILE_H
/* For the project's own front ends, which run the lines of a file in a session. */
#include "sim/scenario/session.h"

/* Like session_run() for a command of the file.  A check may name a host that a later line of the
 * file declares. */
struct session_answer session_run_of_file(struct session *session, const struct scenario_file *file,
                                          const char *line, bool with_previous);

/* For set_up_judge_line(), after a line has run. */
const struct scenario *session_scenario(const struct session *session);

#endif
