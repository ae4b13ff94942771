#include "model/control/property_setting.h"
#include "model/control/network_role.h"
#include "model/control/object_property.h"
#include "model/groups/group.h"
#include "model/groups/group_set.h"
#include "model/groups/move_queue.h"
#include "model/machines/guest_heartbeat.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/nodes/network_exclusion.h"
#include "model/nodes/network_metric.h"
#include "model/nodes/partition.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/anti_affinity_class.h"
#include "model/placement/default_owner.h"
#include "model/properties/property_field.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/resource.h"
#include "model/resources/resource_types.h"
#include "model/state/digest.h"
#include "model/state/object_guid.h"

/* ours: each may change twice as much as one value, see CHANGES_MAX */
enum { ITEMS_MAX = CHANGES_MAX / 2 - 2 * RESOURCES_PER_GROUP_MAX };

/* How a property of a list is set. */
enum way {
  WAY_FIELD,   /* a field of the object's own (property_field.def) */
  WAY_MACHINE, /* the virtual machine's */
  WAY_DISK,    /* MaintenanceMode */
  WAY_METRIC,  /* AutoMetric */
  WAY_MEMBERS, /* PersistentState of a group: that of its resources */
  WAY_FIXED,   /* it follows from the state: only the value it has may be set */
  WAY_STORED,
};

struct setting {
  struct property_item item;
  const struct property_schema *row; /* NULL: somebody made it up */
  enum way way;
  uint64_t number;           /* where the value is one */
  uint8_t id[2 * GUID_TEXT]; /* of the network that the value names */
};

static const char *stored_name(const struct setting *setting) {
  return setting->row != NULL ? setting->row->name : setting->item.name;
}

static bool is_number(uint32_t syntax) {
  return syntax == PROPERTY_SYNTAX_DWORD || syntax == PROPERTY_SYNTAX_ULARGE_INTEGER ||
         syntax == PROPERTY_SYNTAX_FILETIME;
}

static uint64_t number_of(const uint8_t *data, uint32_t size) {
  uint64_t number = 0;
  for (uint32_t i = 0; i < size && i < 8; i++)
    number |= (uint64_t)data[i] << (8 * i);
  return number;
}

/* Texts end in a NUL, lists of texts in two: an empty one in its last one only. */
static bool is_well_formed(const struct property_item *item) {
  uint32_t size = item->size;
  const uint8_t *end = item->data + size;
  switch (item->syntax) {
  case PROPERTY_SYNTAX_DWORD:
    return size == 4;
  case PROPERTY_SYNTAX_ULARGE_INTEGER:
  case PROPERTY_SYNTAX_FILETIME:
    return size == 8;
  case PROPERTY_SYNTAX_SZ:
  case PROPERTY_SYNTAX_EXPAND_SZ:
    return size >= 2 && size % 2 == 0 && end[-1] == 0 && end[-2] == 0;
  case PROPERTY_SYNTAX_MULTI_SZ:
    return size >= 2 && size % 2 == 0 && end[-1] == 0 && end[-2] == 0 &&
           (size == 2 || (end[-3] == 0 && end[-4] == 0));
  default: /* bytes, and formats that only their owner can read */
    return item->syntax >> 16 == PROPERTY_SYNTAX_BINARY >> 16;
  }
}

/* What a larger buffer holds behind the end of the text is no part of it. */
static void cut_at_end(struct property_item *item) {
  uint32_t end = 0, text = 0;
  if (item->syntax == PROPERTY_SYNTAX_SZ || item->syntax == PROPERTY_SYNTAX_EXPAND_SZ)
    item->size = object_text_size(item->data, item->size);
  if (item->syntax != PROPERTY_SYNTAX_MULTI_SZ)
    return;
  do { /* an empty text ends the list */
    text = object_text_size(item->data + end, item->size - end);
    end += text;
  } while (text > 2 && end < item->size);
  item->size = end;
}

