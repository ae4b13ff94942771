/* Get-Cluster, Get-ClusterNode and the like: they print objects, or hand them on to the next cmdlet
 * of a pipeline. */
#include "model/reports/describe.h"
#include "sim/scenario/cmdlets/cluster/listed_objects.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"
#include <string.h>

void cmdlet_get_cluster(struct cmdlet *cmdlet) {
  struct scenario *scenario = cmdlet->scenario;
  struct table table = {.column_count = 1, .columns = {{"Name", false}}};
  char name[NAME_BYTES_MAX];
  uint32_t status = reader_cluster_name(scenario, cmdlet->cluster, name);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(cmdlet, status, "The Cluster service is not running.");
    return;
  }
  if (scenario->pipeline.open) {
    (void)cmdlet_hand_on(scenario, CONTROL_OBJECT_CLUSTER, name);
    return;
  }
  table_add_row(&table, (const char *const[]){name});
  scenario_print_table(scenario, &table);
}

struct listing {
  struct table table;
  struct cmdlet *cmdlet;
  const struct cmdlet_parameter *nodes, *networks; /* only these; NULL: all */
};

static bool add_node(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct listing *listing = context;
  int64_t state = 0;
  uint32_t status = reader_node_state(scenario, cluster, name, &state);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(listing->cmdlet, status, "The node '%s' could not be read.", name);
    return true;
  }
  if (scenario->pipeline.open)
    return cmdlet_hand_on(scenario, CONTROL_OBJECT_NODE, name);
  table_add_row(&listing->table, (const char *const[]){name, describe_node_state(state), "Node"});
  return true;
}

static bool add_group(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  struct listing *listing = context;
  struct role role;
  uint32_t status = reader_group(scenario, cluster, name, &role);
  if (status != WIN32_SUCCESS)
    cmdlet_error(listing->cmdlet, status, "The group '%s' could not be read.", name);
  else if (!scenario_is_on_given(scenario, CONTROL_OBJECT_NODE, role.owner))
    return true;
  else if (scenario->pipeline.open)
    return cmdlet_hand_on(scenario, CONTROL_OBJECT_GROUP, name);
  else
    table_add_row(&listing->table,
                  (const char *const[]){name, role.owner, describe_group_state(role.state)});
  return true;
}

static bool add_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         void *context) {
  struct listing *listing = context;
  struct resource_reading reading;
  uint32_t status = reader_resource(scenario, cluster, name, &reading);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(listing->cmdlet, status, "The resource '%s' could not be read.", name);
  } else if (!scenario_is_on_given(scenario, CONTROL_OBJECT_NODE, reading.owner) ||
             !scenario_is_on_given(scenario, CONTROL_OBJECT_GROUP, reading.group)) {
    return true;
  } else if (scenario->pipeline.open) {
    return cmdlet_hand_on(scenario, CONTROL_OBJECT_RESOURCE, name);
  } else {
    table_add_row(&listing->table,
                  (const char *const[]){name,
                                        reader_resource_state(scenario, cluster, name, &reading),
                                        reading.group, reading.type});
  }
  return true;
}

static bool add_type(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct listing *listing = context;
  struct object_name type = {CONTROL_OBJECT_RESOURCE_TYPE, name};
  struct text display = {0};
  uint32_t status = object_text(scenario, cluster, &type, "Name", &display);
  bool goes_on = true;
  if (status != WIN32_SUCCESS)
    cmdlet_error(listing->cmdlet, status, "The resource type '%s' could not be read.", name);
  else if (scenario->pipeline.open)
    goes_on = cmdlet_hand_on(scenario, CONTROL_OBJECT_RESOURCE_TYPE, name);
  else
    table_add_row(&listing->table, (const char *const[]){name, text_get(&display)});
  text_free(&display);
  return goes_on;
}

/* Role as its enumeration calls it (NetworkRole: 0, 1 and 3). */
static const char *role_name(uint64_t role) {
  static const char *const names[] = {"None", "Cluster", "", "ClusterAndClient"};
  return role < sizeof names / sizeof names[0] ? names[role] : "";
}

static bool add_network(struct scenario *scenario, HCLUSTER cluster, const char *name,
                        void *context) {
  struct listing *listing = context;
  struct object_name object = {CONTROL_OBJECT_NETWORK, name};
  uint64_t metric = 0, role = 0;
  int64_t state = -1;
  uint32_t status = reader_state(scenario, cluster, object.object, name, &state);
  bool has_metric = listing->table.column_count > 2;
  if (status == WIN32_SUCCESS && has_metric)
    status = object_number(scenario, cluster, &object, false, "Metric", &metric);
  if (status == WIN32_SUCCESS)
    status = object_number(scenario, cluster, &object, false, "Role", &role);
  if (status != WIN32_SUCCESS) {
    cmdlet_error(listing->cmdlet, status, "The network '%s' could not be read.", name);
    return true;
  }
  if (scenario->pipeline.open)
    return cmdlet_hand_on(scenario, CONTROL_OBJECT_NETWORK, name);
  scenario_add_row(
      scenario, &listing->table,
      MEMBERS(member_text("Name", name), member_text("State", describe_network_state(state)),
              has_metric ? member_number("Metric", metric) : member_text("Metric", NULL),
              member_text("Role", role_name(role))));
  return true;
}

