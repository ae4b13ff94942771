/* The faults of a host and its connections, each with its repair. */
#include "model/hardware/hardware.h"
#include "model/hardware/vm_version.h"
#include "model/nodes/link.h"
#include "model/nodes/node.h"
#include "model/resources/witness_access.h"
#include "model/state/node_set.h"
#include "model/storage/pool.h"
#include "model/updating/updating_run.h"
#include "sim/requests/world_questions.h"
#include "sim/training/dashboard/inspection_sheet.h"
#include <string.h>

/* Appends the hosts as one word.  Returns false if the language cannot name them. */
static bool write_side(struct inspection *sheet, uint64_t hosts) {
  bool plain = true;
  text_clear(&sheet->value);
  for (; hosts != 0; hosts &= hosts - 1) {
    const char *name = cluster_name(sheet->cluster, OBJECT_NODE, node_set_first(hosts));
    if (strchr(name, ',') != NULL)
      return false;
    plain = plain && strcmp(AS_NAME(name), name) == 0;
    text_format(&sheet->value, "%s%s", sheet->value.used > 0 ? "," : "", name);
  }
  if (!plain && sheet->value.used >= NAME_BYTES_MAX)
    return false;
  text_format(&sheet->line, " %s",
              plain ? text_get(&sheet->value) : AS_NAME(text_get(&sheet->value)));
  return true;
}

void inspect_partition_fault(struct inspection *sheet, const char *label, uint64_t side, bool cut) {
  uint64_t others = node_set_all(sheet->cluster) & ~side;
  text_clear(&sheet->line);
  if (side != 0 && others != 0 && write_side(sheet, side) && write_side(sheet, others))
    inspection_action(sheet, label, "fault partition%s %s", text_get(&sheet->line),
                      cut ? "cut" : "mended");
  sheet->actions.failed |= sheet->line.failed || sheet->value.failed;
}

void inspect_interface_fault(struct inspection *sheet, uint32_t network, uint32_t node,
                             const char *name) {
  bool up = node_set_has(cluster_network(sheet->cluster, network)->interfaces, node);
  inspection_action(sheet, inspection_label(up ? "Disconnect" : "Reconnect", name).text,
                    "fault interface %s %s %s",
                    inspection_name(sheet, OBJECT_NETWORK, network).text,
                    inspection_name(sheet, OBJECT_NODE, node).text, up ? "down" : "up");
}

void inspect_storage_fault(struct inspection *sheet, uint32_t node) {
  const struct host *host = cluster_host(world_view_of_host(sheet->world, node), node);
  const char *name = cluster_name(sheet->cluster, OBJECT_NODE, node);
  inspection_action(sheet,
                    inspection_label(host->storage_lost ? "Restore the storage path of"
                                                        : "Cut the storage path of",
                                     name)
                        .text,
                    "fault storage %s %s", AS_NAME(name), host->storage_lost ? "return" : "lost");
}

static void add_links(struct inspection *sheet, uint32_t node) {
  const struct cluster *cluster = sheet->cluster;
  uint64_t cut = cluster_host(cluster, node)->cut_from;
  struct quoted_name name = inspection_name(sheet, OBJECT_NODE, node);
  inspection_fault_menu(sheet, "Links");
  if ((cut | node_set_of(node)) != node_set_all(cluster))
    inspect_partition_fault(sheet, "Cut all its links", node_set_of(node), true);
  if (cut != 0)
    inspect_partition_fault(sheet, "Mend all its links", node_set_of(node), false);
  for (uint32_t other = 0; other < cluster->count[OBJECT_NODE]; other++) {
    bool is_cut = node_set_has(cut, other);
    const char *peer = cluster_name(cluster, OBJECT_NODE, other);
    if (other != node)
      inspection_action(
          sheet, inspection_label(is_cut ? "Mend the link to" : "Cut the link to", peer).text,
          "fault link %s %s %s", name.text, AS_NAME(peer), is_cut ? "mended" : "cut");
  }
}

static void add_witness_fault(struct inspection *sheet, uint32_t node, const struct host *host) {
  const struct cluster *cluster = sheet->cluster;
  struct quoted_name name = inspection_name(sheet, OBJECT_NODE, node);
  if (host->witness_access != WITNESS_REACHED)
    inspection_action(sheet, "Restore access to the witness", "fault witness %s return", name.text);
  else if (cluster->witness != CLUSTER_NONE &&
           cluster_resource(cluster, cluster->witness)->type != TYPE_PHYSICAL_DISK)
    inspection_action(sheet, "Cut access to the witness", "fault witness %s lost", name.text);
}

