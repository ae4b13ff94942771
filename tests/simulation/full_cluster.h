#ifndef TESTS_SIMULATION_FULL_CLUSTER_H
#define TESTS_SIMULATION_FULL_CLUSTER_H
/* Adds clustered VMs of unequal size until the cluster only just survives the loss of a node.  In
 * half of the sessions the lost VMs then fit in every order, and in the others if the largest are
 * placed first. */
#include "tests/simulation/run.h"

void full_cluster_fill(struct run *run);

#endif
