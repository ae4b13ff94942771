#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "model/hardware/vm_memory.h"
#include "model/state/object_guid.h"
#include "sim/requests/missing_vm.h"
#include "sim/requests/world_differences.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/cmdlets/hyperv/long_notes.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include <stdio.h>
#include <string.h>

void cmdlet_no_vm(struct cmdlet *cmdlet, const char *name) {
  (void)snprintf(request_missing_vm, sizeof request_missing_vm, "%s", name);
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                  "Hyper-V found no virtual machine with the name '%s'.", name);
}

uint32_t cmdlet_vm(struct cmdlet *cmdlet) {
  const struct world *world = cmdlet->scenario->world;
  const char *name =
      cmdlet_required(cmdlet, cmdlet_argument(cmdlet, "VMName") != NULL ? "VMName" : "Name");
  if (name == NULL)
    return CLUSTER_NONE;
  uint32_t vm = cluster_find(world_cluster(world), OBJECT_VM, name);
  if (vm == CLUSTER_NONE) {
    cmdlet_no_vm(cmdlet, name);
    return CLUSTER_NONE;
  }
  const struct cluster *cluster = world_view_of_machine(world, vm);
  uint32_t host = cluster_vm(cluster, vm)->host;
  if (cluster_host(cluster, host)->powered) {
    world_meet_vm(cmdlet->scenario->world, vm);
    return vm;
  }
  cmdlet_no_host(cmdlet, cluster_name(cluster, OBJECT_NODE, host));
  return CLUSTER_NONE;
}

const struct cmdlet_parameter *cmdlet_computers(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *names = cmdlet_named_computers(cmdlet);
  for (size_t i = 0; names != NULL && i < names->value_count; i++) {
    uint32_t node = cluster_find(cluster, OBJECT_NODE, names->values[i]);
    if (!cmdlet_is_pattern(names, i) &&
        (node == CLUSTER_NONE || !cluster_host(cluster, node)->powered))
      cmdlet_no_host(cmdlet, names->values[i]);
  }
  return names;
}

bool cmdlet_vm_is_on_named_host(struct cmdlet *cmdlet) {
  const struct world *world = cmdlet->scenario->world;
  if (cmdlet->vm_hosts == NULL || world == NULL)
    return true;
  const char *name =
      cmdlet_value(cmdlet, cmdlet_argument(cmdlet, "VMName") != NULL ? "VMName" : "Name");
  uint32_t vm = name == NULL ? CLUSTER_NONE : cluster_find(world_cluster(world), OBJECT_VM, name);
  if (vm == CLUSTER_NONE)
    return true; /* the cmdlet reports that */
  const struct cluster *cluster = world_view_of_machine(world, vm);
  const char *host = cluster_name(cluster, OBJECT_NODE, cluster_vm(cluster, vm)->host);
  if (cmdlet_names(cmdlet_computers(cmdlet), host))
    return true;
  cmdlet_no_vm(cmdlet, name);
  return false;
}

bool cmdlet_size(struct cmdlet *cmdlet, const char *parameter, uint64_t *bytes) {
  const struct cmdlet_parameter *size = cmdlet_argument(cmdlet, parameter);
  return size == NULL || setting_parse_size(size->values[0], bytes) ||
         scenario_bad(cmdlet->scenario, size->column, "-%s '%s': expected a size such as 4GB",
                      size->name, size->values[0]);
}

bool cmdlet_check_memory_sizes(struct cmdlet *cmdlet) {
  static const char *const parameters[] = {"MemoryStartupBytes", "MemoryMinimumBytes",
                                           "MemoryMaximumBytes", "StartupBytes",
                                           "MinimumBytes",       "MaximumBytes"};
  for (size_t i = 0; i < sizeof parameters / sizeof parameters[0]; i++) {
    const char *text = cmdlet_value(cmdlet, parameters[i]);
    uint64_t bytes = 0;
    if (text == NULL || !setting_parse_size(text, &bytes) || vm_memory_is_valid_size(bytes))
      continue;
    cmdlet_error(cmdlet, WIN32_INVALID_PARAMETER,
                 "-%s '%s': expected at least 32MB and a multiple of 2MB.%s", parameters[i], text,
                 bytes > 0 && bytes < UINT64_C(1) << 20 ? " A number without a unit means bytes."
                                                        : "");
    return false;
  }
  return true;
}