/* Repairs of faults that only a scenario or the console injects. */
static void add_other_repairs(struct inspection *sheet, uint32_t node, const struct host *host) {
  struct quoted_name name = inspection_name(sheet, OBJECT_NODE, node);
  if (host->storage_slow > 1)
    inspection_action(sheet, "Restore the speed of the storage", "fault storage %s slow=1",
                      name.text);
  if (host->memory_taken > 0)
    inspection_action(sheet, "Free the memory that other programs use", "fault memory %s taken=0B",
                      name.text);
  if (hardware_is_set(sheet->cluster, hardware_of_host(node), HW_HOST_PORT_BLOCKED))
    inspection_action(sheet, "Open TCP port 6600", "fault port %s open", name.text);
  if (hardware_is_set(sheet->cluster, hardware_of_host(node), HW_HOST_STAYS_OFF))
    inspection_action(sheet, "Let restarts work again", "fault restart %s works", name.text);
  if (hardware_is_set(sheet->cluster, hardware_of_host(node), HW_HOST_NO_DELEGATION))
    inspection_action(sheet, "Grant Kerberos delegation", "fault delegation %s granted", name.text);
  if (hardware_is_set(sheet->cluster, hardware_of_host(node), HW_HOST_STAGED_FAILURE))
    inspection_action(sheet, "Let live migrations arrive again", "fault migration-to %s works",
                      name.text);
}

/* The fault matters only to updating runs, so a plain cluster's menu has it after its first run. */
static void add_update_fault(struct inspection *sheet, uint32_t node) {
  const struct cluster *cluster = sheet->cluster;
  struct quoted_name name = inspection_name(sheet, OBJECT_NODE, node);
  if (hardware_is_set(cluster, hardware_of_host(node), HW_HOST_UPDATES_FAIL))
    inspection_action(sheet, "Let updates install again", "fault update %s works", name.text);
  else if (pool_exists(cluster) || updating_run_count(cluster) > 0)
    inspection_action(sheet, "Make updates fail", "fault update %s fails", name.text);
}

/* Installing Windows is no cmdlet, so it stands with the actions on the hardware. */
static void add_upgrade(struct inspection *sheet, const struct cluster *own, uint32_t node) {
  uint32_t next = (uint32_t)host_os(own, node) + 1;
  if (next < LEVEL_WS2016 || next >= LEVEL_COUNT ||
      !world_would_accept(
          sheet->world,
          &(struct event){.kind = EVENT_UPGRADE_HOST, .subject = node, .argument = next}))
    return;
  const char *release = functional_level((enum functional_level)next)->name;
  inspection_fault_menu(sheet, "");
  inspection_action(sheet, inspection_label("Install Windows Server", release).text,
                    "upgrade %s os=%s", inspection_name(sheet, OBJECT_NODE, node).text, release);
}

void inspect_host_faults(struct inspection *sheet, uint32_t node) {
  const struct cluster *cluster = sheet->cluster, *own = world_view_of_host(sheet->world, node);
  const struct host *host = cluster_host(own, node);
  inspection_fault_menu(sheet, "Power");
  if (host->powered)
    inspection_action(sheet, "Power off", "fault host %s crash",
                      inspection_name(sheet, OBJECT_NODE, node).text);
  else
    inspection_fault(sheet, "Power on", "host", "return",
                     (struct event){.kind = EVENT_HOST_RETURNED, .subject = node});
  inspection_fault_menu(sheet, "Faults");
  if (node_takes_part(own, node)) {
    inspection_fault(sheet, "Crash the Cluster service", "service", "crash",
                     (struct event){.kind = EVENT_SERVICE_STOPPED, .subject = node});
    inspection_fault(sheet, "Hang the Cluster service", "service", "hangs",
                     (struct event){.kind = EVENT_SERVICE_HANGS, .subject = node});
  }
  inspect_storage_fault(sheet, node);
  add_witness_fault(sheet, node, host);
  add_other_repairs(sheet, node, host);
  add_update_fault(sheet, node);
  inspect_drive_faults(sheet, node);
  inspection_fault_menu(sheet, "Network adapters");
  for (uint32_t network = 0; network < cluster->count[OBJECT_NETWORK]; network++)
    inspect_interface_fault(sheet, network, node, cluster_name(cluster, OBJECT_NETWORK, network));
  add_links(sheet, node);
  add_upgrade(sheet, own, node);
}
