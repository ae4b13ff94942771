#include "model/placement/preemption.h"
#include "model/groups/group.h"
#include "model/groups/group_move.h"
#include "model/groups/group_work.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_shortage.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/resources/locked_mode.h"
#include "model/state/group_index.h"
#include "model/state/node_set.h"

static void set_preempted(struct cluster *cluster, uint32_t index, bool preempted,
                          struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  if (group->preempted == preempted)
    return;
  group_change_status(cluster, index, &group->preempted, preempted, effects);
  cluster->groups_preempted =
      preempted ? cluster->groups_preempted + 1 : cluster->groups_preempted - 1;
}

static void set_preemptor(struct cluster *cluster, uint32_t index, uint32_t preemptor,
                          struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  effects_change(effects, PROPERTY_GROUP_PREEMPTOR, index, group->preemptor, preemptor);
  group->preemptor = preemptor;
}

static void set_waits(struct cluster *cluster, uint32_t index, bool waits,
                      struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  if (group->waits_for_memory == waits)
    return;
  effects_change(effects, PROPERTY_GROUP_WAITS_FOR_MEMORY, index, group->waits_for_memory, waits);
  group->waits_for_memory = waits;
  cluster->groups_short = waits ? cluster->groups_short + 1 : cluster->groups_short - 1;
}

static const struct vm *machine_of(const struct cluster *cluster, uint32_t group) {
  uint32_t machine = group_machine(cluster, group);
  return machine == CLUSTER_NONE ? NULL : cluster_vm(cluster, machine);
}

/* --- who makes room --- */

static bool gives_way(const struct cluster *cluster, uint32_t index, uint32_t to, uint32_t node) {
  const struct group *group = cluster_group(cluster, index),
                     *preemptor = cluster_group(cluster, to);
  if (group->owner != node || group->priority >= preemptor->priority) /* PLC-016 */
    return false;
  const struct vm *vm = machine_of(cluster, index);
  return vm != NULL && vm->resource != CLUSTER_NONE &&
         group->priority <
             property_configured_of_cluster(
                 cluster, SCHEMA_CLUSTER_MINIMUM_NEVER_PREEMPT_PRIORITY) && /* PLC-017 */
         vm->state == VM_ENABLED &&
         !group->preempted && !group->destroyed && !group->draining && !group->unmonitored &&
         !group->cold && group->moving_to == CLUSTER_NONE && group->move_order == 0 &&
         !group_migrates(cluster, index) && !group_work_goes_on(cluster, index) &&
         !locked_mode_of_group(cluster, index) &&
         virtual_machine_can_go_offline(cluster, group_machine(cluster, index), 0);
}

/* The lowest priority first, of these the largest machine: docs/fidelity.md row "preemption". */
static bool better(const struct cluster *cluster, uint32_t a, uint32_t b) {
  const struct group *one = cluster_group(cluster, a), *other = cluster_group(cluster, b);
  if (one->priority != other->priority)
    return one->priority < other->priority;
  return machine_of(cluster, a)->memory > machine_of(cluster, b)->memory;
}

/* Memory that is free on the owner, will be when those who make room have done so, and could be. */
struct room {
  uint64_t free, coming, possible;
  uint32_t next; /* who gives way first */
};

static bool may_give_way(const struct group *group, uint64_t owner) {
  return sweep_is_owned_by(group, owner) || group->preemptor != CLUSTER_NONE;
}

/* A group that is being preempted counts on any node, and the index has no set for these. */
static uint32_t next_candidate(const struct cluster *cluster, uint32_t index, uint32_t owner) {
  uint32_t count = cluster->count[OBJECT_GROUP];
  struct group_selection owned = {.owners = node_set_of(owner)};
  return cluster->groups_preempted > 0
             ? sweep_next_group(cluster, index, count, may_give_way, owned.owners)
             : group_index_next(cluster, index, count, owned);
}

