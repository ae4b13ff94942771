#include "model/placement/balancer.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/move_queue.h"
#include "model/machines/compatibility.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/protected_network.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/host_usage.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/state/fixed_point.h"
#include "model/state/group_index.h"
#include "model/state/node_set.h"

enum { MODE_OFF, MODE_ON_JOIN, MODE_ALWAYS }; /* CLUSTER_AUTO_BALANCER_*: AutoBalancerMode */
enum { DISABLE_AUTOBALANCING = 1 };           /* GRP_PLACEMENT_OPTIONS_* */

/* The thresholds of AutoBalancerLevel 1, 2 and 3 are 80 %, 70 % and 5 points above the average
 * (PLC-021), in thousandths. */
enum { LEVEL_LOW = 1, LEVEL_HIGH = 3 };
enum { THRESHOLD_LOW = 800, THRESHOLD_MEDIUM = 700, ABOVE_AVERAGE = 50 };

static uint64_t level_of(const struct cluster *cluster) {
  uint64_t level = property_configured_of_cluster(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_LEVEL);
  assert(level >= 1 && level <= 3);
  return level;
}

static uint64_t bytes_now(const struct host *host) {
  return host->memory_used + host->memory_taken;
}

/* The average is weighted by the nodes' memory, so the balancer's own moves do not change it.
 * During a pass it uses the planned memory, in which a migrating VM counts only once. */
static uint64_t threshold_of(const struct cluster *cluster, uint64_t level) {
  if (level != LEVEL_HIGH)
    return level == LEVEL_LOW ? THRESHOLD_LOW : THRESHOLD_MEDIUM;
  uint64_t used = 0, memory = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const struct host *host = cluster_host(cluster, i);
    if (cluster_node(cluster, i)->state != NODE_UP)
      continue;
    used += cluster->balance_threshold != 0 ? host->memory_planned : bytes_now(host);
    memory += host->memory;
  }
  return ABOVE_AVERAGE + (used < memory ? fixed_point_multiply_divide(used, 1000, memory) : 1000);
}

uint32_t balancer_threshold_percent(const struct cluster *cluster) {
  return (uint32_t)(threshold_of(cluster, level_of(cluster)) / 10);
}

static uint64_t mode_of(const struct cluster *cluster) {
  return property_in_force(cluster, SCHEMA_CLUSTER_AUTO_BALANCER_MODE);
}

/* Thousandths of the host's memory. */
static uint64_t load_with(const struct host *host, uint64_t bytes) {
  assert(host->memory > 0);
  return fixed_point_multiply_divide(bytes, 1000, host->memory);
}

/* Whether load_with() is below `bound`, without the time of a division. */
static inline bool load_is_below(const struct host *host, uint64_t bytes, uint64_t bound) {
  uint64_t load = 0, limit = 0;
  return fixed_point_product_fits(bytes, 1000, &load) &&
                 fixed_point_product_fits(host->memory, bound, &limit)
             ? load < limit
             : load_with(host, bytes) < bound;
}

/* Asked after every instant: most of the time no host has too much. */
bool balancer_is_due(const struct cluster *cluster) {
  bool above = false, below = false;
  const struct property_holder holder = {CONTROL_OBJECT_CLUSTER, 0};
  if (cluster->hosts_laden == 0 && stored_property_first(cluster, holder) == CLUSTER_NONE)
    return false; /* nobody has set level 3, and this is cheaper than reading the level */
  uint64_t level = level_of(cluster);
  if (host_usage_laden_count(cluster, level) == 0 && level != LEVEL_HIGH)
    return false;
  uint64_t most = threshold_of(cluster, level);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE] && !(above && below); i++) {
    const struct host *host = cluster_host(cluster, i);
    if (cluster_node(cluster, i)->state != NODE_UP)
      continue;
    above = above || !load_is_below(host, bytes_now(host), most + 1);
    below = below || load_is_below(host, bytes_now(host), most);
  }
  return above && below && mode_of(cluster) == MODE_ALWAYS;
}

void balancer_node_joined(const struct cluster *cluster, struct effects *effects) {
  if (mode_of(cluster) != MODE_OFF)
    effects_follow_up(effects, EVENT_BALANCE_NODES, 0, 0);
}

/* --- what the nodes will have when what moves has moved: holds within the instant --- */

/* A pass takes thousands of steps in a large cluster, and most of them find that no host has
 * space left.  They look that up instead of trying each VM on each host. */
static void set_planned(struct cluster *cluster, uint32_t node, uint64_t bytes, uint64_t most) {
  struct host *host = cluster_host(cluster, node);
  host->memory_planned = bytes;
  cluster->balance_threshold = (uint16_t)most;
  cluster->hosts_full &= ~node_set_of(node);
  if (load_with(host, bytes + cluster->balance_smallest) > most)
    cluster->hosts_full |= node_set_of(node);
}

static uint64_t smallest_memory(const struct cluster *cluster) {
  uint64_t smallest = cluster->count[OBJECT_VM] == 0 ? 0 : UINT64_MAX;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (cluster_vm(cluster, i)->memory < smallest)
      smallest = cluster_vm(cluster, i)->memory;
  return smallest;
}

