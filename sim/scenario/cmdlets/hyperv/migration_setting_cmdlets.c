/* Enable-VMMigration, Disable-VMMigration and the VMMigrationNetwork cmdlets. */
#include "model/hardware/network_address.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/powershell_table.h"
#include <stdio.h>
#include <string.h>

static void set_migration_enabled(struct cmdlet *cmdlet, bool enabled) {
  struct hardware_edit edit;
  uint32_t host = cmdlet_host(cmdlet);
  if (host == CLUSTER_NONE)
    return;
  hardware_edit_begin(&edit, CLUSTER_NONE);
  hardware_edit_set(&edit, hardware_of_host(host), HW_HOST_MIGRATION_ENABLED, enabled);
  if (cmdlet_apply_edit(cmdlet, &edit, NULL) && cmdlet_argument(cmdlet, "Passthru") != NULL)
    cmdlet_get_vm_host(cmdlet);
}

void cmdlet_enable_vm_migration(struct cmdlet *cmdlet) {
  set_migration_enabled(cmdlet, true);
}

void cmdlet_disable_vm_migration(struct cmdlet *cmdlet) {
  set_migration_enabled(cmdlet, false);
}

/* --- migration networks --- */

enum { SUBNET_SIZE = 32 };

/* An address without a prefix length stands for itself. */
static bool parse(const char *text, struct subnet *subnet) {
  subnet->prefix_length = 32;
  return ipv4_parse(text, &subnet->address) || subnet_parse(text, subnet);
}

static const char *subnet_text(const struct cluster *cluster, uint32_t entry,
                               char text[SUBNET_SIZE]) {
  char address[IPV4_TEXT_SIZE];
  snprintf(text, SUBNET_SIZE, "%s/%u",
           ipv4_format((uint32_t)hardware_number(cluster, entry, HW_MIGRATION_ADDRESS), address),
           (unsigned)hardware_number(cluster, entry, HW_MIGRATION_PREFIX_LENGTH));
  return text;
}

static bool network_matches(const struct cluster *cluster, uint32_t entry, const char *pattern) {
  struct subnet subnet;
  char text[SUBNET_SIZE];
  if (!parse(pattern, &subnet))
    return name_pattern_matches(pattern, subnet_text(cluster, entry, text));
  return subnet.address == hardware_number(cluster, entry, HW_MIGRATION_ADDRESS) &&
         subnet.prefix_length == hardware_number(cluster, entry, HW_MIGRATION_PREFIX_LENGTH);
}

static bool is_selected(const struct cmdlet *cmdlet, uint32_t entry, const char *parameter) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *patterns = cmdlet_argument(cmdlet, parameter);
  char priority[24];
  snprintf(priority, sizeof priority, "%u",
           (unsigned)hardware_number(cluster, entry, HW_MIGRATION_PRIORITY));
  if (!cmdlet_names(cmdlet_argument(cmdlet, "Priority"), priority))
    return false;
  for (size_t i = 0; patterns != NULL && i < patterns->value_count; i++)
    if (network_matches(cluster, entry, patterns->values[i]))
      return true;
  return patterns == NULL;
}

static void print_networks(struct cmdlet *cmdlet, uint32_t host, const char *parameter) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct table table = {
      .column_count = 3,
      .columns = {{"ComputerName", false}, {"Subnet", false}, {"Priority", true}}};
  char text[SUBNET_SIZE];
  for (uint32_t entry = CLUSTER_NONE;
       (entry = hardware_next(cluster, hardware_of_host(host), HW_MIGRATION_NETWORK, entry)) !=
       CLUSTER_NONE;)
    if (is_selected(cmdlet, entry, parameter))
      scenario_add_row(
          cmdlet->scenario, &table,
          MEMBERS(
              member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, host)),
              member_text("Subnet", subnet_text(cluster, entry, text)),
              member_number("Priority", hardware_number(cluster, entry, HW_MIGRATION_PRIORITY))));
  scenario_print_table(cmdlet->scenario, &table);
}

