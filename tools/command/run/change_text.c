#include "tools/command/run/change_text.h"
#include "model/control/object_property.h"
#include "model/placement/placement.h"
#include "model/reports/describe.h"
#include "model/resources/dependency.h"
#include "model/resources/resource_types.h"
#include "model/state/node_set.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/text/amount_text.h"
#include <inttypes.h>
#include <stdlib.h>

/* --- common and private properties --- */

static bool holder_of_change(const struct event *event, const struct change *change,
                             struct property_holder *holder) {
  static const struct {
    enum property common, own;
    enum control_object object;
  } holders[] = {
      {PROPERTY_CLUSTER_COMMON, PROPERTY_CLUSTER_PRIVATE, CONTROL_OBJECT_CLUSTER},
      {PROPERTY_NODE_COMMON, PROPERTY_NODE_PRIVATE, CONTROL_OBJECT_NODE},
      {PROPERTY_NETWORK_COMMON, PROPERTY_NETWORK_PRIVATE, CONTROL_OBJECT_NETWORK},
      {PROPERTY_INTERFACE_COMMON, PROPERTY_INTERFACE_PRIVATE, CONTROL_OBJECT_NETINTERFACE},
      {PROPERTY_GROUP_COMMON, PROPERTY_GROUP_PRIVATE, CONTROL_OBJECT_GROUP},
      {PROPERTY_GROUP_SET_COMMON, PROPERTY_GROUP_SET_PRIVATE, CONTROL_OBJECT_GROUPSET},
      {PROPERTY_AFFINITY_RULE_COMMON, PROPERTY_AFFINITY_RULE_PRIVATE, CONTROL_OBJECT_AFFINITYRULE},
      {PROPERTY_RESOURCE_COMMON, PROPERTY_RESOURCE_PRIVATE, CONTROL_OBJECT_RESOURCE},
      {PROPERTY_TYPE_COMMON, PROPERTY_TYPE_PRIVATE, CONTROL_OBJECT_RESOURCE_TYPE}};
  for (size_t i = 0; i < sizeof holders / sizeof holders[0]; i++)
    if (change->property == holders[i].common || change->property == holders[i].own) {
      bool is_interface = holders[i].object == CONTROL_OBJECT_NETINTERFACE;
      holder->object = holders[i].object;
      holder->index =
          is_interface ? change->subject * NODES_MAX + event->argument : change->subject;
      return true;
    }
  return false;
}

/* A user-defined property that was deleted has no syntax. */
static const char *read_changed_property(const struct cluster *cluster,
                                         struct property_holder holder, uint32_t which,
                                         struct property_value *value) {
  if (property_which_is_row(which)) {
    const struct property_schema *row = property_schema_at(property_which_row(which));
    property_value_of_row(&(struct property_reader){.cluster = cluster, .holder = holder}, row,
                          value);
    return row->name;
  }
  const struct stored_property *stored = cluster_property(cluster, property_which_slot(which));
  value->syntax = stored->syntax;
  value->size = stored->size;
  value->data = stored->value;
  return cluster_name(cluster, OBJECT_PROPERTY, property_which_slot(which));
}

static void add_changed_property(struct text *out, const struct cluster *cluster,
                                 struct property_holder holder, const struct change *change) {
  struct property_value value = {0};
  char room[NAME_BYTES_MAX];
  if (holder.object == CONTROL_OBJECT_RESOURCE_TYPE)
    text_format(out,
                "resource type %s: ", cluster_type_name(cluster, (enum resource_type)holder.index));
  if (holder.object == CONTROL_OBJECT_NETINTERFACE)
    text_format(out, "interface %s: ", property_interface_name(cluster, holder.index, room));
  text_add(out, read_changed_property(cluster, holder, change->which, &value));
  bool is_number =
      value.syntax == PROPERTY_SYNTAX_DWORD || value.syntax == PROPERTY_SYNTAX_ULARGE_INTEGER;
  struct property_item item = {.syntax = value.syntax, .size = value.size, .data = value.data};
  if (value.syntax == PROPERTY_SYNTAX_EXPAND_SZ)
    item.syntax = PROPERTY_SYNTAX_SZ;
  if (value.syntax == 0) {
    text_add(out, " deleted");
  } else if (is_number && property_which_is_row(change->which)) {
    text_format(out, " %" PRIu64 " -> %" PRIu64, change->before, change->after);
  } else { /* a user-defined number may have been a text before */
    text_add(out, " = ");
    size_t start = out->used;
    object_value_text(&item, out);
    text_add(out, out->used == start ? "(empty)" : "");
  }
}

/* --- fields of the model --- */