static enum way way_of(enum property_row row) {
  if (property_field_exists(row))
    return WAY_FIELD;
  switch ((int)row) {
  case SCHEMA_VIRTUAL_MACHINE_MIGRATION_STATE:
  case SCHEMA_VIRTUAL_MACHINE_OFFLINE_ACTION:
  case SCHEMA_VIRTUAL_MACHINE_SHUTDOWN_ACTION:
  case SCHEMA_VIRTUAL_MACHINE_VM_ID:
  case SCHEMA_VIRTUAL_MACHINE_CONFIGURATION_VM_ID:
    return WAY_MACHINE;
  case SCHEMA_PHYSICAL_DISK_MAINTENANCE_MODE:
    return WAY_DISK;
  case SCHEMA_GROUP_PERSISTENT_STATE:
    return WAY_MEMBERS;
  case SCHEMA_RESOURCE_TYPE:
  case SCHEMA_RESOURCE_TYPE_NAME:
  case SCHEMA_CLUSTER_CLUSTER_UPGRADE_VERSION:
    return WAY_FIXED;
  default:
    return WAY_STORED;
  }
}

static uint32_t machine_by_id(const struct cluster *cluster, const struct property_item *item) {
  char text[NAME_BYTES_MAX];
  uint32_t vm = object_name_from_utf16le(item->data, item->size, text, sizeof text)
                    ? cluster_of_guid(cluster, OBJECT_VM, text)
                    : CLUSTER_NONE;
  return vm == CLUSTER_NONE || cluster_vm(cluster, vm)->deleted ? (uint32_t)CLUSTER_NONE : vm;
}

/* The page lists MigrationState as read/write and says it can be reset: only 0 is taken (T10). */
static uint32_t check_machine(const struct cluster *cluster, const struct setting *setting) {
  if (setting->item.size == 0)
    return WIN32_INVALID_DATA;
  if (setting->item.syntax == PROPERTY_SYNTAX_SZ)
    return machine_by_id(cluster, &setting->item) == CLUSTER_NONE ? WIN32_INVALID_PARAMETER
                                                                  : WIN32_SUCCESS;
  if (property_schema_row(setting->row) == SCHEMA_VIRTUAL_MACHINE_MIGRATION_STATE &&
      setting->number != 0)
    return WIN32_INVALID_PARAMETER;
  return WIN32_SUCCESS;
}

static bool has_value(const struct cluster *cluster, struct property_holder holder,
                      const struct setting *setting) {
  struct property_value value;
  property_value_of_row(&(struct property_reader){.cluster = cluster, .holder = holder},
                        setting->row, &value);
  if (value.size != setting->item.size)
    return false;
  for (uint32_t i = 0; i < value.size; i++)
    if (value.data[i] != setting->item.data[i])
      return false;
  return true;
}

/* An address has its network by name or id, and keeps the id: networks are renamed. */
static uint32_t check_network(const struct cluster *cluster, struct property_holder holder,
                              struct setting *setting) {
  struct property_item *item = &setting->item;
  char text[NAME_BYTES_MAX];
  uint32_t network = CLUSTER_NONE;
  if (item->size == 2 && has_value(cluster, holder, setting)) { /* it goes on having none */
    setting->way = WAY_FIXED;
    return WIN32_SUCCESS;
  }
  if (object_name_from_utf16le(item->data, item->size, text, sizeof text))
    network = cluster_find(cluster, OBJECT_NETWORK, text);
  if (network == CLUSTER_NONE)
    network = cluster_of_guid(cluster, OBJECT_NETWORK, text);
  if (network == CLUSTER_NONE)
    return WIN32_CLUSTER_NETWORK_NOT_FOUND;
  cluster_guid(cluster, OBJECT_NETWORK, network, text);
  item->size = (uint32_t)object_name_to_utf16le(text, setting->id, sizeof setting->id);
  item->data = setting->id;
  return WIN32_SUCCESS;
}

/* A property that is published; a value of no length gives it its default again (docs/fidelity.md
 * row "empty-value"). */
