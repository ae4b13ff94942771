#include "sim/engine/free_place.h"
#include "model/groups/deletion.h"
#include "sim/engine/view_blocks.h"

enum { PLACES_MAX = 2 * VMS_MAX + 64 + DELETED_MAX, BITS = 64 };

/* The set of groups or resources that are still referenced. */
struct mentioned {
  enum object_kind kind;
  uint64_t places[(PLACES_MAX + BITS - 1) / BITS];
};

static void mention(struct mentioned *mentioned, enum object_kind kind, uint32_t index) {
  if (kind != mentioned->kind || index == CLUSTER_NONE)
    return;
  assert(index < PLACES_MAX);
  mentioned->places[index / BITS] |= UINT64_C(1) << (index % BITS);
}

/* A line about a resource names its group. */
static void read_log(const struct engine *engine, struct mentioned *mentioned) {
  uint64_t lines = engine->logged < ENGINE_LOG_MAX ? engine->logged : ENGINE_LOG_MAX;
  for (uint64_t i = 0; i < lines; i++) {
    const struct logged *logged = &engine->log[i].logged;
    enum object_kind subject = event_log_subject(logged->id);
    mention(mentioned, subject, logged->subject);
    if (subject == OBJECT_RESOURCE)
      mention(mentioned, OBJECT_GROUP, cluster_resource(engine->cluster, logged->subject)->group);
  }
}

static void read_notices(const struct engine *engine, struct mentioned *mentioned) {
  uint64_t notices =
      engine->notified < ENGINE_NOTIFICATIONS_MAX ? engine->notified : ENGINE_NOTIFICATIONS_MAX;
  for (uint64_t i = 0; i < notices; i++) {
    const struct notification *told = &engine->notices[i].notification;
    mention(mentioned, notification_subject(told->id), told->object);
    if (told->id != NOTIFICATION_GROUP_OWNER &&           /* whose parent is a node */
        notification_subject(told->id) != OBJECT_CLUSTER) /* a resource type */
      mention(mentioned, OBJECT_GROUP, told->parent);
  }
}

static void read_faults(const struct engine *engine, struct mentioned *mentioned) {
  for (uint32_t i = 0; i < engine->fault_count; i++)
    if (engine->faults[i].waiting ||
        event_queue_armed(view_blocks_queue(engine, 0), engine_fault_timer(engine, i)))
      mention(mentioned, event_subject(engine->faults[i].event.kind),
              engine->faults[i].event.subject);
}

static uint32_t find(const struct engine *engine, enum object_kind kind) {
  const struct cluster *cluster = engine->cluster;
  struct mentioned mentioned = {.kind = kind};
  read_log(engine, &mentioned);
  read_notices(engine, &mentioned);
  read_faults(engine, &mentioned);
  for (uint32_t i = 0; i < cluster->count[kind]; i++)
    if (((mentioned.places[i / BITS] >> (i % BITS)) & 1) == 0 && deletion_is_over(cluster, kind, i))
      return i;
  return CLUSTER_NONE;
}

static enum object_kind created_by(enum event_kind kind) {
  switch (kind) {
  case EVENT_CREATE_GROUP:
    return OBJECT_GROUP;
  case EVENT_CREATE_RESOURCE:
    return OBJECT_RESOURCE;
  case EVENT_CREATE_GROUP_SET:
    return OBJECT_GROUP_SET;
  case EVENT_CREATE_AFFINITY_RULE:
    return OBJECT_AFFINITY_RULE;
  case EVENT_CREATE_FAULT_DOMAIN:
    return OBJECT_FAULT_DOMAIN;
  default:
    return OBJECT_KIND_COUNT;
  }
}

bool free_place_may_have_read_log(const struct engine *engine) {
  const struct cluster *cluster = engine->cluster;
  for (unsigned event = 0; event < EVENT_KIND_COUNT; event++) {
    enum object_kind kind = created_by((enum event_kind)event);
    if (kind != OBJECT_KIND_COUNT && cluster->count[kind] == cluster_limit(&cluster->limits, kind))
      return true;
  }
  return false;
}

struct event free_place_for(const struct engine *engine, const struct event *event) {
  const struct cluster *cluster = engine->cluster;
  struct event placed = *event;
  enum object_kind kind = created_by(event->kind);
  if (kind == OBJECT_KIND_COUNT || cluster->deleted[kind] == 0 ||
      cluster->count[kind] < cluster_limit(&cluster->limits, kind))
    return placed;
  uint32_t place = find(engine, kind);
  placed.value = place == CLUSTER_NONE ? 0 : (uint64_t)place + 1;
  return placed;
}
