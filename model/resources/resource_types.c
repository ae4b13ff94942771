#include "model/resources/resource_types.h"
#include "model/properties/property_list.h"
#include "model/properties/stored_property.h"
#include "model/resources/resource.h"
#include "model/storage/pool.h"

/* A registered type is a stored value with its own holder. The value has the type's name, and
 * contains the display name and DLL. Poll intervals are ordinary common properties. */
static uint32_t slot_of(const struct cluster *cluster, uint32_t type) {
  assert(type - TYPE_REGISTERED < REGISTERED_TYPES_MAX);
  return stored_property_first(
      cluster, (struct property_holder){CONTROL_OBJECT_USER, 1 + type - TYPE_REGISTERED});
}

static struct property_holder properties_of(uint32_t type) {
  return (struct property_holder){CONTROL_OBJECT_RESOURCE_TYPE, type};
}

/* Whether programs find this type in the cluster from the beginning. */
static bool is_own(const struct cluster *cluster, uint32_t type) {
  if (type == TYPE_STORAGE_POOL)
    return pool_exists(cluster);
  if (type == TYPE_STORAGE_QOS || type == TYPE_VM_CLUSTER_WMI || type == TYPE_CLOUD_WITNESS)
    return cluster->level >= LEVEL_WS2016;
  return type < TYPE_COUNT;
}

bool cluster_type_exists(const struct cluster *cluster, uint32_t type) {
  return type < TYPE_COUNT ||
         (resource_type_is_number(type) && slot_of(cluster, type) != CLUSTER_NONE);
}

uint32_t cluster_type_at(const struct cluster *cluster, uint32_t place) {
  for (uint32_t type = 0; type < TYPE_COUNT; type++)
    if (is_own(cluster, type) && place-- == 0)
      return type;
  for (uint32_t i = 0; i < REGISTERED_TYPES_MAX; i++)
    if (slot_of(cluster, TYPE_REGISTERED + i) != CLUSTER_NONE && place-- == 0)
      return TYPE_REGISTERED + i;
  return CLUSTER_NONE;
}

const char *cluster_type_name(const struct cluster *cluster, uint32_t type) {
  if (type < TYPE_COUNT)
    return resource_type_name((enum resource_type)type);
  uint32_t slot = slot_of(cluster, type);
  return slot == CLUSTER_NONE ? "" : cluster_name(cluster, OBJECT_PROPERTY, slot);
}

uint32_t cluster_type_named(const struct cluster *cluster, const char *name) {
  uint32_t type = (uint32_t)resource_type_by_name(name);
  if (is_own(cluster, type))
    return type;
  for (uint32_t place = 0; (type = cluster_type_at(cluster, place)) != CLUSTER_NONE; place++)
    if (object_name_equal(cluster_type_name(cluster, type), name))
      return type;
  return CLUSTER_NONE;
}

/* Bytes of the text that begins here, with its NUL; 0 if it does not end. */
static size_t text_size(const uint8_t *text, size_t size) {
  for (size_t at = 0; at + 2 <= size; at += 2)
    if (text[at] == 0 && text[at + 1] == 0)
      return at + 2;
  return 0;
}

static const char *text_of(const struct cluster *cluster, uint32_t type, bool second,
                           char room[NAME_BYTES_MAX]) {
  uint32_t slot = slot_of(cluster, type);
  room[0] = '\0';
  if (slot == CLUSTER_NONE)
    return room;
  const struct stored_property *stored = cluster_property(cluster, slot);
  size_t skipped = second ? text_size(stored->value, stored->size) : 0;
  (void)object_name_from_utf16le(stored->value + skipped, stored->size - skipped, room,
                                 NAME_BYTES_MAX);
  return room;
}

const char *cluster_type_display_name(const struct cluster *cluster, uint32_t type,
                                      char room[NAME_BYTES_MAX]) {
  return type < TYPE_COUNT ? resource_type_display_name((enum resource_type)type)
                           : text_of(cluster, type, false, room);
}

