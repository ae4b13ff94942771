/* A test whose fault never happened has shown nothing, so it fails (docs/gaps.md). */
#include "sim/scenario/commands/fault_check.h"
#include "sim/testing/server/server_state.h"

/* A later run can continue a database, and reach the fault then. */
static bool has_database(const struct server *server) {
  return server->options.database != NULL &&
         !(server->options.leaves_database_at_load && server->loads > 0);
}

void server_record_unmet_faults(struct server *server, const struct server_snapshot *next) {
  if (server->is_no_test || has_database(server) || server_has_lab(server) ||
      server_is_rehearsal(server))
    return;
  bool is_restore =
      next != NULL && next != server->beginning && next->origin == server->base->origin;
  /* A suite may reset the cluster before its first test, or after its last. */
  bool was_tested = server->has_acted || (next == NULL && server->generation == 0);
  if (was_tested) /* the faults of a snapshot go on */
    fault_check_record_all(server->world, is_restore ? world_faults_numbered(next->world) : 0,
                           &server->gaps);
}
