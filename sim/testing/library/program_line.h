#ifndef SIM_TESTING_LIBRARY_PROGRAM_LINE_H
#define SIM_TESTING_LIBRARY_PROGRAM_LINE_H
/* Runs a program's line of the scenario language, on the process's cluster or on its server. */
#include "sim/testing/protocol/remote_answer.h"

/* Returns 0, or the Win32 status that says why there is no cluster or why the change could not be
 * kept; library_sentences() then has the message.  `watcher` may be NULL.  The caller frees
 * `answer` in either case. */
uint32_t program_line_run(const char *line, const struct line_watcher *watcher,
                          struct remote_answer *answer);

#endif
