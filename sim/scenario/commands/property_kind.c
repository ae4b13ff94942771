#include "sim/scenario/commands/property_kind.h"
#include "model/resources/resource_types.h"
#include "sim/requests/world_questions.h"

const struct property_class property_classes[PROPERTY_CLASS_COUNT] = {
    {"cluster", "Get-Cluster", CONTROL_OBJECT_CLUSTER, OBJECT_CLUSTER, false},
    {"types", "Get-ClusterResourceType", CONTROL_OBJECT_RESOURCE_TYPE, OBJECT_CLUSTER, false},
    {"nodes", "Get-ClusterNode", CONTROL_OBJECT_NODE, OBJECT_NODE, false},
    {"networks", "Get-ClusterNetwork", CONTROL_OBJECT_NETWORK, OBJECT_NETWORK, false},
    {"groups", "Get-ClusterGroup", CONTROL_OBJECT_GROUP, OBJECT_GROUP, true},
    {"resources", "Get-ClusterResource", CONTROL_OBJECT_RESOURCE, OBJECT_RESOURCE, true}};

uint32_t property_class_end(const struct cluster *cluster, const struct property_class *of) {
  if (of->object == CONTROL_OBJECT_RESOURCE_TYPE)
    return TYPE_REGISTERED + REGISTERED_TYPES_MAX;
  return of->object == CONTROL_OBJECT_CLUSTER ? 1 : cluster->count[of->kind];
}

uint32_t property_class_type(const struct cluster *cluster, const struct property_class *of,
                             uint32_t index) {
  if (cluster_is_deleted(cluster, of->kind, index) ||
      (of->kind == OBJECT_NODE && cluster_node(cluster, index)->state == NODE_NONE) ||
      (of->object == CONTROL_OBJECT_RESOURCE_TYPE && !cluster_type_exists(cluster, index)))
    return CLUSTER_NONE;
  if (of->kind == OBJECT_GROUP)
    return cluster_group(cluster, index)->type;
  return of->kind == OBJECT_RESOURCE ? cluster_resource(cluster, index)->type : 0;
}

struct object_name property_class_name(const struct cluster *cluster,
                                       const struct property_class *of, uint32_t index) {
  struct object_name name = {of->object, NULL};
  if (of->object == CONTROL_OBJECT_RESOURCE_TYPE)
    name.name = cluster_type_name(cluster, index);
  else if (of->object != CONTROL_OBJECT_CLUSTER)
    name.name = cluster_name(cluster, of->kind, index);
  return name;
}

bool property_kind_number(const struct world *world, struct property_kind kind, uint32_t index,
                          const struct property_schema *row, uint32_t *number) {
  const struct property_reader reader = {.cluster = world_cluster(world),
                                         .holder = {kind.of->object, index},
                                         .timed = world_timed_properties(world)};
  struct property_value value;
  if (property_class_type(reader.cluster, kind.of, index) != kind.type ||
      property_set_of(reader.cluster, reader.holder, row->scope == SCOPE_PRIVATE) != row->set)
    return false;
  property_value_of_row(&reader, row, &value);
  return property_item_dword(
      &(struct property_item){.syntax = value.syntax, .data = value.data, .size = value.size},
      number);
}

const struct property_schema *property_find_dword(const struct cluster *cluster,
                                                  struct property_holder holder, bool is_private,
                                                  const char *name) {
  const struct property_schema *row =
      property_schema_find_in(cluster, property_set_of(cluster, holder, is_private),
                              is_private ? SCOPE_PRIVATE : SCOPE_COMMON, name);
  return row != NULL && row->format == FORMAT_DWORD ? row : NULL;
}
