#ifndef SIM_PLANNING_WHATIF_RESULTS_DATABASE_H
#define SIM_PLANNING_WHATIF_RESULTS_DATABASE_H
/* Builds results.db, the results of a study as a SQLite database. */
#include "sim/planning/whatif/findings.h"

/* Returns the content of the file, which the caller frees.  On failure, returns NULL and sets
 * `error`. */
unsigned char *results_database_make(const struct findings *findings, const char *version,
                                     size_t *size, char *error, size_t room);

#endif
