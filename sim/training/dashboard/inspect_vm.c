/* The inspection of a VM, with or without a role. */
#include "model/hardware/disk_file.h"
#include "model/hardware/hardware.h"
#include "model/hardware/network_adapter.h"
#include "model/hardware/vm_memory.h"
#include "model/hardware/vm_storage.h"
#include "model/hardware/vm_version.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_settings.h"
#include "model/nodes/node.h"
#include "sim/requests/world_load.h"
#include "sim/requests/world_moves.h"
#include "sim/scenario/cmdlets/hyperv/vm_drive.h"
#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/commands/guest_load.h"
#include "sim/scenario/reading/migration_figures.h"
#include "sim/text/amount_text.h"
#include "sim/training/dashboard/inspection_sheet.h"
#include "sim/training/dashboard/migration_panel.h"
#include <stdio.h>
#include <string.h>

/* Hyper-V's cmdlets read the name of a VM as a pattern. */
#define VM_PATTERN(sheet, vm) AS_PATTERN(cluster_name((sheet)->cluster, OBJECT_VM, vm))

static const struct vm *inspected_vm(const struct inspection *sheet, uint32_t vm) {
  return cluster_vm(world_view_of_machine(sheet->world, vm), vm);
}

static void add_vm_memory(struct inspection *sheet, uint32_t index, const char *name) {
  const struct cluster *cluster = sheet->cluster;
  const struct vm *vm = inspected_vm(sheet, index);
  uint64_t startup = vm_memory_startup(cluster, index), mebibyte = UINT64_C(1) << 20;
  struct amount_text amount = amount_of_bytes(startup);
  if ((vm->state == VM_DISABLED || vm_settings_can_resize(cluster, index)) &&
      startup % (2 * mebibyte) == 0)
    inspection_setting(sheet, "Startup memory", amount.text, form_about(FORM_VM_SETTINGS, index),
                       "Set-VMMemory -VMName %s -StartupBytes %lluMB", name,
                       (unsigned long long)(startup / mebibyte));
  else
    inspection_value(sheet, "Startup memory", "%s", amount.text);
  if (hardware_number(cluster, hardware_of_vm(index), HW_VM_DYNAMIC_MEMORY) != 0)
    inspection_value(
        sheet, "Dynamic memory", "%s assigned",
        amount_of_bytes(virtual_machine_has_partition(vm->state) ? vm->memory : 0).text);
}

static void add_memory_load(struct inspection *sheet, uint32_t vm) {
  struct world_vm load;
  world_get_load(sheet->world, vm, &load);
  text_clear(&sheet->line);
  guest_load_write(&load, &sheet->line);
  inspection_setting(sheet, "Memory load", amount_of_rate(world_load(sheet->world, vm)).text,
                     form_about(FORM_VM_LOAD, vm), "guest %s %s",
                     inspection_name(sheet, OBJECT_VM, vm).text, text_get(&sheet->line));
}

static void add_processors(struct inspection *sheet, uint32_t vm, const char *name) {
  const struct cluster *cluster = sheet->cluster;
  bool compatible =
      hardware_number(cluster, hardware_of_vm(vm), HW_VM_PROCESSOR_COMPATIBILITY) != 0;
  char count[24];
  (void)snprintf(count, sizeof count, "%u",
                 (unsigned)hardware_number(cluster, hardware_of_vm(vm), HW_VM_PROCESSORS));
  inspection_setting(sheet, "Processors", count, form_about(FORM_VM_SETTINGS, vm),
                     "Set-VMProcessor -VMName %s -Count %s", name, count);
  inspection_setting(sheet, "Processor compatibility", compatible ? "True" : "False",
                     form_about(FORM_VM_SETTINGS, vm),
                     "Set-VMProcessor -VMName %s -CompatibilityForMigrationEnabled $%s", name,
                     compatible ? "true" : "false");
}