static uint32_t check_known(const struct cluster *cluster, struct property_holder holder,
                            struct setting *setting) {
  const struct property_schema *row = setting->row;
  enum property_row number = property_schema_row(row);
  setting->way = way_of(number);
  if (number == SCHEMA_GROUP_PRIORITY && cluster_is_core(cluster, OBJECT_GROUP, holder.index))
    setting->way = WAY_FIXED; /* mscs/clusctl-group-set-common-properties */
  if (number == SCHEMA_NETWORK_AUTO_METRIC && network_metric_is_modelled(cluster, holder.index))
    setting->way = WAY_METRIC;
  if (property_schema_is_read_only(cluster, row) && setting->way != WAY_FIELD)
    return WIN32_INVALID_PARAMETER;
  if (setting->item.size > 0 && row->format != FORMAT_UNKNOWN &&
      setting->item.syntax != property_schema_syntax(row))
    return WIN32_INVALID_DATA;
  bool ranged = row->format == FORMAT_DWORD || row->format == FORMAT_ULARGE_INTEGER;
  if (setting->item.size == 0 && ranged)
    setting->number = property_default_number(cluster, row);
  if (ranged &&
      (setting->way == WAY_FIELD ? !property_field_takes(number, setting->number)
                                 : !property_schema_takes(row, setting->number) &&
                                       setting->number != property_default_number(cluster, row)))
    return number == SCHEMA_NODE_NODE_WEIGHT ? WIN32_CLUSTER_INVALID_NODE_WEIGHT
                                             : WIN32_INVALID_DATA;
  if (setting->way == WAY_DISK && setting->number != MAINTENANCE_NONE &&
      cluster_resource(cluster, holder.index)->state != RESOURCE_ONLINE)
    return WIN32_INVALID_STATE;
  if (setting->way == WAY_MACHINE)
    return check_machine(cluster, setting);
  if ((number == SCHEMA_IP_ADDRESS_NETWORK || number == SCHEMA_IPV6_ADDRESS_NETWORK) &&
      setting->item.size > 0)
    return check_network(cluster, holder, setting);
  if (number == SCHEMA_NETWORK_ROLE)
    return network_role_refusal(cluster, holder.index, setting->number);
  if (setting->way == WAY_FIXED && !has_value(cluster, holder, setting))
    return WIN32_INVALID_PARAMETER;
  return WIN32_SUCCESS;
}

/* Private properties need not be known to anybody: a new name makes a new property (MsCS
 * "unknown-properties", SUMMARY rule 17). */
static uint32_t check_item(const struct cluster *cluster, struct property_holder holder,
                           bool is_private, struct setting *setting) {
  struct property_item *item = &setting->item;
  if (object_name_check(item->name, RESOURCE_NAME_UNITS_MAX) != NULL)
    return WIN32_INVALID_PARAMETER;
  cut_at_end(item);
  if (item->size == 0 ? item->syntax >> 16 != PROPERTY_SYNTAX_BINARY >> 16 : !is_well_formed(item))
    return WIN32_INVALID_DATA;
  setting->way = WAY_STORED;
  setting->number = is_number(item->syntax) ? number_of(item->data, item->size) : 0;
  setting->row = property_schema_find_in(cluster, property_set_of(cluster, holder, is_private),
                                         is_private ? SCOPE_PRIVATE : SCOPE_COMMON, item->name);
  if (setting->row == NULL && !is_private)
    return WIN32_INVALID_PARAMETER;
  uint32_t status =
      setting->row == NULL ? (uint32_t)WIN32_SUCCESS : check_known(cluster, holder, setting);
  if (status == WIN32_SUCCESS && setting->way == WAY_STORED && item->size > PROPERTY_VALUE_MAX)
    return WIN32_NOT_ENOUGH_MEMORY;
  return status;
}

/* What the items of a list ask of a resource.  One item can allow or exclude another. */
struct resource_request {
  uint32_t vm, restart_period; /* after the items so far */
  uint32_t short_retry; /* the lowest new RetryPeriodOnFailure below the RestartPeriod before it */
  uint32_t refusal;     /* of the first VmId or MaintenanceMode that cannot be set */
  bool needs_vm, resets_migration;
};

