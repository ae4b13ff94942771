/* The cmdlets for virtual switches, and Get-NetAdapter.  A host has a physical adapter on each
 * network, which has the network's name. */
#include "sim/scenario/cmdlets/hyperv/switch_cmdlets.h"
#include "model/hardware/virtual_switch.h"
#include "model/nodes/network.h"
#include "model/state/digest.h"
#include "model/state/object_guid.h"
#include "sim/requests/world_differences.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/cmdlets/hyperv/long_notes.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/scenario_gaps.h"
#include <stdio.h>

enum { DESCRIPTION_SIZE = 48 };

static bool invalid(struct cmdlet *cmdlet, const char *message) {
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument", "%s", message);
  return false;
}

static void no_switch(struct cmdlet *cmdlet, const char *name) {
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                  "Hyper-V was unable to find a virtual switch with name \"%s\".", name);
}

uint32_t cmdlet_switch(struct cmdlet *cmdlet, uint32_t host, const char *name) {
  uint32_t device = virtual_switch_find(world_cluster(cmdlet->scenario->world), host, name);
  if (device == CLUSTER_NONE)
    no_switch(cmdlet, name);
  return device;
}

bool cmdlet_apply_switch_edit(struct cmdlet *cmdlet, const struct hardware_edit *edit,
                              uint32_t host, uint32_t device) {
  if (!cmdlet_check_edit(cmdlet, edit))
    return false;
  uint32_t status = world_edit_switch(cmdlet->scenario->world, edit, host, device);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "Failed to modify the virtual switch.");
  return status == WIN32_SUCCESS;
}

/* --- physical adapters --- */

static const char *description_of(uint32_t network, char text[DESCRIPTION_SIZE]) {
  snprintf(text, DESCRIPTION_SIZE, "Simulated Ethernet Adapter #%u", network + 1);
  return text;
}

/* Sets a bit for each network whose adapter one of two parameters names; all without them. */
static bool select_physical(struct cmdlet *cmdlet, const char *by_name, const char *by_description,
                            uint64_t *networks) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *descriptions = cmdlet_argument(cmdlet, by_description);
  const struct cmdlet_parameter *given =
      descriptions != NULL ? descriptions : cmdlet_argument(cmdlet, by_name);
  char text[DESCRIPTION_SIZE];
  struct matched_values matched = {0};
  *networks = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (cmdlet_match(given,
                     descriptions != NULL ? description_of(i, text)
                                          : cluster_name(cluster, OBJECT_NETWORK, i),
                     &matched))
      *networks |= UINT64_C(1) << i;
  const char *unknown = cmdlet_unmatched(given, &matched);
  if (unknown != NULL)
    cmdlet_error_as(
        cmdlet, "ObjectNotFound", "ObjectNotFound",
        "There is no physical network adapter '%s'. Get-NetAdapter lists one for each network.",
        unknown);
  return unknown == NULL;
}

void cmdlet_get_net_adapter(struct cmdlet *cmdlet) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  struct table table = {.column_count = 6,
                        .columns = {{"Name", false},
                                    {"InterfaceDescription", false},
                                    {"ifIndex", true},
                                    {"Status", false},
                                    {"MacAddress", false},
                                    {"LinkSpeed", true}}};
  uint32_t host = cmdlet_host(cmdlet);
  uint64_t networks = 0;
  bool has_found =
      host != CLUSTER_NONE && select_physical(cmdlet, "Name", "InterfaceDescription", &networks);
  if (host != CLUSTER_NONE && (!has_found || networks == 0) &&
      cmdlet_argument(cmdlet, "Physical") == NULL)
    scenario_note_gap(cmdlet->scenario, "feature", "virtual and hidden adapters of a host");
  if (!has_found)
    return;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    if ((networks >> i & 1) == 0)
      continue;
    const char *name = cluster_name(cluster, OBJECT_NETWORK, i);
    bool up = network_connects(cluster, i, host, host);
    uint64_t megabits = up ? world_network_megabits(cmdlet->scenario->world, i) : 0;
    bool whole = megabits % 1000 == 0 && megabits > 0;
    char description[DESCRIPTION_SIZE], mac[32], speed[32];
    snprintf(mac, sizeof mac, "02-00-00-00-%02X-%02X", host + 1, i + 1);
    snprintf(speed, sizeof speed, "%llu %s",
             (unsigned long long)(whole ? megabits / 1000 : megabits), whole ? "Gbps" : "Mbps");
    scenario_add_row(
        cmdlet->scenario, &table,
        MEMBERS(member_text("Name", name), member_text("InterfaceAlias", name),
                member_text("InterfaceDescription", description_of(i, description)),
                member_number("ifIndex", i + 2), member_number("InterfaceIndex", i + 2),
                member_text("Status", up ? "Up" : "Disconnected"), member_text("MacAddress", mac),
                member_text("LinkSpeed", speed), member_number("Speed", megabits * 1000000),
                member_bool("Virtual", false),
                member_text("SystemName", cluster_name(cluster, OBJECT_NODE, host)),
                member_text("ifOperStatus", up ? "Up" : "Down")));
  }
  scenario_print_table(cmdlet->scenario, &table);
}

