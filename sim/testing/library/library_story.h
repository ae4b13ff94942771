#ifndef SIM_TESTING_LIBRARY_LIBRARY_STORY_H
#define SIM_TESTING_LIBRARY_LIBRARY_STORY_H
/* WSFCSIM_EXPLAIN: the story of this process (docs/testing/explain.md). */
#include "sim/clusapi/clusapi_table.h"
#include "sim/testing/story/live_story.h"

/* Whether the variable asks for a story. */
bool library_story_is_wanted(void);

/* Returns a table that tells each call of the simulated ClusAPI.  Use it under the library's lock.
 */
const struct clusapi_table *library_story_table(struct live_story *story);

/* A call that waits is tried many times.  This tells the last try. */
void library_story_end_wait(void);

#endif
