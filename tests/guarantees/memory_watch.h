#ifndef TESTS_GUARANTEES_MEMORY_WATCH_H
#define TESTS_GUARANTEES_MEMORY_WATCH_H
/* The guarantee `memory-is-found`: drains and failovers use the memory that the cluster has. */
#include "sim/engine/engine.h"
#include "tests/simulation/run.h"

void memory_watch_step(struct run *run, const struct record *record);

/* Checks the VMs whose failover has ended without memory during the line. */
void memory_watch_line(struct run *run);

#endif
