/* The inspection of a cluster network. */
#include "model/hardware/network_address.h"
#include "model/nodes/link.h"
#include "model/nodes/network.h"
#include "model/properties/property_number.h"
#include "model/state/node_set.h"
#include "sim/requests/world_hardware.h"
#include "sim/text/amount_text.h"
#include "sim/training/dashboard/inspection_sheet.h"
#include <stdio.h>

static void add_general(struct inspection *sheet, uint32_t network) {
  const struct cluster *cluster = sheet->cluster;
  struct property_holder holder = {CONTROL_OBJECT_NETWORK, network};
  struct subnet subnet = network_subnet(cluster, network);
  uint64_t speed = world_network_bits_per_second(sheet->world, network);
  char address[IPV4_TEXT_SIZE];
  inspection_section(sheet, "General");
  inspection_value(sheet, "State", "%s", sheet->status.text);
  inspection_value(sheet, "Subnet", "%s/%u", ipv4_format(subnet.address, address),
                   (unsigned)subnet.prefix_length);
  inspection_setting(sheet, "Speed", amount_of_bits(speed).text,
                     form_about(FORM_NETWORK_SPEED, network), "fault network %s bandwidth=%llu%s",
                     inspection_name(sheet, OBJECT_NETWORK, network).text,
                     (unsigned long long)(speed % 1000000 == 0 ? speed / 1000000 : speed / 1000),
                     speed % 1000000 == 0 ? "Mbit" : "kbit");
  inspection_property(sheet, holder, SCHEMA_NETWORK_ROLE);
  inspection_property(sheet, holder, SCHEMA_NETWORK_METRIC);
  inspection_value(sheet, "Live migration", "%s",
                   network_is_excluded(cluster, network) ? "Excluded" : "Allowed");
}

static void add_uses(struct inspection *sheet, uint32_t network) {
  static const struct {
    const char *label;
    uint32_t role;
  } choices[] = {{"Cluster and client", 3}, {"Cluster only", 1}, {"None", 0}};
  struct property_holder holder = {CONTROL_OBJECT_NETWORK, network};
  inspection_menu(sheet, "Cluster use");
  for (size_t i = 0; i < sizeof choices / sizeof choices[0]; i++)
    if (choices[i].role != property_configured(sheet->cluster, holder, SCHEMA_NETWORK_ROLE))
      inspection_choice(sheet, choices[i].label, holder, SCHEMA_NETWORK_ROLE, choices[i].role);
}

/* Links that are cut on all networks are mended from their hosts. */
static void add_link_repairs(struct inspection *sheet, uint32_t network, uint32_t node) {
  const struct cluster *cluster = sheet->cluster;
  uint64_t cut = link_cut_from(cluster, network, node) & ~cluster_host(cluster, node)->cut_from;
  for (uint32_t other = node + 1; other < cluster->count[OBJECT_NODE]; other++) {
    struct action_label label;
    if (!node_set_has(cut, other))
      continue;
    (void)snprintf(label.text, sizeof label.text, "Mend the link between %s and %s",
                   cluster_name(cluster, OBJECT_NODE, node),
                   cluster_name(cluster, OBJECT_NODE, other));
    inspection_action(sheet, label.text, "fault link %s %s mended on %s",
                      inspection_name(sheet, OBJECT_NODE, node).text,
                      inspection_name(sheet, OBJECT_NODE, other).text,
                      inspection_name(sheet, OBJECT_NETWORK, network).text);
  }
}

void inspect_network(struct inspection *sheet, uint32_t network) {
  const struct cluster *cluster = sheet->cluster;
  bool up = cluster_network(cluster, network)->up;
  sheet->type = "Network";
  sheet->status = status_of_network(cluster, network);
  add_general(sheet, network);
  if (cluster->created)
    inspection_section(sheet, "Network connections");
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->state != NODE_NONE)
      inspection_value(sheet, cluster_name(cluster, OBJECT_NODE, node), "%s",
                       status_of_interface(cluster, network, node).text);
  add_uses(sheet, network);
  inspection_menu(sheet, "");
  if (sheet->runs && functional_level(cluster->level)->moves_with_context)
    inspection_dialog(sheet, NULL, form_about(FORM_MIGRATION_NETWORKS, CLUSTER_NONE));
  inspection_fault_menu(sheet, "Faults");
  inspection_action(sheet, up ? "Fail the network" : "Repair the network", "fault network %s %s",
                    inspection_name(sheet, OBJECT_NETWORK, network).text, up ? "down" : "up");
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    add_link_repairs(sheet, network, node);
  inspection_fault_menu(sheet, "Network adapters");
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    inspect_interface_fault(sheet, network, node, cluster_name(cluster, OBJECT_NODE, node));
}