static void add_to_request(const struct cluster *cluster, uint32_t index,
                           const struct setting *setting, struct resource_request *request) {
  const struct resource *resource = cluster_resource(cluster, index);
  enum property_row row = property_schema_row(setting->row);
  uint32_t number = (uint32_t)setting->number;
  request->needs_vm |= setting->way == WAY_MACHINE;
  request->resets_migration |= row == SCHEMA_VIRTUAL_MACHINE_MIGRATION_STATE;
  if (row == SCHEMA_RESOURCE_RESTART_PERIOD)
    request->restart_period = number;
  /* An unchanged value passes, so that a list can be written back with a longer RestartPeriod. */
  if (row == SCHEMA_RESOURCE_RETRY_PERIOD_ON_FAILURE && number != resource->retry_period &&
      number < request->restart_period && number < request->short_retry)
    request->short_retry = number;
  if (setting->way == WAY_DISK && number != resource->maintenance)
    request->refusal = maintenance_mode_refusal(cluster, index, number);
  if (setting->way != WAY_MACHINE || setting->item.syntax != PROPERTY_SYNTAX_SZ)
    return;
  uint32_t vm = machine_by_id(cluster, &setting->item);
  if (vm != request->vm)
    request->refusal = request->vm == CLUSTER_NONE ? resource_attach_refusal(cluster, index, vm)
                                                   : (uint32_t)WIN32_INVALID_STATE;
  request->vm = vm;
}

static uint32_t check_request(const struct cluster *cluster,
                              const struct resource_request *request) {
  if (request->refusal != WIN32_SUCCESS)
    return request->refusal;
  if (request->needs_vm && request->vm == CLUSTER_NONE)
    return WIN32_INVALID_STATE;
  if (request->resets_migration &&
      vm_migration_active(cluster_vm(cluster, request->vm)->migration.phase))
    return WIN32_INVALID_STATE;
  if (request->short_retry < request->restart_period)
    return WIN32_INVALID_DATA; /* FOV-017 */
  return WIN32_SUCCESS;
}

uint32_t property_setting_check(const struct cluster *cluster, struct property_holder holder,
                                bool is_private, const uint8_t *list, size_t size) {
  struct property_cursor cursor;
  struct setting setting;
  struct resource_request request = {.short_retry = UINT32_MAX};
  uint32_t stored = 0;
  bool is_resource = holder.object == CONTROL_OBJECT_RESOURCE;
  if (is_resource) {
    request.vm = cluster_resource(cluster, holder.index)->vm;
    request.restart_period = cluster_resource(cluster, holder.index)->restart_period;
  }
  if (list == NULL)
    return WIN32_RPC_X_BAD_STUB_DATA;
  uint32_t status = property_cursor_begin(list, size, &cursor);
  if (status == WIN32_SUCCESS && cursor.left > ITEMS_MAX)
    return WIN32_INVALID_DATA;
  while (status == WIN32_SUCCESS && cursor.left > 0) {
    status = property_cursor_next(&cursor, &setting.item);
    if (status == WIN32_SUCCESS)
      status = check_item(cluster, holder, is_private, &setting);
    if (status != WIN32_SUCCESS)
      return status;
    stored +=
        setting.way == WAY_STORED && setting.item.size > 0 &&
        stored_property_find(cluster, holder, is_private, stored_name(&setting)) == CLUSTER_NONE;
    if (is_resource && setting.row != NULL && request.refusal == WIN32_SUCCESS)
      add_to_request(cluster, holder.index, &setting, &request);
  }
  if (status == WIN32_SUCCESS)
    status = check_request(cluster, &request);
  if (status == WIN32_SUCCESS && stored > 0 && stored_property_room(cluster, stored) < stored)
    return WIN32_NOT_ENOUGH_MEMORY;
  return status;
}

/* --- applying --- */

