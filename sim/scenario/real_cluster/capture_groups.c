/* Roles, groups and resources in a capture, and what state they are in. */
#include "model/groups/group.h"
#include "model/reports/describe.h"
#include "model/resources/resource.h"
#include "sim/scenario/real_cluster/capture_state.h"
#include <stdio.h>
#include <string.h>

/* --- groups and resources --- */

/* Gives a resource of a VM's role the name that it has on the real cluster.  Virtual Machine
 * Manager and administrators choose other names than "Virtual Machine ROLE". */
static void keep_name(struct capture *capture, const char *group, const char *type) {
  char real[NAME_BYTES_MAX], twin[2 * NAME_BYTES_MAX];
  (void)snprintf(twin, sizeof twin, "%s %s", type, TWIN_NAME(capture, GROUP, group));
  if (reader_resource_of_type(&capture->real, capture->cluster, group, type, real))
    capture_keep_name(capture, CONTROL_OBJECT_RESOURCE, real, twin);
}

static bool put_role(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  struct capture *capture = context;
  char resource[NAME_BYTES_MAX];
  if (!reader_vm_resource(scenario, cluster, name, resource))
    return true;
  capture_line(capture, "Add-ClusterVirtualMachineRole -VMName %s",
               TWIN_WORD(capture, GROUP, name));
  keep_name(capture, name, "Virtual Machine");
  keep_name(capture, name, "Virtual Machine Configuration");
  return !capture->failed;
}

static bool exists(struct capture *capture, const char *group) {
  struct role role;
  return reader_group(&capture->twin, capture->twin_cluster, TWIN_NAME(capture, GROUP, group),
                      &role) == WIN32_SUCCESS;
}

/* Groups that Windows itself makes have types below 100 (clusapi.h CLUSGROUP_TYPE).  New-Cluster
 * makes two of them; the others, such as those of storage pools, are not modelled. */
static bool is_own(struct scenario *scenario, HCLUSTER cluster, const char *group) {
  const struct object_name object = {CONTROL_OBJECT_GROUP, group};
  uint64_t type = 0;
  return object_number(scenario, cluster, &object, false, "GroupType", &type) == WIN32_SUCCESS &&
         type < 100 && type != ClusGroupTypeAvailableStorage && type != ClusGroupTypeSharedVolume;
}

static bool put_group(struct scenario *scenario, HCLUSTER cluster, const char *name,
                      void *context) {
  struct capture *capture = context;
  if (exists(capture, name))
    return true;
  if (is_own(scenario, cluster, name))
    text_format(capture->text, "# left out: %s, a group of the cluster itself\n",
                TWIN_NAME(capture, GROUP, name));
  else
    capture_line(capture, "Add-ClusterGroup -Name %s", TWIN_WORD(capture, GROUP, name));
  return !capture->failed;
}

static bool put_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         void *context) {
  struct capture *capture = context;
  struct resource_reading resource, twin;
  if (reader_resource(scenario, cluster, name, &resource) != WIN32_SUCCESS ||
      !exists(capture, resource.group) ||
      reader_resource(&capture->twin, capture->twin_cluster, TWIN_NAME(capture, RESOURCE, name),
                      &twin) == WIN32_SUCCESS)
    return true;
  capture_resource_type(capture, resource.type);
  capture_line(capture, "Add-ClusterResource -Name %s -Group %s -ResourceType %s",
               TWIN_WORD(capture, RESOURCE, name), TWIN_WORD(capture, GROUP, resource.group),
               AS_NAME(capture_type_name(capture, resource.type)));
  return !capture->failed;
}

/* A name in a dependency expression ends at the bracket before "and", "or" or the end. */
static const char *end_of_provider(const char *name) {
  for (const char *end = strchr(name, ']'); end != NULL; end = strchr(end + 1, ']')) {
    const char *next = end + 1 + strspn(end + 1, ") ");
    if (*next == '\0' || strncmp(next, "and ", 4) == 0 || strncmp(next, "or ", 3) == 0)
      return end;
  }
  return name + strlen(name);
}

