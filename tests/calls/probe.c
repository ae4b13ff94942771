/* Lets run.py look into the library's cluster.  calls.tests.cmake links it with the objects of
 * libclusapi.so.  These functions take no lock and no simulated time. */
#include "sim/clusapi/clusapi_session.h"
#include "sim/clusapi/notify_ports.h"
#include "sim/engine/view_blocks.h"
#include "sim/requests/world_state.h"
#include "sim/store/store_rows.h"

uint64_t probe_state(void);
const char *probe_problem(void);
const char *probe_name(enum object_kind kind, uint32_t index);
void probe_look_at_port(HCHANGE handle);

enum { PROBED_VMS_MAX = 1024 };

static void swap_progress(const struct world *world, uint32_t saved[PROBED_VMS_MAX]) {
  size_t count = 0;
  for (uint32_t view = 0; view < world_view_count(world); view++) {
    const struct cluster *cluster = world_view(world, view);
    for (uint32_t vm = 0; vm < cluster->count[OBJECT_VM]; vm++) {
      assert(count < PROBED_VMS_MAX);
      uint32_t progress = cluster_vm(cluster, vm)->migration.progress;
      cluster_vm(cluster, vm)->migration.progress = saved[count];
      saved[count++] = progress;
    }
  }
}

/* The digest of all views, without the progress of migrations: any request brings that up to
 * date. */
uint64_t probe_state(void) {
  uint32_t progress[PROBED_VMS_MAX] = {0};
  swap_progress(clusapi_session.world, progress);
  uint64_t digest = engine_state_digest(clusapi_session.world->engine);
  swap_progress(clusapi_session.world, progress);
  return digest;
}

/* Asserts the invariants.  Returns why the reader of a database would refuse the rows, or NULL. */
const char *probe_problem(void) {
  struct engine *engine = clusapi_session.world->engine;
  const char *problem = NULL;
  for (uint32_t view = 0; view < engine->view_count && problem == NULL; view++) {
    view_blocks_enter(engine, view);
    problem = store_rows_check(engine);
  }
  engine_check(engine); /* it also returns to the caller's view */
  return problem;
}

/* Returns "" for a deleted object, and NULL after the last one. */
const char *probe_name(enum object_kind kind, uint32_t index) {
  const struct cluster *cluster = world_view(clusapi_session.world, 0);
  if (index >= cluster->count[kind])
    return NULL;
  return cluster_is_deleted(cluster, kind, index) ? "" : cluster_name(cluster, kind, index);
}

/* A server looks at a port after each call with its handle.  A port notices some outages only if it
 * is looked at meanwhile (docs/fidelity/interfaces.md "notification-connection"). */
void probe_look_at_port(HCHANGE handle) {
  struct notify_indication indication;
  struct notify_port *port = clusapi_notify_port(handle, false);
  port = port != NULL ? port : clusapi_notify_port(handle, true);
  if (port != NULL)
    (void)notify_port_next(port, clusapi_session.world, &indication);
}