static void add_devices(struct inspection *sheet, uint32_t vm) {
  static const char *const links[] = {[ADAPTER_LINK_UNUSED] = "Not connected",
                                      [ADAPTER_LINK_NO_SWITCH] = " (no such switch on this host)",
                                      [ADAPTER_LINK_HOST_ONLY] = "",
                                      [ADAPTER_LINK_DOWN] = " (disconnected)",
                                      [ADAPTER_LINK_UP] = ""};
  const struct cluster *cluster = sheet->cluster;
  uint32_t owner = hardware_of_vm(vm), device = CLUSTER_NONE;
  const char *path = hardware_text(cluster, owner, HW_VM_PATH);
  if (path[0] != '\0')
    inspection_value(sheet, "Configuration", "%s", path);
  uint32_t csv = vm_storage_configuration_csv(world_view_of_machine(sheet->world, vm), vm);
  if (csv != CLUSTER_NONE)
    inspection_value(sheet, "Volume", "%s", cluster_name(cluster, OBJECT_RESOURCE, csv));
  while ((device = hardware_next(cluster, owner, HW_DRIVE, device)) != CLUSTER_NONE) {
    uint32_t file = vm_storage_file_in(cluster, device);
    inspection_value(
        sheet, hardware_number(cluster, device, HW_DRIVE_IS_DVD) != 0 ? "DVD drive" : "Hard drive",
        "%s", file == CLUSTER_NONE ? "Empty" : disk_file_path(cluster, file));
  }
  if (inspected_vm(sheet, vm)->adapter != CLUSTER_NONE)
    inspection_value(sheet, "Network", "%s",
                     cluster_name(cluster, OBJECT_NETWORK, inspected_vm(sheet, vm)->adapter));
  while ((device = hardware_next(cluster, owner, HW_ADAPTER, device)) != CLUSTER_NONE) {
    const char *name = hardware_text(cluster, device, HW_ADAPTER_SWITCH);
    enum adapter_link link =
        network_adapter_link(cluster, vm, device, inspected_vm(sheet, vm)->host);
    if (name[0] != '\0' || link == ADAPTER_LINK_UNUSED)
      inspection_value(sheet, "Virtual switch", "%s%s", name, links[link]);
  }
}

static void add_migration_result(struct inspection *sheet, uint32_t vm,
                                 const struct migration_report *report) {
  const struct cluster *side = world_view_of_machine(sheet->world, vm);
  char text[3 * NAME_BYTES_MAX + 256];
  if (cluster_vm(side, vm)->migration.phase == MIGRATION_FAILURE) {
    struct logged entry = event_log_migration_failure(side, vm);
    (void)event_log_text(side, &entry, text, sizeof text);
    inspection_value(sheet, "Result", "%s", text);
    return;
  }
  inspection_value(sheet, "Result", "%s", migration_panel_result(report->outcome).text);
}

static void add_last_migration(struct inspection *sheet, uint32_t vm) {
  const struct cluster *cluster = sheet->cluster;
  struct migration_report report;
  world_report_migration(sheet->world, vm, &report);
  bool failed = inspected_vm(sheet, vm)->migration.phase == MIGRATION_FAILURE;
  if (report.attempt == 0 && !failed)
    return;
  inspection_section(sheet, "Last live migration");
  add_migration_result(sheet, vm, &report);
  if (report.attempt == 0 || (failed && report.phase != MIGRATION_FAILURE))
    return; /* it was refused before it began: the report is that of an earlier one */
  inspection_value(sheet, "From", "%s", cluster_name(cluster, OBJECT_NODE, report.source));
  inspection_value(sheet, "To", "%s", cluster_name(cluster, OBJECT_NODE, report.destination));
  if (report.network != CLUSTER_NONE)
    inspection_value(sheet, "Network", "%s", cluster_name(cluster, OBJECT_NETWORK, report.network));
  uint64_t end = vm_migration_active(report.phase) ? world_now(sheet->world) : report.ended_at;
  if (end >= report.requested_at)
    inspection_value(sheet, "Duration", "%s", amount_of_time(end - report.requested_at).text);
  inspection_value(sheet, "Memory sent", "%s", amount_of_bytes(report.bytes).text);
  inspection_value(sheet, "Memory passes", "%u", (unsigned)migration_passes(&report));
  if (report.resumed_at != 0)
    inspection_value(sheet, "Blackout", "%s",
                     amount_of_time(report.resumed_at - report.stopped_at).text);
}

void inspect_vm_properties(struct inspection *sheet, uint32_t vm) {
  const struct cluster *side = world_view_of_machine(sheet->world, vm);
  const char *name = VM_PATTERN(sheet, vm);
  const char *heartbeat = vm_object_heartbeat(side, vm);
  char room[SETTING_VERSION_SIZE];
  const char *version = setting_version_text(vm_version(side, vm), room);
  add_last_migration(sheet, vm);
  struct move_report move = world_report_move(sheet->world, vm);
  if (move.error[0] != '\0') {
    inspection_section(sheet, "Last move by Hyper-V");
    inspection_value(sheet, "Result", "%s", move.error);
  }
  inspection_section(sheet, "Virtual machine");
  inspection_value(sheet, "VmState", "%s", migration_panel_vm_state(sheet, vm).text);
  inspection_value(sheet, "MigrationState", "%s", migration_panel_state(sheet, vm).text);
  if (heartbeat != NULL) {
    inspection_value(sheet, "Heartbeat", "%s", heartbeat);
    inspection_value(sheet, "Uptime", "%s",
                     amount_of_time(world_uptime(sheet->world, vm) / 1000000 * 1000000).text);
  }
  add_vm_memory(sheet, vm, name);
  add_memory_load(sheet, vm);
  add_processors(sheet, vm, name);
  inspection_value(sheet, "Generation", "%u",
                   (unsigned)hardware_number(side, hardware_of_vm(vm), HW_VM_GENERATION));
  if (version != NULL)
    inspection_value(sheet, "Version", "%s", version);
  add_devices(sheet, vm);
  migration_panel_add(sheet, vm);
}

