#ifndef SIM_REQUESTS_WORLD_QUESTIONS_H
#define SIM_REQUESTS_WORLD_QUESTIONS_H
/* What a world would do, for callers that explain it to a user.  Nothing here changes its state. */
#include "model/control/object_property.h"
#include "model/machines/vm_migration_checks.h"
#include "sim/engine/heartbeats.h"
#include "sim/requests/world.h"

/* Whether world_happens() would accept an event of a host, a VM or a resource.  It is tried on a
 * copy of the state, so the cost grows with the cluster.  Do not call it from a watcher. */
bool world_would_accept(const struct world *world, const struct event *event);

/* The values in force, which come from a property or from the command `timing`. */
struct heartbeats world_heartbeats(const struct world *world, uint32_t a, uint32_t b);
uint64_t world_resiliency_period(const struct world *world);
uint64_t world_quarantine_duration(const struct world *world); /* UINT64_MAX: forever */

/* For a property_reader, so that the properties show these values. */
struct timed_properties world_timed_properties(const struct world *world);

/* Why the model refused the last VM_START_MIGRATION or VM_CANCEL_MIGRATION that reached it.  A call
 * can fail earlier, so compare the status with the call's, or forget the verdict beforehand. */
struct migration_verdict world_migration_verdict(const struct world *world);
void world_forget_migration_verdict(struct world *world);

#endif
