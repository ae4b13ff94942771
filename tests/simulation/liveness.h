#ifndef TESTS_SIMULATION_LIVENESS_H
#define TESTS_SIMULATION_LIVENESS_H
#include "tests/simulation/run.h"

/* Heals every fault, starts every node and lets a day pass (healing.def). Fails unless all nodes
 * are then up, nothing is pending or queued, and every role starts or reports why it does not. */
void liveness_check(struct run *run);

#endif
