#include "model/control/object_property.h"
#include "model/groups/group.h"
#include "model/groups/group_set.h"
#include "model/hardware/hardware.h"
#include "model/hardware/network_address.h"
#include "model/hardware/vm_version.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/membership.h"
#include "model/nodes/network_exclusion.h"
#include "model/nodes/network_metric.h"
#include "model/nodes/node_drain.h"
#include "model/properties/property_field.h"
#include "model/quorum/quorum.h"
#include "model/resources/disk.h"
#include "model/resources/ip_address.h"
#include "model/resources/resource.h"
#include "model/resources/resource_types.h"
#include "model/state/object_guid.h"
#include <string.h>

/* What a release of Windows says of itself. */
struct windows_version {
  uint32_t version, upgrade, major, minor, build;
};

static const struct windows_version versions[LEVEL_COUNT] = {
#define WINDOWS_VERSION(level, version, upgrade, major, minor, build)                              \
  [LEVEL_##level] = {version, upgrade, major, minor, build},
#include "model/properties/windows_version.def"
#undef WINDOWS_VERSION
};

enum property_set property_set_of_type(enum resource_type type) {
  static const enum property_set sets[TYPE_COUNT] = {
#define RESOURCE_TYPE(row, id, name, display, provider) [TYPE_##id] = SCHEMA_SET_##id,
#include "model/state/resource_type.def"
#undef RESOURCE_TYPE
  };
  assert(resource_type_is_number(type));
  return (unsigned)type < TYPE_COUNT ? sets[type] : SCHEMA_SET_COUNT;
}

enum property_set property_set_of(const struct cluster *cluster, struct property_holder holder,
                                  bool is_private) {
  static const enum property_set of_object[] = {
      [CONTROL_OBJECT_INVALID] = SCHEMA_SET_COUNT,
      [CONTROL_OBJECT_RESOURCE] = SCHEMA_SET_RESOURCE,
      [CONTROL_OBJECT_RESOURCE_TYPE] = SCHEMA_SET_RESOURCE_TYPE,
      [CONTROL_OBJECT_GROUP] = SCHEMA_SET_GROUP,
      [CONTROL_OBJECT_NODE] = SCHEMA_SET_NODE,
      [CONTROL_OBJECT_NETWORK] = SCHEMA_SET_NETWORK,
      [CONTROL_OBJECT_NETINTERFACE] = SCHEMA_SET_NETINTERFACE,
      [CONTROL_OBJECT_CLUSTER] = SCHEMA_SET_CLUSTER,
      [CONTROL_OBJECT_GROUPSET] = SCHEMA_SET_GROUPSET,
      [CONTROL_OBJECT_AFFINITYRULE] = SCHEMA_SET_AFFINITY_RULE,
  };
  assert((size_t)holder.object < sizeof of_object / sizeof of_object[0]);
  if (is_private && holder.object == CONTROL_OBJECT_RESOURCE)
    return property_set_of_type(cluster_resource(cluster, holder.index)->type);
  if (is_private && holder.object == CONTROL_OBJECT_RESOURCE_TYPE)
    return holder.index == TYPE_VIRTUAL_MACHINE ? SCHEMA_SET_VIRTUAL_MACHINE_TYPE
                                                : SCHEMA_SET_COUNT;
  return of_object[holder.object];
}

/* --- values that follow from the state --- */

#define CASE(row, expression)                                                                      \
  case SCHEMA_##row:                                                                               \
    *number = (uint64_t)(expression);                                                              \
    return true;

/* The ID of the resource's host process (RHS): a multiple of 4, as on Windows.  It lies above the
 * largest ID of Linux, so that a script that stops this process stops none of the user's. */
static uint32_t monitor_process(const struct cluster *cluster, uint32_t index) {
  enum { FIRST_ID = 5000000 };
  const struct property_holder holder = {CONTROL_OBJECT_RESOURCE, index};
  uint32_t owner = cluster_group(cluster, cluster_resource(cluster, index)->group)->owner;
  bool is_separate = property_configured(cluster, holder, SCHEMA_RESOURCE_SEPARATE_MONITOR) != 0;
  return FIRST_ID + 4 * (owner + (is_separate ? NODES_MAX * (index + 1) : 0));
}

static bool number_of_resource(const struct property_reader *reader, enum property_row row,
                               uint64_t *number) {
  const struct cluster *cluster = reader->cluster;
  uint32_t index = reader->holder.index;
  const struct resource *resource = cluster_resource(cluster, index);
  switch ((int)row) {
#define RESOURCE_NUMBER CASE
#include "model/control/live_property.def"
  default:
    break;
  }
  if (resource->vm == CLUSTER_NONE)
    return false;
  const struct vm *vm = cluster_vm(cluster, resource->vm);
  switch ((int)row) {
#define VM_NUMBER CASE
#include "model/control/live_property.def"
  default:
    return false;
  }
}

static bool number_of_others(const struct property_reader *reader, enum property_row row,
                             uint64_t *number) {
  const struct cluster *cluster = reader->cluster;
  uint32_t index = reader->holder.index;
  const struct windows_version *windows = &versions[cluster->level];
  if (reader->holder.object == CONTROL_OBJECT_CLUSTER)
    switch ((int)row) {
#define CLUSTER_NUMBER CASE
#include "model/control/live_property.def"
    default:
      return false;
    }
  if (reader->holder.object == CONTROL_OBJECT_NODE) {
    const struct node *node = cluster_node(cluster, index);
    windows = &versions[host_os(cluster, index)];
    switch ((int)row) {
#define NODE_NUMBER CASE
#include "model/control/live_property.def"
    default:
      return false;
    }
  }
  if (reader->holder.object == CONTROL_OBJECT_GROUPSET &&
      row == SCHEMA_GROUPSET_STATUS_INFORMATION) {
    *number = group_set_status_information(cluster, index);
    return true;
  }
  if (reader->holder.object == CONTROL_OBJECT_AFFINITYRULE &&
      row == SCHEMA_AFFINITY_RULE_RULE_TYPE) {
    *number = cluster_affinity_rule(cluster, index)->type;
    return true;
  }
  if (row == SCHEMA_NETWORK_AUTO_METRIC && network_metric_is_modelled(cluster, index)) {
    *number = cluster_network(cluster, index)->auto_metric;
    return true;
  }
  if (reader->holder.object != CONTROL_OBJECT_GROUP)
    return false;
  const struct group *group = cluster_group(cluster, index);
  switch ((int)row) {
#define GROUP_NUMBER CASE
#include "model/control/live_property.def"
  default:
    return false;
  }
}

static bool live_number(const struct property_reader *reader, enum property_row row,
                        uint64_t *number) {
  return property_field_read(reader->cluster, reader->holder, row, number) ||
         (reader->holder.object == CONTROL_OBJECT_RESOURCE ? number_of_resource(reader, row, number)
                                                           : number_of_others(reader, row, number));
}

const char *property_interface_name(const struct cluster *cluster, uint32_t index,
                                    char room[NAME_BYTES_MAX]) {
  const char *parts[] = {cluster_name(cluster, OBJECT_NODE, index % NODES_MAX), " - ",
                         cluster_name(cluster, OBJECT_NETWORK, index / NODES_MAX)};
  size_t at = 0;
  for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
    for (const char *from = parts[i]; *from != '\0'; from++)
      room[at++] = *from;
  assert(at < NAME_BYTES_MAX);
  room[at] = '\0';
  return room;
}

static const char *machine_id(const struct cluster *cluster, uint32_t index, char *room) {
  uint32_t vm = cluster_resource(cluster, index)->vm;
  if (vm == CLUSTER_NONE)
    return NULL;
  cluster_guid(cluster, OBJECT_VM, vm, room);
  return room;
}

/* A GUID of zeros that ends with the node's ID. */
static const char *node_instance_id(uint32_t node, char *buffer) {
  static const char zeros[] = "00000000-0000-0000-0000-000000000000", digits[] = "0123456789abcdef";
  memcpy(buffer, zeros, sizeof zeros);
  for (size_t at = sizeof zeros - 2, id = node + 1; id != 0; id /= 16)
    buffer[at--] = digits[id % 16];
  return buffer;
}

/* It is kept by its id. */
static const char *network_of_address(const struct property_reader *reader, char *room) {
  const struct cluster *cluster = reader->cluster;
  uint32_t slot = stored_property_find(cluster, reader->holder, true, "Network");
  if (slot == CLUSTER_NONE)
    return NULL;
  const struct stored_property *stored = cluster_property(cluster, slot);
  bool is_text = object_name_from_utf16le(stored->value, stored->size, room, NAME_BYTES_MAX);
  uint32_t network = is_text ? cluster_of_guid(cluster, OBJECT_NETWORK, room) : CLUSTER_NONE;
  return network == CLUSTER_NONE ? NULL : cluster_name(cluster, OBJECT_NETWORK, network);
}

static const char *network_mask(const struct cluster *cluster, uint32_t network, char *buffer) {
  return ipv4_format(ipv4_mask(network_subnet(cluster, network).prefix_length), buffer);
}

/* An address without a mask of its own has that of its network. */
static const char *mask_of_address(const struct property_reader *reader, char *buffer) {
  const struct cluster *cluster = reader->cluster;
  uint32_t network = ip_address_network_in_use(cluster, reader->holder.index);
  bool has_own = stored_property_find(cluster, reader->holder, true, "SubnetMask") != CLUSTER_NONE;
  return has_own || network == CLUSTER_NONE ? NULL : network_mask(cluster, network, buffer);
}

/* The folder that the user named for the VM, unless the property is set or the path does not fit.
 */
static const char *folder_of_vm(const struct property_reader *reader) {
  const struct cluster *cluster = reader->cluster;
  uint32_t vm = cluster_resource(cluster, reader->holder.index)->vm;
  if (vm == CLUSTER_NONE ||
      stored_property_find(cluster, reader->holder, true, "VmStoreRootPath") != CLUSTER_NONE)
    return NULL;
  const char *path = hardware_text(cluster, hardware_of_vm(vm), HW_VM_PATH);
  return path[0] != '\0' && 2 * (strlen(path) + 1) <= LIVE_VALUE_MAX ? path : NULL;
}

static const char *live_text(const struct property_reader *reader, enum property_row row,
                             char room[NAME_BYTES_MAX]) {
  const struct cluster *cluster = reader->cluster;
  uint32_t index = reader->holder.index;
  switch ((int)row) {
#define LIVE_TEXT(row, expression)                                                                 \
  case SCHEMA_##row:                                                                               \
    return expression;
#include "model/control/live_property.def"
  default:
    return NULL;
  }
}

/* --- one value --- */

static void set_number(struct property_value *value, uint64_t number) {
  value->size = value->syntax == PROPERTY_SYNTAX_DWORD ? 4 : 8;
  for (uint32_t i = 0; i < value->size; i++)
    value->own[i] = (uint8_t)(number >> (8 * i));
  value->data = value->own;
}

static void set_text(struct property_value *value, const char *text) {
  value->size = (uint32_t)object_name_to_utf16le(text, value->own, sizeof value->own);
  assert(value->size <= sizeof value->own);
  value->data = value->own;
}

static void take_stored(const struct cluster *cluster, uint32_t slot,
                        struct property_value *value) {
  const struct stored_property *stored = cluster_property(cluster, slot);
  value->syntax = stored->syntax;
  value->size = stored->size;
  value->data = stored->value;
}

/* mscs/diskvolumeinfo: how many partitions, then begin, length, number, letter and GUID of each. */
static void set_volume_info(const struct cluster *cluster, uint32_t resource,
                            struct property_value *value) {
  struct disk disk;
  disk_of_resource(cluster, resource, &disk);
  value->size = 8;
  memset(value->own, 0, sizeof value->own);
  value->own[0] = (uint8_t)disk.partition_count;
  for (uint32_t i = 0; i < disk.partition_count; i++) {
    const struct disk_partition *partition = &disk.partitions[i];
    uint8_t *entry = value->own + value->size;
    for (unsigned byte = 0; byte < 8; byte++) {
      entry[byte] = (uint8_t)(partition->offset >> (8 * byte));
      entry[8 + byte] = (uint8_t)(partition->size >> (8 * byte));
    }
    entry[16] = (uint8_t)partition->number;
    uint32_t letter = partition->letter == 0 ? 0 : UINT32_C(1) << (partition->letter - 'A');
    for (unsigned byte = 0; byte < 4; byte++)
      entry[20 + byte] = (uint8_t)(letter >> (8 * byte));
    object_guid_bytes(partition->volume, entry + 24);
    value->size += VOLUME_INFO_BYTES;
  }
  assert(value->size <= sizeof value->own);
  value->data = value->own;
}

/* An empty MULTI_SZ is its final NUL; bytes that nobody set are none. */
static void take_default(const struct cluster *cluster, const struct property_schema *row,
                         struct property_value *value) {
  switch (row->format) {
  case FORMAT_DWORD:
  case FORMAT_ULARGE_INTEGER:
  case FORMAT_FILETIME:
    set_number(value, property_default_number(cluster, row));
    return;
  case FORMAT_SZ:
  case FORMAT_MULTI_SZ:
    set_text(value, property_default_text(cluster, row));
    return;
  case FORMAT_BINARY:
  case FORMAT_SECURITY_DESCRIPTOR:
  case FORMAT_UNKNOWN:
    break;
  }
  value->size = 0;
  value->data = value->own;
}

static uint32_t stored_slot(const struct property_reader *reader,
                            const struct property_schema *row) {
  return stored_property_find(reader->cluster, reader->holder, row->scope == SCOPE_PRIVATE,
                              row->name);
}

void property_value_of_row(const struct property_reader *reader, const struct property_schema *row,
                           struct property_value *value) {
  enum property_row number = property_schema_row(row);
  char room[NAME_BYTES_MAX];
  uint64_t live = 0;
  value->name = property_schema_listed_name(row);
  value->row = row;
  value->syntax = property_schema_syntax(row);
  bool is_number = row->format == FORMAT_DWORD || row->format == FORMAT_ULARGE_INTEGER;
  if (is_number && live_number(reader, number, &live)) {
    set_number(value, live);
    return;
  }
  bool is_list = row->format == FORMAT_MULTI_SZ;
  const char *text = row->format == FORMAT_SZ || is_list ? live_text(reader, number, room) : NULL;
  if (text != NULL) {
    set_text(value, text);
    if (is_list) { /* one short string, and the NUL that ends the list */
      memset(value->own + value->size, 0, 2);
      value->size += 2;
    }
    return;
  }
  uint32_t slot = stored_slot(reader, row);
  char excluded[sizeof value->own / 2];
  if (number == SCHEMA_VIRTUAL_MACHINE_TYPE_MIGRATION_EXCLUDE_NETWORKS &&
      network_exclusion_list(reader->cluster, excluded, sizeof excluded))
    set_text(value, excluded);
  else if (slot != CLUSTER_NONE)
    take_stored(reader->cluster, slot, value);
  else if (number == SCHEMA_PHYSICAL_DISK_DISK_ID_TYPE) /* 0: MBR, 1: GPT */
    set_number(value, disk_id_of_resource(reader->cluster, reader->holder.index).gpt);
  else if (number == SCHEMA_PHYSICAL_DISK_DISK_VOLUME_INFO)
    set_volume_info(reader->cluster, reader->holder.index, value);
  else if (is_number && reader->timed.number != NULL)
    set_number(value, reader->timed.number(reader->timed.world, number,
                                           property_default_number(reader->cluster, row)));
  else
    take_default(reader->cluster, row, value);
}

uint64_t property_number(const struct cluster *cluster, struct property_holder holder,
                         enum property_row row) {
  struct property_reader reader = {.cluster = cluster, .holder = holder};
  uint64_t number = 0;
  return live_number(&reader, row, &number) ? number : property_configured(cluster, holder, row);
}

uint64_t property_number_of_cluster(const struct cluster *cluster, enum property_row row) {
  return property_number(cluster, (struct property_holder){CONTROL_OBJECT_CLUSTER, 0}, row);
}

/* --- all of them --- */

struct property_walk property_walk_begin(const struct property_reader *reader, bool is_private,
                                         bool read_only) {
  return (struct property_walk){.reader = *reader,
                                .is_private = is_private,
                                .read_only = read_only,
                                .slot = stored_property_first(reader->cluster, reader->holder)};
}

/* A property is in a list when the cluster's level has it, its format is known or a value set, and,
 * where real lists do not hold it, a value was set. */
static bool is_listed(const struct property_walk *walk, const struct property_schema *row) {
  const struct cluster *cluster = walk->reader.cluster;
  if (row->scope != (walk->is_private ? SCOPE_PRIVATE : SCOPE_COMMON) ||
      (property_schema_is_read_only(cluster, row) &&
       !property_field_exists(property_schema_row(row))) != walk->read_only ||
      !property_schema_exists_in(cluster, row))
    return false;
  return (row->format != FORMAT_UNKNOWN && row->availability != AVAILABILITY_NOT_LISTED) ||
         stored_slot(&walk->reader, row) != CLUSTER_NONE;
}

static bool next_row(struct property_walk *walk, struct property_value *value) {
  enum property_set set =
      property_set_of(walk->reader.cluster, walk->reader.holder, walk->is_private);
  const struct property_schema *row = NULL;
  while ((row = property_schema_next(set, &walk->row)) != NULL) {
    if (is_listed(walk, row)) {
      property_value_of_row(&walk->reader, row, value);
      return true;
    }
  }
  return false;
}

bool property_walk_next(struct property_walk *walk, struct property_value *value) {
  const struct cluster *cluster = walk->reader.cluster;
  assert(value != NULL);
  if (next_row(walk, value))
    return true;
  while (!walk->read_only && walk->slot != CLUSTER_NONE) {
    uint32_t slot = walk->slot;
    walk->slot = stored_property_next(cluster, slot);
    const char *name = cluster_name(cluster, OBJECT_PROPERTY, slot);
    enum property_set set = property_set_of(cluster, walk->reader.holder, walk->is_private);
    if (cluster_property(cluster, slot)->checkpoint != CHECKPOINT_NONE ||
        cluster_property(cluster, slot)->is_private != walk->is_private ||
        property_schema_find_in(cluster, set, walk->is_private ? SCOPE_PRIVATE : SCOPE_COMMON,
                                name) != NULL)
      continue;
    value->name = name;
    value->row = NULL;
    take_stored(cluster, slot, value);
    return true;
  }
  return false;
}
