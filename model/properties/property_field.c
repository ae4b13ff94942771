#include "model/properties/property_field.h"

static const bool has_field[SCHEMA_COUNT] = {
#define CLUSTER_FIELD(id, field, type)       [SCHEMA_CLUSTER_##id] = true,
#define NETWORK_FIELD(id, field, type)       [SCHEMA_NETWORK_##id] = true,
#define GROUPSET_FIELD(id, field, type)      [SCHEMA_GROUPSET_##id] = true,
#define AFFINITY_RULE_FIELD(id, field, type) [SCHEMA_AFFINITY_RULE_##id] = true,
#define GROUP_FIELD(id, field, type)         [SCHEMA_GROUP_##id] = true,
#define RESOURCE_FIELD(id, field, type)      [SCHEMA_RESOURCE_##id] = true,
#include "model/properties/property_field.def"
};

bool property_field_exists(enum property_row row) {
  return (unsigned)row < SCHEMA_COUNT && has_field[row];
}

#define READ(prefix, id, object, field)                                                            \
  case SCHEMA_##prefix##_##id:                                                                     \
    *value = (uint64_t)(object)->field;                                                            \
    return true;

bool property_field_read(const struct cluster *cluster, struct property_holder holder,
                         enum property_row row, uint64_t *value) {
  assert(value != NULL && (unsigned)row < SCHEMA_COUNT);
  switch ((int)row) {
#define CLUSTER_FIELD(id, field, type) READ(CLUSTER, id, cluster, field)
#define NETWORK_FIELD(id, field, type)                                                             \
  READ(NETWORK, id, cluster_network(cluster, holder.index), field)
#define GROUPSET_FIELD(id, field, type)                                                            \
  READ(GROUPSET, id, cluster_group_set(cluster, holder.index), field)
#define AFFINITY_RULE_FIELD(id, field, type)                                                       \
  READ(AFFINITY_RULE, id, cluster_affinity_rule(cluster, holder.index), field)
#define GROUP_FIELD(id, field, type) READ(GROUP, id, cluster_group(cluster, holder.index), field)
#define RESOURCE_FIELD(id, field, type)                                                            \
  READ(RESOURCE, id, cluster_resource(cluster, holder.index), field)
#include "model/properties/property_field.def"
  default:
    return false;
  }
}

bool property_field_takes(enum property_row row, uint64_t value) {
  return property_schema_takes(property_schema_at(row), value) &&
         (row != SCHEMA_GROUP_PRIORITY || value % PRIORITY_LOW == 0);
}

#define WRITE(prefix, id, object, field, type)                                                     \
  case SCHEMA_##prefix##_##id:                                                                     \
    (object)->field = (type)value;                                                                 \
    return;

void property_field_store(struct cluster *cluster, struct property_holder holder,
                          enum property_row row, uint64_t value) {
  assert(property_field_exists(row) && property_field_takes(row, value));
  switch ((int)row) {
#define CLUSTER_FIELD(id, field, type) WRITE(CLUSTER, id, cluster, field, type)
#define NETWORK_FIELD(id, field, type)                                                             \
  WRITE(NETWORK, id, cluster_network(cluster, holder.index), field, type)
#define GROUPSET_FIELD(id, field, type)                                                            \
  WRITE(GROUPSET, id, cluster_group_set(cluster, holder.index), field, type)
#define AFFINITY_RULE_FIELD(id, field, type)                                                       \
  WRITE(AFFINITY_RULE, id, cluster_affinity_rule(cluster, holder.index), field, type)
#define GROUP_FIELD(id, field, type)                                                               \
  WRITE(GROUP, id, cluster_group(cluster, holder.index), field, type)
#define RESOURCE_FIELD(id, field, type)                                                            \
  WRITE(RESOURCE, id, cluster_resource(cluster, holder.index), field, type)
#include "model/properties/property_field.def"
  default:
    break;
  }
  assert(false && "a property with a field");
}

bool property_fields_are_sound(const struct cluster *cluster, struct property_holder holder) {
  static const enum property_set sets[] = {
      [CONTROL_OBJECT_RESOURCE] = SCHEMA_SET_RESOURCE,
      [CONTROL_OBJECT_GROUP] = SCHEMA_SET_GROUP,
      [CONTROL_OBJECT_NETWORK] = SCHEMA_SET_NETWORK,
      [CONTROL_OBJECT_CLUSTER] = SCHEMA_SET_CLUSTER,
      [CONTROL_OBJECT_GROUPSET] = SCHEMA_SET_GROUPSET,
      [CONTROL_OBJECT_AFFINITYRULE] = SCHEMA_SET_AFFINITY_RULE,
  };
  assert((size_t)holder.object < sizeof sets / sizeof sets[0]);
  enum property_set set = sets[holder.object];
  for (enum property_row row = property_set_first(set); row < property_set_end(set); row++) {
    uint64_t value = 0;
    if (has_field[row] && property_field_read(cluster, holder, row, &value) &&
        !property_field_takes(row, value))
      return false;
  }
  return true;
}
