/* Get-VMNetworkAdapterVlan and Set-VMNetworkAdapterVlan. */
#include "sim/scenario/cmdlets/hyperv/adapter_selection.h"
#include "sim/scenario/language/powershell_table.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { VLAN_ID_MAX = 4094 };

/* In the order of HW_VLAN_MODE, whose words are the flags. */
static const struct mode {
  bool is_private;
  enum hardware_item settings[2];
  const char *usage;
} modes[] = {
    {false, {HW_NOTHING, HW_NOTHING}, "-Untagged"},
    {false, {HW_VLAN_ACCESS, HW_NOTHING}, "-Access -VlanId ID"},
    {false,
     {HW_VLAN_NATIVE, HW_VLAN_ALLOWED_LIST},
     "-Trunk -NativeVlanId ID -AllowedVlanIdList LIST"},
    {true, {HW_VLAN_PRIMARY, HW_VLAN_SECONDARY}, "-Isolated -PrimaryVlanId ID -SecondaryVlanId ID"},
    {true,
     {HW_VLAN_PRIMARY, HW_VLAN_SECONDARY},
     "-Community -PrimaryVlanId ID -SecondaryVlanId ID"},
    {true,
     {HW_VLAN_PRIMARY, HW_VLAN_SECONDARY_LIST},
     "-Promiscuous -PrimaryVlanId ID -SecondaryVlanIdList LIST"},
};

enum { MODE_COUNT = sizeof modes / sizeof modes[0] };

static void add_vlan(struct cmdlet *cmdlet, struct table *table,
                     const struct adapter_selection *selection, uint32_t device) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  uint64_t number = hardware_number(cluster, device, HW_VLAN_MODE);
  const struct mode *mode = &modes[number];
  struct hardware_object object = {0};
  struct text list = {0};
  char word[ITEM_CHOICE_SIZE], id[ADAPTER_ID_SIZE];
  const char *name = item_choice(HW_VLAN_MODE, number, word);
  for (size_t i = 0; i < 2 && mode->settings[i] != HW_NOTHING; i++)
    if (item_definition(mode->settings[i])->type == ITEM_TEXT)
      text_format(&list, ",%s", hardware_text(cluster, device, mode->settings[i]));
    else
      text_format(&list, "%s%u", i > 0 ? "," : "",
                  (unsigned)hardware_number(cluster, device, mode->settings[i]));
  hardware_object_add_settings(&object, cluster, device, "VMNetworkAdapterVlanSetting");
  hardware_object_add(
      &object,
      MEMBERS(member_text("VMName", selection->vm == CLUSTER_NONE
                                        ? NULL
                                        : cluster_name(cluster, OBJECT_VM, selection->vm)),
              member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, selection->host)),
              member_text("Id", adapter_id(cluster, selection->vm, device, id)),
              member_text("VMNetworkAdapterName", hardware_text(cluster, device, HW_ADAPTER_NAME)),
              member_text("Mode", name), member_text("VlanList", text_get(&list)),
              member_text("OperationMode", mode->is_private ? "Private" : name),
              member_text("PrivateVlanMode", mode->is_private ? name : NULL)));
  scenario_add_row(cmdlet->scenario, table, object.members);
  text_free(&list);
}

void cmdlet_get_vm_network_adapter_vlan(struct cmdlet *cmdlet) {
  struct table table = {.column_count = 4,
                        .columns = {{"VMName", false},
                                    {"VMNetworkAdapterName", false},
                                    {"Mode", false},
                                    {"VlanList", false}}};
  struct adapter_selection selection;
  if (!adapters_select(cmdlet, &selection))
    return;
  for (size_t i = 0; i < selection.count; i++)
    add_vlan(cmdlet, &table, &selection, selection.devices[i]);
  scenario_print_table(cmdlet->scenario, &table);
}

/* Returns more than VLAN_ID_MAX if the text does not begin with an ID. */
static unsigned long take_id(const char **text) {
  const char *start = *text + strspn(*text, " ");
  size_t digits = strspn(start, "0123456789");
  *text = start + digits;
  return digits == 0 ? VLAN_ID_MAX + 1 : strtoul(start, NULL, 10);
}

/* "1-100,200" */
static bool is_id_list(const char *text) {
  for (;; text++) {
    unsigned long first = take_id(&text), last = first;
    if (*text == '-') {
      text++;
      last = take_id(&text);
    }
    if (first > last || last > VLAN_ID_MAX)
      return false;
    if (*text != ',')
      return *text == '\0';
  }
}

static bool check_parameters(struct cmdlet *cmdlet, const struct mode *mode) {
  for (enum hardware_item item = HW_VLAN_ACCESS; item <= HW_VLAN_SECONDARY_LIST; item++) {
    const char *name = item_name_in(item, "Set-VMNetworkAdapterVlan");
    const char *value = cmdlet_value(cmdlet, name);
    if ((value != NULL) != (item == mode->settings[0] || item == mode->settings[1])) {
      cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                      "Expected %s, and no other VLAN parameter.", mode->usage);
      return false;
    }
    if (value != NULL && item_definition(item)->type == ITEM_TEXT && !is_id_list(value)) {
      cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                      "-%s '%s': expected IDs up to %d, such as '1-100,200'.", name, value,
                      VLAN_ID_MAX);
      return false;
    }
  }
  return true;
}

static bool read_mode(struct cmdlet *cmdlet, unsigned *mode) {
  char word[ITEM_CHOICE_SIZE];
  unsigned given = 0;
  for (unsigned i = 0; i < MODE_COUNT; i++)
    if (cmdlet_argument(cmdlet, item_choice(HW_VLAN_MODE, i, word)) != NULL) {
      *mode = i;
      given++;
    }
  if (given == 1)
    return check_parameters(cmdlet, &modes[*mode]);
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                  "Expected exactly one of -Untagged, -Access, -Trunk, -Isolated, -Community and "
                  "-Promiscuous.");
  return false;
}

void cmdlet_set_vm_network_adapter_vlan(struct cmdlet *cmdlet) {
  struct adapter_selection selection;
  unsigned mode = 0;
  if (!read_mode(cmdlet, &mode) || !adapters_select(cmdlet, &selection))
    return;
  for (size_t i = 0; i < selection.count; i++) {
    uint32_t adapter = adapters_edit(&selection, i);
    hardware_edit_set(&selection.edit, adapter, HW_VLAN_MODE, mode);
    /* This resets numbers to 0 and texts to "". */
    for (enum hardware_item item = HW_VLAN_ACCESS; item <= HW_VLAN_SECONDARY_LIST; item++)
      if (item != modes[mode].settings[0] && item != modes[mode].settings[1])
        hardware_edit_set(&selection.edit, adapter, item, 0);
    if (!cmdlet_read_settings(cmdlet, &selection.edit, HW_ADAPTER, adapter))
      return;
  }
  if (adapters_apply(cmdlet, &selection) && cmdlet_argument(cmdlet, "Passthru") != NULL)
    cmdlet_get_vm_network_adapter_vlan(cmdlet);
}
