#include "model/state/state_field.h"
#include <string.h>

static const struct state_field cluster_fields[] = {
#define CLUSTER_FIELD(number, type, name, column, initial)                                         \
  [number] = {STATE_FIELD(struct cluster, name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field node_fields[] = {
#define NODE_FIELD(number, type, name, column, initial)                                            \
  [number] = {STATE_FIELD(struct node, name, #column, initial)},
#define HOST_FIELD(number, type, name, column, initial)                                            \
  [number] = {STATE_FIELD(struct host, name, #column, initial), .of_host = true},
#include "model/state/fields.def"
};

static const struct state_field network_fields[] = {
#define NETWORK_FIELD(number, type, name, column, initial)                                         \
  [number] = {STATE_FIELD(struct network, name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field group_fields[] = {
#define GROUP_FIELD(number, type, name, column, initial)                                           \
  [number] = {STATE_FIELD(struct group, name, #column, initial)},
#define GROUP_ELEMENT(number, array, place, column)                                                \
  [number] = {STATE_FIELD(struct group, array[place], #column, 0)},
#define GROUP_REBUILT(number, type, name) [number] = {STATE_FIELD(struct group, name, NULL, 0)},
#define GROUP_SHOWN(number, type, name, column)                                                    \
  [number] = {STATE_FIELD(struct group, name, #column, 0), .derived = true},
#include "model/state/fields.def"
};

static const struct state_field resource_fields[] = {
#define RESOURCE_FIELD(number, type, name, column, initial)                                        \
  [number] = {STATE_FIELD(struct resource, name, #column, initial)},
#define RESOURCE_ELEMENT(number, array, place, column)                                             \
  [number] = {STATE_FIELD(struct resource, array[place], #column, 0)},
#include "model/state/fields.def"
};

static const struct state_field vm_fields[] = {
#define VM_FIELD(number, type, name, column, initial)                                              \
  [number] = {STATE_FIELD(struct vm, name, #column, initial)},
#define MIGRATION_FIELD(number, type, name, column, initial)                                       \
  [number] = {STATE_FIELD(struct vm, migration.name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field property_fields[] = {
#define PROPERTY_FIELD(number, type, name, column, initial)                                        \
  [number] = {STATE_FIELD(struct stored_property, name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field group_set_fields[] = {
#define GROUP_SET_FIELD(number, type, name, column, initial)                                       \
  [number] = {STATE_FIELD(struct group_set, name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field affinity_rule_fields[] = {
#define AFFINITY_RULE_FIELD(number, type, name, column, initial)                                   \
  [number] = {STATE_FIELD(struct affinity_rule, name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field fault_domain_fields[] = {
#define FAULT_DOMAIN_FIELD(number, type, name, column, initial)                                    \
  [number] = {STATE_FIELD(struct fault_domain, name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field hardware_fields[] = {
#define HARDWARE_FIELD(number, type, name, column, initial)                                        \
  [number] = {STATE_FIELD(struct hardware_row, name, #column, initial)},
#include "model/state/fields.def"
};

static const struct state_field text_fields[] = {
#define TEXT_FIELD(number, type, name, column, initial)                                            \
  [number] = {STATE_FIELD(struct shared_text, name, #column, initial)},
#include "model/state/fields.def"
};

/* The last number in each row is the field count of the first digest format. */
static const struct state_fields tables[OBJECT_KIND_COUNT] = {
    [OBJECT_CLUSTER] = {cluster_fields, sizeof cluster_fields / sizeof cluster_fields[0], 8},
    [OBJECT_NODE] = {node_fields, sizeof node_fields / sizeof node_fields[0], 21},
    [OBJECT_NETWORK] = {network_fields, sizeof network_fields / sizeof network_fields[0], 4},
    [OBJECT_GROUP] = {group_fields, sizeof group_fields / sizeof group_fields[0], 38},
    [OBJECT_RESOURCE] = {resource_fields, sizeof resource_fields / sizeof resource_fields[0], 32},
    [OBJECT_VM] = {vm_fields, sizeof vm_fields / sizeof vm_fields[0], 25},
    [OBJECT_PROPERTY] = {property_fields, sizeof property_fields / sizeof property_fields[0], 7},
    [OBJECT_GROUP_SET] = {group_set_fields, sizeof group_set_fields / sizeof group_set_fields[0],
                          8},
    [OBJECT_AFFINITY_RULE] = {affinity_rule_fields,
                              sizeof affinity_rule_fields / sizeof affinity_rule_fields[0], 3},
    [OBJECT_FAULT_DOMAIN] = {fault_domain_fields,
                             sizeof fault_domain_fields / sizeof fault_domain_fields[0], 3},
    [OBJECT_HARDWARE] = {hardware_fields, sizeof hardware_fields / sizeof hardware_fields[0], 3},
    [OBJECT_TEXT] = {text_fields, sizeof text_fields / sizeof text_fields[0], 1},
};

const struct state_fields *state_fields(enum object_kind kind) {
  assert((unsigned)kind < OBJECT_KIND_COUNT);
  return &tables[kind];
}

/* --- what a new object is --- */

static const struct node new_node = {
#define NODE_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct host new_host = {
#define HOST_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct network new_network = {
#define NETWORK_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct group new_group = {
#define GROUP_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct resource new_resource = {
#define RESOURCE_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct vm new_vm = {
#define VM_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
    .migration =
        {
#define MIGRATION_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
        },
};

static const struct stored_property new_property = {
#define PROPERTY_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct group_set new_group_set = {
#define GROUP_SET_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct affinity_rule new_affinity_rule = {
#define AFFINITY_RULE_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct fault_domain new_fault_domain = {
#define FAULT_DOMAIN_FIELD(number, type, name, column, initial) .name = initial,
#include "model/state/fields.def"
};

static const struct hardware_row new_hardware = {0};
static const struct shared_text new_text = {0};

const void *state_initial(enum object_kind kind) {
  static const void *const objects[OBJECT_KIND_COUNT] = {
      [OBJECT_NODE] = &new_node,
      [OBJECT_NETWORK] = &new_network,
      [OBJECT_GROUP] = &new_group,
      [OBJECT_RESOURCE] = &new_resource,
      [OBJECT_VM] = &new_vm,
      [OBJECT_PROPERTY] = &new_property,
      [OBJECT_GROUP_SET] = &new_group_set,
      [OBJECT_AFFINITY_RULE] = &new_affinity_rule,
      [OBJECT_FAULT_DOMAIN] = &new_fault_domain,
      [OBJECT_HARDWARE] = &new_hardware,
      [OBJECT_TEXT] = &new_text,
  };
  assert(kind != OBJECT_CLUSTER && (unsigned)kind < OBJECT_KIND_COUNT);
  return objects[kind];
}

const struct host *state_initial_host(void) {
  return &new_host;
}

void *state_object(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                   const struct state_field *field) {
  if (kind == OBJECT_CLUSTER)
    return (void *)(uintptr_t)cluster;
  return field->of_host ? (void *)cluster_host(cluster, index)
                        : cluster_object(cluster, kind, index);
}

struct state_structs state_structs(const struct cluster *cluster, enum object_kind kind,
                                   uint32_t index) {
  const void *object =
      kind == OBJECT_CLUSTER ? (const void *)cluster : cluster_object(cluster, kind, index);
  return (struct state_structs){
      {object, kind == OBJECT_NODE ? (const void *)cluster_host(cluster, index) : object}};
}

uint64_t state_field_read(const void *object, const struct state_field *field) {
  return state_structs_read(&(struct state_structs){{object, object}}, field);
}

void state_field_write(void *object, const struct state_field *field, uint64_t number) {
  unsigned char *place = (unsigned char *)object + field->offset;
  uint32_t word = (uint32_t)number;
  assert(number <= field->most);
  if (field->size == 1)
    *place = (unsigned char)number;
  else if (field->size == sizeof word)
    memcpy(place, &word, sizeof word);
  else
    memcpy(place, &number, sizeof number);
}
