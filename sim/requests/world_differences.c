#include "sim/requests/world_differences.h"
#include "model/control/property_setting.h"
#include "model/groups/deletion.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/groups/vm_disks.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware_edit.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/state/node_set.h"
#include "sim/requests/default_folder.h"
#include "sim/requests/placement_differences.h"
#include "sim/requests/request_differences.h"
#include "sim/requests/world_history.h"
#include "sim/requests/world_state.h"
#include <stdio.h>
#include <string.h>

static const struct difference_row {
  const char *name; /* NULL: it has the name of its property or setting */
  enum property_row property;
  enum hardware_item setting;
  uint32_t least, most; /* the values without effect; 0 and 0: all */
} difference_rows[DIFFERENCE_COUNT] = {
#define PROPERTY(id)            {NULL, SCHEMA_##id, HW_NOTHING, 0, 0},
#define VALUES(id, least, most) {NULL, SCHEMA_##id, HW_NOTHING, least, most},
#define SETTING(id)             {NULL, SCHEMA_COUNT, HW_##id, 0, 0},
#define HIDDEN(id, name)        {name, SCHEMA_COUNT, HW_##id, 0, 0},
#define RECORDED(id, name, ...) {name, SCHEMA_COUNT, HW_NOTHING, 0, 0},
#include "sim/requests/differences.def"
};

/* These two hold 1 + the difference, or 0. */
static const uint16_t of_property[SCHEMA_COUNT] = {
#define PROPERTY(id)            [SCHEMA_##id] = 1 + DIFFERENCE_PROPERTY_##id,
#define VALUES(id, least, most) PROPERTY(id)
#include "sim/requests/differences.def"
};

static const uint16_t of_setting[HW_ITEM_LIMIT] = {
#define SETTING(id)      [HW_##id] = 1 + DIFFERENCE_SETTING_##id,
#define HIDDEN(id, name) SETTING(id)
#include "sim/requests/differences.def"
};

const char *difference_name(enum difference difference, char buffer[DIFFERENCE_NAME_SIZE]) {
  const struct difference_row *row = &difference_rows[difference];
  if (row->name != NULL)
    return row->name;
  if (row->setting == HW_NOTHING) {
    const struct property_schema *property = property_schema_at(row->property);
    (void)snprintf(buffer, DIFFERENCE_NAME_SIZE, "%s property %s", property_set_name(property->set),
                   property->name);
    return buffer;
  }
  const struct item_name *parameter = NULL; /* of the last cmdlet that sets it */
  for (const struct item_name *name = item_definition(row->setting)->names; name->scope != NULL;
       name++)
    if (strchr(name->scope, '-') != NULL)
      parameter = name;
  assert(parameter != NULL);
  (void)snprintf(buffer, DIFFERENCE_NAME_SIZE, "%s -%s", parameter->scope, parameter->name);
  return buffer;
}

enum difference_heading { HEADING_NONE = DIFFERENCE_COUNT, HEADING_STORED, HEADING_HARMLESS };

/* The properties and settings, each after its heading. */
static const uint16_t headed_rows[] = {
#define STORED(effect)          HEADING_STORED,
#define HARMLESS(effect)        HEADING_HARMLESS,
#define PROPERTY(id)            DIFFERENCE_PROPERTY_##id,
#define VALUES(id, least, most) PROPERTY(id)
#define SETTING(id)             DIFFERENCE_SETTING_##id,
#define HIDDEN(id, name)        SETTING(id)
#include "sim/requests/differences.def"
};

static enum difference_heading heading_of(enum difference difference) {
  enum difference_heading heading = HEADING_NONE;
  for (size_t i = 0; i < sizeof headed_rows / sizeof headed_rows[0]; i++)
    if (headed_rows[i] >= DIFFERENCE_COUNT)
      heading = (enum difference_heading)headed_rows[i];
    else if (headed_rows[i] == difference)
      return heading;
  return HEADING_NONE;
}

bool difference_is_harmless(const char *name) {
  char buffer[DIFFERENCE_NAME_SIZE];
  for (size_t i = 0; i < sizeof headed_rows / sizeof headed_rows[0]; i++) {
    enum difference row = (enum difference)headed_rows[i];
    if (headed_rows[i] < DIFFERENCE_COUNT && strcmp(name, difference_name(row, buffer)) == 0)
      return heading_of(row) == HEADING_HARMLESS;
  }
  return false;
}

