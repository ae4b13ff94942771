/* The forms for the networks of live migration, and for the speed of a network. */
#include "model/nodes/network.h"
#include "model/state/object_guid.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/language/quantity.h"
#include "sim/training/dashboard/form.h"
#include "sim/training/dashboard/object_status.h"
#include <stdio.h>
#include <string.h>

static bool comes_before(const struct cluster *cluster, uint32_t a, uint32_t b) {
  bool excluded = network_is_excluded(cluster, a);
  return excluded != network_is_excluded(cluster, b) ? !excluded
                                                     : network_is_preferred(cluster, a, b);
}

static void add_network_options(struct form *form) {
  const struct cluster *cluster = form->cluster;
  uint32_t order[NETWORKS_MAX], count = cluster->count[OBJECT_NETWORK];
  for (uint32_t network = 0; network < count; network++) {
    uint32_t at = network;
    for (; at > 0 && comes_before(cluster, network, order[at - 1]); at--)
      order[at] = order[at - 1];
    order[at] = network;
  }
  for (uint32_t i = 0; i < count; i++)
    form_option(form, order[i], !network_is_excluded(cluster, order[i]), "%s (cluster use: %s)",
                cluster_name(cluster, OBJECT_NETWORK, order[i]),
                status_network_use(cluster, order[i]));
}

static void set_ids(struct form *form, const char *property, struct form_selection networks) {
  form_command(form,
               "Get-ClusterResourceType \"Virtual Machine\" | "
               "Set-ClusterParameter -Name %s -Value \"",
               property);
  for (size_t i = 0; i < networks.count; i++) {
    char id[GUID_TEXT];
    cluster_guid(form->cluster, OBJECT_NETWORK, networks.values[i], id);
    form_add(form, "%s%s", i > 0 ? ";" : "", id);
  }
  form_add(form, "\"");
}

void form_migration_networks(struct form *form) {
  uint32_t others[NETWORKS_MAX];
  struct form_selection excluded = {.values = others};
  add_network_options(form);
  struct form_selection allowed =
      form_ordered_list(form, "networks", "Networks for live migration");
  form_help(form, "A migration takes the first selected network that the cluster may use and that "
                  "connects both nodes. The commands name networks by their IDs.");
  for (uint32_t network = 0; network < form->cluster->count[OBJECT_NETWORK]; network++) {
    bool excludes = !form_selection_has(allowed, network);
    excluded.changed |= excludes != network_is_excluded(form->cluster, network);
    if (excludes)
      others[excluded.count++] = network;
  }
  if (allowed.changed)
    set_ids(form, "MigrationNetworkOrder", allowed);
  if (excluded.changed)
    set_ids(form, "MigrationExcludeNetworks", excluded);
}

void form_network_speed(struct form *form) {
  const char *name = cluster_name(form->cluster, OBJECT_NETWORK, form->link.index);
  uint64_t present = world_network_bits_per_second(form->world, form->link.index) / 1000000;
  form_title(form, "Speed of %s", name);
  form_help(form, "This changes the simulated hardware. A real cluster has no such command.");
  char shown[32], speed[64];
  (void)snprintf(shown, sizeof shown, "%llu", (unsigned long long)present);
  const char *typed = form_text(form, "speed", "Speed in Mbit/s, or with a unit", shown);
  size_t digits = strspn(typed, "0123456789.");
  const char *unit = typed + digits + strspn(typed + digits, " ");
  uint64_t bits = 0;
  (void)snprintf(speed, sizeof speed, "%.*s%s", (int)digits, typed, *unit != '\0' ? unit : "Mbit");
  if (!quantity_parse(speed, QUANTITY_BIT_RATE, &bits))
    form_problem(form, "Enter a speed such as 1000, 100 Mbps or 10 Gbps.");
  else if (bits != present * 1000000)
    form_command(form, "fault network %s bandwidth=%s", AS_NAME(name), speed);
}