/* Which event sets the properties of which objects, and what their changes are told as. */
static const struct settable {
  enum control_object object;
  enum event_kind event;
  enum property common, own;
} settables[] = {
    {CONTROL_OBJECT_CLUSTER, EVENT_SET_CLUSTER_PROPERTIES, PROPERTY_CLUSTER_COMMON,
     PROPERTY_CLUSTER_PRIVATE},
    {CONTROL_OBJECT_NODE, EVENT_SET_NODE_PROPERTIES, PROPERTY_NODE_COMMON, PROPERTY_NODE_PRIVATE},
    {CONTROL_OBJECT_NETWORK, EVENT_SET_NETWORK_PROPERTIES, PROPERTY_NETWORK_COMMON,
     PROPERTY_NETWORK_PRIVATE},
    {CONTROL_OBJECT_NETINTERFACE, EVENT_SET_INTERFACE_PROPERTIES, PROPERTY_INTERFACE_COMMON,
     PROPERTY_INTERFACE_PRIVATE},
    {CONTROL_OBJECT_GROUP, EVENT_SET_GROUP_PROPERTIES, PROPERTY_GROUP_COMMON,
     PROPERTY_GROUP_PRIVATE},
    {CONTROL_OBJECT_GROUPSET, EVENT_SET_GROUP_SET_PROPERTIES, PROPERTY_GROUP_SET_COMMON,
     PROPERTY_GROUP_SET_PRIVATE},
    {CONTROL_OBJECT_AFFINITYRULE, EVENT_SET_AFFINITY_RULE_PROPERTIES, PROPERTY_AFFINITY_RULE_COMMON,
     PROPERTY_AFFINITY_RULE_PRIVATE},
    {CONTROL_OBJECT_RESOURCE, EVENT_SET_RESOURCE_PROPERTIES, PROPERTY_RESOURCE_COMMON,
     PROPERTY_RESOURCE_PRIVATE},
    {CONTROL_OBJECT_RESOURCE_TYPE, EVENT_SET_TYPE_PROPERTIES, PROPERTY_TYPE_COMMON,
     PROPERTY_TYPE_PRIVATE},
};

enum { SETTABLES = sizeof settables / sizeof settables[0] };

struct event property_setting_event(struct property_holder holder, bool is_private,
                                    const uint8_t *list, size_t size) {
  struct event event = {
      .subject = holder.index, .value = is_private, .list = list, .list_size = size};
  size_t i = 0;
  while (i < SETTABLES && settables[i].object != holder.object)
    i++;
  assert(i < SETTABLES);
  event.kind = settables[i].event;
  if (holder.object == CONTROL_OBJECT_NETINTERFACE) {
    event.subject = holder.index / NODES_MAX;
    event.argument = holder.index % NODES_MAX;
  }
  if (holder.object == CONTROL_OBJECT_RESOURCE_TYPE) {
    event.subject = 0;
    event.argument = holder.index;
  }
  return event;
}

struct target {
  struct property_holder holder;
  bool is_private;
  enum property change; /* what the holder's changes are told as */
};

static const struct settable *settable_of(const struct event *event) {
  for (size_t i = 0; i < SETTABLES; i++)
    if (settables[i].event == event->kind)
      return &settables[i];
  return NULL;
}

static struct target target_of(const struct event *event) {
  const struct settable *found = settable_of(event);
  assert(found != NULL);
  uint32_t index = found->object == CONTROL_OBJECT_NETINTERFACE
                       ? event->subject * NODES_MAX + event->argument
                   : found->object == CONTROL_OBJECT_RESOURCE_TYPE ? event->argument
                                                                   : event->subject;
  return (struct target){.holder = {found->object, index},
                         .is_private = event->value != 0,
                         .change = event->value != 0 ? found->own : found->common};
}

/* What the holder's subject is in the events' terms. */
static uint32_t subject_of(const struct target *target) {
  return target->holder.object == CONTROL_OBJECT_NETINTERFACE ? target->holder.index / NODES_MAX
                                                              : target->holder.index;
}

