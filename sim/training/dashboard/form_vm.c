/* The forms of a VM: its settings, moving its storage, and comparing it with a host. */
#include "model/hardware/automatic_action.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_memory.h"
#include "model/hardware/vm_storage.h"
#include "model/state/node_set.h"
#include "sim/requests/world_load.h"
#include "sim/scenario/cmdlets/hyperv/vm_drive.h"
#include "sim/training/dashboard/form.h"
#include <stdio.h>
#include <string.h>

static const char *vm_name(const struct form *form) {
  return cluster_name(form->cluster, OBJECT_VM, form->link.index);
}

static const struct vm *vm_of(const struct form *form) {
  return cluster_vm(world_view_of_machine(form->world, form->link.index), form->link.index);
}

static uint64_t setting(struct form *form, enum hardware_item item, const char *label) {
  return form_setting(form, item, label,
                      hardware_number(form->cluster, hardware_of_vm(form->link.index), item));
}

static void add_memory(struct form *form) {
  uint32_t present = (uint32_t)(vm_memory_startup(form->cluster, form->link.index) >> 20);
  form_optional_command(form, "Set-VMMemory -VMName %s", AS_PATTERN(vm_name(form)));
  uint32_t startup = form_number(form, "memory", "Startup memory in MB", present);
  if (startup != present)
    form_add(form, " -StartupBytes %uMB", (unsigned)startup);
  if (setting(form, HW_VM_DYNAMIC_MEMORY, "Enable dynamic memory") == 0)
    return;
  (void)setting(form, HW_VM_MEMORY_MINIMUM, "Minimum memory in MB");
  (void)setting(form, HW_VM_MEMORY_MAXIMUM, "Maximum memory in MB");
}

static void add_dvd_drive(struct form *form, uint32_t drive) {
  const struct cluster *cluster = form->cluster;
  uint32_t slot = (uint32_t)hardware_number(cluster, drive, HW_DRIVE_SLOT);
  uint32_t file = vm_storage_file_in(cluster, drive);
  unsigned controller = slot_controller(slot), location = slot % CONTROLLER_SLOTS;
  const char *present = file == CLUSTER_NONE ? "" : disk_file_path(cluster, file);
  char key[32], label[64];
  (void)snprintf(key, sizeof key, "dvd%u", (unsigned)slot);
  (void)snprintf(label, sizeof label, "Image in DVD drive %u:%u", controller, location);
  const char *path = form_text(form, key, label, present);
  if (strcmp(path, present) != 0)
    form_command(
        form, "Set-VMDvdDrive -VMName %s -ControllerNumber %u -ControllerLocation %u -Path %s",
        AS_PATTERN(vm_name(form)), controller, location, path[0] != '\0' ? AS_NAME(path) : "$null");
}

void form_vm_settings(struct form *form) {
  const struct cluster *cluster = form->cluster;
  uint32_t vm = form->link.index, drive = CLUSTER_NONE;
  form_title(form, "Settings of %s", vm_name(form));
  if (vm_of(form)->state != VM_DISABLED)
    form_help(form, "Hyper-V changes some settings only while the VM is off.");
  add_memory(form);
  form_optional_command(form, "Set-VMProcessor -VMName %s", AS_PATTERN(vm_name(form)));
  (void)setting(form, HW_VM_PROCESSORS, "Virtual processors");
  (void)setting(form, HW_VM_PROCESSOR_COMPATIBILITY,
                "Migrate to a computer with a different processor version");
  while ((drive = hardware_next(cluster, hardware_of_vm(vm), HW_DRIVE, drive)) != CLUSTER_NONE)
    if (hardware_number(cluster, drive, HW_DRIVE_IS_DVD) != 0)
      add_dvd_drive(form, drive);
  if (vm_of(form)->group != CLUSTER_NONE) /* the cluster starts and stops it */
    return;
  form_optional_command(form, "Set-VM -Name %s", AS_PATTERN(vm_name(form)));
  (void)form_setting(form, HW_VM_START_ACTION, "Automatic start action",
                     automatic_start_action(cluster, vm));
  (void)form_setting(form, HW_VM_STOP_ACTION, "Automatic stop action",
                     automatic_stop_action(cluster, vm));
}

void form_move_storage(struct form *form) {
  form_title(form, "Move the storage of %s", vm_name(form));
  form_help(form, "Moves its configuration and all its virtual hard disks. The VM stays on its "
                  "host, and keeps running.");
  form_command(form, "Move-VMStorage -Name %s -DestinationStoragePath ", AS_PATTERN(vm_name(form)));
  form_add_folder(form, vm_name(form), "");
  form_add(form, " -AsJob");
}

void form_compare_vm(struct form *form) {
  form_title(form, "Check whether %s can move", vm_name(form));
  form_node_options(form, node_set_all(form->cluster) & ~node_set_of(vm_of(form)->host), 0);
  uint32_t host = form_choice(form, "host", "Destination host");
  if (host != CLUSTER_NONE)
    form_command(form, "Compare-VM -Name %s -DestinationHost %s", AS_PATTERN(vm_name(form)),
                 AS_NAME(cluster_name(form->cluster, OBJECT_NODE, host)));
}

void form_vm_load(struct form *form) {
  uint64_t mebibytes = (world_load(form->world, form->link.index) + (1 << 19)) >> 20;
  uint32_t present = mebibytes < UINT32_MAX ? (uint32_t)mebibytes : UINT32_MAX;
  form_title(form, "Memory load of %s", vm_name(form));
  form_help(form, "This changes the simulated guest. A real cluster has no such command.");
  uint32_t rate = form_number(form, "rate", "Memory that it changes, in MiB/s", present);
  if (rate != present)
    form_command(form, "guest %s dirty-rate=%uMiB/s", AS_NAME(vm_name(form)), (unsigned)rate);
}