/* The fields that hold an object's index, or a bit for each of several objects. */
static const struct reference {
  enum property property;
  enum object_kind kind;
  bool is_set;
} references[] = {{PROPERTY_NODE_FAULT_DOMAIN, OBJECT_FAULT_DOMAIN, false},
                  {PROPERTY_FAULT_DOMAIN_PARENT, OBJECT_FAULT_DOMAIN, false},
                  {PROPERTY_GROUP_SET, OBJECT_GROUP_SET, false},
                  {PROPERTY_GROUP_PREEMPTOR, OBJECT_GROUP, false},
                  {PROPERTY_GROUP_RETURN_TO, OBJECT_NODE, false},
                  {PROPERTY_RESOURCE_GROUP, OBJECT_GROUP, false},
                  {PROPERTY_VM_GROUP, OBJECT_GROUP, false},
                  {PROPERTY_VM_VOLUME, OBJECT_RESOURCE, false},
                  {PROPERTY_VM_ADAPTER, OBJECT_NETWORK, false},
                  {PROPERTY_GROUP_RULES, OBJECT_AFFINITY_RULE, true},
                  {PROPERTY_GROUP_SET_PROVIDERS, OBJECT_GROUP_SET, true},
                  {PROPERTY_RESOURCE_POSSIBLE_OWNERS, OBJECT_NODE, true},
                  {PROPERTY_NODE_CUT_FROM, OBJECT_NODE, true},
                  {PROPERTY_CLUSTER_ABSENT_VOTERS, OBJECT_NODE, true}};

static void add_referenced_names(struct text *out, const struct cluster *cluster,
                                 const struct reference *reference, uint64_t value) {
  size_t start = out->used;
  uint32_t count = cluster->count[reference->kind];
  if (!reference->is_set && value < count)
    text_add(out, cluster_name(cluster, reference->kind, (uint32_t)value));
  for (uint32_t i = 0; reference->is_set && i < count && i < NODES_MAX; i++)
    if (node_set_has(value, i))
      text_format(out, "%s%s", out->used > start ? "," : "",
                  cluster_name(cluster, reference->kind, i));
  text_add(out, out->used == start ? "none" : "");
}

static void add_field_value(struct text *out, const struct cluster *cluster, enum property property,
                            uint64_t value) {
  for (size_t i = 0; i < sizeof references / sizeof references[0]; i++)
    if (references[i].property == property) {
      add_referenced_names(out, cluster, &references[i], value);
      return;
    }
  const char *name = describe_value(cluster, property, value);
  bool is_state = property == PROPERTY_NODE_STATE || property == PROPERTY_GROUP_STATE ||
                  property == PROPERTY_RESOURCE_STATE || property == PROPERTY_VM_STATE ||
                  property == PROPERTY_MIGRATION_STATE;
  if (property == PROPERTY_MIGRATION_FAILURE_REASON || property == PROPERTY_NETWORK_INTERFACES ||
      property == PROPERTY_NODE_DRAIN_ERROR)
    text_format(out, "0x%08" PRIX64, value);
  else if (property == PROPERTY_VM_MEMORY || property == PROPERTY_NODE_MEMORY_TAKEN)
    text_add(out, amount_of_bytes(value).text);
  else if (name == NULL)
    text_format(out, "%" PRIu64, value);
  else if (is_state && value != NODE_NONE)
    text_format(out, "%" PRIu64 " %s", value, name);
  else
    text_add(out, name);
}

static void add_preferred_owners(struct text *out, const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  uint32_t rank = 0;
  for (; rank < NODES_MAX && placement_preferred(group, rank) != CLUSTER_NONE; rank++)
    text_format(out, "%s%s", rank > 0 ? "," : "",
                cluster_name(cluster, OBJECT_NODE, placement_preferred(group, rank)));
  text_add(out, rank == 0 ? "none" : "");
}

static void add_dependencies(struct text *out, const struct cluster *cluster, uint32_t resource) {
  char *expression = malloc(DEPENDENCY_TEXT_MAX);
  if (expression == NULL || !dependency_text(cluster, resource, expression, DEPENDENCY_TEXT_MAX))
    text_add(out, "(too long)");
  else
    text_add(out, expression[0] == '\0' ? "none" : expression);
  free(expression);
}

void change_text_add(struct text *out, const struct cluster *cluster, const struct event *event,
                     const struct change *change) {
  struct property_holder holder;
  enum property property = change->property;
  if (holder_of_change(event, change, &holder)) {
    add_changed_property(out, cluster, holder, change);
    return;
  }
  text_format(out, "%s ", property_name(property));
  if (property == PROPERTY_CLUSTER_NAME || property == PROPERTY_VM_NAME) {
    text_format(out, "= %s", cluster_name(cluster, property_owner(property), change->subject));
  } else if (property == PROPERTY_GROUP_PREFERRED_OWNERS) {
    text_add(out, "= ");
    add_preferred_owners(out, cluster, change->subject);
  } else if (property == PROPERTY_RESOURCE_DEPENDENCIES) {
    text_add(out, "= ");
    add_dependencies(out, cluster, change->subject);
  } else {
    add_field_value(out, cluster, property, change->before);
    text_add(out, " -> ");
    add_field_value(out, cluster, property, change->after);
  }
}
