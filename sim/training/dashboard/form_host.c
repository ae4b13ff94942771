/* The forms of a Hyper-V host: its settings, its virtual switches, and a new VM. */
#include "model/hardware/hardware.h"
#include "model/hardware/virtual_switch.h"
#include "model/nodes/node.h"
#include "sim/requests/world_hardware.h"
#include "sim/training/dashboard/form.h"
#include <string.h>

static const char *host_name(const struct form *form) {
  return cluster_name(form->cluster, OBJECT_NODE, form->link.index);
}

void form_host_settings(struct form *form) {
  uint32_t node = form->link.index, owner = hardware_of_host(node);
  const struct cluster *own = world_view_of_host(form->world, node);
  const char *host = AS_NAME(host_name(form));
  bool was_enabled = hardware_number(own, owner, HW_HOST_MIGRATION_ENABLED) != 0;
  uint32_t had_slots = cluster_host(own, node)->migration_slots;
  form_title(form, "Hyper-V settings of %s", host_name(form));
  bool enabled =
      form_flag(form, "enabled", "Enable incoming and outgoing live migrations", was_enabled);
  if (enabled != was_enabled)
    form_command(form, "%s-VMMigration -ComputerName %s", enabled ? "Enable" : "Disable", host);
  form_optional_command(form, "Set-VMHost -ComputerName %s", host);
  uint32_t slots = form_number(form, "slots", "Simultaneous live migrations", had_slots);
  if (slots != had_slots)
    form_add(form, " -MaximumVirtualMachineMigrations %u", (unsigned)slots);
  (void)form_setting(form, HW_HOST_STORAGE_MIGRATIONS, "Simultaneous storage migrations",
                     hardware_number(own, owner, HW_HOST_STORAGE_MIGRATIONS));
  (void)form_setting(form, HW_HOST_AUTHENTICATION, "Authentication protocol",
                     hardware_number(own, owner, HW_HOST_AUTHENTICATION));
  (void)form_setting(form, HW_HOST_PERFORMANCE, "Performance option",
                     world_host_performance(form->world, node));
}

/* --- virtual switches --- */

static const char *const switch_types[] = {"External", "Internal", "Private"};
enum { EXTERNAL, SWITCH_TYPE_COUNT = sizeof switch_types / sizeof switch_types[0] };

/* Adds the parameters of New-VMSwitch, or those of Set-VMSwitch if the connection changes. */
static void add_connection(struct form *form, uint32_t device) {
  const struct cluster *cluster = form->cluster;
  const char *present = device != CLUSTER_NONE ? virtual_switch_type(cluster, device) : "";
  uint64_t uplinks = hardware_number(cluster, device, HW_SWITCH_UPLINKS);
  for (uint32_t type = 0; type < SWITCH_TYPE_COUNT; type++)
    form_option(form, type, strcmp(present, switch_types[type]) == 0, "%s", switch_types[type]);
  uint32_t type = form_choice(form, "type", "Connection type");
  if (type != EXTERNAL) {
    if (type < SWITCH_TYPE_COUNT && strcmp(present, switch_types[type]) != 0)
      form_add(form, " -SwitchType %s", switch_types[type]);
    return;
  }
  for (uint32_t network = 0; network < cluster->count[OBJECT_NETWORK]; network++)
    form_option(form, network, (uplinks >> network & 1) != 0, "%s",
                cluster_name(cluster, OBJECT_NETWORK, network));
  uint32_t network = form_choice(form, "adapter", "Network adapter");
  if (network != CLUSTER_NONE && (uplinks >> network & 1) == 0)
    form_add(form, " -NetAdapterName %s",
             AS_PATTERN(cluster_name(cluster, OBJECT_NETWORK, network)));
}

void form_switch(struct form *form) {
  uint32_t device = form->link.part;
  const char *host = AS_NAME(host_name(form));
  const char *present = hardware_text(form->cluster, device, HW_SWITCH_NAME);
  form_title(form, "%s on %s", device == CLUSTER_NONE ? "New virtual switch" : "Virtual switch",
             host_name(form));
  const char *name = form_required_text(form, "name", "Name", present);
  if (device == CLUSTER_NONE) {
    form_command(form, "New-VMSwitch -Name %s -ComputerName %s", AS_NAME(name), host);
    add_connection(form, device);
    return;
  }
  form_optional_command(form, "Set-VMSwitch -Name %s -ComputerName %s", AS_PATTERN(present), host);
  add_connection(form, device);
  if (form_flag(form, "remove", "Remove this switch", false))
    form_command(form, "Remove-VMSwitch -Name %s -ComputerName %s -Force", AS_PATTERN(present),
                 host);
  else if (strcmp(name, present) != 0)
    form_command(form, "Rename-VMSwitch -Name %s -NewName %s -ComputerName %s", AS_PATTERN(present),
                 AS_NAME(name), host);
}

/* --- a new VM --- */

void form_new_vm(struct form *form) {
  const struct cluster *cluster = form->cluster;
  uint32_t owner = hardware_of_host(form->link.index), device = CLUSTER_NONE;
  form_title(form, "New virtual machine on %s", host_name(form));
  const char *name = form_required_text(form, "name", "Name", "");
  form_command(form, "New-VM -Name %s -ComputerName %s", AS_NAME(name), AS_NAME(host_name(form)));
  form_add(form, " -MemoryStartupBytes %uMB",
           (unsigned)form_number(form, "memory", "Startup memory in MB", 4096));
  (void)form_setting(form, HW_VM_GENERATION, "Generation",
                     item_definition(HW_VM_GENERATION)->initial);
  form_add(form, " -Path ");
  form_add_folder(form, NULL, hardware_text(cluster, owner, HW_HOST_VM_PATH));
  form_option(form, CLUSTER_NONE, true, "Not connected");
  while ((device = hardware_next(cluster, owner, HW_SWITCH, device)) != CLUSTER_NONE)
    form_option(form, device, false, "%s", hardware_text(cluster, device, HW_SWITCH_NAME));
  device = form_choice(form, "switch", "Virtual switch");
  if (device != CLUSTER_NONE)
    form_add(form, " -SwitchName %s", AS_NAME(hardware_text(cluster, device, HW_SWITCH_NAME)));
  if (node_takes_part(cluster, form->link.index) &&
      form_flag(form, "role", "Make it highly available", true))
    form_command(form, "Add-ClusterVirtualMachineRole -VMName %s", AS_NAME(name));
}
