#include "model/placement/balancer.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/move_queue.h"
#include "model/machines/compatibility.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/protected_network.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/host_usage.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/state/fixed_point.h"
#include "model/state/sweep.h"

enum { MODE_OFF, MODE_ON_JOIN, MODE_ALWAYS }; /* CLUSTER_AUTO_BALANCER_*: AutoBalancerMode */
enum { DISABLE_AUTOBALANCING = 1 };           /* GRP_PLACEMENT_OPTIONS_* */

/* AutoBalancerLevel 1, 2, 3: more than 80, 70, 60 % (PLC-021), in thousandths. */
enum { LOWEST_THRESHOLD = 600 };

static uint64_t level_of(const struct cluster *cluster) {
  uint64_t level = property_configured_of_cluster(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_LEVEL);
  assert(level >= 1 && level <= 3);
  return level;
}

static uint64_t threshold(const struct cluster *cluster) {
  return LOWEST_THRESHOLD + 100 * (3 - level_of(cluster));
}

static uint64_t mode_of(const struct cluster *cluster) {
  return property_in_force(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_MODE);
}

/* Thousandths of the host's memory. */
static uint64_t load_with(const struct host *host, uint64_t bytes) {
  assert(host->memory > 0);
  return fixed_point_multiply_divide(bytes, 1000, host->memory);
}

static uint64_t bytes_now(const struct host *host) {
  return host->memory_used + host->memory_taken;
}

/* Asked after every instant: most of the time no host has too much. */
bool balancer_is_due(const struct cluster *cluster) {
  uint64_t most = 0, least = UINT64_MAX;
  if (cluster->hosts_laden == 0 || host_usage_laden_count(cluster, level_of(cluster)) == 0 ||
      mode_of(cluster) != MODE_ALWAYS)
    return false;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const struct host *host = cluster_host(cluster, i);
    if (cluster_node(cluster, i)->state != NODE_UP)
      continue;
    uint64_t load = load_with(host, bytes_now(host));
    most = load > most ? load : most;
    least = load < least ? load : least;
  }
  return most > threshold(cluster) && least < threshold(cluster);
}

void balancer_node_joined(const struct cluster *cluster, struct effects *effects) {
  if (mode_of(cluster) != MODE_OFF)
    effects_follow_up(effects, EVENT_BALANCE_NODES, 0, 0);
}

/* --- what the nodes will have when what moves has moved: holds within the instant --- */

bool balancer_begin(struct cluster *cluster, const struct event *event, struct effects *effects) {
  assert(event->kind == EVENT_BALANCE_NODES);
  if (mode_of(cluster) == MODE_OFF)
    return true;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    cluster_host(cluster, i)->memory_planned = bytes_now(cluster_host(cluster, i));
  effects_follow_up(effects, EVENT_SWEEP_LOADS, 0, 0);
  return true;
}

static void plan_move(struct cluster *cluster, uint32_t from, uint32_t to, uint64_t bytes) {
  uint64_t *leaves = &cluster_host(cluster, from)->memory_planned;
  *leaves -= *leaves < bytes ? *leaves : bytes;
  if (to != CLUSTER_NONE)
    cluster_host(cluster, to)->memory_planned += bytes;
}

static void plan_group(struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  /* Nothing is on its way to or from most hosts. */
  if (group->deleted || group->owner == CLUSTER_NONE ||
      (group->move_order == 0 && cluster_host(cluster, group->owner)->migrations == 0))
    return;
  uint32_t machine = group_machine(cluster, index);
  if (machine == CLUSTER_NONE)
    return;
  const struct vm *vm = cluster_vm(cluster, machine);
  if (group->move_order != 0)
    plan_move(cluster, group->owner, group->move_destination, vm->memory);
  else if (vm->migration.phase == MIGRATION_SETUP) /* nothing is reserved yet */
    plan_move(cluster, vm->migration.source, vm->migration.destination, vm->memory);
  else if (vm_migration_active(vm->migration.phase))
    plan_move(cluster, vm->migration.source, CLUSTER_NONE, vm->memory);
}

bool balancer_sweep_loads(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  uint32_t index = event->argument, end = index + SWEEP_STRIDE;
  for (; index < cluster->count[OBJECT_GROUP] && index < end; index++)
    plan_group(cluster, index);
  if (index < cluster->count[OBJECT_GROUP])
    effects_follow_up(effects, EVENT_SWEEP_LOADS, 0, index);
  else
    effects_follow_up(effects, EVENT_SWEEP_LOADED_NODE, 0, 0);
  return true;
}

/* --- one node after the other gives away what it has too much of --- */

static uint64_t load_planned(const struct cluster *cluster, uint32_t node, uint64_t more,
                             uint64_t less) {
  const struct host *of = cluster_host(cluster, node);
  uint64_t bytes = of->memory_planned + more;
  return load_with(of, bytes > less ? bytes - less : 0);
}