static struct room look(const struct cluster *cluster, uint32_t index) {
  uint32_t owner = cluster_group(cluster, index)->owner, count = cluster->count[OBJECT_GROUP];
  struct room room = {.free = host_usage_free_memory(cluster, owner), .next = CLUSTER_NONE};
  for (uint32_t i = 0; (i = next_candidate(cluster, i, owner)) < count; i++) {
    if (cluster_group(cluster, i)->preemptor == index) {
      room.coming += machine_of(cluster, i)->memory;
    } else if (gives_way(cluster, i, index, owner)) {
      room.possible += machine_of(cluster, i)->memory;
      if (room.next == CLUSTER_NONE || better(cluster, i, room.next))
        room.next = i;
    }
  }
  return room;
}

static bool fits_elsewhere(const struct cluster *cluster, uint32_t index) {
  uint32_t node = placement_choose(cluster, index, PLACEMENT_MOVE);
  return node != CLUSTER_NONE &&
         host_usage_free_memory(cluster, node) >= machine_of(cluster, index)->memory;
}

static bool may_preempt(const struct cluster *cluster, uint32_t index) {
  return cluster->level >= LEVEL_WS2012 &&
         cluster_group(cluster, index)->priority >=
             property_configured_of_cluster(
                 cluster, SCHEMA_CLUSTER_MINIMUM_PREEMPTOR_PRIORITY); /* PLC-018 */
}

bool preemption_would_make_room(const struct cluster *cluster, uint32_t index, uint32_t node) {
  uint32_t count = cluster->count[OBJECT_GROUP];
  struct group_selection owned = {.owners = node_set_of(node)};
  uint64_t memory = host_usage_free_memory(cluster, node);
  for (uint32_t i = 0; (i = group_index_next(cluster, i, count, owned)) < count; i++)
    if (gives_way(cluster, i, index, node))
      memory += machine_of(cluster, i)->memory;
  return memory >= machine_of(cluster, index)->memory && may_preempt(cluster, index);
}

static void preempt(struct cluster *cluster, uint32_t index, uint32_t preemptor,
                    struct effects *effects) {
  effects_log(effects, LOG_ID_PREEMPTED, index, CLUSTER_NONE, CLUSTER_NONE); /* PLC-019 */
  set_preempted(cluster, index, true, effects);
  set_preemptor(cluster, index, preemptor, effects);
  group_work_offline_all(cluster, index, effects);
}

bool preemption_waits(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = machine_of(cluster, index);
  assert(vm != NULL);
  if (!node_answers(cluster, vm->host) || vm->reserved ||
      vm->memory <= host_usage_free_memory(cluster, vm->host)) {
    set_waits(cluster, index, false, effects);
    return false;
  }
  struct room room = look(cluster, index);
  bool begun = room.coming > 0;
  bool can = may_preempt(cluster, index) && (begun || !fits_elsewhere(cluster, index)) &&
             room.free + room.coming + room.possible >= vm->memory;
  if (can && room.free + room.coming < vm->memory) {
    preempt(cluster, room.next, index, effects);
    effects_follow_up(effects, EVENT_WORK_ON_GROUP, index, 0); /* it may take more than one */
  }
  set_waits(cluster, index, can, effects);
  return can;
}

void preemption_end_wait(struct cluster *cluster, uint32_t index, struct effects *effects) {
  set_waits(cluster, index, false, effects);
}

void preemption_made_room(struct cluster *cluster, uint32_t index, struct effects *effects) {
  uint32_t preemptor = cluster_group(cluster, index)->preemptor;
  if (preemptor == CLUSTER_NONE)
    return;
  set_preemptor(cluster, index, CLUSTER_NONE, effects);
  if (!cluster_is_deleted(cluster, OBJECT_GROUP, preemptor))
    group_work_wake(cluster, preemptor, effects);
  preemption_wake(cluster, effects); /* it may have made more than was needed */
}

void preemption_forget(struct cluster *cluster, uint32_t index, struct effects *effects) {
  set_preempted(cluster, index, false, effects);
  preemption_made_room(cluster, index, effects);
}

/* --- who comes back --- */

