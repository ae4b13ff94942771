#include "sim/scenario/cmdlets/hyperv/vm_object.h"
#include "model/hardware/automatic_action.h"
#include "model/hardware/disk_growth.h"
#include "model/hardware/vm_checkpoint.h"
#include "model/hardware/vm_memory.h"
#include "model/hardware/vm_version.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move.h"
#include "model/reports/describe.h"
#include "model/resources/shared_volume.h"
#include "sim/requests/world_differences.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/cmdlets/hyperv/guest_report.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/cmdlets/hyperv/long_notes.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/language/calendar.h"
#include <stdio.h>

/* VMState (Microsoft.HyperV.PowerShell); a VmState is an EnabledState. */
const char *vm_object_state(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (disk_growth_has_paused(cluster, index))
    return "PausedCritical";
  switch (vm->state) {
  case VM_ENABLED:
    return "Running";
  case VM_DISABLED:
  case VM_UNKNOWN: /* it has failed over, and has not started on this host */
    return "Off";
  case VM_SUSPENDED:
    return "Saved";
  case VM_PAUSED:
    return vm->critical ? "PausedCritical" : "Paused";
  default: /* Starting, Saving, Stopping, Pausing, Resuming */
    return describe_vm_state(vm->state);
  }
}

static const char *status_words(const struct vm *vm, struct vm_move move) {
  if (!vm->critical && move.phase != VM_MOVE_ENDED && !vm_migration_active(vm->migration.phase))
    return "Moving storage";
  return vm->critical ? "Cannot connect to virtual machine configuration storage"
         : vm_migration_active(vm->migration.phase) ? "Migrating virtual machine"
                                                    : "Operating normally";
}

/* VMHeartbeatStatus; one without a partition has none. */
const char *vm_object_heartbeat(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (!virtual_machine_has_partition(vm->state))
    return NULL;
  if (hardware_number(cluster, hardware_of_vm(index), HW_VM_HEARTBEAT_SERVICE) == 0)
    return "Disabled";
  if (vm->state == VM_PAUSED || vm->state == VM_STARTING || vm->booting)
    return vm->state == VM_PAUSED ? "Paused" : "NoContact";
  if (vm->heartbeat_lost)
    return "LostCommunication";
  return vm->application_failed ? "OkApplicationsCritical" : "OkApplicationsHealthy";
}

struct table vm_object_table(const struct world *world) {
  bool has_version = world_cluster(world)->level >= LEVEL_WS2016;
  return (struct table){.column_count = 13,
                        .unprinted = has_version ? 6 : 7,
                        .columns = {{"Name", false},
                                    {"State", false},
                                    {"CPUUsage(%)", false},
                                    {"MemoryAssigned(M)", false},
                                    {"Uptime", false},
                                    {"Status", false},
                                    {"Version", false},
                                    {"ComputerName", false},
                                    {"Id", false},
                                    {"IsClustered", false},
                                    {"MemoryStartup", false},
                                    {"Heartbeat", false},
                                    {"Path", false}}};
}

static const char *memory_status(const struct cluster *cluster, uint32_t index, uint64_t demand) {
  uint64_t assigned = cluster_vm(cluster, index)->memory;
  if (demand == 0 || !hardware_is_set(cluster, hardware_of_vm(index), HW_VM_DYNAMIC_MEMORY))
    return "";
  return assigned < demand ? "Warning" : assigned < vm_memory_wanted(cluster, index) ? "Low" : "OK";
}

static const char *folder_or(const struct cluster *cluster, uint32_t vm, enum hardware_item setting,
                             const char *otherwise) {
  const char *folder = hardware_text(cluster, hardware_of_vm(vm), setting);
  return folder[0] != '\0' ? folder : otherwise;
}

const char *vm_object_folder(const struct cluster *cluster, uint32_t vm, enum hardware_item folder,
                             char buffer[SHARED_VOLUME_NAME_MAX]) {
  uint32_t volume = cluster_vm(cluster, vm)->volume;
  const char *usual = volume == CLUSTER_NONE ? hardware_text(cluster, CLUSTER_NONE, HW_HOST_VM_PATH)
                                             : shared_volume_path(cluster, volume, 0, buffer);
  return folder_or(cluster, vm, folder, folder_or(cluster, vm, HW_VM_PATH, usual));
}

uint64_t vm_object_critical_minutes(const struct world *world, uint32_t vm) {
  const struct cluster *cluster = world_cluster(world);
  return hardware_is_set(cluster, hardware_of_vm(vm), HW_VM_CRITICAL_TIMEOUT)
             ? hardware_number(cluster, hardware_of_vm(vm), HW_VM_CRITICAL_TIMEOUT)
             : world_timing(world, "critical") / 60000000;
}