/* --- showing switches --- */

static struct table table_of(bool teams) {
  return (struct table){.column_count = 4,
                        .columns = {{"ComputerName", false},
                                    {"Name", false},
                                    {teams ? "LoadBalancingAlgorithm" : "SwitchType", false},
                                    {"NetAdapterInterfaceDescription", false}}};
}

static void add_switch(struct cmdlet *cmdlet, struct table *table, uint32_t device, bool as_team) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  uint32_t host = hardware_index(hardware_owner(cluster, device));
  struct hardware_object object = {0};
  struct string_list uplinks = {0};
  char text[DESCRIPTION_SIZE];
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if ((hardware_number(cluster, device, HW_SWITCH_UPLINKS) >> i & 1) != 0)
      string_list_add(&uplinks, description_of(i, text));
  const char *uplink = hardware_is_set(cluster, device, HW_SWITCH_TEAMING)
                           ? "Teamed-Interface"
                           : string_list_next(&uplinks, NULL);
  hardware_object_add_settings(&object, cluster, device, as_team ? "VMSwitchTeam" : "VMSwitch");
  hardware_object_add(
      &object, MEMBERS(member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, host))));
  if (as_team)
    hardware_object_add(&object, MEMBERS(member_list("NetAdapterInterfaceDescription", &uplinks)));
  else
    hardware_object_add(
        &object,
        MEMBERS(member_text("SwitchType", virtual_switch_type(cluster, device)),
                member_text("NetAdapterInterfaceDescription", uplink),
                member_list("NetAdapterInterfaceDescriptions", &uplinks),
                member_bool("IovSupport", false),
                member_bool("AllowManagementOS", hardware_next(cluster, device, HW_ADAPTER,
                                                               CLUSTER_NONE) != CLUSTER_NONE)));
  scenario_name_class(cmdlet->scenario, as_team ? "VMSwitchTeam" : "VMSwitch");
  long_notes_add_row(cmdlet->scenario, table, &object, device);
  string_list_free(&uplinks);
}

static void print_switch(struct cmdlet *cmdlet, uint32_t device) {
  struct table table = table_of(false);
  add_switch(cmdlet, &table, device, false);
  scenario_print_table(cmdlet->scenario, &table);
}

static void list_switches(struct cmdlet *cmdlet, bool teams) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *hosts = cmdlet_computers(cmdlet),
                                *ids = cmdlet_argument(cmdlet, "Id");
  const struct cmdlet_parameter *names = ids != NULL ? ids : cmdlet_argument(cmdlet, "Name");
  struct table table = table_of(teams);
  struct matched_values matched = {0};
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    if (!cluster_host(cluster, i)->powered ||
        !cmdlet_names(hosts, cluster_name(cluster, OBJECT_NODE, i)))
      continue;
    for (uint32_t device = CLUSTER_NONE;
         (device = hardware_next(cluster, hardware_of_host(i), HW_SWITCH, device)) != CLUSTER_NONE;)
      if ((!teams || hardware_is_set(cluster, device, HW_SWITCH_TEAMING)) &&
          cmdlet_match(names,
                       hardware_text(cluster, device, ids != NULL ? HW_SWITCH_ID : HW_SWITCH_NAME),
                       &matched) &&
          cmdlet_names(cmdlet_argument(cmdlet, "SwitchType"), virtual_switch_type(cluster, device)))
        add_switch(cmdlet, &table, device, teams);
  }
  for (const char *name; (name = cmdlet_unmatched(names, &matched)) != NULL;)
    no_switch(cmdlet, name);
  scenario_print_table(cmdlet->scenario, &table);
}

void cmdlet_get_vm_switch(struct cmdlet *cmdlet) {
  list_switches(cmdlet, false);
}

