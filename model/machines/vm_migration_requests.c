/* What administrators and hosts ask of a live migration: start, move, cancel, reset, and each step.
 */
#include "model/groups/companions.h"
#include "model/groups/group.h"
#include "model/groups/move_failure.h"
#include "model/groups/move_queue.h"
#include "model/machines/migration_cause.h"
#include "model/machines/visible_move.h"
#include "model/machines/vm_migration_checks.h"
#include "model/machines/vm_migration_table.h"
#include "model/machines/vm_move.h"
#include "model/nodes/node.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/placement.h"
#include "model/resources/locked_mode.h"

uint32_t vm_migration_start_refusal(const struct cluster *cluster, uint32_t index,
                                    uint32_t destination) {
  return vm_migration_check_state(cluster, ON_MOVE_VM, index, destination).status;
}

bool vm_migration_start(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, event->subject);
  struct migration_verdict verdict =
      vm_migration_check_state(cluster, ON_START, event->subject, event->argument);
  if (verdict.reason != NULL)
    return verdict.status == WIN32_SUCCESS || effects_refuse(effects, verdict.status);
  struct migration_request request = {.source = vm->host, .destination = event->argument};
  vm_migration_fire_start(cluster, event->subject, &request, effects);
  return true;
}

uint32_t vm_migration_move_refusal(const struct cluster *cluster, uint32_t group, uint32_t node,
                                   bool ignored) {
  uint32_t index = group_machine(cluster, group), owner = cluster_group(cluster, group)->owner;
  if (index == CLUSTER_NONE)
    return WIN32_INVALID_PARAMETER;
  const struct vm *vm = cluster_vm(cluster, index);
  if (vm_migration_active(vm->migration.phase))
    return WIN32_CLUSTER_GROUP_BUSY;
  if (node == CLUSTER_NONE) /* nobody could take it */
    return WIN32_HOST_NODE_NOT_AVAILABLE;
  uint32_t status = vm_migration_check_state(cluster, ON_GROUP_MOVE, index, node).status;
  /* Locks are looked at when the move is asked for, and a new one takes it out of the queue. */
  if (status == WIN32_SUCCESS)
    status = anti_affinity_refusal(cluster, group, node, ignored);
  if (status != WIN32_SUCCESS)
    return status;
  if (vm_move_is_active(cluster, index))
    return WIN32_CLUSTER_GROUP_BUSY;
  if (!vm_migration_slot_free(cluster, owner))
    return WIN32_CLUSTER_RESOURCE_VETOED_MOVE_NOT_ENOUGH_RESOURCES_ON_SOURCE;
  if (!vm_migration_slot_free(cluster, node))
    return WIN32_CLUSTER_RESOURCE_VETOED_MOVE_NOT_ENOUGH_RESOURCES_ON_DESTINATION;
  return companions_are_down(cluster, group) ? (uint32_t)WIN32_SUCCESS
                                             : (uint32_t)WIN32_CLUSTER_GROUP_BUSY;
}

void vm_migration_begin_move(struct cluster *cluster, uint32_t group, uint32_t node,
                             struct effects *effects) {
  assert(vm_migration_move_refusal(cluster, group, node, true) == WIN32_SUCCESS);
  struct migration_request request = {
      .source = cluster_group(cluster, group)->owner, .destination = node, .by_group_move = true};
  uint32_t vm = group_machine(cluster, group);
  vm_migration_fire_start(cluster, vm, &request, effects);
  visible_move_begin(cluster, vm, effects);
}

bool vm_migration_cancel_move(struct cluster *cluster, uint32_t vm, struct effects *effects) {
  return cluster_vm(cluster, vm)->migration.by_group_move &&
         vm_migration_fire(cluster, vm, TRIGGER_CANCEL, effects);
}

static void begin_requested_move(struct cluster *cluster, const struct event *event, uint32_t node,
                                 struct effects *effects) {
  if ((event->value & MOVE_QUEUE_ENABLED) != 0)
    visible_move_keep_queued(cluster, event->subject, effects);
  vm_migration_begin_move(cluster, event->subject, node, effects);
}