static bool apply_machine(struct cluster *cluster, const struct target *target,
                          const struct setting *setting, struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, target->holder.index);
  struct event event = {.subject = resource->vm, .argument = (uint32_t)setting->number};
  switch ((int)property_schema_row(setting->row)) {
  case SCHEMA_VIRTUAL_MACHINE_OFFLINE_ACTION:
    event.kind = EVENT_SET_OFFLINE_ACTION;
    return virtual_machine_set_offline_action(cluster, &event, effects);
  case SCHEMA_VIRTUAL_MACHINE_SHUTDOWN_ACTION:
    event.kind = EVENT_SET_SHUTDOWN_ACTION;
    return virtual_machine_set_shutdown_action(cluster, &event, effects);
  case SCHEMA_VIRTUAL_MACHINE_MIGRATION_STATE:
    event.kind = EVENT_RESET_MIGRATION;
    return vm_migration_reset(cluster, &event, effects);
  default:
    event = (struct event){.kind = EVENT_SET_VM_ID,
                           .subject = target->holder.index,
                           .argument = machine_by_id(cluster, &setting->item)};
    return resource->vm == event.argument || resource_attach_vm(cluster, &event, effects);
  }
}

static uint64_t digest_of(uint32_t syntax, const uint8_t *data, uint32_t size) {
  if (is_number(syntax))
    return number_of(data, size);
  uint64_t digest = digest_number(DIGEST_START, size);
  return digest_bytes(digest, data, size);
}

/* The value of a property that is not stored, for the record of a change. */
static uint64_t unstored_value(const struct cluster *cluster, const struct property_schema *row) {
  return row == NULL ? 0 : property_default_number(cluster, row);
}

static void apply_stored(struct cluster *cluster, const struct target *target,
                         const struct setting *setting, struct effects *effects) {
  const struct property_item *item = &setting->item;
  uint32_t slot =
      stored_property_find(cluster, target->holder, target->is_private, stored_name(setting));
  uint64_t before = 0, after = 0;
  if (slot != CLUSTER_NONE) {
    const struct stored_property *old = cluster_property(cluster, slot);
    before = digest_of(old->syntax, old->value, old->size);
  } else {
    before = unstored_value(cluster, setting->row);
  }
  if (item->size > 0) {
    slot = stored_property_keep(cluster, target->holder, target->is_private, stored_name(setting),
                                item->syntax, item->data, item->size);
    assert(slot != CLUSTER_NONE);
    after = digest_of(item->syntax, item->data, item->size);
  } else if (slot != CLUSTER_NONE) {
    stored_property_forget(cluster, slot);
    after = unstored_value(cluster, setting->row);
  }
  if (setting->row != NULL &&
      property_schema_row(setting->row) == SCHEMA_VIRTUAL_MACHINE_TYPE_MIGRATION_EXCLUDE_NETWORKS)
    network_exclusion_follow_property(cluster);
  if (setting->row != NULL && property_schema_row(setting->row) == SCHEMA_GROUP_DEFAULT_OWNER)
    default_owner_set(cluster, target->holder.index,
                      item->size > 0 ? (uint32_t)setting->number : UINT32_MAX);
  if (setting->row != NULL &&
      property_schema_row(setting->row) == SCHEMA_GROUP_ANTI_AFFINITY_CLASS_NAMES)
    anti_affinity_index_group(cluster, target->holder.index);
  if (slot == CLUSTER_NONE)
    return;
  uint32_t which = setting->row != NULL ? property_which_of_row(property_schema_row(setting->row))
                                        : property_which_of_slot(slot);
  effects_change_of(effects, PROPERTY_STORED_VALUE, slot, 0, before, ~before);
  effects_change_of(effects, target->change, subject_of(target), which, before, after);
  if (which == property_which_of_row(SCHEMA_VIRTUAL_MACHINE_CHECK_HEARTBEAT) &&
      cluster_resource(cluster, target->holder.index)->vm != CLUSTER_NONE)
    guest_heartbeat_look_again(cluster, cluster_resource(cluster, target->holder.index)->vm,
                               effects);
}

static void apply_members(struct cluster *cluster, const struct target *target,
                          const struct setting *setting, struct effects *effects) {
  const struct group *group = cluster_group(cluster, target->holder.index);
  bool before = group_is_persistent(cluster, target->holder.index);
  if (before == (setting->number != 0))
    return; /* 1 stands for any of its resources, so it must not reach the others */
  for (uint32_t i = 0; i < group->resource_count; i++)
    resource_set_persistent(cluster, group->resources[i], setting->number != 0, effects);
  effects_change_of(effects, target->change, target->holder.index,
                    property_which_of_row(SCHEMA_GROUP_PERSISTENT_STATE), before,
                    group_is_persistent(cluster, target->holder.index));
}

