#include "sim/requests/touched_objects.h"
#include "model/state/digest.h"
#include "model/step.h"
#include "sim/requests/world_state.h"
#include <string.h>

enum {
  KINDS_OF_ROLES = 1U << OBJECT_GROUP | 1U << OBJECT_RESOURCE | 1U << OBJECT_VM,
  KINDS_AROUND_ROLES =
      1U << OBJECT_CLUSTER | 1U << OBJECT_NODE | 1U << OBJECT_NETWORK | 1U << OBJECT_FAULT_DOMAIN,
};

struct touch_search {
  struct touched_objects *touched;
  const struct cluster *cluster;
  enum object_kind kind;
};

static void list_touched(const struct touch_search *search, enum object_kind kind, uint32_t index) {
  struct touched_objects *touched = search->touched;
  uint32_t place = touched->count;
  if (kind != search->kind || index == CLUSTER_NONE)
    return;
  while (place > 0 && touched->listed[place - 1] > index)
    place--;
  if (place > 0 && touched->listed[place - 1] == index)
    return;
  if (touched->count == TOUCHED_LISTED_MAX) {
    touched->is_all = true;
    return;
  }
  memmove(&touched->listed[place + 1], &touched->listed[place],
          (touched->count++ - place) * sizeof touched->listed[0]);
  touched->listed[place] = index;
}

/* The subject of a refused event need not exist.  A deleted object is no longer in its group. */
static void touch_role_of(const struct touch_search *search, enum object_kind kind,
                          uint32_t index) {
  const struct cluster *cluster = search->cluster;
  if ((KINDS_OF_ROLES >> kind & 1) == 0 || index >= cluster->count[kind])
    return;
  list_touched(search, kind, index);
  uint32_t role = kind == OBJECT_VM         ? cluster_vm(cluster, index)->group
                  : kind == OBJECT_RESOURCE ? cluster_resource(cluster, index)->group
                                            : index;
  if (role == CLUSTER_NONE)
    return;
  list_touched(search, OBJECT_GROUP, role);
  const struct group *group = cluster_group(cluster, role);
  for (uint32_t i = 0; search->kind != OBJECT_GROUP && i < group->resource_count; i++) {
    list_touched(search, OBJECT_RESOURCE, group->resources[i]);
    list_touched(search, OBJECT_VM, cluster_resource(cluster, group->resources[i])->vm);
  }
}

/* Returns a bit for each kind of object that the step has changed. */
static uint32_t touch_roles_of_step(const struct touch_search *search,
                                    const struct record *record) {
  const struct effects *effects = record->effects;
  enum object_kind about = event_subject(record->event->kind);
  /* A new name is no change.  Only networks have names that the objects of a role show. */
  uint32_t kinds = about == OBJECT_NETWORK ? 1U << OBJECT_NETWORK : 0;
  touch_role_of(search, about, record->event->subject);
  touch_role_of(search, OBJECT_VM, effects->tied_vm);
  if (effects->created_kind != OBJECT_KIND_COUNT) {
    touch_role_of(search, effects->created_kind, effects->created);
    kinds |= 1U << effects->created_kind;
  }
  for (uint32_t i = 0; i < effects->change_count; i++) {
    const struct change *change = &effects->changes[i];
    kinds |= 1U << property_owner(change->property);
    touch_role_of(search, property_owner(change->property), change->subject);
    if (change->property == PROPERTY_RESOURCE_GROUP)
      touch_role_of(search, OBJECT_GROUP, (uint32_t)change->before);
  }
  return kinds;
}

static uint64_t digest_of_timings(const struct engine *engine) {
  uint64_t digest = DIGEST_START;
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    digest = digest_mix(digest, engine->timings[i]);
  return digest;
}

void touched_objects_add(struct touched_objects *touched, const struct world *world,
                         struct touch_watch *watch) {
  const struct engine *engine = world->engine;
  uint64_t timings =
      (watch->depends_on >> OBJECT_PROPERTY & 1) != 0 ? digest_of_timings(engine) : 0;
  bool is_next_step = watch->is_current && engine->reported != NULL &&
                      engine->records == watch->records + 1 && timings == watch->timings;
  /* Sides learn of each other, and change places, between two steps. */
  watch->is_current = engine->view_count == 1;
  watch->records = engine->records;
  watch->timings = timings;
  if (!is_next_step || !watch->is_current || (KINDS_OF_ROLES >> watch->kind & 1) == 0)
    touched->is_all = true;
  if (touched->is_all)
    return;
  const struct touch_search search = {touched, engine->cluster, watch->kind};
  if ((touch_roles_of_step(&search, engine->reported) & (KINDS_AROUND_ROLES | watch->depends_on)) !=
      0)
    touched->is_all = true;
}
