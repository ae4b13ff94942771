/* Get- and Set-ClusterOwnerNode: preferred owners of a group, possible owners of a resource
 * (VOC-003). */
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

struct node_list {
  DWORD count;
  HNODE nodes[NODES_MAX];
};

static void close_nodes(struct scenario *scenario, struct node_list *list) {
  for (DWORD i = 0; i < list->count; i++)
    (void)scenario->backend.api->CloseClusterNode(list->nodes[i]);
  list->count = 0;
}

static bool take_node(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  struct node_list *list = context;
  WCHAR wide[SCENARIO_NAME_UNITS];
  HNODE node = list->count < NODES_MAX && scenario_wide(name, wide)
                   ? scenario->backend.api->OpenClusterNode(cluster, wide)
                   : NULL;
  if (node != NULL)
    list->nodes[list->count++] = node;
  return node != NULL;
}

static uint32_t set_preferred(struct scenario *scenario, HCLUSTER cluster, const char *name,
                              struct node_list *owners) {
  const struct clusapi_table *api = scenario->backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  HGROUP group = scenario_wide(name, wide) ? api->OpenClusterGroup(cluster, wide) : NULL;
  if (group == NULL)
    return WIN32_GROUP_NOT_FOUND;
  uint32_t status = api->SetClusterGroupNodeList(group, owners->count, owners->nodes);
  (void)api->CloseClusterGroup(group);
  return status;
}

struct possible_owners {
  HRESOURCE resource;
  const struct cmdlet_parameter *owners;
  bool add; /* those that are named; else take away the others */
  uint32_t status;
};

static bool set_one(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  const struct clusapi_table *api = scenario->backend.api;
  struct possible_owners *possible = context;
  WCHAR wide[SCENARIO_NAME_UNITS];
  if (cmdlet_names(possible->owners, name) != possible->add)
    return true;
  HNODE node = scenario_wide(name, wide) ? api->OpenClusterNode(cluster, wide) : NULL;
  if (node == NULL)
    possible->status = WIN32_CLUSTER_NODE_NOT_FOUND;
  else
    possible->status = possible->add ? api->AddClusterResourceNode(possible->resource, node)
                                     : api->RemoveClusterResourceNode(possible->resource, node);
  if (node != NULL)
    (void)api->CloseClusterNode(node);
  uint32_t as_it_was = possible->add ? (uint32_t)WIN32_OBJECT_ALREADY_EXISTS
                                     : (uint32_t)WIN32_CLUSTER_NODE_NOT_FOUND;
  if (node != NULL && possible->status == as_it_was)
    possible->status = WIN32_SUCCESS;
  return possible->status == WIN32_SUCCESS;
}

/* Every member that is named may own it, and no other one: the new ones first, so that it is never
 * without. */
static uint32_t set_possible(struct scenario *scenario, HCLUSTER cluster, const char *name,
                             const struct cmdlet_parameter *owners) {
  const struct clusapi_table *api = scenario->backend.api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  HRESOURCE resource = scenario_wide(name, wide) ? api->OpenClusterResource(cluster, wide) : NULL;
  if (resource == NULL)
    return WIN32_RESOURCE_NOT_FOUND;
  struct possible_owners possible = {.resource = resource, .owners = owners, .add = true};
  reader_each(scenario, cluster, CLUSTER_ENUM_NODE, set_one, &possible);
  possible.add = false;
  if (possible.status == WIN32_SUCCESS)
    reader_each(scenario, cluster, CLUSTER_ENUM_NODE, set_one, &possible);
  (void)api->CloseClusterResource(resource);
  return possible.status;
}

void cmdlet_set_owner_node(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  struct owned owned;
  struct node_list list = {0};
  uint32_t status = WIN32_SUCCESS;
  const struct cmdlet_parameter *owners = cmdlet_argument(cmdlet, "Owners");
  if (!which(cmdlet, &owned))
    return;
  /* docs/fidelity/cmdlets.md, "no-preferred-owners" */
  bool none = owned.group && owners->value_count == 1 && owners->values[0][0] == '\0';
  for (size_t i = 0; !none && i < owners->value_count; i++) /* do they all exist? */
    if (status == WIN32_SUCCESS && !take_node(scenario, cmdlet->cluster, owners->values[i], &list))
      status = WIN32_CLUSTER_NODE_NOT_FOUND;
  if (status == WIN32_SUCCESS)
    status = owned.group ? set_preferred(scenario, cmdlet->cluster, owned.name, &list)
                         : set_possible(scenario, cmdlet->cluster, owned.name, owners);
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The owners of '%s' could not be set.", owned.name);
  close_nodes(scenario, &list);
}