void balancer_memory_changed(struct cluster *cluster) {
  cluster->hosts_full = cluster->balance_smallest = 0;
}

bool balancer_begin(struct cluster *cluster, const struct event *event, struct effects *effects) {
  assert(event->kind == EVENT_BALANCE_NODES);
  if (mode_of(cluster) == MODE_OFF)
    return true;
  uint64_t level = level_of(cluster), most = threshold_of(cluster, level);
  cluster->balance_smallest = level == LEVEL_HIGH ? 0 : smallest_memory(cluster);
  /* A node that has just joined looks empty while its VMs wait for a volume or a group set. */
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const struct host *host = cluster_host(cluster, i);
    set_planned(cluster, i, bytes_now(host) + host->memory_promised, most);
  }
  effects_follow_up(effects, EVENT_SWEEP_LOADS, 0, 0);
  return true;
}

static void plan_move(struct cluster *cluster, uint32_t from, uint32_t to, uint64_t bytes) {
  uint64_t had = cluster_host(cluster, from)->memory_planned,
           most = threshold_of(cluster, level_of(cluster));
  set_planned(cluster, from, had < bytes ? 0 : had - bytes, most);
  if (to != CLUSTER_NONE)
    set_planned(cluster, to, cluster_host(cluster, to)->memory_planned + bytes, most);
}

static void plan_group(struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  if (group->owner == CLUSTER_NONE)
    return;
  uint32_t machine = group_machine(cluster, index);
  if (machine == CLUSTER_NONE)
    return;
  const struct vm *vm = cluster_vm(cluster, machine);
  if (vm->memory_promised != 0 && vm->promising_host != group->owner) /* counted there already */
    plan_move(cluster, group->owner, CLUSTER_NONE,
              virtual_machine_has_partition(vm->state) ? vm->memory : 0);
  else if (group->move_order != 0)
    plan_move(cluster, group->owner, group->move_destination, vm->memory);
  else if (vm->migration.phase == MIGRATION_SETUP) /* nothing is reserved yet */
    plan_move(cluster, vm->migration.source, vm->migration.destination, vm->memory);
  else if (vm_migration_active(vm->migration.phase) && vm->migration.phase != MIGRATION_OWNED)
    plan_move(cluster, vm->migration.source, CLUSTER_NONE, vm->memory);
}

