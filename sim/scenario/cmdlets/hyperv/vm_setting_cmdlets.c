/* Set-VM, Rename-VM, Get-VMMemory, Set-VMMemory and Update-VMVersion. */
#include "model/hardware/vm_memory.h"
#include "model/hardware/vm_version.h"
#include "model/machines/vm_settings.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/hyperv/device_id.h"
#include "sim/scenario/cmdlets/hyperv/disk_file_edit.h"
#include "sim/scenario/language/powershell_table.h"

static bool memory_refused(struct cmdlet *cmdlet, uint32_t vm, uint32_t status) {
  cmdlet_error(cmdlet, status, "The memory of '%s' could not be set: expected %s.",
               cluster_name(world_cluster(cmdlet->scenario->world), OBJECT_VM, vm),
               status == WIN32_INVALID_PARAMETER   ? "more than 0 and at most 240TB"
               : status == WIN32_NOT_ENOUGH_MEMORY ? "enough free memory on its host"
               : status == WIN32_DISK_FULL         ? "enough free space for its memory file"
                                                   : "a virtual machine that is off");
  return false;
}

/* Applies the edit together with the parameter for the startup memory, if that is given. */
static bool apply_with_memory(struct cmdlet *cmdlet, struct hardware_edit *edit,
                              const char *parameter) {
  struct world *world = cmdlet->scenario->world;
  const struct cluster *cluster = world_view_of_machine(world, edit->vm);
  uint32_t owner = hardware_of_vm(edit->vm);
  uint64_t startup = vm_memory_startup(cluster, edit->vm), bytes = startup;
  if (!cmdlet_size(cmdlet, parameter, &bytes) || !cmdlet_check_memory_sizes(cmdlet))
    return false;
  bool is_alone = edit->size == 0 && !hardware_is_set(cluster, owner, HW_VM_DYNAMIC_MEMORY);
  if (cmdlet_argument(cmdlet, parameter) != NULL &&
      (is_alone || vm_settings_can_resize(cluster, edit->vm))) {
    if (!is_alone && !cmdlet_check_edit(cmdlet, edit)) /* a refusal must change nothing */
      return false;
    uint32_t status = world_set_vm_memory(world, edit->vm, bytes); /* static memory needs no row */
    return status != WIN32_SUCCESS ? memory_refused(cmdlet, edit->vm, status)
                                   : is_alone || cmdlet_apply_edit(cmdlet, edit, NULL);
  }
  if (bytes != startup && !item_accepts(HW_VM_MEMORY_STARTUP, bytes))
    return memory_refused(cmdlet, edit->vm, WIN32_INVALID_PARAMETER);
  if (bytes != startup)
    hardware_edit_set(edit, owner, HW_VM_MEMORY_STARTUP, bytes);
  return edit->size == 0 || cmdlet_apply_edit(cmdlet, edit, NULL);
}

static bool check_vm_folder(struct cmdlet *cmdlet, uint32_t vm, const char *parameter) {
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, vm);
  const char *given = cmdlet_value(cmdlet, parameter);
  char path[FILE_PATH_SIZE];
  return given == NULL || !file_path_join("", given, path) ||
         file_check_verified(
             cmdlet, vm, file_volume_of_path(cluster, cluster_vm(cluster, vm)->host, path), path);
}

