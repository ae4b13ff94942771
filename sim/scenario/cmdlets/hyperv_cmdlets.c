/* Hyper-V's own cmdlets: they speak to hosts, beside the cluster. */
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_settings.h"
#include "model/reports/describe.h"
#include "model/resources/shared_volume.h"
#include "sim/scenario/cmdlets/hardware_cmdlet.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/quantity.h"
#include <stdio.h>
#include <string.h>

/* --- what changes a machine prints nothing --- */

/* CLUSTER_NONE with an error. */
static uint32_t named_vm(struct cmdlet *cmdlet) {
  const char *name =
      cmdlet_value(cmdlet, cmdlet_argument(cmdlet, "VMName") != NULL ? "VMName" : "Name");
  uint32_t vm = cluster_find(world_cluster(cmdlet->scenario->world), OBJECT_VM, name);
  if (vm == CLUSTER_NONE)
    cmdlet_no_vm(cmdlet, name);
  return vm;
}

static void happen(struct cmdlet *cmdlet, enum event_kind kind, uint32_t argument) {
  struct world *world = cmdlet->scenario->world;
  struct event event = {.kind = kind, .subject = named_vm(cmdlet), .argument = argument};
  if (event.subject == CLUSTER_NONE)
    return;
  uint32_t status = world_happens(world, &event);
  const struct vm *vm = cluster_vm(world_view_of_machine(world, event.subject), event.subject);
  bool held = (kind == EVENT_MOVE_VM || kind == EVENT_DELETE_VM) && vm->group != CLUSTER_NONE;
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The operation on '%s' failed: it is %s.",
                 cmdlet_value(cmdlet, "Name"), held ? "clustered" : describe_vm_state(vm->state));
}

static void on_vm(struct cmdlet *cmdlet, enum event_kind kind) {
  happen(cmdlet, kind, 0);
}

void cmdlet_suspend_vm(struct cmdlet *cmdlet) {
  on_vm(cmdlet, EVENT_GUEST_PAUSE);
}

void cmdlet_resume_vm(struct cmdlet *cmdlet) {
  on_vm(cmdlet, EVENT_GUEST_RESUME);
}

void cmdlet_save_vm(struct cmdlet *cmdlet) {
  on_vm(cmdlet, EVENT_GUEST_SAVE);
}

void cmdlet_start_vm(struct cmdlet *cmdlet) {
  on_vm(cmdlet, EVENT_GUEST_START);
}

void cmdlet_stop_vm(struct cmdlet *cmdlet) {
  on_vm(cmdlet, cmdlet_argument(cmdlet, "TurnOff") != NULL ? EVENT_GUEST_TURN_OFF
                : cmdlet_argument(cmdlet, "Save") != NULL  ? EVENT_GUEST_SAVE
                                                           : EVENT_GUEST_SHUT_DOWN);
}

void cmdlet_remove_vm(struct cmdlet *cmdlet) {
  on_vm(cmdlet, EVENT_DELETE_VM);
}

void cmdlet_move_vm(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const char *name = cmdlet_value(cmdlet, "DestinationHost");
  uint32_t node = cluster_find(cluster, OBJECT_NODE, name);
  if (node == CLUSTER_NONE || !cluster_host(cluster, node)->powered)
    cmdlet_no_host(cmdlet, name);
  else
    happen(cmdlet, EVENT_MOVE_VM, node);
}

static bool set_memory(struct cmdlet *cmdlet, const char *name, uint32_t vm, uint64_t bytes) {
  uint32_t status = world_set_vm_memory(cmdlet->scenario->world, vm, bytes);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The memory of '%s' could not be set: expected %s.", name,
                 status == WIN32_INVALID_PARAMETER ? "more than 0 and at most 240TB"
                                                   : "a virtual machine that is off");
  return status == WIN32_SUCCESS;
}

static void not_renamed(struct cmdlet *cmdlet, uint32_t status) {
  cmdlet_error(cmdlet, status, "'%s' could not be renamed to '%s'.", cmdlet_value(cmdlet, "Name"),
               cmdlet_value(cmdlet, "NewVMName"));
}

