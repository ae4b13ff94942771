/* Get-VMHost, Set-VMHost, Get-VMHostSupportedVersion and Get-VMHostNumaNode. */
#include "model/hardware/address_pool.h"
#include "model/hardware/vm_version.h"
#include "model/machines/vm_migration.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/language/calendar.h"
#include "sim/scenario/language/powershell_table.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
  const char *name;
  enum hardware_item setting;
  int digits;
} addresses[] = {{"MacAddressMinimum", HW_HOST_MAC_MINIMUM, 12},
                 {"MacAddressMaximum", HW_HOST_MAC_MAXIMUM, 12},
                 {"FibreChannelWwpnMinimum", HW_HOST_WWPN_MINIMUM, 16},
                 {"FibreChannelWwpnMaximum", HW_HOST_WWPN_MAXIMUM, 16},
                 {"FibreChannelWwnn", HW_HOST_WWNN, 16}};

enum { ADDRESS_COUNT = sizeof addresses / sizeof addresses[0] };

static uint32_t slots_in_force(const struct cluster *cluster, uint32_t node) {
  return cluster_node(cluster, node)->state == NODE_NONE
             ? cluster_host(cluster, node)->migration_slots
             : vm_migration_slots(cluster, node);
}

static void add_host(struct scenario *scenario, struct table *table, uint32_t node) {
  const struct cluster *cluster = world_cluster(scenario->world);
  const char *name = cluster_name(cluster, OBJECT_NODE, node);
  uint32_t owner = hardware_of_host(node);
  uint32_t slots = slots_in_force(cluster, node);
  uint64_t memory = hardware_host_memory(cluster, node);
  uint64_t interval = hardware_number(cluster, owner, HW_HOST_METERING_SECONDS);
  struct hardware_object object = {0};
  char digits[ADDRESS_COUNT][24];
  hardware_object_add(&object,
                      MEMBERS(member_text("Name", name), member_text("ComputerName", name),
                              member_text("FullyQualifiedDomainName",
                                          hardware_text(cluster, HARDWARE_CLUSTER, HW_DOMAIN)),
                              member_number("MemoryCapacity", memory),
                              member_number("MaximumVirtualMachineMigrations", slots),
                              member_seconds("ResourceMeteringSaveInterval", interval * 1000000),
                              member_bool("IovSupport", false), member_bool("IsDeleted", false)));
  hardware_object_add_choice(&object, "VirtualMachineMigrationPerformanceOption",
                             HW_HOST_PERFORMANCE, world_host_performance(scenario->world, node));
  hardware_object_add_settings(&object, cluster, owner, "VMHost");
  for (size_t i = 0; i < ADDRESS_COUNT; i++) {
    snprintf(digits[i], sizeof digits[i], "%0*llX", addresses[i].digits,
             (unsigned long long)host_pool_address(cluster, node, addresses[i].setting));
    hardware_object_add(&object, MEMBERS(member_text(addresses[i].name, digits[i])));
  }
  scenario_add_row(scenario, table, object.members);
}

void cmdlet_get_vm_host(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *hosts = cmdlet_computers(cmdlet);
  struct table table = {.column_count = 4,
                        .columns = {{"Name", false},
                                    {"MemoryCapacity", true},
                                    {"MaximumVirtualMachineMigrations", true},
                                    {"VirtualMachineMigrationPerformanceOption", true}}};
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_host(cluster, i)->powered &&
        cmdlet_names(hosts, cluster_name(cluster, OBJECT_NODE, i)))
      add_host(cmdlet->scenario, &table, i);
  scenario_print_table(cmdlet->scenario, &table);
}

void cmdlet_get_vm_host_supported_version(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct table table = {.column_count = 3,
                        .columns = {{"Name", false}, {"Version", false}, {"IsDefault", false}}};
  uint32_t node = cmdlet_host(cmdlet);
  if (node == CLUSTER_NONE)
    return;
  bool only_default = cmdlet_argument(cmdlet, "Default") != NULL;
  uint32_t usual = vm_version_default(cluster, node);
  uint32_t last = only_default ? usual : vm_version_of_level(host_os(cluster, node));
  for (uint32_t version = only_default ? usual : 0; version <= last; version++) {
    char text[SETTING_VERSION_SIZE];
    if (vm_version_name(version) != NULL && vm_version_is_supported(cluster, node, version))
      scenario_add_row(
          cmdlet->scenario, &table,
          MEMBERS(member_text("Name", vm_version_name(version)),
                  member_text("Version", setting_version_text(version, text)),
                  member_bool("IsDefault", version == usual),
                  member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, node))));
  }
  scenario_print_table(cmdlet->scenario, &table);
}

