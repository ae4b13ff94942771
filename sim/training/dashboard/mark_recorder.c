#include "sim/training/dashboard/mark_recorder.h"
#include "model/groups/group.h"
#include "model/hardware/disk_growth.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/node.h"
#include "model/state/node_set.h"
#include "sim/engine/engine.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/training/dashboard/migration_phases.h"
#include "sim/training/dashboard/quorum_summary.h"
#include <stdlib.h>

static void set_state(struct mark *mark, enum mark_state state, const char *text) {
  mark->state = state;
  mark->text = text;
}

static void describe_cluster(const struct cluster *cluster, struct mark *mark) {
  struct quorum_summary summary = quorum_summary_of(cluster);
  mark->state = summary.runs ? MARK_UP : MARK_DOWN;
  mark->present = summary.present;
  mark->total = summary.total;
}

static void describe_node(const struct world *world, uint32_t index, struct mark *mark) {
  const struct cluster *cluster = world_view(world, 0);
  const struct node *node = cluster_node(cluster, index);
  const char *state = status_of_node(cluster, index).text;
  if (node_set_has(cluster->elsewhere, index))
    set_state(mark, MARK_DOWN, "On another side");
  else if (!cluster_host(cluster, index)->powered)
    set_state(mark, MARK_DOWN, node->state == NODE_DOWN ? "Down, no power" : "No power");
  else if (node->quarantined || node->isolated)
    set_state(mark, MARK_DOWN, node->quarantined ? "Quarantined" : "Isolated");
  else if (node->state == NODE_NONE)
    set_state(mark, MARK_PAUSED, state);
  else if (node->state == NODE_DOWN || node->state == NODE_JOINING)
    set_state(mark, MARK_DOWN, state);
  else if (!node_answers(cluster, index))
    set_state(mark, MARK_DOWN, "No Cluster service");
  else if (node->drain == DRAIN_IN_PROGRESS)
    set_state(mark, MARK_DRAINING, "Draining");
  else
    set_state(mark, node->state == NODE_PAUSED ? MARK_PAUSED : MARK_UP, state);
}

static void set_phase(struct mark *mark, enum mark_state state, struct phase_words phase) {
  set_state(mark, state, phase.name);
  mark->meaning = phase.meaning;
}

static void describe_running_vm(const struct cluster *side, uint32_t index, struct mark *mark) {
  enum vm_migration_phase live = cluster_vm(side, index)->migration.phase;
  enum vm_move_phase move =
      vm_move_is_active(side, index) ? vm_move_of(side, index).phase : VM_MOVE_ENDED;
  if (vm_migration_active(live))
    set_phase(mark,
              live == MIGRATION_SETUP           ? MARK_SETTING_UP
              : live == MIGRATION_DATA_TRANSFER ? MARK_COPYING
                                                : MARK_UP,
              phase_of_live_migration(live));
  else if (move >= VM_MOVE_SETUP && move <= VM_MOVE_MIRROR)
    set_phase(mark, move == VM_MOVE_SETUP ? MARK_SETTING_UP : MARK_COPYING,
              phase_of_storage_migration(move));
  else
    set_state(mark, MARK_UP, "Running");
}

static void describe_vm(const struct world *world, uint32_t index, struct mark *mark) {
  const struct cluster *side = workload_guest_side(world, index);
  const struct vm *vm = cluster_vm(side, index);
  bool is_critical = vm->critical || disk_growth_has_paused(side, index);
  mark->node = vm->executing != 0 ? node_set_first(vm->executing) : vm->host;
  if (vm->state == VM_UNKNOWN)
    set_state(mark, MARK_DOWN, "Host lost power");
  else if (vm->state != VM_ENABLED)
    set_state(mark, vm->state == VM_PAUSED && !is_critical ? MARK_PAUSED : MARK_DOWN,
              vm_object_state(side, index));
  else if (vm->booting)
    set_state(mark, MARK_DOWN, "Booting");
  else if (vm->executing == 0)
    set_phase(mark, MARK_BLACKOUT, phase_of_live_migration(MIGRATION_STOPPED));
  else
    describe_running_vm(side, index, mark);
}

static void describe_workload(const struct world *world, struct workload workload,
                              struct mark *mark) {
  const struct cluster *cluster = world_view(world, 0);
  if (workload.vm != CLUSTER_NONE) {
    describe_vm(world, workload.vm, mark);
    return;
  }
  const struct group *group = cluster_group(cluster, workload.group);
  mark->node = group->owner;
  set_state(mark,
            group->state == GROUP_ONLINE           ? MARK_UP
            : group->state == GROUP_PARTIAL_ONLINE ? MARK_PAUSED
                                                   : MARK_DOWN,
            status_of_workload(cluster, workload).text);
}