void cmdlet_set_vm(struct cmdlet *cmdlet) {
  struct world *world = cmdlet->scenario->world;
  const struct cmdlet_parameter *memory = cmdlet_argument(cmdlet, "MemoryStartupBytes");
  const char *name = cmdlet_value(cmdlet, "Name"), *new_name = cmdlet_value(cmdlet, "NewVMName");
  uint64_t bytes = 0;
  if (!cmdlet_size(cmdlet, "MemoryStartupBytes", &bytes))
    return;
  uint32_t vm = named_vm(cmdlet);
  if (vm == CLUSTER_NONE)
    return;
  uint32_t status = new_name == NULL ? (uint32_t)WIN32_SUCCESS
                                     : vm_settings_name_refusal(world_cluster(world), vm, new_name);
  if (status != WIN32_SUCCESS) { /* before the memory is set */
    not_renamed(cmdlet, status);
    return;
  }
  if (memory != NULL && !set_memory(cmdlet, name, vm, bytes))
    return;
  status = new_name == NULL ? (uint32_t)WIN32_SUCCESS : world_rename_vm(world, vm, new_name);
  if (status != WIN32_SUCCESS)
    not_renamed(cmdlet, status);
}

void cmdlet_set_vm_host(struct cmdlet *cmdlet) {
  struct world *world = cmdlet->scenario->world;
  const struct cluster *cluster = world_cluster(world);
  const char *name = cmdlet_value(cmdlet, "ComputerName");
  uint64_t slots = cmdlet_argument(cmdlet, "MaximumVirtualMachineMigrations")->number;
  uint32_t node = cluster_find(cluster, OBJECT_NODE, name);
  if (node == CLUSTER_NONE || !cluster_host(cluster, node)->powered) {
    cmdlet_no_host(cmdlet, name);
    return;
  }
  uint32_t status = world_happens(
      world, &(struct event){.kind = EVENT_SET_HOST_SLOTS,
                             .subject = node,
                             .argument = slots > UINT32_MAX ? UINT32_MAX : (uint32_t)slots});
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "-MaximumVirtualMachineMigrations: expected 1 to %d.",
                 VMS_PER_NODE_MAX);
}

/* --- Get-VMMemory and Set-VMMemory --- */

void cmdlet_get_vm_memory(struct cmdlet *cmdlet) {
  struct table table = {
      .column_count = 3,
      .columns = {{"VMName", false}, {"DynamicMemoryEnabled", false}, {"Startup(M)", false}}};
  char id[GUID_TEXT], megabytes[24];
  uint32_t index = named_vm(cmdlet);
  if (index == CLUSTER_NONE)
    return;
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, index);
  const struct vm *vm = cluster_vm(cluster, index);
  const char *host = cluster_name(cluster, OBJECT_NODE, vm->host);
  if (!cluster_host(cluster, vm->host)->powered) {
    cmdlet_no_host(cmdlet, host);
    return;
  }
  cluster_guid(cluster, OBJECT_VM, index, id);
  snprintf(megabytes, sizeof megabytes, "%llu", (unsigned long long)(vm->memory >> 20));
  scenario_add_row(
      cmdlet->scenario, &table,
      MEMBERS(member_text("Name", "Memory"),
              member_text("VMName", cluster_name(cluster, OBJECT_VM, index)),
              member_text("VMId", id), member_text("ComputerName", host),
              member_bool("DynamicMemoryEnabled", false),
              member_shown_as(member_number("Startup", vm->memory), "Startup(M)", megabytes)));
  scenario_print_table(cmdlet->scenario, &table);
}

void cmdlet_set_vm_memory(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *startup = cmdlet_argument(cmdlet, "StartupBytes");
  const struct cmdlet_parameter *dynamic = cmdlet_argument(cmdlet, "DynamicMemoryEnabled");
  uint64_t bytes = 0;
  if (dynamic != NULL && dynamic->number != 0) {
    (void)scenario_bad(cmdlet->scenario, dynamic->column, "dynamic memory is not modelled yet");
    return;
  }
  uint32_t vm = cmdlet_size(cmdlet, "StartupBytes", &bytes) ? named_vm(cmdlet) : CLUSTER_NONE;
  if (vm == CLUSTER_NONE ||
      (startup != NULL && !set_memory(cmdlet, cmdlet_value(cmdlet, "VMName"), vm, bytes)))
    return;
  if (cmdlet_argument(cmdlet, "Passthru") != NULL)
    cmdlet_get_vm_memory(cmdlet);
}

/* --- Get-VM --- */

/* VMState (Microsoft.HyperV.PowerShell); a VmState is an EnabledState. */
static const char *state_word(const struct vm *vm) {
  switch (vm->state) {
  case VM_ENABLED:
    return "Running";
  case VM_DISABLED:
    return "Off";
  case VM_SUSPENDED:
    return "Saved";
  case VM_PAUSED:
    return vm->critical ? "PausedCritical" : "Paused";
  default: /* Starting, Saving, Stopping, Pausing, Resuming */
    return describe_vm_state(vm->state);
  }
}

