/* The forms that validate, create, extend and update a cluster. */
#include "model/hardware/network_address.h"
#include "model/state/node_set.h"
#include "sim/training/dashboard/form.h"
#include "sim/training/dashboard/form_objects.h"

static struct form_selection servers(struct form *form, uint64_t offered, uint64_t chosen) {
  form_node_options(form, offered, chosen);
  struct form_selection selection = form_list(form, "servers", "Servers");
  if (selection.count == 0)
    form_problem(form, "Select at least one server.");
  return selection;
}

static void add_validation(struct form *form, struct form_selection nodes) {
  form_command(form, "Test-Cluster -Node ");
  form_add_names(form, OBJECT_NODE, nodes);
}

/* In the console New-Cluster and Add-ClusterNode add the disks by themselves, and in a scenario
 * they do not.  With -NoStorage and a command of its own, both do the same. */
static void offer_storage(struct form *form) {
  if (form_has_available_disk(form->cluster) &&
      form_flag(form, "storage", "Add all eligible storage to the cluster", true))
    form_command(form, "Get-ClusterAvailableDisk | Add-ClusterDisk");
}

void form_validate(struct form *form) {
  uint64_t all = node_set_all(form->cluster), members = form_members(form->cluster);
  form_title(form, "Validate a configuration");
  form_help(form, "Tests whether the servers, their networks and their storage suit a cluster.");
  add_validation(form, servers(form, all, members != 0 ? members : all));
}

void form_create_cluster(struct form *form) {
  uint64_t all = node_set_all(form->cluster);
  uint32_t parsed = 0;
  struct form_selection nodes = servers(form, all, all);
  const char *name = form_required_text(form, "name", "Cluster name", "");
  const char *address = form_text(form, "address", "IP address", "");
  form_help(form, "Leave it empty to use DHCP.");
  bool is_address = ipv4_parse(address, &parsed);
  if (address[0] != '\0' && !is_address)
    form_problem(form, "Enter an IPv4 address such as 10.0.0.20.");
  if (form_flag(form, "validate", "Run the validation tests first", true))
    add_validation(form, nodes);
  form_command(form, "New-Cluster -Name %s -Node ", AS_NAME(name));
  form_add_names(form, OBJECT_NODE, nodes);
  if (is_address)
    form_add(form, " -StaticAddress %s", address);
  form_add(form, " -NoStorage");
  offer_storage(form);
}

void form_add_node(struct form *form) {
  uint64_t members = form_members(form->cluster), others = node_set_all(form->cluster) & ~members;
  uint32_t host = form->link.index, all[NODES_MAX];
  struct form_selection added =
      servers(form, others, host != CLUSTER_NONE ? node_set_of(host) : others);
  struct form_selection tested = {.values = all};
  for (uint32_t node = 0; node < form->cluster->count[OBJECT_NODE]; node++)
    if (node_set_has(members, node) || form_selection_has(added, node))
      all[tested.count++] = node;
  if (form_flag(form, "validate", "Run the validation tests first", true))
    add_validation(form, tested);
  for (size_t i = 0; i < added.count; i++)
    form_command(form, "Add-ClusterNode -Name %s -NoStorage",
                 AS_NAME(cluster_name(form->cluster, OBJECT_NODE, added.values[i])));
  offer_storage(form);
}

void form_updating_run(struct form *form) {
  form_help(form, "Drains, updates, restarts and resumes one node after the other.");
  form_command(form, "Invoke-CauRun -ClusterName %s",
               AS_NAME(cluster_name(form->cluster, OBJECT_CLUSTER, 0)));
  if (form_flag(form, "limit", "Set the number of nodes that may fail", false))
    form_add(form, " -MaxFailedNodes %u",
             (unsigned)form_number(form, "failures", "Failed nodes before the run ends", 0));
  (void)form_setting(form, HW_RUN_MAX_RETRIES, "Retries for each node",
                     item_definition(HW_RUN_MAX_RETRIES)->initial);
  (void)form_setting(form, HW_RUN_FAILBACK, "Failback after each node",
                     item_definition(HW_RUN_FAILBACK)->initial);
  if (form_flag(form, "online", "Begin only if all nodes are online", false))
    form_add(form, " -RequireAllNodesOnline");
  form_add(form, " -Force");
}
