#ifndef TESTS_SIMULATION_GENERATOR_H
#define TESTS_SIMULATION_GENERATOR_H
/* Generates a session from a seed while it runs, or repeats a recorded one. */
#include "tests/simulation/run.h"

/* Builds a cluster, runs random commands and faults, and checks the database if there is one. */
void generator_run(struct run *run);

/* Runs the lines and checks of a script. The lines after LIVENESS_MARKER are generated again. */
void generator_replay(struct run *run, const struct script *script);

#endif