static void apply_field(struct cluster *cluster, const struct target *target,
                        const struct setting *setting, struct effects *effects) {
  enum property_row row = property_schema_row(setting->row);
  uint64_t before = 0;
  (void)property_field_read(cluster, target->holder, row, &before);
  property_field_store(cluster, target->holder, row, setting->number);
  effects_change_of(effects, target->change, subject_of(target), property_which_of_row(row), before,
                    setting->number);
  if (row == SCHEMA_NETWORK_METRIC)
    network_metric_set_automatic(cluster, target->holder.index, false, effects);
  if (row == SCHEMA_CLUSTER_MAXIMUM_PARALLEL_MIGRATIONS)
    move_queue_wake(cluster, effects);
}

/* A VM is attached first, because its other properties need it.  Recorded digests depend on the
 * order of the other passes. */
enum pass { PASS_MACHINE, PASS_MIGRATION_STATE, PASS_FIELDS, PASS_OTHERS, PASS_COUNT };

static enum pass pass_of(const struct setting *setting) {
  if (setting->way == WAY_FIELD)
    return PASS_FIELDS;
  if (setting->way != WAY_MACHINE)
    return PASS_OTHERS;
  if (setting->item.syntax == PROPERTY_SYNTAX_SZ)
    return PASS_MACHINE;
  return property_schema_row(setting->row) == SCHEMA_VIRTUAL_MACHINE_MIGRATION_STATE
             ? PASS_MIGRATION_STATE
             : PASS_OTHERS;
}

static bool apply_one(struct cluster *cluster, const struct target *target,
                      const struct setting *setting, struct effects *effects) {
  switch (setting->way) {
  case WAY_FIELD:
    apply_field(cluster, target, setting, effects);
    return true;
  case WAY_MACHINE:
    return apply_machine(cluster, target, setting, effects);
  case WAY_DISK:
    return setting->number == cluster_resource(cluster, target->holder.index)->maintenance ||
           maintenance_mode_set(cluster,
                                &(struct event){.kind = EVENT_SET_MAINTENANCE_MODE,
                                                .subject = target->holder.index,
                                                .argument = (uint32_t)setting->number},
                                effects);
  case WAY_METRIC:
    network_metric_set_automatic(cluster, target->holder.index, setting->number != 0, effects);
    return true;
  case WAY_STORED:
    apply_stored(cluster, target, setting, effects);
    return true;
  case WAY_MEMBERS:
    apply_members(cluster, target, setting, effects);
    return true;
  case WAY_FIXED:
    break;
  }
  return true;
}

/* A group's PersistentState and a disk's MaintenanceMode have many effects, and a step has room for
 * few.  So only the last value in a list is applied. */
static bool is_overridden(const struct setting *setting, struct property_cursor rest) {
  struct property_item later;
  if (setting->way != WAY_MEMBERS && setting->way != WAY_DISK)
    return false;
  while (rest.left > 0 && property_cursor_next(&rest, &later) == WIN32_SUCCESS)
    if (object_name_equal(later.name, setting->item.name))
      return true;
  return false;
}

static void apply_pass(struct cluster *cluster, const struct target *target,
                       const struct event *event, enum pass pass, struct effects *effects) {
  struct property_cursor cursor;
  struct setting setting;
  (void)property_cursor_begin(event->list, event->list_size, &cursor);
  while (cursor.left > 0) {
    (void)property_cursor_next(&cursor, &setting.item);
    (void)check_item(cluster, target->holder, target->is_private, &setting);
    if (pass_of(&setting) != pass || is_overridden(&setting, cursor))
      continue;
    bool is_applied = apply_one(cluster, target, &setting, effects);
    assert(is_applied); /* property_setting_check() knows every refusal */
    (void)is_applied;
  }
}

/* Private properties of a provider that runs, and the monitor that it runs in
 * (MS-CMRP 3.1.4.3.1.12, 3.1.4.3.1.18). */
