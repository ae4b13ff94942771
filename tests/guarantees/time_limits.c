#include "tests/guarantees/time_limits.h"
#include "model/nodes/partition.h"
#include "model/properties/property_number.h"
#include "sim/engine/heartbeats.h"
#include "sim/requests/world_state.h"

/* At the end of a session, every disk or service takes a second to come online or go offline.  This
 * covers those of a role, its volume and the pool. */
static const uint64_t other_resources = 10 * ONE_SECOND;

static uint64_t longer_of(const struct world *world, const char *one, const char *other) {
  uint64_t a = world_timing(world, one), b = world_timing(world, other);
  return a > b ? a : b;
}

uint64_t time_to_start(const struct world *world) {
  const struct cluster *cluster = world_cluster(world);
  bool has_sets = cluster->count[OBJECT_GROUP_SET] > cluster->deleted[OBJECT_GROUP_SET];
  uint64_t sets =
      has_sets ? property_in_force(cluster, SCHEMA_CLUSTER_GROUP_DEPENDENCY_TIMEOUT) : 0;
  return sets * ONE_SECOND + other_resources + longer_of(world, "vm-start", "restore");
}

uint64_t time_to_move_offline(const struct world *world) {
  return longer_of(world, "save", "shutdown") + time_to_start(world);
}

uint64_t time_to_give_up(const struct world *world) {
  enum { ATTEMPTS = 2 }; /* no session has a RestartThreshold above 1 */
  const struct cluster *cluster = world_cluster(world);
  uint64_t delay = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    if (cluster_resource(cluster, i)->restart_delay > delay)
      delay = cluster_resource(cluster, i)->restart_delay;
  return ATTEMPTS *
         (world_timing(world, "vm-start") + world_timing(world, "vm-terminate") + delay * 1000);
}

uint64_t time_to_miss_a_node(const struct world *world) {
  const struct cluster *cluster = world_cluster(world);
  uint64_t longest = 0;
  for (uint32_t a = 0; a < cluster->count[OBJECT_NODE]; a++)
    for (uint32_t b = 0; b < a; b++) {
      struct heartbeats pair = heartbeats_between(world->engine, a, b);
      uint64_t time = pair.interval * (pair.threshold + 1);
      longest = time > longest ? time : longest;
    }
  return longest + world_timing(world, "regroup") +
         partition_arbitration_delay(cluster) * ONE_SECOND;
}

uint64_t time_to_fail_over(const struct world *world) {
  bool isolates = world_cluster(world)->level >= LEVEL_WS2016;
  return time_to_miss_a_node(world) + (isolates ? engine_resiliency_period(world->engine) : 0) +
         time_to_start(world);
}