static void add_with_twin_names(struct capture *capture, const char *expression, struct text *out) {
  for (const char *open = NULL; (open = strchr(expression, '[')) != NULL;) {
    char name[NAME_BYTES_MAX];
    text_add_n(out, expression, (size_t)(open + 1 - expression));
    expression = end_of_provider(open + 1);
    (void)snprintf(name, sizeof name, "%.*s", (int)(expression - open - 1), open + 1);
    text_add(out, TWIN_NAME(capture, RESOURCE, name));
  }
  text_add(out, expression);
}

static bool put_dependency(struct scenario *scenario, HCLUSTER cluster, const char *name,
                           void *context) {
  static char real[DEPENDENCY_TEXT_MAX], twin[DEPENDENCY_TEXT_MAX];
  struct capture *capture = context;
  struct text expression = {0}, quoted = {0};
  if (reader_dependency(&capture->twin, capture->twin_cluster, TWIN_NAME(capture, RESOURCE, name),
                        twin) != WIN32_SUCCESS ||
      reader_dependency(scenario, cluster, name, real) != WIN32_SUCCESS)
    return true;
  if (capture->aliases.wanted)
    add_with_twin_names(capture, real, &expression);
  else
    text_add(&expression, real);
  quoting_add(&quoted, text_get(&expression), QUOTE_STRING);
  if (strcmp(text_get(&expression), twin) != 0)
    capture_line(capture, "Set-ClusterResourceDependency -Resource %s -Dependency %s",
                 TWIN_WORD(capture, RESOURCE, name), text_get(&quoted));
  text_free(&expression);
  text_free(&quoted);
  return !capture->failed;
}

static void put_owners(struct capture *capture, enum control_object kind, const char *name) {
  bool is_group = kind == CONTROL_OBJECT_GROUP;
  uint32_t (*read)(struct scenario *, HCLUSTER, const char *, reader_visit *, void *) =
      is_group ? reader_preferred_owners : reader_possible_owners;
  const char *alias = capture_alias(&capture->aliases, kind, name);
  struct capture_nodes real = {.capture = capture}, twin = {.capture = capture};
  if (read(&capture->twin, capture->twin_cluster, alias, capture_add_node, &twin) ==
          WIN32_SUCCESS &&
      read(&capture->real, capture->cluster, name, capture_add_node, &real) == WIN32_SUCCESS &&
      real.names.used > 0 && strcmp(text_get(&real.names), text_get(&twin.names)) != 0)
    capture_line(capture, "Set-ClusterOwnerNode -%s %s -Owners %s", is_group ? "Group" : "Resource",
                 AS_NAME(alias), text_get(&real.names));
  text_free(&real.names);
  text_free(&twin.names);
}

static bool put_preferred(struct scenario *scenario, HCLUSTER cluster, const char *name,
                          void *context) {
  (void)scenario;
  (void)cluster;
  put_owners(context, CONTROL_OBJECT_GROUP, name);
  return true;
}

static bool put_possible(struct scenario *scenario, HCLUSTER cluster, const char *name,
                         void *context) {
  (void)scenario;
  (void)cluster;
  put_owners(context, CONTROL_OBJECT_RESOURCE, name);
  return true;
}

/* --- states --- */

static bool put_state_of_group(struct scenario *scenario, HCLUSTER cluster, const char *name,
                               void *context) {
  struct capture *capture = context;
  struct role real, twin;
  if (reader_group(scenario, cluster, name, &real) != WIN32_SUCCESS ||
      reader_group(&capture->twin, capture->twin_cluster, TWIN_NAME(capture, GROUP, name), &twin) !=
          WIN32_SUCCESS)
    return true;
  const char *quoted = TWIN_WORD(capture, GROUP, name);
  if (strcmp(TWIN_NAME(capture, NODE, real.owner), twin.owner) != 0)
    capture_line(capture, "Move-ClusterGroup -Name %s -Node %s", quoted,
                 TWIN_WORD(capture, NODE, real.owner));
  bool up = real.state == GROUP_ONLINE || real.state == GROUP_PARTIAL_ONLINE ||
            real.state == GROUP_PENDING;
  if (up && twin.state == GROUP_OFFLINE)
    capture_line(capture, "Start-ClusterGroup -Name %s", quoted);
  return !capture->failed;
}