void cmdlet_get_vm_migration_network(struct cmdlet *cmdlet) {
  uint32_t host = cmdlet_host(cmdlet);
  if (host != CLUSTER_NONE)
    print_networks(cmdlet, host, "Subnet");
}

/* Gives an entry the subnet of a parameter and its priority, and applies the edit. */
static void write_entry(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host,
                        uint32_t entry, const char *parameter) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const char *text = cmdlet_value(cmdlet, parameter);
  struct subnet subnet;
  if (!parse(text, &subnet)) {
    if (strchr(text, ':') != strrchr(text, ':'))
      world_meet_difference(cmdlet->scenario->world, DIFFERENCE_IPV6_MIGRATION);
    cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                    "-%s '%s': expected an IPv4 subnet such as 10.1.0.0/24.", parameter, text);
    return;
  }
  for (uint32_t other = CLUSTER_NONE;
       (other = hardware_next(cluster, hardware_of_host(host), HW_MIGRATION_NETWORK, other)) !=
       CLUSTER_NONE;)
    if (other != entry && network_matches(cluster, other, text)) {
      cmdlet_error(cmdlet, WIN32_OBJECT_ALREADY_EXISTS,
                   "The host already has the migration network '%s'.", text);
      return;
    }
  hardware_edit_set(edit, entry, HW_MIGRATION_ADDRESS, subnet.address);
  hardware_edit_set(edit, entry, HW_MIGRATION_PREFIX_LENGTH, subnet.prefix_length);
  if (cmdlet_read_settings(cmdlet, edit, HW_MIGRATION_NETWORK, entry) &&
      cmdlet_apply_edit(cmdlet, edit, NULL) && cmdlet_argument(cmdlet, "Passthru") != NULL)
    print_networks(cmdlet, host, parameter);
}

void cmdlet_add_vm_migration_network(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  uint32_t host = cmdlet_host(cmdlet);
  hardware_edit_begin(&edit, CLUSTER_NONE);
  if (host != CLUSTER_NONE)
    write_entry(cmdlet, &edit, host,
                hardware_edit_add(&edit, hardware_of_host(host), HW_MIGRATION_NETWORK), "Subnet");
}

static void not_found(struct cmdlet *cmdlet) {
  cmdlet_error_as(cmdlet, "ObjectNotFound", "ObjectNotFound",
                  "The host has no migration network '%s'.", cmdlet_value(cmdlet, "Subnet"));
}

void cmdlet_set_vm_migration_network(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct hardware_edit edit;
  uint32_t host = cmdlet_host(cmdlet);
  if (host == CLUSTER_NONE)
    return;
  hardware_edit_begin(&edit, CLUSTER_NONE);
  for (uint32_t entry = CLUSTER_NONE;
       (entry = hardware_next(cluster, hardware_of_host(host), HW_MIGRATION_NETWORK, entry)) !=
       CLUSTER_NONE;)
    if (is_selected(cmdlet, entry, "Subnet")) {
      write_entry(cmdlet, &edit, host, entry,
                  cmdlet_argument(cmdlet, "NewSubnet") != NULL ? "NewSubnet" : "Subnet");
      return;
    }
  not_found(cmdlet);
}

void cmdlet_remove_vm_migration_network(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct hardware_edit edit;
  uint32_t host = cmdlet_host(cmdlet);
  if (host == CLUSTER_NONE)
    return;
  hardware_edit_begin(&edit, CLUSTER_NONE);
  for (uint32_t entry = CLUSTER_NONE;
       (entry = hardware_next(cluster, hardware_of_host(host), HW_MIGRATION_NETWORK, entry)) !=
       CLUSTER_NONE;)
    if (is_selected(cmdlet, entry, "Subnet"))
      hardware_edit_remove(&edit, entry);
  if (edit.size == 0 && !name_pattern_is(cmdlet_value(cmdlet, "Subnet"))) {
    not_found(cmdlet);
    return;
  }
  if (cmdlet_argument(cmdlet, "Passthru") != NULL)
    print_networks(cmdlet, host, "Subnet");
  (void)cmdlet_apply_edit(cmdlet, &edit, NULL);
}