static const char *status_words(const struct vm *vm) {
  return vm->critical ? "Cannot connect to virtual machine configuration storage"
         : vm_migration_active(vm->migration.phase) ? "Migrating virtual machine"
                                                    : "Operating normally";
}

/* VMHeartbeatStatus; one without a partition has none. */
static const char *heartbeat_word(const struct vm *vm) {
  if (!virtual_machine_has_partition(vm->state))
    return NULL;
  if (vm->state == VM_PAUSED || vm->state == VM_STARTING)
    return vm->state == VM_PAUSED ? "Paused" : "NoContact";
  if (vm->heartbeat_lost)
    return "LostCommunication";
  return vm->application_failed ? "OkApplicationsCritical" : "OkApplicationsHealthy";
}

/* A TimeSpan in milliseconds: 00:00:07, 3.12:30:15.2500000 */
static void put_uptime(char text[48], uint64_t microseconds) {
  uint64_t seconds = microseconds / 1000000, days = seconds / 86400;
  unsigned fraction = (unsigned)(microseconds / 1000 % 1000);
  int used = days > 0 ? snprintf(text, 48, "%llu.", (unsigned long long)days) : 0;
  used +=
      snprintf(text + used, 48 - (size_t)used, "%02u:%02u:%02u", (unsigned)(seconds % 86400 / 3600),
               (unsigned)(seconds % 3600 / 60), (unsigned)(seconds % 60));
  if (fraction > 0)
    snprintf(text + used, 48 - (size_t)used, ".%03u0000", fraction);
}

/* The configuration version that hosts of a release give to new machines; the column came with 2016
 * (windowsserverdocs upgrade-virtual-machine-version-in-hyper-v). */
static const char *configuration_version(enum functional_level level) {
  static const char *const versions[LEVEL_COUNT] = {[LEVEL_WS2016] = "8.0",
                                                    [LEVEL_WS2019] = "9.0",
                                                    [LEVEL_WS2022] = "10.0",
                                                    [LEVEL_WS2025] = "12.0"};
  assert((unsigned)level < LEVEL_COUNT);
  return versions[level];
}

/* Nobody measures the processors of a simulated host: they are idle. */
static void add_row(struct scenario *scenario, struct table *table, uint32_t index) {
  const struct cluster *cluster = world_view_of_machine(scenario->world, index);
  const struct vm *vm = cluster_vm(cluster, index);
  uint64_t assigned = virtual_machine_has_partition(vm->state) ? vm->memory : 0;
  uint64_t up = world_uptime(scenario->world, index) / 1000 * 1000;
  char memory[24], uptime[48], id[GUID_TEXT], room[SHARED_VOLUME_NAME_MAX];
  const char *path =
      vm->volume == CLUSTER_NONE ? NULL : shared_volume_path(cluster, vm->volume, 0, room);
  snprintf(memory, sizeof memory, "%llu", (unsigned long long)(assigned >> 20));
  put_uptime(uptime, up);
  cluster_guid(cluster, OBJECT_VM, index, id);
  scenario_add_row(
      scenario, table,
      MEMBERS(
          member_text("Name", cluster_name(cluster, OBJECT_VM, index)),
          member_text("State", state_word(vm)),
          member_shown_as(member_number("CPUUsage", 0), "CPUUsage(%)", "0"),
          member_shown_as(member_number("MemoryAssigned", assigned), "MemoryAssigned(M)", memory),
          member_shown_as(member_seconds("Uptime", up), "Uptime", uptime),
          member_text("Status", status_words(vm)),
          member_text("Version", configuration_version(cluster->level)),
          member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, vm->host)),
          member_text("Id", id), member_bool("IsClustered", vm->group != CLUSTER_NONE),
          member_number("MemoryStartup", vm->memory), member_bool("DynamicMemoryEnabled", false),
          member_text("Heartbeat", heartbeat_word(vm)), member_text("Path", path)));
}

/* Without a computer, or with "." or "localhost", every host that answers: a scenario is typed on
 * none of them (docs/fidelity.md row "this-computer"). */
static const struct cmdlet_parameter *computers(const struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "ComputerName");
  for (size_t i = 0; names != NULL && i < names->value_count; i++)
    if (object_name_is(names->values[i], ".") || object_name_is(names->values[i], "localhost"))
      return NULL;
  return names;
}