bool balancer_sweep_loads(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  uint32_t index = event->argument, end = sweep_end(cluster, OBJECT_GROUP, event);
  bool by_average = level_of(cluster) == LEVEL_HIGH;
  if (by_average && cluster->balance_threshold == 0)
    return true; /* another pass of this instant has ended, and has cleared the plan */
  struct group_selection moving = {.queued = true}; /* or owned by a host with migrations */
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    moving.owners |= (uint64_t)(cluster_host(cluster, i)->migrations > 0) << i;
  for (; (index = group_index_next(cluster, index, end, moving)) < end; index++)
    plan_group(cluster, index);
  if (index < cluster->count[OBJECT_GROUP]) {
    effects_follow_up(effects, EVENT_SWEEP_LOADS, 0, index);
    return true;
  }
  if (by_average) { /* the average is known only now */
    uint64_t most = threshold_of(cluster, LEVEL_HIGH);
    for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
      set_planned(cluster, i, cluster_host(cluster, i)->memory_planned, most);
  }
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
static bool may_leave(const struct cluster *cluster, uint32_t index) {
  struct property_holder holder = {CONTROL_OBJECT_GROUP, index};
  if (!group_move_is_free(cluster, index))
    return false;
  return (property_configured(cluster, holder, SCHEMA_GROUP_PLACEMENT_OPTIONS) &
          DISABLE_AUTOBALANCING) == 0;
}

static bool takes(const struct cluster *cluster, uint32_t index, uint32_t node) {
  uint64_t avoided = anti_affinity_nodes(cluster, index) | affinity_rule_forbidden(cluster, index);
  uint32_t status = vm_migration_move_refusal(cluster, index, node, false);
  const struct vm *vm = cluster_vm(cluster, group_machine(cluster, index));
  return ((avoided >> node) & 1) == 0 && !protected_network_forbids(cluster, vm, node) &&
         (status == WIN32_SUCCESS || move_queue_waits_for(status)) &&
         compatibility_of_host(cluster, group_machine(cluster, index), node) == 0;
}

/* The nodes that are Up and may have space.  In a full cluster these are very few. */
static uint64_t possible_targets(const struct cluster *cluster) {
  uint32_t count = cluster->count[OBJECT_NODE];
  uint64_t targets = ~cluster->hosts_full & (UINT64_MAX >> (NODES_MAX - count));
  for (uint64_t nodes = targets; nodes != 0; nodes &= nodes - 1)
    if (cluster_node(cluster, node_set_first(nodes))->state != NODE_UP)
      targets &= ~node_set_of(node_set_first(nodes));
  return targets;
}

/* A move of one VM, and the higher load of its two nodes afterwards: the lower the better. */
struct relief {
  uint32_t target;
  uint64_t load;
};

static const struct relief no_relief = {CLUSTER_NONE, UINT64_MAX};

/* A target's load stays below this.  Few large VMs fit within 5 points of the average, so at level
 * 3 it is the source's load.  Each move lowers the higher of two loads, and so balancing ends. */
static uint64_t target_limit(const struct cluster *cluster, uint32_t source) {
  return level_of(cluster) == LEVEL_HIGH ? load_planned(cluster, source, 0, 0)
                                         : (uint64_t)cluster->balance_threshold + 1;
}

/* Chooses the target that then has the least load and may have the VM: possible owners, rules and
 * anti-affinity are kept.  Returns no_relief unless the result is below `bound`.  Loads are
 * compared first, because that is much cheaper than the rules. */
static struct relief relief_by(const struct cluster *cluster, uint32_t index, uint32_t source,
                               uint64_t targets, uint64_t bound) {
  uint64_t memory = memory_of(cluster, index);
  uint32_t best = CLUSTER_NONE;
  if (bound != UINT64_MAX && load_planned(cluster, source, 0, memory) >= bound)
    return no_relief;
  uint64_t least = target_limit(cluster, source);
  for (least = least < bound ? least : bound; targets != 0; targets &= targets - 1) {
    uint32_t node = node_set_first(targets);
    uint64_t load = load_planned(cluster, node, memory, 0);
    if (load < least && takes(cluster, index, node)) {
      best = node;
      least = load;
    }
  }
  if (best == CLUSTER_NONE)
    return no_relief;
  uint64_t left = load_planned(cluster, source, 0, memory);
  return (struct relief){best, left > least ? left : least};
}

static void next_node(struct cluster *cluster, uint32_t node, struct effects *effects) {
  if (node + 1 < cluster->count[OBJECT_NODE]) {
    effects_follow_up(effects, EVENT_SWEEP_LOADED_NODE, node + 1, 0);
    return;
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    cluster_host(cluster, i)->memory_planned = 0;
  cluster->hosts_full = cluster->balance_smallest = 0;
  cluster->balance_threshold = 0;
}

static void give_away(struct cluster *cluster, uint32_t index, uint32_t source, uint32_t target,
                      struct effects *effects) {
  effects_log(effects, LOG_ID_LOAD_BALANCED, index, source, target); /* EVT-018 */
  move_queue_enter(cluster, index, target, false, effects);
  move_queue_wake(cluster, effects);
  plan_move(cluster, source, target, memory_of(cluster, index));
}

/* Returns the group whose move gives the most relief, among `best` and those of this stride. */
static OUT_OF_LINE uint32_t best_of_stride(const struct cluster *cluster, const struct event *event,
                                           uint32_t best, uint64_t targets) {
  uint32_t source = event->subject, end = sweep_end(cluster, OBJECT_GROUP, event);
  uint64_t least = UINT64_MAX;
  bool rated = best == CLUSTER_NONE;
  struct group_selection owned = {.owners = node_set_of(source)};
  for (uint32_t index = event->argument;
       (index = group_index_next(cluster, index, end, owned)) < end; index++) {
    if (group_machine(cluster, index) == CLUSTER_NONE)
      continue;
    if (!rated)
      least = relief_by(cluster, best, source, targets, UINT64_MAX).load;
    rated = true;
    uint64_t load = relief_by(cluster, index, source, targets, least).load;
    if (load < least && may_leave(cluster, index)) {
      best = index;
      least = load;
    }
  }
  return best;
}

/* All strides are done: `best` leaves the node, or else it is the next node's turn. */
static OUT_OF_LINE void end_strides(struct cluster *cluster, uint32_t source, uint32_t best,
                                    uint64_t targets, struct effects *effects) {
  struct relief relief =
      best == CLUSTER_NONE ? no_relief : relief_by(cluster, best, source, targets, UINT64_MAX);
  if (relief.target == CLUSTER_NONE) {
    next_node(cluster, source, effects);
    return;
  }
  give_away(cluster, best, source, relief.target, effects);
  effects_follow_up(effects, EVENT_SWEEP_LOADED_NODE, source, 0);
}

/* value: 1 + the best machine's group so far. */
bool balancer_sweep_node(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  uint32_t source = event->subject, count = cluster->count[OBJECT_GROUP];
  uint32_t best = event->value > 0 && event->value <= count ? (uint32_t)event->value - 1
                                                            : (uint32_t)CLUSTER_NONE;
  const struct host *host = cluster_host(cluster, source);
  if (cluster_node(cluster, source)->state != NODE_UP ||
      load_is_below(host, host->memory_planned, (uint64_t)cluster->balance_threshold + 1)) {
    next_node(cluster, source, effects);
    return true;
  }
  uint64_t targets = possible_targets(cluster);
  if (targets != 0)
    best = best_of_stride(cluster, event, best, targets);
  uint32_t end = sweep_end(cluster, OBJECT_GROUP, event);
  if (end < count)
    effects_follow_up_with(effects, EVENT_SWEEP_LOADED_NODE, source, end,
                           best == CLUSTER_NONE ? 0 : (uint64_t)best + 1);
  else
    end_strides(cluster, source, best, targets, effects);
  return true;
}
