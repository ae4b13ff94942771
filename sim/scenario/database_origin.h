#ifndef SIM_SCENARIO_DATABASE_ORIGIN_H
#define SIM_SCENARIO_DATABASE_ORIGIN_H
/* A database that has a cluster is continued, and no scenario runs.  So a scenario that is named
 * beside it must be the one that built that cluster. */
#include "sim/scenario/language/scenario_file.h"
#include <stddef.h>

struct world;

/* Whether the scenario at `path` built the cluster of this database.  That is assumed if the
 * database does not know its scenario.  Otherwise this sets `error`. */
bool database_origin_is(const struct world *world, const char *database, const char *path,
                        const struct scenario_file *file, char *error, size_t room);

/* The error for a database with a cluster where a scenario must run. */
void database_origin_refuse(const char *database, const char *path, char *error, size_t room);

#endif