/* --- actions --- */

void inspect_vm_power(struct inspection *sheet, uint32_t index) {
  static const struct {
    enum event_kind event;
    const char *label, *command, *option;
  } rows[] = {{EVENT_GUEST_START, "Start", "Start-VM -Name", ""},
              {EVENT_GUEST_RESUME, "Resume", "Resume-VM -Name", ""},
              {EVENT_GUEST_PAUSE, "Pause", "Suspend-VM -Name", ""},
              {EVENT_GUEST_SAVE, "Save", "Save-VM -Name", ""},
              {EVENT_GUEST_SHUT_DOWN, "Shut down", "Stop-VM -Name", ""},
              {EVENT_GUEST_TURN_OFF, "Turn off", "Stop-VM -Name", " -TurnOff"},
              {EVENT_GUEST_DISCARD, "Delete saved state", "Remove-VMSavedState -VMName", ""}};
  const struct vm *vm = inspected_vm(sheet, index);
  if (!cluster_host(sheet->cluster, vm->host)->powered || vm_migration_active(vm->migration.phase))
    return;
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (virtual_machine_state_allows(vm->state, rows[i].event) &&
        (rows[i].event != EVENT_GUEST_START || vm->group == CLUSTER_NONE))
      inspection_action(sheet, rows[i].label, "%s %s%s", rows[i].command, VM_PATTERN(sheet, index),
                        rows[i].option);
}

static void add_ejects(struct inspection *sheet, uint32_t vm, const char *name) {
  const struct cluster *cluster = sheet->cluster;
  for (uint32_t drive = CLUSTER_NONE;
       (drive = hardware_next(cluster, hardware_of_vm(vm), HW_DRIVE, drive)) != CLUSTER_NONE;) {
    uint32_t slot = (uint32_t)hardware_number(cluster, drive, HW_DRIVE_SLOT);
    uint32_t file = vm_storage_file_in(cluster, drive);
    if (file == CLUSTER_NONE || hardware_number(cluster, drive, HW_DRIVE_IS_DVD) == 0)
      continue;
    const char *path = disk_file_path(cluster, file), *last = strrchr(path, '\\');
    inspection_action(
        sheet, inspection_label("Eject", last == NULL ? path : last + 1).text,
        "Set-VMDvdDrive -VMName %s -ControllerNumber %u -ControllerLocation %u -Path $null", name,
        (unsigned)slot_controller(slot), (unsigned)(slot % CONTROLLER_SLOTS));
  }
}

static void add_switches(struct inspection *sheet, uint32_t vm, const char *name) {
  const struct cluster *cluster = sheet->cluster;
  uint32_t host = hardware_of_host(inspected_vm(sheet, vm)->host);
  uint32_t adapter = hardware_next(cluster, hardware_of_vm(vm), HW_ADAPTER, CLUSTER_NONE);
  bool one_adapter = adapter == CLUSTER_NONE ? network_adapter_has_default(cluster, vm)
                                             : hardware_next(cluster, hardware_of_vm(vm),
                                                             HW_ADAPTER, adapter) == CLUSTER_NONE;
  for (uint32_t device = CLUSTER_NONE;
       one_adapter && (device = hardware_next(cluster, host, HW_SWITCH, device)) != CLUSTER_NONE;) {
    const char *to = hardware_text(cluster, device, HW_SWITCH_NAME);
    if (strlen(to) < NAME_BYTES_MAX &&
        strcmp(to, hardware_text(cluster, adapter, HW_ADAPTER_SWITCH)) != 0)
      inspection_action(sheet, inspection_label("Connect to switch", to).text,
                        "Connect-VMNetworkAdapter -VMName %s -SwitchName %s", name, AS_NAME(to));
  }
}