static void set_vm(struct cmdlet *cmdlet, const char *new_name) {
  struct world *world = cmdlet->scenario->world;
  struct hardware_edit edit;
  hardware_edit_begin(&edit, cmdlet_vm(cmdlet));
  if (edit.vm == CLUSTER_NONE || !check_vm_folder(cmdlet, edit.vm, "SnapshotFileLocation") ||
      !check_vm_folder(cmdlet, edit.vm, "SmartPagingFilePath") ||
      !cmdlet_read_settings(cmdlet, &edit, HW_VM, hardware_of_vm(edit.vm)) ||
      !cmdlet_read_flags(cmdlet, &edit, HW_VM_DYNAMIC_MEMORY, "DynamicMemory", "StaticMemory"))
    return;
  uint32_t status = new_name == NULL
                        ? (uint32_t)WIN32_SUCCESS
                        : vm_settings_name_refusal(world_cluster(world), edit.vm, new_name);
  if (status == WIN32_SUCCESS && apply_with_memory(cmdlet, &edit, "MemoryStartupBytes") &&
      new_name != NULL)
    status = world_rename_vm(world, edit.vm, new_name);
  if (status == WIN32_OBJECT_ALREADY_EXISTS)
    world_meet_difference(world, DIFFERENCE_EQUAL_VM_NAMES);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "'%s' could not be renamed to '%s'.", cmdlet_value(cmdlet, "Name"),
                 new_name);
}

void cmdlet_set_vm(struct cmdlet *cmdlet) {
  set_vm(cmdlet, cmdlet_value(cmdlet, "NewVMName"));
}

void cmdlet_rename_vm(struct cmdlet *cmdlet) {
  set_vm(cmdlet, cmdlet_value(cmdlet, "NewName"));
}

void cmdlet_get_vm_memory(struct cmdlet *cmdlet) {
  struct table table = {.column_count = 5,
                        .columns = {{"VMName", false},
                                    {"DynamicMemoryEnabled", false},
                                    {"Minimum(M)", false},
                                    {"Startup(M)", false},
                                    {"Maximum(M)", false}}};
  struct hardware_object object = {0};
  uint32_t vm = cmdlet_vm(cmdlet);
  if (vm == CLUSTER_NONE)
    return;
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, vm);
  char id[DEVICE_ID_SIZE];
  hardware_object_add_vm(&object, cmdlet->scenario->world, vm);
  hardware_object_add(&object,
                      MEMBERS(member_text("Name", "Memory"),
                              member_text("Id", device_id(cluster, vm, DEVICE_OF_MEMORY, id)),
                              member_number("Startup", vm_memory_startup(cluster, vm))));
  hardware_object_add_settings(&object, cluster, hardware_of_vm(vm), "VMMemory");
  hardware_object_show_megabytes(&object, "Minimum", "Minimum(M)");
  hardware_object_show_megabytes(&object, "Startup", "Startup(M)");
  hardware_object_show_megabytes(&object, "Maximum", "Maximum(M)");
  scenario_add_row(cmdlet->scenario, &table, object.members);
  scenario_print_table(cmdlet->scenario, &table);
}

void cmdlet_set_vm_memory(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  hardware_edit_begin(&edit, cmdlet_vm(cmdlet));
  if (edit.vm != CLUSTER_NONE &&
      cmdlet_read_settings(cmdlet, &edit, HW_VM, hardware_of_vm(edit.vm)) &&
      apply_with_memory(cmdlet, &edit, "StartupBytes") &&
      cmdlet_argument(cmdlet, "Passthru") != NULL)
    cmdlet_get_vm_memory(cmdlet);
}

void cmdlet_update_vm_version(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  hardware_edit_begin(&edit, cmdlet_vm(cmdlet));
  if (edit.vm == CLUSTER_NONE)
    return;
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, edit.vm);
  uint32_t host = cluster_vm(cluster, edit.vm)->host;
  uint32_t newest = vm_version_default(cluster, host);
  if (vm_version(cluster, edit.vm) >= newest) {
    scenario_warn(cmdlet->scenario,
                  "'%s' already has the newest configuration version that %s supports.",
                  cmdlet_value(cmdlet, "Name"),
                  newest == vm_version_of_level(host_os(cluster, host))
                      ? "its host"
                      : "the functional level of the cluster");
    return;
  }
  hardware_edit_set(&edit, hardware_of_vm(edit.vm), HW_VM_VERSION, newest);
  (void)cmdlet_apply_edit(cmdlet, &edit, NULL);
}
