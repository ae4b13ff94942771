#include "model/machines/visible_move.h"
#include "model/groups/group.h"
#include "model/machines/vm_migration.h"
#include "model/resources/resource.h"

static bool moves_show_pending(const struct cluster *cluster) {
  return cluster->switches[SWITCH_GROUP_MOVE_SHOWS_PENDING] == 0;
}

static void set_queued_bit(struct cluster *cluster, uint32_t index, bool is_set,
                           struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  assert(vm->group != CLUSTER_NONE);
  group_change_status(cluster, vm->group, &vm->migration.shows_queued, is_set, effects);
}

void visible_move_keep_queued(struct cluster *cluster, uint32_t group, struct effects *effects) {
  if (moves_show_pending(cluster))
    set_queued_bit(cluster, group_machine(cluster, group), true, effects);
}

void visible_move_begin(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  assert(vm->migration.phase == MIGRATION_SETUP);
  if (vm->group != CLUSTER_NONE && !vm->migration.shows_queued)
    visible_move_show_pending(cluster, index, effects);
}

/* The migration is a part of the resource's Offline (MIG-047). */
void visible_move_show_pending(struct cluster *cluster, uint32_t vm, struct effects *effects) {
  uint32_t resource = cluster_vm(cluster, vm)->resource;
  if (moves_show_pending(cluster) && resource_is_online(cluster_resource(cluster, resource)->state))
    resource_move_to(cluster, resource, RESOURCE_TRIGGER_OFFLINE_CALLED, effects);
}

void visible_move_end(struct cluster *cluster, uint32_t vm, struct effects *effects) {
  if (cluster_vm(cluster, vm)->migration.shows_queued)
    set_queued_bit(cluster, vm, false, effects);
}

enum event_kind visible_move_next_event(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (vm->migration.phase != MIGRATION_SETUP || !vm->migration.shows_queued)
    return EVENT_SETUP_FINISHED;
  return resource_is_online(cluster_resource(cluster, vm->resource)->state)
             ? EVENT_MOVE_TURNS_PENDING
             : EVENT_MOVE_LEAVES_QUEUE;
}

bool visible_move_advance(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, event->subject);
  if (event->kind != visible_move_next_event(cluster, event->subject) ||
      !vm_migration_host_answers(cluster, vm, vm->migration.source))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (event->kind == EVENT_MOVE_TURNS_PENDING)
    resource_move_to(cluster, vm->resource, RESOURCE_TRIGGER_OFFLINE_CALLED, effects);
  else
    set_queued_bit(cluster, event->subject, false, effects);
  effects_order(effects, ORDER_CONTINUE_SET_UP, event->subject);
  return true;
}
