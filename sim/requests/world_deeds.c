#include "sim/requests/world_deeds.h"
#include "model/control/object_property.h"
#include "model/resources/resource_types.h"
#include "model/state/node_set.h"
#include "model/step.h"
#include "sim/requests/world_state.h"
#include <string.h>

/* --- property lists --- */

/* The later items of a longer list share the last bit. */
static uint64_t bit_of_item(unsigned place) {
  return UINT64_C(1) << (place < 63 ? place : 63);
}

static struct property_holder holder_of(const struct event *event) {
  switch (event->kind) {
  case EVENT_SET_CLUSTER_PROPERTIES:
    return (struct property_holder){CONTROL_OBJECT_CLUSTER, 0};
  case EVENT_SET_TYPE_PROPERTIES:
    return (struct property_holder){CONTROL_OBJECT_RESOURCE_TYPE, event->argument};
  case EVENT_SET_NODE_PROPERTIES:
    return (struct property_holder){CONTROL_OBJECT_NODE, event->subject};
  case EVENT_SET_NETWORK_PROPERTIES:
    return (struct property_holder){CONTROL_OBJECT_NETWORK, event->subject};
  case EVENT_SET_GROUP_PROPERTIES:
    return (struct property_holder){CONTROL_OBJECT_GROUP, event->subject};
  case EVENT_SET_RESOURCE_PROPERTIES:
    return (struct property_holder){CONTROL_OBJECT_RESOURCE, event->subject};
  default:
    return (struct property_holder){CONTROL_OBJECT_INVALID, 0};
  }
}

static bool has_value(const struct property_reader *reader, bool is_private,
                      const struct property_item *item) {
  struct property_walk walk = property_walk_begin(reader, is_private, false);
  struct property_value value;
  while (property_walk_next(&walk, &value))
    if (object_name_is(value.name, item->name))
      return value.size == item->size &&
             (item->size == 0 || memcmp(value.data, item->data, item->size) == 0);
  return false;
}

/* The changes of the step cannot tell this: they have a change for a text that is set to its
 * default. */
static uint64_t find_new_values(const struct cluster *cluster, const struct event *event) {
  struct property_reader reader = {.cluster = cluster, .holder = holder_of(event)};
  struct property_cursor cursor;
  struct property_item item;
  uint64_t places = 0;
  if (reader.holder.object == CONTROL_OBJECT_INVALID ||
      cluster_is_deleted(cluster, event_subject(event->kind), event->subject) ||
      (event->kind == EVENT_SET_TYPE_PROPERTIES &&
       !cluster_type_exists(cluster, event->argument)) ||
      property_cursor_begin(event->list, event->list_size, &cursor) != WIN32_SUCCESS)
    return 0;
  for (unsigned i = 0; cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS;
       i++)
    places |= has_value(&reader, event->value == 1, &item) ? 0 : bit_of_item(i);
  return places;
}

bool world_apply_request(struct world *world, const struct event *event, struct effects *effects) {
  world->new_values = world->watcher_count > 0 ? find_new_values(world_cluster(world), event) : 0;
  return engine_apply(world->engine, event, effects);
}

bool heard_step_sets(const struct heard_step *step, const char *property) {
  struct property_cursor cursor;
  struct property_item item;
  if (!step->is_request || step->new_values == 0 ||
      property_cursor_begin(step->event->list, step->event->list_size, &cursor) != WIN32_SUCCESS)
    return false;
  for (unsigned i = 0; cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS;
       i++)
    if ((step->new_values & bit_of_item(i)) != 0 &&
        (property == NULL || object_name_is(property, property_documented_name(item.name))))
      return true;
  return false;
}

/* --- steps --- */

/* A refusal that writes an event to the log is a legal step. */
static bool is_refusal(uint32_t status) {
  return status != WIN32_SUCCESS && status != WIN32_IO_PENDING &&
         status != WIN32_RESOURCE_PROPERTIES_STORED;
}

bool world_heard_step(const struct world *world, struct heard_step *step) {
  const struct record *record = world->engine->reported;
  const struct event *request = world->engine->request;
  if (record == NULL || !record->legal || is_refusal(record->effects->status))
    return false;
  *step = (struct heard_step){.cluster = world->engine->cluster,
                              .event = record->event,
                              .effects = record->effects,
                              .is_follow_up = record->follow_up,
                              .is_request = request != NULL && !record->follow_up &&
                                            record->event->kind == request->kind,
                              .follows_request = request != NULL,
                              .new_values = world->new_values};
  return true;
}

bool world_heard_refusal(const struct world *world, struct heard_step *step) {
  const struct record *record = world->engine->reported;
  if (record == NULL || !is_refusal(record->effects->status))
    return false;
  *step = (struct heard_step){.cluster = world->engine->cluster,
                              .event = record->event,
                              .effects = record->effects,
                              .is_follow_up = record->follow_up};
  return true;
}

/* Other events can change what their effects do not list, such as a name. */
static bool only_asks_for_state(enum event_kind kind) {
  return kind == EVENT_ONLINE_RESOURCE || kind == EVENT_OFFLINE_RESOURCE ||
         kind == EVENT_ONLINE_GROUP || kind == EVENT_ONLINE_GROUP_ON ||
         kind == EVENT_OFFLINE_GROUP || kind == EVENT_PAUSE_NODE;
}

bool world_request_has_changed(const struct event *event, const struct effects *effects) {
  return !is_refusal(effects->status) &&
         (!only_asks_for_state(event->kind) ||
          effects->change_count + effects->order_count + effects->follow_up_count > 0);
}

bool heard_step_is_change(const struct heard_step *step) {
  return step->is_request && world_request_has_changed(step->event, step->effects);
}

uint64_t world_change_count(const struct world *world) {
  return world->changes;
}

/* --- validations --- */

static bool count_validation(struct world *world, const void *arguments) {
  const uint64_t *hosts = arguments;
  world->engine->validations++;
  for (uint64_t left = *hosts; left != 0; left &= left - 1)
    world->engine->validated_by[node_set_first(left)] = world->engine->validations;
  return true;
}

void world_note_validation(struct world *world, uint64_t hosts) {
  (void)world_do(world, count_validation, &hosts, sizeof hosts);
  world->changes--; /* it only has to be in the history */
}

uint64_t world_validation_count(const struct world *world) {
  return world->engine->validations;
}

bool world_validated_since(const struct world *world, uint32_t host, uint64_t count) {
  return world->engine->validated_by[host] > count;
}