static bool waits_for_online(const struct cluster *cluster, const struct target *target,
                             const struct effects *effects) {
  if (target->holder.object != CONTROL_OBJECT_RESOURCE)
    return false;
  const struct resource *resource = cluster_resource(cluster, target->holder.index);
  bool runs_with_them =
      target->is_private && resource_provider_of(resource->type) == PROVIDER_SIMULATED;
  if (resource_is_down(resource_state_shown(resource)))
    return false;
  for (uint32_t i = 0; i < effects->change_count; i++) {
    uint32_t which = effects->changes[i].which;
    if (effects->changes[i].property == target->change && property_which_is_row(which) &&
        (runs_with_them || which == property_which_of_row(SCHEMA_RESOURCE_SEPARATE_MONITOR)))
      return true;
  }
  return false;
}

static uint32_t check_holder(const struct cluster *cluster, const struct event *event) {
  if (event->kind == EVENT_SET_TYPE_PROPERTIES && !cluster_type_exists(cluster, event->argument))
    return WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND;
  if (event->kind == EVENT_SET_INTERFACE_PROPERTIES &&
      event->argument >= cluster->count[OBJECT_NODE])
    return WIN32_CLUSTER_NETINTERFACE_NOT_FOUND;
  return WIN32_SUCCESS;
}

bool property_setting_apply(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  struct target target = target_of(event);
  uint32_t status = check_holder(cluster, event);
  if (status == WIN32_SUCCESS)
    status = property_setting_check(cluster, target.holder, target.is_private, event->list,
                                    event->list_size);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  for (unsigned pass = 0; pass < PASS_COUNT; pass++)
    apply_pass(cluster, &target, event, (enum pass)pass, effects);
  if (target.holder.object == CONTROL_OBJECT_GROUPSET)
    group_set_follow_properties(cluster, target.holder.index, effects);
  if (target.holder.object == CONTROL_OBJECT_AFFINITYRULE)
    anti_affinity_changed(cluster, effects);
  if (target.holder.object == CONTROL_OBJECT_NETWORK) { /* its Role */
    network_metric_update(cluster, effects);
    partition_look(cluster, effects);
  }
  if (waits_for_online(cluster, &target, effects))
    effects->status = WIN32_RESOURCE_PROPERTIES_STORED;
  return true;
}

/* --- visiting --- */

void property_setting_visit_changes(const struct cluster *cluster, const struct event *event,
                                    property_visitor *visit, void *context) {
  struct property_cursor cursor;
  struct setting setting;
  if (settable_of(event) == NULL || check_holder(cluster, event) != WIN32_SUCCESS ||
      property_cursor_begin(event->list, event->list_size, &cursor) != WIN32_SUCCESS)
    return;
  struct target target = target_of(event);
  while (cursor.left > 0 && property_cursor_next(&cursor, &setting.item) == WIN32_SUCCESS &&
         check_item(cluster, target.holder, target.is_private, &setting) == WIN32_SUCCESS)
    if (setting.row != NULL && setting.item.size > 0 &&
        !has_value(cluster, target.holder, &setting))
      visit(context, cluster, setting.row, setting.number);
}

void property_setting_visit_stored(const struct cluster *cluster, uint32_t slot,
                                   property_visitor *visit, void *context) {
  const struct stored_property *stored = cluster_property(cluster, slot);
  if (stored_property_is_free(cluster, slot) || stored->checkpoint != CHECKPOINT_NONE ||
      stored->object == CONTROL_OBJECT_USER) /* the registry, a disk or a link */
    return;
  struct property_holder holder = {(enum control_object)stored->object, stored->holder};
  const struct property_schema *row =
      property_schema_find_in(cluster, property_set_of(cluster, holder, stored->is_private),
                              stored->is_private ? SCOPE_PRIVATE : SCOPE_COMMON,
                              cluster_name(cluster, OBJECT_PROPERTY, slot));
  if (row != NULL)
    visit(context, cluster, row,
          is_number(stored->syntax) ? number_of(stored->value, stored->size) : 0);
}