/* --- edits --- */

/* A folder that nobody has named follows the VM's path, and writing it back must not end that. */
static bool is_present_folder(const struct cmdlet *cmdlet, uint32_t vm, enum hardware_item item,
                              const char *text) {
  char buffer[SHARED_VOLUME_NAME_MAX];
  return (item == HW_VM_SNAPSHOT_PATH || item == HW_VM_PAGING_PATH) &&
         strcmp(text, vm_object_folder(world_view_of_machine(cmdlet->scenario->world, vm), vm, item,
                                       buffer)) == 0;
}

bool cmdlet_read_settings(struct cmdlet *cmdlet, struct hardware_edit *edit,
                          enum hardware_item kind, uint32_t owner) {
  for (uint32_t i = 0; i < item_count(); i++) {
    enum hardware_item item = item_at(i);
    const struct item_definition *definition = item_definition(item);
    const char *name = definition->owner == kind ? item_name_in(item, cmdlet->name) : NULL;
    const char *text = name == NULL ? NULL : cmdlet_value(cmdlet, name);
    char expected[SETTING_EXPECTED_SIZE];
    uint64_t value = 0;
    if (text == NULL || is_present_folder(cmdlet, edit->vm, item, text))
      continue;
    if (item == HW_VM_NOTES || item == HW_SWITCH_NOTES) {
      if (!long_notes_set(cmdlet, edit, owner, item, text))
        return false;
    } else if (definition->type == ITEM_TEXT) {
      hardware_edit_set_text(edit, owner, item, text);
    } else if (setting_parse(item, text, &value)) {
      hardware_edit_set(edit, owner, item, value);
    } else {
      cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument", "-%s '%s': expected %s.", name,
                      text, setting_expected(item, expected));
      return false;
    }
  }
  return true;
}

bool cmdlet_read_flags(struct cmdlet *cmdlet, struct hardware_edit *edit,
                       enum hardware_item setting, const char *on, const char *off) {
  bool sets = cmdlet_argument(cmdlet, on) != NULL, clears = cmdlet_argument(cmdlet, off) != NULL;
  uint32_t owner = hardware_of_vm(edit->vm);
  if (sets && clears) {
    cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                    "-%s and -%s exclude each other.", on, off);
    return false;
  }
  if (hardware_number(world_cluster(cmdlet->scenario->world), owner, setting) != 0 ? clears : sets)
    hardware_edit_set(edit, owner, setting, sets);
  return true;
}

bool cmdlet_check_edit(struct cmdlet *cmdlet, const struct hardware_edit *edit) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct hardware_refusal refusal = world_check_hardware(cmdlet->scenario->world, edit);
  if (refusal.status == WIN32_SUCCESS)
    return true;
  bool is_long = refusal.status == WIN32_INVALID_PARAMETER && refusal.item != HW_NOTHING &&
                 item_definition(refusal.item)->type == ITEM_TEXT;
  if (is_long || refusal.status == WIN32_NOT_ENOUGH_MEMORY)
    world_meet_difference(cmdlet->scenario->world,
                          is_long ? DIFFERENCE_LIMIT_SETTING_BYTES : DIFFERENCE_LIMIT_SETTINGS);
  const char *parameter = item_name_in(refusal.item, cmdlet->name);
  const char *what = parameter != NULL ? parameter : "the settings";
  /* Unlike in PowerShell, Stop-VM has returned before the guest is off. */
  if (edit->vm < cluster->count[OBJECT_VM])
    cmdlet_error(cmdlet, refusal.status, "Failed to modify %s of '%s': %s.%s", what,
                 cluster_name(cluster, OBJECT_VM, edit->vm), refusal.reason,
                 refusal.status == WIN32_INVALID_STATE &&
                         cluster_vm(cluster, edit->vm)->state == VM_STOPPING
                     ? " It is still shutting down."
                     : "");
  else
    cmdlet_error(cmdlet, refusal.status, "Failed to apply %s: %s.", what, refusal.reason);
  return false;
}

