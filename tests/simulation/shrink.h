#ifndef TESTS_SIMULATION_SHRINK_H
#define TESTS_SIMULATION_SHRINK_H
#include "tests/simulation/isolation.h"

/* Removes lines from the failed session in `isolation` for as long as it fails in the same way.
 * Afterwards the script and the message are those of the shortest session found. */
void shrink_failure(struct isolation *isolation);

#endif
