/* New-VM.  Everything is checked before the VM is defined, so that a refusal leaves nothing behind.
 */
#include "model/hardware/vm_version.h"
#include "model/resources/shared_volume.h"
#include "sim/requests/default_folder.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/hyperv/adapter_selection.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/cmdlets/hyperv/vm_drive.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/language/scenario_host.h"
#include <stdio.h>
#include <string.h>

/* The page of New-VM says 512 MB; see docs/fidelity/hardware.md "new-vm-memory". */
static uint64_t default_memory(const struct cluster *cluster, uint32_t host) {
  bool is_larger = host != CLUSTER_NONE && host_os(cluster, host) >= LEVEL_WS2019;
  return (uint64_t)(is_larger ? 1024 : 512) << 20;
}

static bool read_version(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host) {
  const char *text = cmdlet_value(cmdlet, "Version");
  if (setting_add_version(world_cluster(cmdlet->scenario->world), edit, host, text))
    return true;
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                  "-Version '%s': expected a version that Get-VMHostSupportedVersion lists.", text);
  return false;
}

static bool read_boot_device(struct cmdlet *cmdlet, struct hardware_edit *edit,
                             uint32_t generation) {
  /* The name, and what it means for generations 1 and 2 (the page of New-VM). */
  static const char *const devices[][3] = {
      {"CD", "CD", "CD"},
      {"Floppy", "Floppy", NULL},
      {"IDE", "IDE", NULL},
      {"VHD", "IDE", "VHD"},
      {"LegacyNetworkAdapter", "LegacyNetworkAdapter", NULL},
      {"NetworkAdapter", "LegacyNetworkAdapter", "NetworkAdapter"}};
  const char *name = cmdlet_value(cmdlet, "BootDevice");
  if (name == NULL)
    return true;
  for (size_t i = 0; i < sizeof devices / sizeof devices[0]; i++)
    if (object_name_is(name, devices[i][0]) && devices[i][generation] != NULL) {
      hardware_edit_set_text(edit, hardware_of_vm(edit->vm), HW_VM_BOOT_ORDER,
                             devices[i][generation]);
      return true;
    }
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                  "-BootDevice '%s': a virtual machine of generation %u has no such device.", name,
                  generation);
  return false;
}

/* The default in vm_setting.def is On, and must stay, because databases do not store defaults. */
static void turn_debugger_mode_off(struct hardware_edit *edit) {
  uint64_t off = 0;
  (void)setting_parse(HW_VM_COM1_DEBUGGER, "Off", &off);
  hardware_edit_set(edit, hardware_of_vm(edit->vm), HW_VM_COM1_DEBUGGER, off);
  hardware_edit_set(edit, hardware_of_vm(edit->vm), HW_VM_COM2_DEBUGGER, off);
}

/* A scenario file describes a cluster, and leaves out where the files of its VMs are. */
static bool is_of_scenario_file(const struct scenario *scenario) {
  const struct scenario_host *host = scenario->options->host;
  return scenario->answer == NULL || (host != NULL && host->runs_scenario);
}

void cmdlet_new_vm(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  const struct cluster *cluster = world_cluster(scenario->world);
  const char *name = cmdlet_value(cmdlet, "Name");
  struct world_vm vm = {.name = name != NULL ? name : "New Virtual Machine",
                        .node = cmdlet_host(cmdlet)};
  vm.memory = default_memory(cluster, vm.node);
  struct hardware_edit edit;
  hardware_edit_begin(&edit, cluster->count[OBJECT_VM]);
  edit.defines = true;
  if (vm.node == CLUSTER_NONE || !cmdlet_size(cmdlet, "MemoryStartupBytes", &vm.memory) ||
      !cmdlet_check_memory_sizes(cmdlet) ||
      !cmdlet_read_settings(cmdlet, &edit, HW_VM, hardware_of_vm(edit.vm)))
    return;
  struct event so_far = hardware_edit_event(&edit);
  uint32_t generation =
      (uint32_t)hardware_edit_result(cluster, &so_far, hardware_of_vm(edit.vm), HW_VM_GENERATION);
  if (!item_accepts(HW_VM_MEMORY_STARTUP, vm.memory)) {
    cmdlet_error(cmdlet, WIN32_INVALID_PARAMETER,
                 "-MemoryStartupBytes: expected a size such as 4GB, at most 240TB.");
    return;
  }
  turn_debugger_mode_off(&edit);
  if (!read_version(cmdlet, &edit, vm.node) || !read_boot_device(cmdlet, &edit, generation) ||
      !new_vm_add_adapter(cmdlet, &edit, vm.node) ||
      !new_vm_add_disks(cmdlet, &edit, vm.node, vm.name, generation) ||
      !cmdlet_check_edit(cmdlet, &edit))
    return;
  uint32_t status = world_define_vm(scenario->world, &vm);
  if (status == WIN32_OBJECT_ALREADY_EXISTS)
    world_meet_difference(scenario->world, DIFFERENCE_EQUAL_VM_NAMES);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(cmdlet, status, "The virtual machine '%s' could not be created.", vm.name);
    return;
  }
  if (!is_of_scenario_file(scenario) && !default_folder_watch(scenario->world, edit.vm)) {
    (void)scenario_bad(scenario, 0, "out of memory");
    return;
  }
  struct table table = vm_object_table(scenario->world);
  if (cmdlet_apply_edit(cmdlet, &edit, NULL))
    vm_object_add_row(scenario, &table, edit.vm);
  scenario_print_table(scenario, &table);
}