static void add_vm_dialogs(struct inspection *sheet, uint32_t vm) {
  const struct cluster *cluster = sheet->cluster;
  inspection_dialog(sheet, NULL, form_about(FORM_VM_SETTINGS, vm));
  if (!functional_level(cluster->level)->moves_with_context)
    return;
  if (cluster->count[OBJECT_NODE] > 1)
    inspection_dialog(sheet, NULL, form_about(FORM_COMPARE_VM, vm));
  inspection_menu(sheet, "");
  if (!vm_move_is_active(cluster, vm))
    inspection_dialog(sheet, NULL, form_about(FORM_MOVE_STORAGE, vm));
}

void inspect_vm_devices_and_faults(struct inspection *sheet, uint32_t index) {
  const struct vm *vm = inspected_vm(sheet, index);
  const char *name = VM_PATTERN(sheet, index);
  if (!cluster_host(sheet->cluster, vm->host)->powered)
    return;
  inspection_menu(sheet, "Settings");
  add_ejects(sheet, index, name);
  add_switches(sheet, index, name);
  if (vm->state == VM_DISABLED &&
      vm_version(sheet->cluster, index) < vm_version_default(sheet->cluster, vm->host))
    inspection_action(sheet, "Upgrade the configuration version",
                      "Update-VMVersion -Name %s -Force", name);
  if (vm->application_failed)
    inspection_action(sheet, "Reset the monitored state",
                      "Reset-ClusterVMMonitoredState -VirtualMachine %s",
                      inspection_name(sheet, OBJECT_VM, index).text);
  add_vm_dialogs(sheet, index);
  inspection_fault_menu(sheet, "Faults");
  if (hardware_is_set(sheet->cluster, hardware_of_vm(index), HW_VM_STAGED_FAILURE))
    inspection_fault(sheet, "Let live migrations work again", "migration", "works",
                     (struct event){.kind = EVENT_FAIL_MIGRATIONS_OF, .subject = index});
  if (vm->worker_hung)
    inspection_fault(sheet, "Let the VM respond again", "vm", "return",
                     (struct event){.kind = EVENT_WORKER_RESPONDS, .subject = index});
  else
    inspection_fault(sheet, "Make the VM's start, stop or migration hang", "vm", "hangs",
                     (struct event){.kind = EVENT_WORKER_HANGS, .subject = index});
  if (!virtual_machine_has_partition(vm->state))
    return;
  inspection_fault(sheet, "Crash the VM", "vm", "crash",
                   (struct event){.kind = EVENT_GUEST_CRASHED, .subject = index});
  inspection_fault(sheet, "Fail a monitored application", "vm", "application",
                   (struct event){.kind = EVENT_APPLICATION_FAILED, .subject = index});
  if (vm->heartbeat_lost)
    inspection_fault(sheet, "Restore the guest's heartbeat", "heartbeat", "return",
                     (struct event){.kind = EVENT_HEARTBEAT_BACK, .subject = index});
  else
    inspection_fault(sheet, "Stop the guest's heartbeat", "heartbeat", "lost",
                     (struct event){.kind = EVENT_HEARTBEAT_LOST, .subject = index});
}

void inspect_vm(struct inspection *sheet, uint32_t index) {
  const struct cluster *cluster = sheet->cluster;
  const struct vm *vm = cluster_vm(cluster, index);
  struct workload workload = {CLUSTER_NONE, index};
  struct status_note note = status_note_of_workload(sheet->world, workload);
  const char *name = VM_PATTERN(sheet, index);
  sheet->type = "Virtual machine, not clustered";
  sheet->status = status_of_workload(cluster, workload);
  inspection_section(sheet, "General");
  inspection_state(sheet, &note);
  inspection_value(sheet, "Host", "%s", cluster_name(cluster, OBJECT_NODE, vm->host));
  inspect_vm_properties(sheet, index);
  inspection_menu(sheet, "Virtual machine");
  inspect_vm_power(sheet, index);
  if (node_takes_part(cluster, vm->host))
    inspection_action(sheet, "Make highly available", "Add-ClusterVirtualMachineRole -VMName %s",
                      inspection_name(sheet, OBJECT_VM, index).text);
  inspection_menu(sheet, "Move");
  bool can_move = cluster_host(cluster, vm->host)->powered && !vm_move_is_active(cluster, index) &&
                  functional_level(cluster->level)->moves_with_context;
  for (uint32_t host = 0; can_move && host < cluster->count[OBJECT_NODE]; host++)
    if (host != vm->host && cluster_host(cluster, host)->powered)
      inspection_action(sheet,
                        inspection_label("To", cluster_name(cluster, OBJECT_NODE, host)).text,
                        "Move-VM -Name %s -DestinationHost %s -AsJob", name,
                        inspection_name(sheet, OBJECT_NODE, host).text);
  inspect_vm_devices_and_faults(sheet, index);
}
