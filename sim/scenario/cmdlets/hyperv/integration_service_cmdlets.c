/* Get-, Enable- and Disable-VMIntegrationService. */
#include "model/machines/virtual_machine.h"
#include "sim/scenario/cmdlets/hyperv/device_id.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/language/powershell_table.h"
#include <stdio.h>

/* Scripts select services by these IDs, because the names are localized. */
static const struct service {
  const char *name, *id;
  enum hardware_item setting;
} services[] = {
    {"Guest Service Interface", "6C09BB55-D683-4DA0-8931-C9BF705F6480", HW_VM_GUEST_SERVICE},
    {"Heartbeat", "84EAAE65-2F2E-45F5-9BB5-0E857DC8EB47", HW_VM_HEARTBEAT_SERVICE},
    {"Key-Value Pair Exchange", "2A34B1C2-FD73-4043-8A5B-DD2159BC743F", HW_VM_EXCHANGE_SERVICE},
    {"Shutdown", "9F8233AC-BE49-4C79-8EE3-E7E1985B2077", HW_VM_SHUTDOWN_SERVICE},
    {"Time Synchronization", "2497F4DE-E9FA-4204-80E4-4B75C46419C0", HW_VM_TIME_SERVICE},
    {"VSS", "5CED1297-4598-4915-A5FC-AD21BB4D02A4", HW_VM_BACKUP_SERVICE},
};

enum { SERVICE_COUNT = sizeof services / sizeof services[0] };

/* Returns a bit for each service that the parameters select; 0 after an error. */
static unsigned select_services(struct cmdlet *cmdlet, uint32_t vm) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  const char *given = cmdlet_value(cmdlet, "VMIntegrationService");
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct matched_values matched = {0};
  unsigned selected = 0;
  char id[DEVICE_ID_SIZE];
  if (vm == CLUSTER_NONE)
    return 0;
  for (unsigned i = 0; i < SERVICE_COUNT; i++)
    if (cmdlet_match(names, services[i].name, &matched) &&
        (given == NULL || object_name_is(given, device_id(cluster, vm, services[i].id, id))))
      selected |= 1u << i;
  const char *unknown = given != NULL && selected == 0 ? given : cmdlet_unmatched(names, &matched);
  if (unknown == NULL)
    return selected;
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                  "There is no integration service with the name '%s'.", unknown);
  return 0;
}

struct status {
  const char *name, *description;
};

static void add_status(struct hardware_object *object, const struct vm *vm, bool is_heartbeat) {
  struct status primary = {"Ok", "OK"}, secondary = {NULL, NULL};
  if (!virtual_machine_has_partition(vm->state))
    primary = secondary;
  else if (vm->state == VM_PAUSED || vm->state == VM_STARTING || vm->booting)
    primary = (struct status){"NoContact", "No Contact"};
  else if (is_heartbeat && vm->heartbeat_lost)
    primary = (struct status){"LostCommunication", "Lost Communication"};
  else if (is_heartbeat)
    secondary = vm->application_failed
                    ? (struct status){"ApplicationCritical", "Application Critical"}
                    : primary;
  hardware_object_add(object,
                      MEMBERS(member_text("PrimaryOperationalStatus", primary.name),
                              member_text("PrimaryStatusDescription", primary.description),
                              member_text("SecondaryOperationalStatus", secondary.name),
                              member_text("SecondaryStatusDescription", secondary.description)));
}

void cmdlet_get_vm_integration_service(struct cmdlet *cmdlet) {
  struct table table = {.column_count = 4,
                        .columns = {{"VMName", false},
                                    {"Name", false},
                                    {"Enabled", false},
                                    {"PrimaryStatusDescription", false}}};
  uint32_t vm = cmdlet_vm(cmdlet);
  unsigned selected = select_services(cmdlet, vm);
  for (unsigned i = 0; i < SERVICE_COUNT; i++) {
    if ((selected >> i & 1) == 0)
      continue;
    const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, vm);
    bool enabled = hardware_number(cluster, hardware_of_vm(vm), services[i].setting) != 0;
    struct hardware_object object = {0};
    char id[DEVICE_ID_SIZE];
    hardware_object_add_vm(&object, cmdlet->scenario->world, vm);
    hardware_object_add(&object,
                        MEMBERS(member_text("Name", services[i].name),
                                member_text("Id", device_id(cluster, vm, services[i].id, id)),
                                member_bool("Enabled", enabled)));
    add_status(&object, cluster_vm(cluster, vm), services[i].setting == HW_VM_HEARTBEAT_SERVICE);
    scenario_add_row(cmdlet->scenario, &table, object.members);
  }
  scenario_print_table(cmdlet->scenario, &table);
}

static void set_enabled(struct cmdlet *cmdlet, bool enabled) {
  struct hardware_edit edit;
  if (cmdlet_argument(cmdlet, "VMIntegrationService") == NULL &&
      cmdlet_required(cmdlet, "Name") == NULL)
    return;
  hardware_edit_begin(&edit, cmdlet_vm(cmdlet));
  unsigned selected = select_services(cmdlet, edit.vm);
  for (unsigned i = 0; i < SERVICE_COUNT; i++)
    if ((selected >> i & 1) != 0)
      hardware_edit_set(&edit, hardware_of_vm(edit.vm), services[i].setting, enabled);
  if (selected != 0 && cmdlet_apply_edit(cmdlet, &edit, NULL) &&
      cmdlet_argument(cmdlet, "Passthru") != NULL)
    cmdlet_get_vm_integration_service(cmdlet);
}

void cmdlet_enable_vm_integration_service(struct cmdlet *cmdlet) {
  set_enabled(cmdlet, true);
}

void cmdlet_disable_vm_integration_service(struct cmdlet *cmdlet) {
  set_enabled(cmdlet, false);
}
