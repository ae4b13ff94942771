/* The menus of the migration panel: load, network, control code and faults. */
#include "model/machines/vm_migration.h"
#include "model/nodes/network.h"
#include "sim/requests/world_hardware.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/migration_panel.h"

struct controlled_vm {
  uint32_t index, source;
  uint32_t destination, network; /* of the running migration, or of the next; or CLUSTER_NONE */
  struct quoted_name name;
};

static struct controlled_vm find_controlled_vm(const struct inspection *sheet, uint32_t index) {
  const struct cluster *cluster = sheet->cluster;
  const struct vm *vm = cluster_vm(cluster, index);
  struct controlled_vm found = {index, vm->host, CLUSTER_NONE, CLUSTER_NONE,
                                inspection_name(sheet, OBJECT_VM, index)};
  if (vm_migration_active(vm->migration.phase)) {
    found.source = vm->migration.source;
    found.destination = vm->migration.destination;
  }
  for (uint32_t node = 0; found.destination == CLUSTER_NONE && node < cluster->count[OBJECT_NODE];
       node++)
    if (node != vm->host && cluster_node(cluster, node)->state == NODE_UP)
      found.destination = node;
  if (found.destination != CLUSTER_NONE)
    found.network = network_for_migration(cluster, found.source, found.destination);
  return found;
}

static void add_load_choices(struct inspection *sheet, const struct controlled_vm *vm) {
  static const struct {
    const char *label;
    unsigned percent;
  } rates[] = {{"Half as fast as the network", 50},
               {"Almost as fast as the network", 90},
               {"Faster than the network", 150}};
  inspection_action(sheet, "Idle", "guest %s load=idle", vm->name.text);
  inspection_action(sheet, "A light database load", "guest %s load=light", vm->name.text);
  inspection_action(sheet, "A heavy database load", "guest %s load=heavy", vm->name.text);
  for (size_t i = 0; vm->network != CLUSTER_NONE && i < sizeof rates / sizeof rates[0]; i++) {
    uint64_t rate = world_network_rate(sheet->world, vm->network) / 100 * rates[i].percent;
    inspection_action(sheet, rates[i].label, "guest %s dirty-rate=%lluMiB/s", vm->name.text,
                      (unsigned long long)(rate >> 20));
  }
  if (inspection_permits(sheet, "guest VM load=idle"))
    inspection_dialog(sheet, "Another rate", form_about(FORM_VM_LOAD, vm->index));
}

static void add_speed_choices(struct inspection *sheet, const struct controlled_vm *vm) {
  static const char *const speeds[][2] = {{"1 Gbit/s", "1Gbit"},
                                          {"10 Gbit/s", "10Gbit"},
                                          {"25 Gbit/s", "25Gbit"},
                                          {"100 Gbit/s", "100Gbit"}};
  if (vm->network == CLUSTER_NONE)
    return;
  for (size_t i = 0; i < sizeof speeds / sizeof speeds[0]; i++)
    inspection_action(sheet, speeds[i][0], "fault network %s bandwidth=%s",
                      inspection_name(sheet, OBJECT_NETWORK, vm->network).text, speeds[i][1]);
  if (sheet->actions.used > 0)
    inspection_dialog(sheet, "Another speed", form_about(FORM_NETWORK_SPEED, vm->network));
}

/* Both codes are always offered, because their refusals are worth seeing too. */
static void add_control_codes(struct inspection *sheet, const struct controlled_vm *vm) {
  const struct cluster *cluster = sheet->cluster;
  uint32_t resource = cluster_vm(cluster, vm->index)->resource;
  if (resource == CLUSTER_NONE || !sheet->runs)
    return;
  struct quoted_name name = inspection_name(sheet, OBJECT_RESOURCE, resource);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (node != vm->source)
      inspection_action(
          sheet,
          inspection_label("Start the migration to", cluster_name(cluster, OBJECT_NODE, node)).text,
          "control %s CLUSCTL_RESOURCE_VM_START_MIGRATION text=%s", name.text,
          inspection_name(sheet, OBJECT_NODE, node).text);
  inspection_action(sheet, "Cancel the migration",
                    "control %s CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION", name.text);
}

/* Offers `fault KIND NAME WORD` for each phase of the next migration. */
static void add_fault_in_phases(struct inspection *sheet, const struct controlled_vm *vm,
                                const char *menu, enum object_kind kind, uint32_t index) {
  static const char *const moments[][2] = {{"In the set-up", "setup"},
                                           {"Two seconds into the copy", "data transfer after 2s"},
                                           {"In the blackout", "blackout"},
                                           {"When the VM runs again", "resumed"}};
  bool is_host = kind == OBJECT_NODE;
  if (index == CLUSTER_NONE || (is_host && !cluster_host(sheet->cluster, index)->powered))
    return;
  struct action_label label = inspection_label(menu, cluster_name(sheet->cluster, kind, index));
  inspection_fault_menu(sheet, label.text);
  for (size_t i = 0; i < sizeof moments / sizeof moments[0]; i++)
    inspection_action(sheet, moments[i][0], "fault %s %s %s when %s enters %s",
                      is_host ? "host" : "network", inspection_name(sheet, kind, index).text,
                      is_host ? "crash" : "down", vm->name.text, moments[i][1]);
  inspection_fault_menu(sheet, "");
}

static void add_fault_choices(struct inspection *sheet, const struct controlled_vm *vm) {
  const struct cluster *cluster = sheet->cluster;
  add_fault_in_phases(sheet, vm, "Cut the network", OBJECT_NETWORK, vm->network);
  add_fault_in_phases(sheet, vm, "Crash the source,", OBJECT_NODE, vm->source);
  add_fault_in_phases(sheet, vm, "Crash the destination,", OBJECT_NODE, vm->destination);
  inspection_fault_menu(sheet, "");
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (!cluster_network(cluster, i)->up)
      inspection_action(sheet,
                        inspection_label("Restore", cluster_name(cluster, OBJECT_NETWORK, i)).text,
                        "fault network %s up", inspection_name(sheet, OBJECT_NETWORK, i).text);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (!cluster_host(cluster, i)->powered)
      inspection_fault(sheet,
                       inspection_label("Power on", cluster_name(cluster, OBJECT_NODE, i)).text,
                       "host", "return", (struct event){.kind = EVENT_HOST_RETURNED, .subject = i});
}

void migration_panel_put_controls(struct inspection *sheet, uint32_t vm, struct text *json) {
  static const struct {
    const char *label;
    void (*add)(struct inspection *sheet, const struct controlled_vm *vm);
  } menus[] = {{"Load", add_load_choices},
               {"Network speed", add_speed_choices},
               {"Fault", add_fault_choices},
               {"Control code", add_control_codes}};
  const struct controlled_vm controlled = find_controlled_vm(sheet, vm);
  json_begin_array(json, "controls");
  for (size_t i = 0; i < sizeof menus / sizeof menus[0]; i++) {
    struct inspection own = {.world = sheet->world,
                             .cluster = sheet->cluster,
                             .query = sheet->query,
                             .runs = sheet->runs,
                             .menu = ""};
    menus[i].add(&own, &controlled);
    json_begin_object(json, NULL);
    json_put_string(json, "label", menus[i].label);
    json_put_sequence(json, "actions", &own.actions);
    json_put_sequence(json, "dialogs", &own.dialogs);
    json_end_object(json);
    if (own.has_form) {
      sheet->has_form = true;
      sheet->form = own.form;
    }
    inspection_free(&own);
  }
  json_end_array(json);
}
