/* What a host has besides its disks: its IP addresses, and the features of Windows. */
#include "model/hardware/network_address.h"
#include "sim/scenario/cmdlets/cmdlet_host.h"
#include "sim/scenario/cmdlets/member_filter.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/scenario_gaps.h"

/* --- addresses --- */

/* Reports an error for each other family. */
static bool wants_ipv4(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *families = cmdlet_argument(cmdlet, "AddressFamily");
  bool is_wanted = families == NULL;
  for (size_t i = 0; families != NULL && i < families->value_count; i++)
    if (object_name_is(families->values[i], "IPv4")) {
      is_wanted = true;
    } else {
      scenario_note_gap(cmdlet->scenario, "feature", "IPv6 addresses of hosts");
      cmdlet_error_as(cmdlet, "NotModelled", "NotImplemented",
                      "-AddressFamily '%s': only IPv4 is modelled.", families->values[i]);
    }
  return is_wanted;
}

void cmdlet_get_net_ip_address(struct cmdlet *cmdlet) {
  struct member_filter filter = {.cmdlet = cmdlet};
  struct table table = {.column_count = 4,
                        .columns = {{"InterfaceIndex", true},
                                    {"InterfaceAlias", false},
                                    {"IPAddress", false},
                                    {"PrefixLength", true}}};
  uint32_t host = wants_ipv4(cmdlet) ? cmdlet_host(cmdlet) : CLUSTER_NONE;
  if (host == CLUSTER_NONE)
    return;
  const struct cluster *cluster = world_view_of_host(cmdlet->scenario->world, host);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    char address[IPV4_TEXT_SIZE];
    const struct member *members =
        MEMBERS(member_text("IPAddress", ipv4_format(host_address(cluster, host, i), address)),
                member_number("InterfaceIndex", i + 2),
                member_text("InterfaceAlias", cluster_name(cluster, OBJECT_NETWORK, i)),
                member_text("AddressFamily", "IPv4"),
                member_number("PrefixLength", network_subnet(cluster, i).prefix_length));
    if (member_filter_passes(&filter, members))
      scenario_add_row(cmdlet->scenario, &table, members);
  }
  member_filter_report(&filter, "MSFT_NetIPAddress", "IPAddress InterfaceAlias InterfaceIndex");
  scenario_print_table(cmdlet->scenario, &table);
}

/* --- features --- */

static const struct feature {
  const char *name, *display_name;
  bool installed;
} features[] = {
    {"Hyper-V", "Hyper-V", true},
    {"Failover-Clustering", "Failover Clustering", true},
    {"RSAT", "Remote Server Administration Tools", true},
    {"RSAT-Feature-Tools", "Feature Administration Tools", true},
    {"RSAT-Clustering", "Failover Clustering Tools", true},
    {"RSAT-Clustering-Mgmt", "Failover Cluster Management Tools", true},
    {"RSAT-Clustering-PowerShell", "Failover Cluster Module for Windows PowerShell", true},
    {"RSAT-Role-Tools", "Role Administration Tools", true},
    {"RSAT-Hyper-V-Tools", "Hyper-V Management Tools", true},
    {"Hyper-V-Tools", "Hyper-V GUI Management Tools", true},
    {"Hyper-V-PowerShell", "Hyper-V Module for Windows PowerShell", true},
    {"Data-Center-Bridging", "Data Center Bridging", false},
    {"FS-Data-Deduplication", "Data Deduplication", false},
    {"Multipath-IO", "Multipath I/O", false},
    {"Storage-Replica", "Storage Replica", false},
};

enum { FEATURE_COUNT = sizeof features / sizeof features[0] };

void cmdlet_get_windows_feature(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  struct table table = {
      .column_count = 3,
      .columns = {{"DisplayName", false}, {"Name", false}, {"InstallState", false}}};
  struct matched_values matched = {0};
  if (cmdlet_host(cmdlet) == CLUSTER_NONE)
    return;
  for (const struct feature *feature = features; feature < features + FEATURE_COUNT; feature++)
    if (cmdlet_match(names, feature->name, &matched))
      scenario_add_row(
          cmdlet->scenario, &table,
          MEMBERS(member_text("DisplayName", feature->display_name),
                  member_text("Name", feature->name), member_bool("Installed", feature->installed),
                  member_text("InstallState", feature->installed ? "Installed" : "Available")));
  for (size_t i = 0; names != NULL && i < names->value_count; i++)
    if (!matched.has[i]) {
      scenario_note_gap(cmdlet->scenario, "feature", "Windows feature %s", names->values[i]);
      scenario_warn(cmdlet->scenario, "The feature %s is not modelled.", names->values[i]);
    }
  scenario_print_table(cmdlet->scenario, &table);
}

static bool is_installed(const char *pattern) {
  size_t found = 0, installed = 0;
  for (size_t i = 0; i < FEATURE_COUNT; i++)
    if (name_pattern_matches(pattern, features[i].name)) {
      found++;
      installed += features[i].installed;
    }
  return found > 0 && installed == found;
}

void cmdlet_install_windows_feature(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  struct table table = {
      .column_count = 3,
      .columns = {{"Success", false}, {"RestartNeeded", false}, {"ExitCode", false}}};
  if (cmdlet_host(cmdlet) == CLUSTER_NONE)
    return;
  for (size_t i = 0; i < names->value_count; i++)
    if (!is_installed(names->values[i])) {
      scenario_note_gap(cmdlet->scenario, "feature", "Windows feature %s", names->values[i]);
      cmdlet_error_as(cmdlet, "NotModelled", "NotImplemented",
                      "Installing the feature %s is not modelled.", names->values[i]);
      return;
    }
  struct string_list none = {0};
  scenario_add_row(cmdlet->scenario, &table,
                   MEMBERS(member_bool("Success", true), member_text("RestartNeeded", "No"),
                           member_text("ExitCode", "NoChangeNeeded"),
                           member_list("FeatureResult", &none)));
  scenario_print_table(cmdlet->scenario, &table);
}