static void miss_computers(struct cmdlet *cmdlet, const struct cmdlet_parameter *names) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  for (size_t i = 0; names != NULL && i < names->value_count; i++) {
    uint32_t node = cluster_find(cluster, OBJECT_NODE, names->values[i]);
    if (!name_pattern_is(names->values[i]) &&
        (node == CLUSTER_NONE || !cluster_host(cluster, node)->powered))
      cmdlet_no_host(cmdlet, names->values[i]);
  }
}

/* Whether a resource that the command before has handed on is the machine's; every machine is meant
 * where it handed on others. */
static bool is_of_given(struct scenario *scenario, const struct vm *vm) {
  const struct pipeline_objects *given = scenario_given(scenario);
  if (!scenario->pipeline.fed || given->object != CONTROL_OBJECT_RESOURCE)
    return true;
  for (size_t i = 0; vm->resource != CLUSTER_NONE && i < given->count; i++)
    if (object_name_is(given->names[i],
                       cluster_name(world_cluster(scenario->world), OBJECT_RESOURCE, vm->resource)))
      return true;
  return false;
}

/* Whether a group or resource that was named is the machine's. */
static bool is_of_objects(const struct cluster *cluster, const struct vm *vm,
                          const struct cmdlet_parameter *objects) {
  return objects == NULL ||
         (vm->group != CLUSTER_NONE &&
          cmdlet_names(objects, cluster_name(cluster, OBJECT_GROUP, vm->group))) ||
         (vm->resource != CLUSTER_NONE &&
          cmdlet_names(objects, cluster_name(cluster, OBJECT_RESOURCE, vm->resource)));
}

void cmdlet_get_vm(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  const struct cluster *cluster = world_cluster(scenario->world);
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  const struct cmdlet_parameter *objects = cmdlet_argument(cmdlet, "ClusterObject");
  const struct cmdlet_parameter *hosts = computers(cmdlet);
  struct table table = {.column_count = 13,
                        .unprinted = configuration_version(cluster->level) != NULL ? 6 : 7,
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
  uint64_t matched = 0;
  miss_computers(cmdlet, hosts);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(world_view_of_machine(scenario->world, i), i);
    const char *name = cluster_name(cluster, OBJECT_VM, i);
    if (vm->deleted || !cluster_host(cluster, vm->host)->powered ||
        !cmdlet_names(hosts, cluster_name(cluster, OBJECT_NODE, vm->host)) ||
        !is_of_objects(cluster, vm, objects) || !is_of_given(scenario, vm) ||
        !cmdlet_match(names, name, &matched))
      continue;
    if (!scenario->pipeline.open)
      add_row(scenario, &table, i);
    else if (!cmdlet_hand_on(scenario, PIPELINE_MACHINES, name))
      return;
  }
  for (const char *name; (name = cmdlet_unmatched(names, &matched)) != NULL;)
    cmdlet_no_vm(cmdlet, name);
  scenario_print_table(scenario, &table);
}

/* --- Get-VMHost: the columns are the properties that the world knows --- */

void cmdlet_get_vm_host(struct cmdlet *cmdlet) {
  static const char *const options[] = {
      [WORLD_TCP] = "TCPIP", [WORLD_COMPRESSION] = "Compression", [WORLD_SMB] = "SMB"};
  const struct world *world = cmdlet->scenario->world;
  const struct cluster *cluster = world_cluster(world);
  const struct cmdlet_parameter *hosts = computers(cmdlet);
  struct table table = {.column_count = 4,
                        .columns = {{"Name", false},
                                    {"MemoryCapacity", true},
                                    {"MaximumVirtualMachineMigrations", true},
                                    {"VirtualMachineMigrationPerformanceOption", true}}};
  miss_computers(cmdlet, hosts);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    const struct host *host = cluster_host(cluster, i);
    const char *name = cluster_name(cluster, OBJECT_NODE, i);
    if (!host->powered || !cmdlet_names(hosts, name))
      continue;
    uint32_t slots = cluster_node(cluster, i)->state == NODE_NONE ? host->migration_slots
                                                                  : vm_migration_slots(cluster, i);
    scenario_add_row(cmdlet->scenario, &table,
                     MEMBERS(member_text("Name", name), member_text("ComputerName", name),
                             member_text("FullyQualifiedDomainName", name),
                             member_number("MemoryCapacity", host->memory),
                             member_bool("VirtualMachineMigrationEnabled", true),
                             member_number("MaximumVirtualMachineMigrations", slots),
                             member_text("VirtualMachineMigrationPerformanceOption",
                                         options[world_performance(world)])));
  }
  scenario_print_table(cmdlet->scenario, &table);
}
