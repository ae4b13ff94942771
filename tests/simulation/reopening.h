#ifndef TESTS_SIMULATION_REOPENING_H
#define TESTS_SIMULATION_REOPENING_H
#include "tests/simulation/run.h"

/* Reads the session's database and fails unless every field of every view, every timer and the
 * digest equal those in memory. Does nothing in a session without a database. */
void reopening_check(struct run *run);

#endif
