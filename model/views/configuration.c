#include "model/views/configuration.h"
#include "model/derived.h"
#include "model/groups/group_set.h"
#include "model/nodes/node.h"
#include "model/quorum/quorum.h"
#include "model/state/node_set.h"
#include "model/state/state_field.h"
#include "model/views/shared_world.h"

static const struct row {
  enum object_kind kind;
  bool kept;
  size_t offset, size;
  uint64_t value;
} rows[] = {
#define MEMBER(type, member)               offsetof(struct type, member), sizeof(((struct type *)0)->member)
#define KEPT(kind, type, member)           {OBJECT_##kind, true, MEMBER(type, member), 0},
#define STOPPED(kind, type, member, value) {OBJECT_##kind, false, MEMBER(type, member), value},
#include "model/views/configuration.def"
#undef STOPPED
#undef KEPT
#undef MEMBER
};

static const struct row *row_of(enum object_kind kind, const struct state_field *field) {
  for (size_t i = 0; i < sizeof rows / sizeof rows[0] && !field->of_host; i++)
    if (rows[i].kind == kind && field->offset >= rows[i].offset &&
        field->offset < rows[i].offset + rows[i].size)
      return &rows[i];
  return NULL;
}

static void stop_field(struct cluster *cluster, enum object_kind kind,
                       const struct state_field *field) {
  const struct row *row = row_of(kind, field);
  if (row != NULL && row->kept)
    return;
  for (uint32_t i = 0; i < cluster->count[kind]; i++) {
    bool no_member = kind == OBJECT_NODE && cluster_node(cluster, i)->state == NODE_NONE;
    state_field_write(state_object(cluster, kind, i, field), field,
                      row == NULL || no_member ? field->initial : row->value);
  }
}

void configuration_alone(struct cluster *cluster) {
  static const enum object_kind kinds[] = {OBJECT_CLUSTER,  OBJECT_NODE,     OBJECT_NETWORK,
                                           OBJECT_GROUP,    OBJECT_RESOURCE, OBJECT_VM,
                                           OBJECT_GROUP_SET};
  for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++)
    for (uint32_t i = 0; i < state_fields(kinds[k])->count; i++)
      stop_field(cluster, kinds[k], &state_fields(kinds[k])->fields[i]);
  for (uint32_t i = 0; i < cluster->count[OBJECT_PROPERTY]; i++)
    if (shared_world_has_value(cluster_property(cluster, i)))
      cluster_make_new(cluster, OBJECT_PROPERTY, i);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    struct vm *vm = cluster_vm(cluster, i);
    if (vm->group != CLUSTER_NONE)
      vm->host = cluster_group(cluster, vm->group)->owner;
  }
  for (int kind = OBJECT_HARDWARE; kind <= OBJECT_TEXT; kind++) /* part of the world */
    cluster->count[kind] = cluster->buckets[kind] = 0;
  cluster_derive(cluster);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP_SET]; i++) {
    struct group_set *set = cluster_group_set(cluster, i);
    set->ready = !set->deleted && group_set_is_enough(cluster, i);
  }
}

/* If quorum is not enforced there are no forced starts, so no copies are needed. */
uint64_t configuration_missed_by(const struct cluster *cluster) {
  uint64_t nodes = 0;
  if (!quorum_is_enforced(cluster))
    return 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const struct node *node = cluster_node(cluster, i);
    if (!node_takes_part(cluster, i) && node->state != NODE_NONE && node->copy == 0)
      nodes |= node_set_of(i);
  }
  return nodes & ~cluster->elsewhere;
}

bool configuration_leave_behind(struct cluster *cluster, const struct event *event,
                                struct effects *effects) {
  for (uint64_t nodes = configuration_missed_by(cluster); nodes != 0; nodes &= nodes - 1)
    node_keep_copy(cluster, node_set_first(nodes), event->argument, effects);
  return true;
}