/* --- sets --- */

static void difference_set_add(struct difference_set *set, unsigned difference) {
  uint64_t bit = UINT64_C(1) << difference % 64;
  set->count += (set->bits[difference / 64] & bit) == 0;
  set->bits[difference / 64] |= bit;
}

enum difference difference_set_take(struct difference_set *set) {
  for (uint32_t word = 0; set->count > 0; word++)
    if (set->bits[word] != 0) {
      uint32_t first = node_set_first(set->bits[word]);
      set->bits[word] &= set->bits[word] - 1;
      set->count--;
      return (enum difference)(64 * word + first);
    }
  return DIFFERENCE_COUNT;
}

/* --- properties and settings --- */

static void note_property(void *set, const struct cluster *cluster,
                          const struct property_schema *property, uint64_t number) {
  unsigned found = of_property[property_schema_row(property)];
  if (found == 0)
    return;
  const struct difference_row *row = &difference_rows[found - 1];
  bool is_number = property->format == FORMAT_DWORD || property->format == FORMAT_ULARGE_INTEGER;
  if (row->most != 0 ? number >= row->least && number <= row->most
                     : !is_number || number != property_default_number(cluster, property))
    difference_set_add(set, found - 1);
}

/* A checkpoint also has the settings of a VM, but they are only copies. */
static void note_setting(void *set, uint32_t owner, enum hardware_item setting, uint64_t value) {
  bool is_volume =
      setting == HW_VM_VOLUME || setting == HW_DISK_FILE_VOLUME || setting == HW_MOVE_VOLUME;
  if (item_definition(setting)->owner == HW_VM && owner != hardware_of_vm(hardware_index(owner)))
    return;
  if (is_volume && file_volume_kind((uint32_t)value) == FILE_VOLUME_SHARE)
    difference_set_add(set, DIFFERENCE_SHARE);
  else if (of_setting[setting] != 0)
    difference_set_add(set, of_setting[setting] - 1U);
}

struct difference_set differences_in_cluster(const struct cluster *cluster) {
  struct difference_set set = {0};
  for (uint32_t slot = 0; slot < cluster->count[OBJECT_PROPERTY]; slot++)
    property_setting_visit_stored(cluster, slot, note_property, &set);
  for (uint32_t i = 0; i < cluster->count[OBJECT_HARDWARE]; i++) {
    const struct hardware_row *row = cluster_hardware(cluster, i);
    enum hardware_item item = (enum hardware_item)row->item;
    if (item != HW_NOTHING && item_definition(item)->type != ITEM_DEVICE &&
        hardware_is_set(cluster, row->owner, item))
      note_setting(&set, row->owner, item, row->value);
  }
  return set;
}

/* A limit on a guest's adapter is harmless.  An adapter of the host can carry live migrations. */
static bool limits_host_adapter(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_HARDWARE]; i++) {
    const struct hardware_row *row = cluster_hardware(cluster, i);
    if (row->item == HW_ADAPTER_MAXIMUM_BANDWIDTH && row->value != 0 &&
        hardware_kind(cluster, hardware_owner(cluster, row->owner)) == HW_SWITCH)
      return true;
  }
  return false;
}

struct difference_set differences_that_matter(const struct cluster *cluster,
                                              struct difference_set *known) {
  struct difference_set all = differences_in_cluster(cluster), added = {0};
  while (all.count > 0) {
    enum difference difference = difference_set_take(&all);
    uint32_t before = known->count;
    if (heading_of(difference) == HEADING_STORED ||
        (difference == DIFFERENCE_SETTING_ADAPTER_MAXIMUM_BANDWIDTH &&
         limits_host_adapter(cluster)))
      difference_set_add(known, difference);
    if (known->count > before)
      difference_set_add(&added, difference);
  }
  return added;
}

void world_meet_stored_differences(struct world *world) {
  struct difference_set set = differences_in_cluster(world_cluster(world));
  while (set.count > 0)
    world_meet_difference(world, difference_set_take(&set));
}

/* --- requests --- */