static uint64_t memory_of(const struct cluster *cluster, uint32_t group) {
  return cluster_vm(cluster, group_machine(cluster, group))->memory;
}

/* It can leave, and nobody said that it should not (PLC-022). */
static bool may_leave(const struct cluster *cluster, uint32_t index, uint32_t source) {
  const struct group *group = cluster_group(cluster, index);
  struct property_holder holder = {CONTROL_OBJECT_GROUP, index};
  if (group->deleted || group->owner != source || group_machine(cluster, index) == CLUSTER_NONE ||
      !group_move_is_free(cluster, index))
    return false;
  return (property_configured(cluster, holder, SCHEMA_GROUP_PLACEMENT_OPTIONS) &
          DISABLE_AUTOBALANCING) == 0;
}

static bool takes(const struct cluster *cluster, uint32_t index, uint32_t node) {
  uint64_t avoided = anti_affinity_nodes(cluster, index) | anti_affinity_forbidden(cluster, index);
  uint32_t status = vm_migration_move_refusal(cluster, index, node, false);
  const struct vm *vm = cluster_vm(cluster, group_machine(cluster, index));
  return ((avoided >> node) & 1) == 0 && !protected_network_forbids(cluster, vm, node) &&
         (status == WIN32_SUCCESS || move_queue_waits_for(status)) &&
         compatibility_of_host(cluster, group_machine(cluster, index), node) == 0;
}

/* The node that has the least then, and may have it: possible owners, rules and anti-affinity are
 * kept.  CLUSTER_NONE where there is none.  Loads are compared first: in a full cluster that is
 * enough for nearly every node. */
static uint32_t target_of(const struct cluster *cluster, uint32_t index, uint32_t source) {
  uint64_t memory = memory_of(cluster, index), most = threshold(cluster), least = UINT64_MAX;
  uint32_t best = CLUSTER_NONE;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    uint64_t load = load_planned(cluster, node, memory, 0);
    if (node == source || load > most || load >= least || !takes(cluster, index, node))
      continue;
    best = node;
    least = load;
  }
  return best;
}

/* The higher load of the two nodes when the machine has moved: the lower the better. */
static uint64_t load_after(const struct cluster *cluster, uint32_t index, uint32_t source) {
  uint32_t target = target_of(cluster, index, source);
  if (target == CLUSTER_NONE)
    return UINT64_MAX;
  uint64_t memory = memory_of(cluster, index);
  uint64_t left = load_planned(cluster, source, 0, memory);
  uint64_t there = load_planned(cluster, target, memory, 0);
  return left > there ? left : there;
}

static void next_node(struct cluster *cluster, uint32_t node, struct effects *effects) {
  if (node + 1 < cluster->count[OBJECT_NODE]) {
    effects_follow_up(effects, EVENT_SWEEP_LOADED_NODE, node + 1, 0);
    return;
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    cluster_host(cluster, i)->memory_planned = 0;
}

static void give_away(struct cluster *cluster, uint32_t index, uint32_t source,
                      struct effects *effects) {
  uint32_t target = target_of(cluster, index, source);
  assert(target != CLUSTER_NONE);
  effects_log(effects, LOG_ID_LOAD_BALANCED, index, source, target); /* EVT-018 */
  move_queue_enter(cluster, index, target, false, effects);
  move_queue_wake(cluster, effects);
  plan_move(cluster, source, target, memory_of(cluster, index));
}

/* value: 1 + the best machine's group so far. */
bool balancer_sweep_node(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  uint32_t source = event->subject, index = event->argument, end = index + SWEEP_STRIDE;
  uint32_t count = cluster->count[OBJECT_GROUP];
  uint32_t best = event->value > 0 && event->value <= count ? (uint32_t)event->value - 1
                                                            : (uint32_t)CLUSTER_NONE;
  if (cluster_node(cluster, source)->state != NODE_UP ||
      load_planned(cluster, source, 0, 0) <= threshold(cluster)) {
    next_node(cluster, source, effects);
    return true;
  }
  uint64_t least = best == CLUSTER_NONE ? UINT64_MAX : load_after(cluster, best, source);
  for (; index < count && index < end; index++) {
    uint64_t load =
        may_leave(cluster, index, source) ? load_after(cluster, index, source) : UINT64_MAX;
    if (load < least) {
      best = index;
      least = load;
    }
  }
  if (index < count) {
    effects_follow_up_with(effects, EVENT_SWEEP_LOADED_NODE, source, index,
                           best == CLUSTER_NONE ? 0 : (uint64_t)best + 1);
    return true;
  }
  if (least == UINT64_MAX) {
    next_node(cluster, source, effects);
    return true;
  }
  give_away(cluster, best, source, effects);
  effects_follow_up(effects, EVENT_SWEEP_LOADED_NODE, source, 0);
  return true;
}