bool cmdlet_apply_edit(struct cmdlet *cmdlet, const struct hardware_edit *edit, uint32_t *added) {
  if (!cmdlet_check_edit(cmdlet, edit))
    return false;
  uint32_t status = world_edit_hardware(cmdlet->scenario->world, edit, added);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "Failed to apply the settings.");
  return status == WIN32_SUCCESS;
}

/* --- objects --- */

void hardware_object_add(struct hardware_object *object, const struct member *members) {
  for (; members->name != NULL; members++) {
    assert(object->count < HARDWARE_MEMBERS_MAX);
    object->members[object->count++] = *members;
  }
}

/* A buffer that lasts as long as the object.  Each member has one. */
static char *next_word(struct hardware_object *object) {
  assert(object->count < HARDWARE_MEMBERS_MAX);
  return object->words[object->count];
}

void hardware_object_add_choice(struct hardware_object *object, const char *name,
                                enum hardware_item setting, uint64_t value) {
  hardware_object_add(object,
                      MEMBERS(member_text(name, item_choice(setting, value, next_word(object)))));
}

void hardware_object_show_megabytes(struct hardware_object *object, const char *name,
                                    const char *label) {
  for (size_t i = 0; i < object->count; i++)
    if (strcmp(object->members[i].name, name) == 0) {
      snprintf(object->words[i], sizeof object->words[i], "%llu",
               (unsigned long long)(object->members[i].number >> 20));
      object->members[i] = member_shown_as(object->members[i], label, object->words[i]);
    }
}

void hardware_object_add_vm(struct hardware_object *object, const struct world *world,
                            uint32_t vm) {
  const struct cluster *cluster = world_view_of_machine(world, vm);
  const char *host = cluster_name(cluster, OBJECT_NODE, cluster_vm(cluster, vm)->host);
  char *id = next_word(object);
  cluster_guid(cluster, OBJECT_VM, vm, id);
  hardware_object_add(object, MEMBERS(member_text("VMName", cluster_name(cluster, OBJECT_VM, vm)),
                                      member_text("VMId", id), member_text("ComputerName", host)));
}

void hardware_object_add_settings(struct hardware_object *object, const struct cluster *cluster,
                                  uint32_t owner, const char *class_name) {
  for (uint32_t i = 0; i < item_count(); i++) {
    enum hardware_item item = item_at(i);
    const char *name = item_name_in(item, class_name);
    if (name == NULL)
      continue;
    enum item_type type = item_definition(item)->type;
    struct member member = member_number(name, hardware_number(cluster, owner, item));
    if (type == ITEM_TEXT)
      member = member_text(name, hardware_text(cluster, owner, item));
    else if (type == ITEM_CHOICE)
      member = member_text(name, item_choice(item, member.number, next_word(object)));
    else if (type == ITEM_BOOL)
      member = member_bool(name, member.number != 0);
    hardware_object_add(object, MEMBERS(member));
  }
}

uint64_t hardware_host_memory(const struct cluster *cluster, uint32_t node) {
  return cluster_host(cluster, node)->memory +
         hardware_number(cluster, hardware_of_host(node), HW_HOST_MEMORY_RESERVE);
}

uint64_t hardware_host_free_memory(const struct cluster *cluster, uint32_t node) {
  const struct host *host = cluster_host(cluster, node);
  uint64_t used = host->memory_used + host->memory_taken;
  return used < host->memory ? host->memory - used : 0;
}