void cmdlet_get_vm_switch_team(struct cmdlet *cmdlet) {
  list_switches(cmdlet, true);
}

/* --- changing switches --- */

struct switch_change {
  uint32_t host;
  uint32_t device; /* CLUSTER_NONE for a new switch */
  uint32_t row;    /* the device, or its stand-in in the edit */
  const char *name;
  struct hardware_edit edit;
};

static bool read_name(struct cmdlet *cmdlet, struct switch_change *change, const char *parameter) {
  change->name = cmdlet_value(cmdlet, parameter);
  uint32_t other =
      virtual_switch_find(world_cluster(cmdlet->scenario->world), change->host, change->name);
  if (change->name[0] == '\0')
    return invalid(cmdlet, "A virtual switch needs a name.");
  if (other != CLUSTER_NONE && other != change->device) {
    world_meet_difference(cmdlet->scenario->world, DIFFERENCE_EQUAL_SWITCH_NAMES);
    cmdlet_error(cmdlet, WIN32_OBJECT_ALREADY_EXISTS, "The host already has a virtual switch '%s'.",
                 change->name);
    return false;
  }
  hardware_edit_set_text(&change->edit, change->row, HW_SWITCH_NAME, change->name);
  return true;
}

static bool read_uplinks(struct cmdlet *cmdlet, struct switch_change *change, uint64_t *uplinks) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  if (!select_physical(cmdlet, "NetAdapterName", "NetAdapterInterfaceDescription", uplinks))
    return false;
  if (*uplinks == 0)
    return invalid(cmdlet, "No physical network adapter matches.");
  for (uint32_t other = CLUSTER_NONE;
       (other = hardware_next(cluster, hardware_of_host(change->host), HW_SWITCH, other)) !=
       CLUSTER_NONE;)
    if (other != change->device &&
        (hardware_number(cluster, other, HW_SWITCH_UPLINKS) & *uplinks) != 0) {
      cmdlet_error(cmdlet, WIN32_INVALID_STATE,
                   "The physical adapter is already bound to the virtual switch '%s'.",
                   hardware_text(cluster, other, HW_SWITCH_NAME));
      return false;
    }
  if ((*uplinks & (*uplinks - 1)) != 0)
    hardware_edit_set(&change->edit, change->row, HW_SWITCH_TEAMING, true);
  return true;
}

static void share_with_host(const struct cluster *cluster, struct switch_change *change,
                            bool shares) {
  if (!shares) {
    for (uint32_t adapter = CLUSTER_NONE;
         (adapter = hardware_next(cluster, change->device, HW_ADAPTER, adapter)) != CLUSTER_NONE;)
      hardware_edit_remove(&change->edit, adapter);
  } else if (hardware_next(cluster, change->device, HW_ADAPTER, CLUSTER_NONE) == CLUSTER_NONE) {
    uint32_t adapter = hardware_edit_add(&change->edit, change->row, HW_ADAPTER);
    hardware_edit_set_text(&change->edit, adapter, HW_ADAPTER_NAME, change->name);
  }
}

/* Reads -SwitchType, the physical adapters and -AllowManagementOS. */
static bool read_connection(struct cmdlet *cmdlet, struct switch_change *change) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const struct cmdlet_parameter *shares = cmdlet_argument(cmdlet, "AllowManagementOS");
  const char *type = cmdlet_value(cmdlet, "SwitchType");
  bool binds = cmdlet_argument(cmdlet, "NetAdapterName") != NULL ||
               cmdlet_argument(cmdlet, "NetAdapterInterfaceDescription") != NULL;
  bool is_new = change->device == CLUSTER_NONE;
  uint64_t uplinks = type != NULL ? 0 : hardware_number(cluster, change->device, HW_SWITCH_UPLINKS);
  if (type == NULL
          ? is_new && !binds
          : binds || !(object_name_is(type, "Internal") || object_name_is(type, "Private")))
    return invalid(cmdlet, "Expected -SwitchType Internal or Private, or else -NetAdapterName for "
                           "an external switch.");
  if (binds && !read_uplinks(cmdlet, change, &uplinks))
    return false;
  if (shares != NULL && uplinks == 0)
    return invalid(cmdlet, "-AllowManagementOS applies only to an external switch.");
  if (shares != NULL && shares->number == 0 &&
      (is_new || hardware_next(cluster, change->device, HW_ADAPTER, CLUSTER_NONE) != CLUSTER_NONE))
    world_meet_difference(cmdlet->scenario->world, DIFFERENCE_UNSHARED_ADAPTER);
  hardware_edit_set(&change->edit, change->row, HW_SWITCH_UPLINKS, uplinks);
  if (type != NULL)
    share_with_host(cluster, change, object_name_is(type, "Internal"));
  else if (shares != NULL || is_new)
    share_with_host(cluster, change, shares == NULL || shares->number != 0);
  return true;
}