const char *cluster_type_dll(const struct cluster *cluster, uint32_t type,
                             char room[NAME_BYTES_MAX]) {
  return type < TYPE_COUNT ? resource_type_dll((enum resource_type)type)
                           : text_of(cluster, type, true, room);
}

/* --- registering --- */

/* Whether the event's list is two non-empty strings within the length limit. */
static bool has_texts(const struct event *event) {
  enum { MOST = 2 * (RESOURCE_NAME_UNITS_MAX + 1) };
  size_t first = event->list == NULL ? 0 : text_size(event->list, event->list_size);
  size_t second = first == 0 ? 0 : text_size(event->list + first, event->list_size - first);
  return first > 2 && second > 2 && first <= MOST && second <= MOST &&
         first + second == event->list_size;
}

static void keep(struct cluster *cluster, struct property_holder holder, const char *name,
                 uint32_t syntax, const uint8_t *value, size_t size, struct effects *effects) {
  uint32_t slot = stored_property_keep(cluster, holder, false, name, syntax, value, (uint32_t)size);
  assert(slot != CLUSTER_NONE);
  effects_change(effects, PROPERTY_STORED_VALUE, slot, 0, size);
}

static void keep_interval(struct cluster *cluster, uint32_t type, const char *name,
                          uint32_t milliseconds, struct effects *effects) {
  uint8_t value[4];
  for (unsigned i = 0; i < sizeof value; i++)
    value[i] = (uint8_t)(milliseconds >> (8 * i));
  keep(cluster, properties_of(type), name, PROPERTY_SYNTAX_DWORD, value, sizeof value, effects);
}

bool resource_type_register(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  uint32_t looks_alive = (uint32_t)event->value, is_alive = (uint32_t)(event->value >> 32);
  uint32_t type = TYPE_REGISTERED;
  assert(event->name != NULL);
  if (object_name_check(event->name, RESOURCE_NAME_UNITS_MAX) != NULL || !has_texts(event) ||
      looks_alive == 0 || is_alive == 0)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (cluster_type_named(cluster, event->name) != CLUSTER_NONE)
    return effects_refuse(effects, WIN32_OBJECT_ALREADY_EXISTS);
  while (resource_type_is_number(type) && slot_of(cluster, type) != CLUSTER_NONE)
    type++;
  if (!resource_type_is_number(type))
    return effects_refuse_beyond(effects, LIMIT_TYPES);
  if (stored_property_room(cluster, 3) < 3)
    return effects_refuse_beyond(effects, LIMIT_VALUES);
  keep(cluster, (struct property_holder){CONTROL_OBJECT_USER, 1 + type - TYPE_REGISTERED},
       event->name, PROPERTY_SYNTAX_MULTI_SZ, event->list, event->list_size, effects);
  keep_interval(cluster, type, "LooksAlivePollInterval", looks_alive, effects);
  keep_interval(cluster, type, "IsAlivePollInterval", is_alive, effects);
  return true;
}

static void forget(struct cluster *cluster, uint32_t slot, struct effects *effects) {
  effects_change(effects, PROPERTY_STORED_VALUE, slot, cluster_property(cluster, slot)->size, 0);
  stored_property_forget(cluster, slot);
}

bool resource_type_delete(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  uint32_t type = event->argument, slot = 0;
  if (!cluster_type_exists(cluster, type))
    return effects_refuse(effects, WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND);
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    if ((uint32_t)cluster_resource(cluster, i)->type == type &&
        !cluster_is_deleted(cluster, OBJECT_RESOURCE, i))
      return effects_refuse(effects, WIN32_DIR_NOT_EMPTY);
  if (type < TYPE_COUNT)
    return effects_refuse(effects, WIN32_CALL_NOT_IMPLEMENTED);
  while ((slot = stored_property_first(cluster, properties_of(type))) != CLUSTER_NONE) {
    if (effects->change_count == CHANGES_MAX / 2) { /* a further step deletes the rest */
      effects_follow_up(effects, EVENT_DELETE_RESOURCE_TYPE, event->subject, type);
      return true;
    }
    forget(cluster, slot, effects);
  }
  forget(cluster, slot_of(cluster, type), effects);
  return true;
}
