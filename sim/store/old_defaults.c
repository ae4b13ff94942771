#include "sim/store/old_defaults.h"
#include "model/control/object_property.h"
#include "model/properties/stored_property.h"
#include "sim/store/store_format.h"
#include <stdio.h>

static const struct old_default {
  int64_t format;
  enum property_row row;
  uint64_t number;
  const char *text; /* NULL for a number */
} old_defaults[] = {
#define OLD_NUMBER(format, id, value) {format, SCHEMA_##id, value, NULL},
#define OLD_TEXT(format, id, text)    {format, SCHEMA_##id, 0, text},
#include "sim/store/old_defaults.def"
#undef OLD_NUMBER
#undef OLD_TEXT
};

enum { OLD_DEFAULT_COUNT = sizeof old_defaults / sizeof old_defaults[0] };

static const struct property_holder cluster_itself = {CONTROL_OBJECT_CLUSTER, 0};

/* In another view or a copy, any resource may have this type. */
static bool count_holders(sqlite3 *db, enum property_set set, int64_t *holders) {
  *holders = set == SCHEMA_SET_CLUSTER;
  for (unsigned type = 0; type < TYPE_COUNT; type++) {
    if (property_set_of_type((enum resource_type)type) != set)
      continue;
    char sql[200];
    int64_t count = 0;
    snprintf(sql, sizeof sql,
             "SELECT count(*) FROM resource WHERE type = %u OR EXISTS (SELECT 1 FROM other_view)"
             " OR EXISTS (SELECT 1 FROM configuration_copy)",
             type);
    if (!store_query_number(db, sql, &count))
      return false;
    *holders += count;
  }
  return true;
}

bool old_defaults_room(sqlite3 *db, int64_t format, int64_t *room) {
  *room = 1; /* for old_defaults_store_number() */
  for (size_t i = 0; i < OLD_DEFAULT_COUNT; i++) {
    int64_t holders = 0;
    if (format <= old_defaults[i].format &&
        !count_holders(db, property_schema_at(old_defaults[i].row)->set, &holders))
      return false;
    *room += holders;
  }
  return true;
}

static void store_if_unset(struct cluster *cluster, struct property_holder holder,
                           const struct old_default *old) {
  const struct property_schema *row = property_schema_at(old->row);
  bool is_private = row->scope == SCOPE_PRIVATE;
  uint8_t value[PROPERTY_VALUE_MAX];
  size_t size = row->format == FORMAT_DWORD ? sizeof(uint32_t) : sizeof(uint64_t);
  if (!cluster->created || !property_schema_exists_in(cluster, row) ||
      stored_property_find(cluster, holder, is_private, row->name) != CLUSTER_NONE)
    return;
  for (size_t i = 0; i < size; i++)
    value[i] = (uint8_t)(old->number >> (8 * i));
  if (old->text != NULL)
    size = object_name_to_utf16le(old->text, value, sizeof value);
  if (stored_property_keep(cluster, holder, is_private, row->name, property_schema_syntax(row),
                           value, (uint32_t)size) == CLUSTER_NONE)
    assert(false && "old_defaults_room() has counted the value");
}

static void store_for_holders(struct cluster *cluster, const struct old_default *old) {
  enum property_set set = property_schema_at(old->row)->set;
  if (set == SCHEMA_SET_CLUSTER)
    store_if_unset(cluster, cluster_itself, old);
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    const struct resource *resource = cluster_resource(cluster, i);
    if (!resource->deleted && property_set_of_type(resource->type) == set)
      store_if_unset(cluster, (struct property_holder){CONTROL_OBJECT_RESOURCE, i}, old);
  }
}

void old_defaults_store(struct cluster *cluster, int64_t format) {
  for (size_t i = 0; i < OLD_DEFAULT_COUNT; i++)
    if (format <= old_defaults[i].format)
      store_for_holders(cluster, &old_defaults[i]);
}

void old_defaults_store_number(struct cluster *cluster, enum property_row row, uint64_t number) {
  store_if_unset(cluster, cluster_itself, &(struct old_default){.row = row, .number = number});
}