/* MoveClusterGroupEx with context 4, VmResdllContextLiveMigration (MIG-028, MIG-029). */
bool vm_migration_move_group(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  const struct group *group = cluster_group(cluster, event->subject);
  uint32_t machine = group_machine(cluster, event->subject), node = event->argument;
  if (!functional_level(cluster->level)->moves_with_context)
    return effects_refuse(effects, WIN32_CALL_NOT_IMPLEMENTED);
  if (node != CLUSTER_NONE && node >= cluster->count[OBJECT_NODE])
    return effects_refuse(effects, WIN32_CLUSTER_NODE_NOT_FOUND);
  if (node == CLUSTER_NONE)
    node = placement_choose(cluster, event->subject, PLACEMENT_MOVE);
  if (machine == CLUSTER_NONE || (event->value & ~(uint64_t)MOVE_FLAGS_KNOWN) != 0)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (group->move_order != 0 ||
      group->moving_to !=
          CLUSTER_NONE) /* it waits for a move already: docs/fidelity.md "move-queue" */
    return effects_refuse(effects, WIN32_CLUSTER_GROUP_BUSY);
  bool migrates = vm_migration_active(cluster_vm(cluster, machine)->migration.phase);
  if (node == group->owner && !migrates) /* MS-CMRP ApiMoveGroupToNode: already there */
    return true;
  if ((event->value & MOVE_IGNORE_RESOURCE_STATUS) == 0 &&
      locked_mode_holds(cluster, event->subject)) {
    effects->status = WIN32_CLUSTER_RESOURCE_LOCKED_STATUS; /* MIG-033 */
    return true;
  }
  bool ignored = (event->value & GROUP_MOVE_IGNORE_AFFINITY_RULE) != 0;
  uint32_t status = vm_migration_move_refusal(cluster, event->subject, node, ignored);
  /* M-Q1, M-Q5: what a slot is missing for waits where that is asked for, and fails at once else.
   */
  if (move_queue_waits_for(status) && (event->value & MOVE_QUEUE_ENABLED) != 0) {
    effects_log(effects, /* EVT-013 */
                event->argument == CLUSTER_NONE ? LOG_ID_BEST_NODE_VETOED : LOG_ID_MOVE_REJECTED,
                event->subject, group->owner, node);
    move_queue_enter(cluster, event->subject, node, (event->value & MOVE_HIGH_PRIORITY_START) != 0,
                     effects);
  } else if (status == WIN32_CLUSTER_GROUP_BUSY && !migrates)
    move_queue_enter(cluster, event->subject, node, true, effects); /* its companions stop first */
  else if (status != WIN32_SUCCESS)
    return effects_refuse(effects, move_failure_for_client(status));
  else
    begin_requested_move(cluster, event, node, effects);
  affinity_rule_ignore(cluster, event->subject, ignored, effects);
  effects->status = WIN32_IO_PENDING;
  return true;
}

bool vm_migration_cancel(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  return vm_migration_fire(cluster, event->subject, TRIGGER_CANCEL, effects) ||
         effects_refuse(effects, WIN32_INVALID_STATE); /* T7, MIG-006 */
}

bool vm_migration_reset(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, event->subject);
  if (vm->migration.phase == MIGRATION_NONE)
    return true;
  return vm_migration_fire(cluster, event->subject, TRIGGER_RESET, effects) ||
         effects_refuse(effects, WIN32_INVALID_STATE);
}

/* It is to go offline, as soon as what depends on it has. */
static bool goes_offline(const struct cluster *cluster, const struct vm *vm) {
  return vm->migration.phase == MIGRATION_DATA_TRANSFER && vm->resource != CLUSTER_NONE &&
         cluster_resource(cluster, vm->resource)->goal == GOAL_OFFLINE &&
         vm_migration_host_answers(cluster, vm, vm->migration.source) &&
         vm_migration_host_answers(cluster, vm, vm->migration.destination);
}

static bool restore_fails(const struct cluster *cluster, const struct vm *vm) {
  return migration_cause_in_restore(cluster, vm) != MIGRATION_CAUSE_NONE &&
         vm_migration_host_answers(cluster, vm, vm->migration.source) &&
         vm_migration_host_answers(cluster, vm, vm->migration.destination);
}

bool vm_migration_advance(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  static const enum migration_trigger triggers[EVENT_KIND_COUNT] = {
      [EVENT_SETUP_FINISHED] = TRIGGER_SETUP_FINISHED,
      [EVENT_CONVERGED] = TRIGGER_CONVERGED,
      [EVENT_STATE_SENT] = TRIGGER_STATE_SENT,
      [EVENT_GUEST_RESUMED] = TRIGGER_GUEST_RESUMED,
      [EVENT_GROUP_OWNED] = TRIGGER_GROUP_OWNED,
      [EVENT_COMPLETED] = TRIGGER_COMPLETED};
  enum migration_trigger trigger = triggers[event->kind];
  assert(trigger != TRIGGER_START);
  if (trigger == TRIGGER_CONVERGED && goes_offline(cluster, cluster_vm(cluster, event->subject)))
    trigger = TRIGGER_MACHINE_LEFT; /* T13 */
  if (trigger == TRIGGER_STATE_SENT && restore_fails(cluster, cluster_vm(cluster, event->subject)))
    trigger = TRIGGER_STORAGE_LOST; /* T9 */
  return vm_migration_fire(cluster, event->subject, trigger, effects) ||
         effects_refuse(effects, WIN32_INVALID_STATE);
}