static bool add_interface(struct scenario *scenario, HCLUSTER cluster, const char *name,
                          void *context) {
  struct listing *listing = context;
  struct object_name object = {CONTROL_OBJECT_NETINTERFACE, name};
  struct text node = {0}, network = {0};
  int64_t state = -1;
  uint32_t status = reader_state(scenario, cluster, object.object, name, &state);
  if (status == WIN32_SUCCESS)
    status = object_text(scenario, cluster, &object, "Node", &node);
  if (status == WIN32_SUCCESS)
    status = object_text(scenario, cluster, &object, "Network", &network);
  if (status != WIN32_SUCCESS)
    cmdlet_error(listing->cmdlet, status, "The interface '%s' could not be read.", name);
  else if (cmdlet_names(listing->nodes, text_get(&node)) &&
           cmdlet_names(listing->networks, text_get(&network)))
    table_add_row(&listing->table, (const char *const[]){name, text_get(&node), text_get(&network),
                                                         describe_interface_state(state)});
  text_free(&node);
  text_free(&network);
  return true;
}

/* Get-Cluster*: the named objects, or all of them. */
static void print_objects(struct cmdlet *cmdlet, DWORD kind, reader_visit *add,
                          struct listing *listing) {
  struct scenario *scenario = cmdlet->scenario;
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  listing->cmdlet = cmdlet;
  listing->nodes = cmdlet_argument(cmdlet, "Node");
  listing->networks = cmdlet_argument(cmdlet, "Network");
  if (names == NULL)
    listed_objects_each(scenario, cmdlet->cluster, kind, "*", add, listing);
  for (size_t i = 0; names != NULL && i < names->value_count; i++) {
    char stored[NAME_BYTES_MAX];
    if (cmdlet_is_pattern(names, i)) {
      listed_objects_each(scenario, cmdlet->cluster, kind, names->values[i], add, listing);
      continue;
    }
    reader_stored_name(scenario, cmdlet->cluster, kind, names->values[i], stored);
    (void)add(scenario, cmdlet->cluster, stored, listing);
  }
  scenario_print_table(scenario, &listing->table);
}

void cmdlet_get_node(struct cmdlet *cmdlet) {
  struct listing listing = {
      .table = {.column_count = 3,
                .columns = {{"Name", false}, {"State", false}, {"Type", false}}}};
  print_objects(cmdlet, CLUSTER_ENUM_NODE, add_node, &listing);
}

void cmdlet_get_group(struct cmdlet *cmdlet) {
  struct listing listing = {
      .table = {.column_count = 3,
                .columns = {{"Name", false}, {"OwnerNode", false}, {"State", false}}}};
  print_objects(cmdlet, CLUSTER_ENUM_GROUP, add_group, &listing);
}

void cmdlet_get_resource(struct cmdlet *cmdlet) {
  struct listing listing = {.table = {.column_count = 4,
                                      .columns = {{"Name", false},
                                                  {"State", false},
                                                  {"OwnerGroup", false},
                                                  {"ResourceType", false}}}};
  print_objects(cmdlet, CLUSTER_ENUM_RESOURCE, add_resource, &listing);
}

void cmdlet_get_resource_type(struct cmdlet *cmdlet) {
  struct listing listing = {
      .table = {.column_count = 2, .columns = {{"Name", false}, {"DisplayName", false}}}};
  print_objects(cmdlet, CLUSTER_ENUM_RESTYPE, add_type, &listing);
}

/* Windows Server 2008 R2 shows the first two columns. */
void cmdlet_get_network(struct cmdlet *cmdlet) {
  struct listing listing = {
      .table = {.column_count = 4,
                .columns = {{"Name", false}, {"State", true}, {"Metric", true}, {"Role", true}}}};
  if (cmdlet->scenario->level == LEVEL_WS2008R2)
    listing.table.column_count = 2;
  print_objects(cmdlet, CLUSTER_ENUM_NETWORK, add_network, &listing);
}

/* The columns of a transcript; State stands to the right, as an enumeration does. */
void cmdlet_get_network_interface(struct cmdlet *cmdlet) {
  struct listing listing = {
      .table = {
          .column_count = 4,
          .columns = {{"Name", false}, {"Node", false}, {"Network", false}, {"State", true}}}};
  print_objects(cmdlet, CLUSTER_ENUM_NETINTERFACE, add_interface, &listing);
}
