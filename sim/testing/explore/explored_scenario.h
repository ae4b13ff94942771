#ifndef SIM_TESTING_EXPLORE_EXPLORED_SCENARIO_H
#define SIM_TESTING_EXPLORE_EXPLORED_SCENARIO_H
/* Converts a scenario into the initial state of an exploration, and a counterexample back into a
 * scenario. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/testing/explore/explored_events.h"

/* Runs the file and returns a compact copy of its cluster (state_identity_small()), which the
 * caller frees. On failure, returns NULL and sets `error`. `warnings`, which may be NULL, names
 * the lines that have failed. */
struct cluster *explored_scenario_cluster(const char *path, const struct scenario_file *file,
                                          struct text *warnings, char *error, size_t room);

/* Writes the commands that reproduce the events of `way` when appended to the file. Returns false
 * if a trial run does not reproduce the violation, because real durations order the timers
 * differently. `cluster` is the state at the end of the file. */
bool explored_scenario_write(const char *path, const struct scenario_file *file,
                             const struct cluster *cluster, const struct explored_events *events,
                             const uint32_t *way, uint32_t length, struct text *commands);

#endif
