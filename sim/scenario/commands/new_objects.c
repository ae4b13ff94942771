#include "sim/scenario/commands/new_objects.h"
#include "model/state/node_set.h"
#include "sim/requests/world_deeds.h"
#include "sim/requests/world_history.h"
#include "sim/text/growing_array.h"

static void add_new_object(struct new_objects *objects, enum object_kind kind, uint32_t index) {
  struct new_object *grown = array_with_one_more(objects->items, objects->count, sizeof *grown);
  objects->failed = objects->failed || grown == NULL;
  if (grown == NULL)
    return;
  objects->items = grown;
  grown[objects->count++] = (struct new_object){kind, index};
}

/* A new witness or disk takes the cluster's own group through Pending to Online. */
static void add_core_group(struct new_objects *objects, const struct cluster *cluster,
                           uint32_t resource) {
  uint32_t group = cluster_resource(cluster, resource)->group;
  if (cluster_group(cluster, group)->type == GROUP_TYPE_CORE_CLUSTER ||
      cluster_group(cluster, group)->type == GROUP_TYPE_AVAILABLE_STORAGE)
    add_new_object(objects, OBJECT_GROUP, group);
}

void new_objects_step(struct new_objects *objects, const struct world *world) {
  struct heard_step step;
  if (objects->line != world_history_place(world).line) {
    objects->line = world_history_place(world).line;
    objects->forms_cluster = false;
    objects->count = 0;
  }
  if (!world_heard_step(world, &step))
    return;
  if (step.event->kind == EVENT_EVICT_NODE)
    objects->evicted |= node_set_of(step.event->subject);
  if (objects->line == 0)
    return;
  objects->forms_cluster = objects->forms_cluster || step.event->kind == EVENT_CREATE_CLUSTER;
  if (step.event->kind == EVENT_ADD_NODE && /* its host is older */
      (objects->evicted & node_set_of(step.event->subject)) == 0)
    add_new_object(objects, OBJECT_NODE, step.event->subject);
  if (step.effects->created_kind != OBJECT_KIND_COUNT)
    add_new_object(objects, step.effects->created_kind, step.effects->created);
  if (step.effects->created_kind == OBJECT_RESOURCE)
    add_core_group(objects, step.cluster, step.effects->created);
}

bool new_objects_have(const struct new_objects *objects, enum object_kind kind, uint32_t index) {
  if (objects == NULL)
    return false;
  for (size_t i = objects->count; i-- > 0;)
    if (objects->items[i].kind == kind && objects->items[i].index == index)
      return true;
  return objects->forms_cluster && kind != OBJECT_VM;
}
