#ifndef SIM_TESTING_REAL_LIBRARY_REAL_ASSERTION_H
#define SIM_TESTING_REAL_LIBRARY_REAL_ASSERTION_H
/* Judges a `check` or `await` through the ClusAPI that the process has loaded.  No other line runs,
 * so the cluster is never changed.  Any thread may call these functions.
 *
 * Both return what WsfcsimRun() returns, and fill `answer`, which the caller frees. */
#include "sim/scenario/world_line.h"

/* Returns 0 if real_assertion_judge() would run the line.  It does not call ClusAPI. */
uint32_t real_assertion_screen(const char *line, struct world_line *answer);

uint32_t real_assertion_judge(const char *line, struct world_line *answer);

#endif
