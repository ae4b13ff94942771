/* Opens a copy of each database and continues it: moves every group, then runs the liveness check
 * of the random sessions. A second copy only gets the liveness check, because a move can hide a
 * state that would never end. For databases that earlier versions wrote under other rules.
 * Usage: continue_databases DATABASE... */
#include "sim/requests/world_state.h"
#include "tests/simulation/isolation.h"
#include "tests/simulation/liveness.h"
#include "tests/simulation/reopening.h"
#include "tests/simulation/template.h"
#include <stdlib.h>
#include <uv.h>

static void open_copy(struct run *run, const char *path) {
  char error[STORE_ERROR_ROOM];
  uv_fs_t request;
  int result = uv_fs_copyfile(NULL, &request, path, run->options.database, 0, NULL);
  uv_fs_req_cleanup(&request);
  if (result != 0)
    run_fail("it cannot be copied: %s", uv_strerror(result));
  struct world *world = world_open(run->options.database, false, error, sizeof error);
  if (world == NULL)
    run_fail("%s", error);
  scenario_adopt(run->scenario, world);
  run->scenario->level = world_cluster(world)->level;
  /* 0.2.0 left a VM in this state after a failover.  It is off, and stays so until it is started.
   */
  for (uint32_t i = 0; i < world_cluster(world)->count[OBJECT_VM] && i < 64; i++)
    run->stored_unknown |= (uint64_t)(cluster_vm(world_cluster(world), i)->state == VM_UNKNOWN)
                           << i;
  uint32_t row = 0;
  const char *stale = store_find_stale(world->store, &row);
  if (stale != NULL)
    run_fail("the table %s still shows the result of earlier rules", stale);
}

static void move_groups(struct run *run) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (!cluster_is_deleted(cluster, OBJECT_GROUP, i))
      template_run_for(run, "Move-ClusterGroup -Name <each> -Wait 0", OBJECT_GROUP, i);
}

static void continue_copy(struct isolation *isolation, const char *path, bool with_moves) {
  struct run run;
  isolation_begin_run(isolation, &run, true);
  open_copy(&run, path);
  if (with_moves)
    move_groups(&run);
  liveness_check(&run);
  reopening_check(&run);
  run_end(&run);
}

static void continue_database(struct isolation *isolation, const void *path) {
  continue_copy(isolation, path, false);
  continue_copy(isolation, path, true);
}

int main(int count, char **arguments) {
  struct isolation *isolation = isolation_create();
  int failures = 0;
  for (int i = 1; i < count; i++)
    if (!isolation_run(isolation, continue_database, arguments[i])) {
      printf("%s: %s\n", arguments[i], isolation->message);
      failures++;
    }
  isolation_destroy(isolation);
  printf("%d databases, %d failures\n", count - 1, failures);
  return count > 1 && failures == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