/* The members that no table prints. */
static void add_details(struct hardware_object *object, const struct world *world, uint32_t vm,
                        const char *path) {
  const struct cluster *cluster = world_view_of_machine(world, vm);
  uint32_t owner = hardware_of_vm(vm);
  uint64_t demand = world_memory_demand(world, vm);
  uint64_t timeout = vm_object_critical_minutes(world, vm);
  bool second = hardware_number(cluster, owner, HW_VM_GENERATION) == 2;
  uint32_t checkpoint = (uint32_t)hardware_number(cluster, owner, HW_VM_CHECKPOINT);
  hardware_object_add(
      object,
      MEMBERS(member_text("ParentSnapshotId",
                          vm_checkpoint_id(cluster, checkpoint, object->words[object->count])),
              member_text("ParentSnapshotName", vm_checkpoint_name(cluster, checkpoint))));
  hardware_object_add_settings(object, cluster, owner, "VirtualMachine");
  hardware_object_add_choice(object, "AutomaticStartAction", HW_VM_START_ACTION,
                             automatic_start_action(cluster, vm));
  hardware_object_add_choice(object, "AutomaticStopAction", HW_VM_STOP_ACTION,
                             automatic_stop_action(cluster, vm));
  hardware_object_add(
      object,
      MEMBERS(
          member_number("AutomaticCriticalErrorActionTimeout", timeout),
          member_number("MemoryDemand", demand),
          member_text("MemoryStatus", memory_status(cluster, vm, demand)),
          member_text("ConfigurationLocation", path),
          member_text("SnapshotFileLocation", folder_or(cluster, vm, HW_VM_SNAPSHOT_PATH, path)),
          member_text("SmartPagingFilePath", folder_or(cluster, vm, HW_VM_PAGING_PATH, path)),
          member_bool("SmartPagingFileInUse", false),
          member_seconds("CreationTime", world_vm_created_at(world, vm)),
          member_text("PrimaryOperationalStatus",
                      cluster_vm(cluster, vm)->critical || disk_growth_has_paused(cluster, vm)
                          ? "Degraded"
                          : "Ok"),
          member_text("VirtualMachineType", "RealizedVirtualMachine"),
          member_text("VirtualMachineSubType", second ? "Generation2" : "Generation1"),
          member_text("ReplicationState", "Disabled"), member_text("ReplicationMode", "None"),
          member_text("ReplicationHealth", "NotApplicable"),
          member_bool("ResourceMeteringEnabled", false)));
}

void vm_object_add_row(struct scenario *scenario, struct table *table, uint32_t index) {
  const struct cluster *cluster = world_view_of_machine(scenario->world, index);
  const struct vm *vm = cluster_vm(cluster, index);
  uint64_t assigned = virtual_machine_has_partition(vm->state) ? vm->memory : 0;
  uint64_t up = world_uptime(scenario->world, index) / 1000 * 1000;
  bool full = disk_growth_has_paused(cluster, index);
  char uptime[CALENDAR_TEXT_SIZE], id[GUID_TEXT], version[SETTING_VERSION_SIZE],
      volume[SHARED_VOLUME_NAME_MAX];
  const char *path = vm_object_folder(cluster, index, HW_VM_PATH, volume);
  struct hardware_object object = {0};
  uint64_t load = 0;
  (void)guest_report_load(cluster, index, HW_VM_LOAD, &load);
  char percent[8];
  snprintf(percent, sizeof percent, "%u", (unsigned)load);
  (void)calendar_span_text(up, uptime);
  cluster_guid(cluster, OBJECT_VM, index, id);
  hardware_object_add(
      &object,
      MEMBERS(member_text("Name", cluster_name(cluster, OBJECT_VM, index)),
              member_text("State", vm_object_state(cluster, index)),
              member_shown_as(member_number("CPUUsage", load), "CPUUsage(%)", percent),
              member_number("MemoryAssigned", assigned),
              member_shown_as(member_seconds("Uptime", up), "Uptime", uptime),
              member_text("Status", full ? "Disk(s) encountered critical IO errors"
                                         : status_words(vm, vm_move_of(cluster, index))),
              member_text("Version", setting_version_text(vm_version(cluster, index), version)),
              member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, vm->host)),
              member_text("Id", id), member_bool("IsClustered", vm->group != CLUSTER_NONE),
              member_number("MemoryStartup", vm_memory_startup(cluster, index)),
              member_text("Heartbeat", vm_object_heartbeat(cluster, index)),
              member_text("Path", path)));
  hardware_object_show_megabytes(&object, "MemoryAssigned", "MemoryAssigned(M)");
  if (scenario->answer != NULL || scenario->pipeline.collects)
    add_details(&object, scenario->world, index, path);
  if (scenario->answer != NULL && !scenario->pipeline.collects)
    hardware_object_add(
        &object,
        MEMBERS(member_bool("IsUnregistered", world_vm_is_unregistered(scenario->world, index))));
  long_notes_add_row(scenario, table, &object, hardware_of_vm(index));
}