void world_meet_difference(struct world *world, enum difference difference) {
  if (world != NULL && !world->muted && !world_history_replays(world))
    difference_set_add(&world->differences, difference);
}

void world_meet_noticed(struct world *world) {
  struct engine *engine = world->engine;
  if (engine->restarted_while_paused)
    world_meet_difference(world, DIFFERENCE_PAUSED_RESTART);
  if (engine->lost_maintenance)
    world_meet_difference(world, DIFFERENCE_LOST_MAINTENANCE);
  engine->restarted_while_paused = engine->lost_maintenance = false;
  if (world->default_folder_count > 0)
    default_folder_meet_moves(world);
}

bool world_meet_newer(struct world *world, enum difference difference) {
  static const uint8_t first_level[DIFFERENCE_COUNT] = {
#define NEWER(id, name, level, note) [DIFFERENCE_NEWER_##id] = LEVEL_##level,
#include "sim/requests/differences.def"
  };
  assert(first_level[difference] > LEVEL_WS2008R2);
  bool is_lacking = world != NULL && world_cluster(world)->level < first_level[difference];
  if (is_lacking)
    world_meet_difference(world, difference);
  return is_lacking;
}

void world_excuse_difference(struct world *world, enum difference difference) {
  uint64_t bit = UINT64_C(1) << difference % 64;
  if (world == NULL || (world->differences.bits[difference / 64] & bit) == 0)
    return;
  world->differences.bits[difference / 64] &= ~bit;
  world->differences.count--;
}

enum difference world_take_difference(struct world *world) {
  return world == NULL ? DIFFERENCE_COUNT : difference_set_take(&world->differences);
}

/* A resource is also Offline for a moment in every move and in every start of the cluster.  That
 * is not recorded, because nearly every script that polls would meet it. */
static bool stays_offline(const struct cluster *cluster, uint32_t index) {
  if (index == CLUSTER_NONE)
    return false;
  const struct resource *resource = cluster_resource(cluster, index);
  if (resource->state != RESOURCE_OFFLINE)
    return resource->state == RESOURCE_FAILED;
  const struct group *group = cluster_group(cluster, resource->group);
  bool is_on_its_way = group->moving_to != CLUSTER_NONE ||
                       group_work_is_pending(cluster, resource->group) ||
                       (group->cold && nodes_taking_part(cluster) != 0);
  return !resource->persistent_online || !is_on_its_way;
}

bool world_vm_is_unregistered(const struct world *world, uint32_t vm) {
  const struct cluster *cluster = world_view_of_machine(world, vm);
  return !virtual_machine_has_partition(cluster_vm(cluster, vm)->state) &&
         stays_offline(cluster, cluster_vm(cluster, vm)->configuration);
}

void world_meet_vm(struct world *world, uint32_t vm) {
  if (world_vm_is_unregistered(world, vm))
    world_meet_difference(world, DIFFERENCE_OFFLINE_CONFIGURATION);
}

void world_meet_adapter(struct world *world, uint32_t vm, uint32_t adapter) {
  if (world->engine->uptimes[vm].mac_is_outdated &&
      hardware_number(world_cluster(world), adapter, HW_ADAPTER_DYNAMIC_MAC) != 0)
    world_meet_difference(world, DIFFERENCE_RENEWED_MAC);
}

uint32_t world_lacked_multichannel(const struct world *world) {
  return world->engine->lacked_multichannel;
}

bool world_name_is_offline(const struct world *world, struct named_host host) {
  return host.offline && stays_offline(world_cluster(world), host.resource);
}

uint32_t world_meet_server_name(struct world *world, const char *name) {
  struct named_host host = server_names_find_host(world_cluster(world), name);
  if (world_name_is_offline(world, host))
    world_meet_difference(world, DIFFERENCE_OFFLINE_NAME);
  return host.node;
}

void world_meet_limit(struct world *world, enum limit limit) {
  /* Windows limits nodes and the depth of dependencies in the same way, and has no faults. */
  enum {
    DIFFERENCE_LIMIT_HOSTS = DIFFERENCE_COUNT,
    DIFFERENCE_LIMIT_DEPTH,
    DIFFERENCE_LIMIT_FAULTS
  };
  static const uint16_t of_limit[LIMIT_COUNT] = {
#define LIMIT(id, ...) [LIMIT_##id] = DIFFERENCE_LIMIT_##id,
#include "model/state/limit.def"
  };
  if (limit != LIMIT_NONE && of_limit[limit] < DIFFERENCE_COUNT)
    world_meet_difference(world, (enum difference)of_limit[limit]);
}

