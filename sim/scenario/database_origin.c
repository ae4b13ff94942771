#include "sim/scenario/database_origin.h"
#include "sim/scenario/language/scenario_state.h"
#include <stdio.h>

#define ORIGIN_ADVICE                                                                              \
  "To continue that cluster, leave out the scenario. To run the scenario, name a new database."

bool database_origin_is(const struct world *world, const char *database, const char *path,
                        const struct scenario_file *file, char *error, size_t room) {
  int64_t origin = world_bookmark(world, ORIGIN_BOOKMARK);
  if (origin == 0) /* up to 0.12, only `run` kept its scenario, and only for --continue */
    origin = world_bookmark(world, "scenario");
  if (origin == 0 || (uint64_t)origin == file->digest)
    return true;
  (void)snprintf(error, room,
                 "%s contains the cluster of another scenario than %s, or that file has "
                 "changed. " ORIGIN_ADVICE,
                 database, path);
  return false;
}

void database_origin_refuse(const char *database, const char *path, char *error, size_t room) {
  (void)snprintf(error, room, "%s already contains a cluster, so %s would not run. " ORIGIN_ADVICE,
                 database, path);
}
