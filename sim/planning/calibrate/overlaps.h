#ifndef SIM_PLANNING_CALIBRATE_OVERLAPS_H
#define SIM_PLANNING_CALIBRATE_OVERLAPS_H
/* Finds the measured migrations that overlap in time.  Both functions examine those from `from` on,
 * which must exist and come from one file.  They return false if memory runs out. */
#include "sim/planning/calibrate/measurement.h"

/* Migrations of the same VM cannot overlap, except by a rounding error.  Keeps the shorter one, and
 * adds a note. */
bool overlaps_drop_repeats(struct measurements *measurements, size_t from);

/* Sets each migration's share of the bandwidth. */
bool overlaps_find_shares(struct measurements *measurements, size_t from);

#endif
