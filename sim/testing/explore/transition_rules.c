#include "sim/testing/explore/transition_rules.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/quorum/quorum.h"
#include "model/resources/dependency.h"
#include "model/resources/storage.h"

static bool takes_machine_away(enum event_kind kind) {
  return kind == EVENT_GUEST_SAVE || kind == EVENT_GUEST_SHUT_DOWN ||
         kind == EVENT_GUEST_TURN_OFF || kind == EVENT_GUEST_CRASHED || kind == EVENT_GUEST_PAUSE ||
         kind == EVENT_STORAGE_LOST || kind == EVENT_GUEST_GIVEN_UP ||
         kind == EVENT_OFFLINE_RESOURCE || kind == EVENT_OFFLINE_GROUP ||
         kind == EVENT_RESTART_ON_REQUEST || kind == EVENT_FAIL_RESOURCE ||
         kind == EVENT_APPLICATION_FAILED;
}

/* Whether the event is the failure of a resource that the VM depends on. */
static bool fails_beneath(const struct cluster *cluster, const struct vm *vm,
                          const struct event *event) {
  return (event->kind == EVENT_RESOURCE_FAILED || event->kind == EVENT_RESOURCE_SILENT) &&
         cluster_resource(cluster, event->subject)->group == vm->group &&
         member_set_has(dependency_all_providers(cluster, vm->resource),
                        dependency_place(cluster, event->subject));
}

/* I5: an attempt that ends without success leaves the owner where it was, and the VM in
 * VmState 2 unless the host it ran on died or has no storage, its node was told to leave, it makes
 * room for another one, what it depends on failed, or it left that state itself. */
static const char *broken_by_machine(const struct cluster *before, const struct cluster *after,
                                     const struct event *event, uint32_t index) {
  const struct vm *was = cluster_vm(before, index), *is = cluster_vm(after, index);
  if (!vm_migration_active(was->migration.phase) || vm_migration_active(is->migration.phase))
    return NULL;
  if (was->migration.phase == MIGRATION_OWNED) /* it has succeeded already */
    return NULL;
  uint32_t owner_before = cluster_group(before, was->group)->owner;
  uint32_t owner_after = cluster_group(after, is->group)->owner;
  bool host_died = !node_answers(after, was->host);
  bool source_leaves = !node_answers(after, was->migration.source) ||
                       cluster_node(before, was->migration.source)->drain_forced;
  bool success = owner_after == was->migration.destination && is->executing != 0 &&
                 is->migration.phase == MIGRATION_NONE;
  bool makes_room = is->group != CLUSTER_NONE && cluster_group(after, is->group)->preempted;
  bool taken_away = takes_machine_away(event->kind) || fails_beneath(before, was, event) ||
                    cluster_resource(before, was->resource)->goal == GOAL_OFFLINE;
  if (success || source_leaves || taken_away)
    return NULL;
  if (owner_after != owner_before)
    return "an unsuccessful live migration does not change the owner";
  return is->state == VM_ENABLED || is->critical || host_died || makes_room ||
                 !storage_reached_by(after, is, was->host)
             ? NULL
             : "an unsuccessful live migration leaves the VM running";
}

static uint32_t count(uint64_t nodes) {
  uint32_t found = 0;
  for (; nodes != 0; nodes &= nodes - 1)
    found++;
  return found;
}

/* A witness that is moving or restarting can still vote. */
static bool witness_is_there(const struct cluster *cluster) {
  if (cluster->witness == CLUSTER_NONE)
    return false;
  const struct resource *witness = cluster_resource(cluster, cluster->witness);
  return witness->state == RESOURCE_ONLINE ||
         (witness->state != RESOURCE_FAILED && witness->persistent_online);
}

/* Checks QRM-005 with an independent vote count; a failed or offline witness does not count. Forced
 * and stopping clusters are exempt. */
static const char *broken_by_votes(const struct cluster *before, const struct cluster *after,
                                   const struct event *event) {
  bool enforced = before->switches[SWITCH_QUORUM] == 0 && before->core_groups > 0;
  if (event->kind != EVENT_NODE_LOST || !enforced || before->quorum_lost || before->forced ||
      after->quorum_lost)
    return NULL;
  struct votes votes = quorum_votes(before);
  bool witness = votes.witness && witness_is_there(before), some_stay = false;
  uint64_t left = 0;
  for (uint32_t i = 0; i < before->count[OBJECT_NODE]; i++)
    if (i != event->subject && node_takes_part(before, i)) {
      left |= UINT64_C(1) << i;
      some_stay = some_stay || !cluster_node(before, i)->stops;
    }
  return !some_stay ||
                 2 * (count(votes.nodes & left) + witness) > count(votes.nodes) + votes.witness
             ? NULL
             : "a cluster that lost a node keeps running only with more than half of the votes";
}

const char *transition_rules_broken(const struct cluster *before, const struct cluster *after,
                                    const struct event *event) {
  const char *broken = broken_by_votes(before, after, event);
  for (uint32_t i = 0; i < before->count[OBJECT_VM] && broken == NULL; i++)
    broken = broken_by_machine(before, after, event, i);
  return broken;
}