/* The model does not divide memory, so a host has a single NUMA node. */
void cmdlet_get_vm_host_numa_node(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *id = cmdlet_argument(cmdlet, "Id");
  struct table table = {.column_count = 4,
                        .columns = {{"ComputerName", false},
                                    {"NodeId", true},
                                    {"MemoryTotal", true},
                                    {"MemoryAvailable", true}}};
  uint32_t node = cmdlet_host(cmdlet);
  if (node == CLUSTER_NONE)
    return;
  if (id != NULL && id->number != 0) {
    cmdlet_error(cmdlet, WIN32_INVALID_PARAMETER, "-Id: expected 0, the host's only NUMA node.");
    return;
  }
  const struct cluster *cluster = world_view_of_host(cmdlet->scenario->world, node);
  scenario_add_row(
      cmdlet->scenario, &table,
      MEMBERS(member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, node)),
              member_number("NodeId", 0),
              member_number("MemoryTotal", hardware_host_memory(cluster, node) >> 20),
              member_number("MemoryAvailable", hardware_host_free_memory(cluster, node) >> 20),
              member_bool("IsDeleted", false)));
  scenario_print_table(cmdlet->scenario, &table);
}

/* --- Set-VMHost --- */

static bool refuse_host_setting(struct cmdlet *cmdlet, const char *parameter,
                                const char *expected) {
  cmdlet_error(cmdlet, WIN32_INVALID_PARAMETER, "-%s: expected %s.", parameter, expected);
  return false;
}

static bool read_addresses(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t node) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  uint64_t previous = 0;
  for (size_t i = 0; i < ADDRESS_COUNT; i++) {
    const char *text = cmdlet_value(cmdlet, addresses[i].name);
    uint64_t present = host_pool_address(cluster, node, addresses[i].setting);
    uint64_t address = text == NULL ? present : setting_parse_address(text, addresses[i].digits);
    if (address == 0)
      return refuse_host_setting(cmdlet, addresses[i].name,
                                 addresses[i].digits == 12 ? "12 hexadecimal digits"
                                                           : "16 hexadecimal digits");
    if (i % 2 == 1 && address < previous) /* each maximum follows its minimum in the table */
      return refuse_host_setting(cmdlet, addresses[i].name,
                                 "an address that is not below the minimum");
    if (address != present)
      hardware_edit_set(edit, hardware_of_host(node), addresses[i].setting, address);
    previous = address;
  }
  return true;
}

static bool read_metering_interval(struct cmdlet *cmdlet, struct hardware_edit *edit,
                                   uint32_t node) {
  const char *text = cmdlet_value(cmdlet, "ResourceMeteringSaveInterval");
  uint64_t span = 0;
  if (text == NULL)
    return true;
  if (!calendar_parse_span(text, &span) || !item_accepts(HW_HOST_METERING_SECONDS, span / 1000000))
    return refuse_host_setting(cmdlet, "ResourceMeteringSaveInterval", "01:00:00 to 1.00:00:00");
  hardware_edit_set(edit, hardware_of_host(node), HW_HOST_METERING_SECONDS, span / 1000000);
  return true;
}

void cmdlet_set_vm_host(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *slots = cmdlet_argument(cmdlet, "MaximumVirtualMachineMigrations");
  struct hardware_edit edit;
  uint32_t node = cmdlet_host(cmdlet);
  hardware_edit_begin(&edit, CLUSTER_NONE);
  if (node == CLUSTER_NONE ||
      !cmdlet_read_settings(cmdlet, &edit, HW_HOST, hardware_of_host(node)) ||
      !read_addresses(cmdlet, &edit, node) || !read_metering_interval(cmdlet, &edit, node) ||
      !cmdlet_check_edit(cmdlet, &edit))
    return;
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  /* The number in force may be the cluster's, which must not replace that of the host. */
  if (slots != NULL && slots->number != slots_in_force(cluster, node)) {
    uint32_t count = slots->number > UINT32_MAX ? UINT32_MAX : (uint32_t)slots->number;
    struct event event = {.kind = EVENT_SET_HOST_SLOTS, .subject = node, .argument = count};
    uint32_t status = world_happens(cmdlet->scenario->world, &event);
    if (status != WIN32_SUCCESS) {
      cmdlet_error(cmdlet, status, "-%s: expected 1 to %d.", slots->name, VMS_PER_NODE_MAX);
      return;
    }
  }
  if (!cmdlet_apply_edit(cmdlet, &edit, NULL))
    return;
  /* Setting the scenario's option again recomputes the bandwidth of every host. */
  if (cmdlet_argument(cmdlet, "VirtualMachineMigrationPerformanceOption") != NULL)
    (void)world_set_performance(cmdlet->scenario->world,
                                world_performance(cmdlet->scenario->world));
  if (cmdlet_argument(cmdlet, "Passthru") != NULL)
    cmdlet_get_vm_host(cmdlet);
}
