/* Get- and Set-ClusterOwnerNode: preferred owners of a group, possible owners of a resource
 * (VOC-003). */
#include "model/resources/resource.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/cluster_reader.h"
#include <stdio.h>
#include <string.h>

struct owned {
  const char *name;
  bool group; /* else a resource */
};

/* -Group or -Resource, one of them. */
static bool which(struct cmdlet *cmdlet, struct owned *owned) {
  const char *group = cmdlet_value(cmdlet, "Group"), *resource = cmdlet_value(cmdlet, "Resource");
  if ((group == NULL) == (resource == NULL))
    return scenario_bad(cmdlet->scenario, cmdlet->column, "%s: expected -Group or -Resource",
                        cmdlet->name);
  *owned = (struct owned){.group = group != NULL, .name = group != NULL ? group : resource};
  return true;
}

/* --- reading --- */

static bool add_owner(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  (void)scenario;
  (void)cluster;
  string_list_add(context, name);
  return true;
}

void cmdlet_get_owner_node(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  struct owned owned;
  struct string_list owners = {0};
  char stored[NAME_BYTES_MAX];
  if (!which(cmdlet, &owned))
    return;
  struct table table = {.column_count = 2,
                        .columns = {{"ClusterObject", false}, {"OwnerNodes", false}}};
  uint32_t status =
      owned.group
          ? reader_preferred_owners(scenario, cmdlet->cluster, owned.name, add_owner, &owners)
          : reader_possible_owners(scenario, cmdlet->cluster, owned.name, add_owner, &owners);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(cmdlet, status, "The owners of '%s' could not be read.", owned.name);
    string_list_free(&owners);
    return;
  }
  reader_stored_name(scenario, cmdlet->cluster,
                     owned.group ? CLUSTER_ENUM_GROUP : CLUSTER_ENUM_RESOURCE, owned.name, stored);
  scenario_add_row(
      scenario, &table,
      MEMBERS(member_text("ClusterObject", stored), member_list("OwnerNodes", &owners)));
  string_list_free(&owners);
  scenario_print_table(scenario, &table);
}

/* --- writing --- */

struct possible_owners {
  HRESOURCE resource;
  const struct cmdlet_parameter *owners;
  bool add; /* those that are named; else take away the others */
  uint32_t status;
};

static bool set_one(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct handles handles = handles_of(scenario, cluster);
  struct possible_owners *possible = context;
  if (cmdlet_names(possible->owners, name) != possible->add)
    return true;
  HNODE node = handles_open(&handles, CONTROL_OBJECT_NODE, name);
  (void)(possible->add
             ? HANDLES_CALL(handles, AddClusterResourceNode(possible->resource, node))
             : HANDLES_CALL(handles, RemoveClusterResourceNode(possible->resource, node)));
  possible->status = handles_close(&handles);
  uint32_t as_it_was = possible->add ? (uint32_t)WIN32_OBJECT_ALREADY_EXISTS
                                     : (uint32_t)WIN32_CLUSTER_NODE_NOT_FOUND;
  if (node != NULL && possible->status == as_it_was)
    possible->status = WIN32_SUCCESS;
  return possible->status == WIN32_SUCCESS;
}

/* Returns false if the resource is down, or cannot be read. */
static bool runs_on(struct handles handles, HRESOURCE resource, char node[NAME_BYTES_MAX]) {
  WCHAR wide[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  int64_t state = handles.api->GetClusterResourceState(resource, wide, &units, NULL, NULL);
  if (state == ClusterResourceStateUnknown || resource_is_down((enum resource_state)state))
    return false;
  scenario_narrow(wide, node);
  return true;
}

/* Every member that is named may own it, and no other one: the new ones first, so that it is never
 * without. */
static uint32_t set_possible(struct scenario *scenario, HCLUSTER cluster, HRESOURCE resource,
                             const struct cmdlet_parameter *owners) {
  struct possible_owners possible = {.resource = resource, .owners = owners};
  char node[NAME_BYTES_MAX];
  /* The cluster refuses to remove the node on which the resource runs.  That call comes first, so
   * that a refused list changes nothing. */
  if (runs_on(handles_of(scenario, cluster), resource, node) &&
      !set_one(scenario, cluster, node, &possible))
    return possible.status;
  possible.add = true;
  reader_each(scenario, cluster, CLUSTER_ENUM_NODE, set_one, &possible);
  possible.add = false;
  if (possible.status == WIN32_SUCCESS)
    reader_each(scenario, cluster, CLUSTER_ENUM_NODE, set_one, &possible);
  return possible.status;
}

void cmdlet_set_owner_node(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  struct owned owned;
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  HNODE nodes[CMDLET_VALUES_MAX] = {NULL};
  const struct cmdlet_parameter *owners = cmdlet_argument(cmdlet, "Owners");
  if (!which(cmdlet, &owned))
    return;
  /* docs/fidelity/cmdlets.md, "no-preferred-owners" */
  bool none = owned.group && owners->value_count == 1 && owners->values[0][0] == '\0';
  DWORD count = none ? 0 : (DWORD)owners->value_count;
  for (DWORD i = 0; i < count; i++) /* do they all exist? */
    nodes[i] = handles_open(&handles, CONTROL_OBJECT_NODE, owners->values[i]);
  void *object = handles_open(
      &handles, owned.group ? CONTROL_OBJECT_GROUP : CONTROL_OBJECT_RESOURCE, owned.name);
  if (owned.group)
    HANDLES_CALL(handles, SetClusterGroupNodeList(object, count, nodes));
  else if (object != NULL)
    handles.status = set_possible(scenario, cmdlet->cluster, object, owners);
  if (handles_close(&handles) != WIN32_SUCCESS)
    cmdlet_error(cmdlet, handles.status, "The owners of '%s' could not be set.", owned.name);
}
