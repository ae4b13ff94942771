#ifndef SIM_PLANNING_CALIBRATE_OVERLAPS_H
#define SIM_PLANNING_CALIBRATE_OVERLAPS_H
/* Finds the measured migrations that overlap in time.  Both functions examine those from `from` on,
 * which must exist.  They return false if memory runs out. */
#include "sim/planning/calibrate/measurement.h"

/* Migrations of the same VM cannot overlap, except by a rounding error.  Keeps one of them.  A
 * repeat in the same file gets a note; one in another file adds what only that file knows. */
bool overlaps_drop_repeats(struct measurements *measurements, size_t from);

/* Sets each migration's share of the bandwidth.  They must come from one file. */
bool overlaps_find_shares(struct measurements *measurements, size_t from);

#endif
