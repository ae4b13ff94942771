#ifndef TESTS_GUARANTEES_STORAGE_WATCH_H
#define TESTS_GUARANTEES_STORAGE_WATCH_H
/* The guarantee `start-needs-files`.  It reads the states of disks and paths, and does not ask the
 * model whether a VM reaches them. */
#include "model/state/effects.h"
#include "tests/simulation/run.h"

void storage_watch_change(struct run *run, const struct change *change);

#endif