static bool read_id(struct cmdlet *cmdlet, struct switch_change *change) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const char *given = cmdlet_value(cmdlet, "Id");
  uint64_t key = digest_number(digest_number(DIGEST_START, cluster->seed), HW_SWITCH);
  char id[GUID_TEXT];
  for (const char *c = change->name; *c != '\0'; c++)
    key = digest_number(key, (unsigned char)*c);
  do {
    key = digest_number(key, change->host);
    object_guid_write(key, id);
  } while (hardware_next_with_text(cluster, HW_SWITCH_ID, id, CLUSTER_NONE) != CLUSTER_NONE);
  if (given != NULL && !object_guid_read(given, id))
    return invalid(cmdlet, "-Id: expected a GUID.");
  for (uint32_t other = CLUSTER_NONE;
       (other = hardware_next(cluster, hardware_of_host(change->host), HW_SWITCH, other)) !=
       CLUSTER_NONE;)
    if (object_name_is(id, hardware_text(cluster, other, HW_SWITCH_ID)))
      return invalid(cmdlet, "-Id: another virtual switch of the host has this ID.");
  hardware_edit_set_text(&change->edit, change->row, HW_SWITCH_ID, id);
  return true;
}

static bool configure(struct cmdlet *cmdlet, struct switch_change *change) {
  return cmdlet_read_settings(cmdlet, &change->edit, HW_SWITCH, change->row) &&
         read_connection(cmdlet, change) &&
         cmdlet_apply_switch_edit(cmdlet, &change->edit, change->host, change->device);
}

void cmdlet_new_vm_switch(struct cmdlet *cmdlet) {
  struct switch_change change = {.host = cmdlet_host(cmdlet), .device = CLUSTER_NONE};
  if (change.host == CLUSTER_NONE)
    return;
  hardware_edit_begin(&change.edit, CLUSTER_NONE);
  change.row = hardware_edit_add(&change.edit, hardware_of_host(change.host), HW_SWITCH);
  if (read_name(cmdlet, &change, "Name") && read_id(cmdlet, &change) && configure(cmdlet, &change))
    print_switch(cmdlet, cmdlet_switch(cmdlet, change.host, change.name));
}

static bool begin_change(struct cmdlet *cmdlet, struct switch_change *change) {
  change->host = cmdlet_host(cmdlet);
  if (change->host == CLUSTER_NONE)
    return false;
  change->name = cmdlet_value(cmdlet, "Name");
  change->row = change->device = cmdlet_switch(cmdlet, change->host, change->name);
  hardware_edit_begin(&change->edit, CLUSTER_NONE);
  return change->device != CLUSTER_NONE;
}

void cmdlet_set_vm_switch(struct cmdlet *cmdlet) {
  struct switch_change change;
  if (begin_change(cmdlet, &change) &&
      (cmdlet_argument(cmdlet, "NewName") == NULL || read_name(cmdlet, &change, "NewName")) &&
      configure(cmdlet, &change) && cmdlet_argument(cmdlet, "Passthru") != NULL)
    print_switch(cmdlet, change.device);
}

void cmdlet_rename_vm_switch(struct cmdlet *cmdlet) {
  cmdlet_set_vm_switch(cmdlet);
}

void cmdlet_set_vm_switch_team(struct cmdlet *cmdlet) {
  struct switch_change change;
  if (!begin_change(cmdlet, &change))
    return;
  if (!hardware_is_set(world_cluster(cmdlet->scenario->world), change.device, HW_SWITCH_TEAMING))
    (void)invalid(cmdlet, "The virtual switch was created without embedded teaming.");
  else if (configure(cmdlet, &change) && cmdlet_argument(cmdlet, "Passthru") != NULL)
    print_switch(cmdlet, change.device);
}

void cmdlet_remove_vm_switch(struct cmdlet *cmdlet) {
  struct switch_change change;
  if (!begin_change(cmdlet, &change))
    return;
  hardware_edit_remove(&change.edit, change.device);
  (void)cmdlet_apply_switch_edit(cmdlet, &change.edit, change.host, change.device);
}
