#ifndef SIM_PLANNING_CALIBRATE_SHARED_ROWS_H
#define SIM_PLANNING_CALIBRATE_SHARED_ROWS_H
/* A new export repeats the migrations of the last one.  Each of them must count once. */
#include "sim/planning/calibrate/measurement.h"

/* Call it after the last file.  Two rows of different files are one migration if they have the same
 * VM and overlap in time.  A row without a time repeats a row with equal values.  Adds a note if
 * there are such rows.  Returns false if memory runs out. */
bool shared_rows_drop(struct measurements *measurements);

#endif