void preemption_wake(const struct cluster *cluster, struct effects *effects) {
  if (cluster->groups_preempted == 0 && cluster->machines_short == 0)
    return;
  for (uint32_t i = 0; i < effects->follow_up_count; i++)
    if (effects->follow_ups[i].kind == EVENT_SWEEP_PREEMPTED)
      return;
  effects_follow_up(effects, EVENT_SWEEP_PREEMPTED, 0, 0);
}

/* Another try would only be stopped by the same rule, and that would ask for the next try. */
static bool stays_apart(const struct cluster *cluster, uint32_t index, uint32_t node) {
  return cluster_group(cluster, index)->kept_apart &&
         node_set_has(anti_affinity_forbidden(cluster, index), node);
}

static bool has_room(const struct cluster *cluster, uint32_t index, uint32_t node) {
  uint64_t free = host_usage_free_memory(cluster, node),
           needed = machine_of(cluster, index)->memory;
  return cluster_node(cluster, node)->state == NODE_UP && node_answers(cluster, node) &&
         placement_possible(cluster, index, node) && needed <= free &&
         cluster_host(cluster, node)->memory_promised <= free - needed &&
         !stays_apart(cluster, index, node);
}

/* The other resources of a role whose VM has failed, such as its disk, may still be online. */
static bool can_start_again(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return group_move_runs_nothing(cluster, index) ||
         (!group->preempted && !group->destroyed && group_move_is_free(cluster, index));
}

static bool come_back(struct cluster *cluster, const struct event *event, uint32_t index,
                      struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  if (group_tier(cluster, index) != event->value ||
      (!group->preempted && !memory_shortage_waits(cluster, index)) ||
      group->preemptor != CLUSTER_NONE || !can_start_again(cluster, index) ||
      group->moving_to != CLUSTER_NONE || group->move_order != 0 ||
      machine_of(cluster, index) == NULL || group_unattended(cluster, index) != WIN32_SUCCESS)
    return false;
  uint32_t node = group->owner;
  if (!has_room(cluster, index, node))
    node = placement_choose(cluster, index, PLACEMENT_MOVE);
  if (node == CLUSTER_NONE || !has_room(cluster, index, node))
    return false;
  if (node != group->owner) {
    if (!group->rules_ignored && affinity_rule_leaves_domain(cluster, index, node))
      return false; /* it would be sent back, and fail again */
    effects_log(effects, LOG_ID_GROUP_MOVES, index, group->owner, node);
    if (!group_move_runs_nothing(cluster, index)) {
      group_move_begin(cluster, index, node, 0, effects);
      return true;
    }
    group_move_hand_over(cluster, index, node, effects);
  }
  group_work_restore(cluster, index, effects);
  return true;
}

/* Each machine that starts wants a sweep, and among thousands a sweep takes hundreds of steps.
 * Beyond so many at once, one more serves all who wanted one. */
enum { SWEEPS_AT_ONCE = 64 };

static bool begin_sweep(struct cluster *cluster) {
  bool begins = cluster->preempted_sweeps < SWEEPS_AT_ONCE;
  cluster->preempted_woken = !begins;
  if (begins)
    cluster->preempted_sweeps++;
  return begins;
}

static void end_sweep(struct cluster *cluster, struct effects *effects) {
  if (cluster->preempted_sweeps > 0)
    cluster->preempted_sweeps--;
  if (cluster->preempted_woken)
    preemption_wake(cluster, effects);
  cluster->preempted_woken = false;
}

bool preemption_sweep(struct cluster *cluster, const struct event *event, struct effects *effects) {
  if (event->value >= PRIORITY_TIERS)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if ((event->value == 0 && event->argument == 0 && !begin_sweep(cluster)) ||
      !group_index_sweep(cluster, event, (struct group_selection){.not_online = true}, come_back,
                         effects))
    return true;
  if (event->value + 1 < PRIORITY_TIERS)
    effects_follow_up_with(effects, event->kind, event->subject, 0, event->value + 1);
  else
    end_sweep(cluster, effects);
  return true;
}