static bool edits_hardware(enum event_kind kind) {
  return kind == EVENT_EDIT_HARDWARE || kind == EVENT_EDIT_VM_HARDWARE || kind == EVENT_EDIT_SWITCH;
}

static void note_disks_of_vm(struct difference_set *set, const struct cluster *cluster,
                             uint32_t vm) {
  for (uint32_t disk = 0; (disk = vm_disks_next(cluster, vm, disk)) != CLUSTER_NONE; disk++)
    if (vm_disks_is_contested(cluster, vm, disk))
      difference_set_add(set, DIFFERENCE_CONTESTED_DISK);
    else if (cluster_vm(cluster, vm)->group != CLUSTER_NONE &&
             !vm_disks_is_taken(cluster, vm, disk))
      difference_set_add(set, DIFFERENCE_DISK_OUTSIDE_ROLE);
}

/* Whether destroying the role sends a disk of its running VM to another node. */
static bool strands_vm(const struct cluster *cluster, uint32_t role) {
  uint32_t storage = vm_disks_available_storage(cluster);
  return storage != CLUSTER_NONE && deletion_keeps_vm_running(cluster, role) &&
         cluster_group(cluster, storage)->owner != cluster_group(cluster, role)->owner &&
         !member_set_is_empty(vm_disks_in_role(cluster, group_machine(cluster, role)));
}

/* A VM that already has the disk as its volume has its paths below C:\ClusterStorage. */
static bool has_files_at_old_path(const struct cluster *cluster, uint32_t disk) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (!vm->deleted && vm->volume != disk && vm_storage_uses_csv(cluster, vm, disk))
      return true;
  }
  return false;
}

bool world_apply_and_compare(struct world *world, const struct event *event,
                             struct effects *effects) {
  struct difference_set met = {0};
  if (edits_hardware(event->kind))
    hardware_edit_visit_changes(world_cluster(world), event, note_setting, &met);
  else if (event->list != NULL &&
           !cluster_is_deleted(world_cluster(world), event_subject(event->kind), event->subject))
    property_setting_visit_changes(world_cluster(world), event, note_property, &met);
  if (event->kind == EVENT_RENAME_CLUSTER)
    difference_set_add(&met, DIFFERENCE_CLUSTER_NAME);
  if (event->kind == EVENT_ADD_CHECKPOINT)
    difference_set_add(&met, DIFFERENCE_REGISTRY_CHECKPOINT);
  if (event->kind == EVENT_DESTROY_GROUP && strands_vm(world_cluster(world), event->subject))
    difference_set_add(&met, DIFFERENCE_DISK_OUTSIDE_ROLE);
  enum difference of_request = request_difference(world_cluster(world), event);
  if (of_request != DIFFERENCE_COUNT)
    difference_set_add(&met, of_request);
  uint64_t logged = world->engine->logged;
  bool legal = world_apply_request(world, event, effects);
  if (world->engine->owner_changed)
    placement_differences_in_log(world, logged);
  if (legal && event->kind == EVENT_DEFINE_VM && effects->status == WIN32_SUCCESS)
    default_folder_forget_from(world, effects->created);
  world_meet_noticed(world);
  if (legal && (event->kind == EVENT_EDIT_VM_HARDWARE || event->kind == EVENT_UPDATE_VM_DISKS))
    note_disks_of_vm(&met, world_cluster(world), event->subject);
  if (legal && event->kind == EVENT_ADD_SHARED_VOLUME &&
      has_files_at_old_path(world_cluster(world), event->subject))
    difference_set_add(&met, DIFFERENCE_CONVERTED_DISK);
  if (effects->status != WIN32_CALL_NOT_IMPLEMENTED) /* that status is a gap of its own */
    request_meet_newer_flags(world, event);
  while (legal && met.count > 0)
    world_meet_difference(world, difference_set_take(&met));
  world_meet_limit(world, effects->limit);
  return legal;
}