/* Such a group is not started, but resources below its top-level ones can be online. */
static bool is_offline_group(struct scenario *scenario, HCLUSTER cluster, const char *name) {
  struct role role;
  return reader_group(scenario, cluster, name, &role) == WIN32_SUCCESS &&
         role.state == GROUP_OFFLINE;
}

/* The first trouble that cannot be copied stands for all, to keep a verdict short. */
static void leave_state_out(struct capture *capture, const char *name, const char *state,
                            bool is_trouble) {
  text_format(capture->text, "# left out: %s is %s\n", name, state);
  if (is_trouble && capture->lost_state.used == 0)
    text_format(&capture->lost_state, "%s was %s, but the capture leaves such states out", name,
                state);
}

static bool put_state_of_resource(struct scenario *scenario, HCLUSTER cluster, const char *name,
                                  void *context) {
  struct capture *capture = context;
  struct resource_reading real, twin;
  if (reader_resource(scenario, cluster, name, &real) != WIN32_SUCCESS ||
      reader_resource(&capture->twin, capture->twin_cluster, TWIN_NAME(capture, RESOURCE, name),
                      &twin) != WIN32_SUCCESS ||
      real.state == twin.state)
    return true;
  if (real.state == RESOURCE_OFFLINE || real.state == RESOURCE_OFFLINE_PENDING)
    capture_line(capture, "Stop-ClusterResource -Name %s", TWIN_WORD(capture, RESOURCE, name));
  else if (real.state == RESOURCE_ONLINE && twin.state == RESOURCE_OFFLINE &&
           is_offline_group(scenario, cluster, real.group))
    capture_line(capture, "Start-ClusterResource -Name %s", TWIN_WORD(capture, RESOURCE, name));
  else
    leave_state_out(capture, TWIN_NAME(capture, RESOURCE, name),
                    describe_resource_state(real.state), real.state == RESOURCE_FAILED);
  return !capture->failed;
}

static bool put_state_of_node(struct scenario *scenario, HCLUSTER cluster, const char *name,
                              void *context) {
  struct capture *capture = context;
  int64_t state = 0;
  if (reader_node_state(scenario, cluster, name, &state) != WIN32_SUCCESS)
    return true;
  if (state == ClusterNodePaused)
    capture_line(capture, "Suspend-ClusterNode -Name %s", TWIN_WORD(capture, NODE, name));
  else if (state == ClusterNodeDown)
    capture_line(capture, "Stop-ClusterNode -Name %s", TWIN_WORD(capture, NODE, name));
  else if (state != ClusterNodeUp)
    leave_state_out(capture, TWIN_NAME(capture, NODE, name), describe_node_state(state), true);
  return !capture->failed;
}

/* --- all of them --- */

void capture_roles(struct capture *capture) {
  capture_each(capture, CLUSTER_ENUM_GROUP, put_role);
}

void capture_groups(struct capture *capture) {
  capture_each(capture, CLUSTER_ENUM_GROUP, put_group);
  capture_each(capture, CLUSTER_ENUM_RESOURCE, put_resource);
  capture_each(capture, CLUSTER_ENUM_RESOURCE, put_dependency);
  capture_each(capture, CLUSTER_ENUM_GROUP, put_preferred);
  capture_each(capture, CLUSTER_ENUM_RESOURCE, put_possible);
}

void capture_states(struct capture *capture) {
  capture_each(capture, CLUSTER_ENUM_GROUP, put_state_of_group);
  capture_each(capture, CLUSTER_ENUM_RESOURCE, put_state_of_resource);
  capture_each(capture, CLUSTER_ENUM_NODE, put_state_of_node);
}

static bool put_volume(struct scenario *scenario, HCLUSTER cluster, const char *name,
                       void *context) {
  struct capture *capture = context;
  (void)scenario;
  (void)cluster;
  capture_line(capture, "Add-ClusterSharedVolume -Name %s", TWIN_WORD(capture, RESOURCE, name));
  return !capture->failed;
}

void capture_shared_volumes(struct capture *capture) {
  capture_each(capture, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE, put_volume);
}