static void look_at(struct mark_list *list, const struct world *world, enum object_kind kind,
                    uint32_t index) {
  const struct cluster *cluster = world_view(world, 0);
  struct workload workload;
  struct mark mark = {.time = world_now(world),
                      .steps = world_record_count(world),
                      .kind = kind,
                      .index = index,
                      .name = "",
                      .state = MARK_REMOVED,
                      .node = CLUSTER_NONE};
  if (kind == OBJECT_CLUSTER && cluster->created)
    describe_cluster(cluster, &mark);
  else if (kind == OBJECT_NODE)
    describe_node(world, index, &mark);
  else if (kind == OBJECT_VM ? workload_of_vm(cluster, index, &workload)
                             : kind == OBJECT_GROUP && !cluster_is_core(cluster, kind, index) &&
                                   workload_of_group(cluster, index, &workload))
    describe_workload(world, workload, &mark);
  if (mark.state != MARK_REMOVED)
    mark.name = cluster_name(cluster, kind, index);
  mark_list_add(list, &mark);
}

/* Looks at what shows the object.  Returns true if the votes may have changed. */
static bool follow(struct mark_list *list, const struct world *world, enum object_kind kind,
                   uint32_t index) {
  const struct cluster *cluster = world_view(world, 0);
  if (kind == OBJECT_CLUSTER || kind == OBJECT_NETWORK)
    return true;
  uint32_t group = kind == OBJECT_VM         ? cluster_vm(cluster, index)->group
                   : kind == OBJECT_RESOURCE ? cluster_resource(cluster, index)->group
                                             : CLUSTER_NONE;
  if (kind != OBJECT_RESOURCE)
    look_at(list, world, kind, index);
  if (group != CLUSTER_NONE)
    look_at(list, world, OBJECT_GROUP, group);
  return kind == OBJECT_NODE || (kind == OBJECT_RESOURCE && index == cluster->witness);
}

static void look_at_all(struct mark_list *list, const struct world *world) {
  static const enum object_kind kinds[] = {OBJECT_NODE, OBJECT_GROUP, OBJECT_VM};
  look_at(list, world, OBJECT_CLUSTER, 0);
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    for (uint32_t index = 0; index < world_view(world, 0)->count[kinds[i]]; index++)
      look_at(list, world, kinds[i], index);
}

/* --- what has changed --- */

struct changed_object {
  enum object_kind kind;
  uint32_t index;
};

void mark_recorder_free(struct mark_recorder *recorder) {
  mark_list_free(&recorder->list);
  free(recorder->changed);
  *recorder = (struct mark_recorder){0};
}

static void note_change(struct mark_recorder *recorder, enum object_kind kind, uint32_t index) {
  if (kind > OBJECT_VM || recorder->all_changed ||
      (recorder->count > 0 && recorder->changed[recorder->count - 1].kind == kind &&
       recorder->changed[recorder->count - 1].index == index))
    return;
  if (recorder->count == recorder->room) {
    uint32_t room = 2 * recorder->room + 64;
    struct changed_object *grown = realloc(recorder->changed, room * sizeof *grown);
    recorder->all_changed = grown == NULL;
    if (grown == NULL)
      return;
    recorder->changed = grown;
    recorder->room = room;
  }
  recorder->changed[recorder->count++] = (struct changed_object){kind, index};
}

void mark_recorder_step(struct mark_recorder *recorder, const struct record *record) {
  const struct effects *effects = record->effects;
  recorder->all_changed |= record->event->kind == EVENT_DESTROY_CLUSTER;
  /* Neither a new name nor the phase of a storage migration is among the VM's changes. */
  if (!record->follow_up || record->event->kind == EVENT_REVIEW_MOVE)
    note_change(recorder, event_subject(record->event->kind), record->event->subject);
  note_change(recorder, effects->created_kind, effects->created);
  if (effects->tied_vm != CLUSTER_NONE)
    note_change(recorder, OBJECT_VM, effects->tied_vm);
  for (uint32_t i = 0; i < effects->change_count; i++) {
    const struct change *change = &effects->changes[i];
    note_change(recorder, property_owner(change->property), change->subject);
    if (change->property == PROPERTY_RESOURCE_WITNESS)
      note_change(recorder, OBJECT_CLUSTER, 0);
    if (change->property == PROPERTY_VM_GROUP && change->before != CLUSTER_NONE)
      note_change(recorder, OBJECT_GROUP, (uint32_t)change->before);
  }
}

void mark_recorder_flush(struct mark_recorder *recorder, const struct world *world) {
  const struct cluster *cluster = world_view(world, 0);
  bool votes = false;
  /* Sides are created, merged and exchanged without steps. */
  if (recorder->all_changed || recorder->views != world_view_count(world) ||
      recorder->epoch != cluster->epoch || recorder->elsewhere != cluster->elsewhere) {
    look_at_all(&recorder->list, world);
    recorder->count = 0;
  }
  for (uint32_t i = 0; i < recorder->count; i++)
    votes |= follow(&recorder->list, world, recorder->changed[i].kind, recorder->changed[i].index);
  if (votes)
    look_at(&recorder->list, world, OBJECT_CLUSTER, 0);
  recorder->count = 0;
  recorder->all_changed = false;
  recorder->views = world_view_count(world);
  recorder->epoch = cluster->epoch;
  recorder->elsewhere = cluster->elsewhere;
}
