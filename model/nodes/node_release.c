#include "model/nodes/node_release.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_version.h"
#include "model/nodes/node.h"
#include "model/properties/property_schema.h"
#include "model/state/node_set.h"

static bool is_checked(const struct cluster *cluster) {
  return cluster->switches[SWITCH_NODE_RELEASES] == NODE_RELEASES_CHECKED;
}

static bool fits(const struct cluster *cluster, enum functional_level release) {
  return !is_checked(cluster) || release == cluster->level ||
         (cluster->level >= LEVEL_WS2012R2 && release == cluster->level + 1);
}

bool node_release_may_join(const struct cluster *cluster, uint32_t node) {
  return fits(cluster, host_os(cluster, node));
}

/* The nodes whose release is newer than the level. */
static uint64_t newer_nodes(const struct cluster *cluster) {
  uint64_t nodes = 0;
  for (uint32_t i = 0; is_checked(cluster) && i < cluster->count[OBJECT_NODE]; i++)
    if (cluster_node(cluster, i)->state != NODE_NONE && host_os(cluster, i) > cluster->level)
      nodes |= node_set_of(i);
  return nodes;
}

bool node_release_is_mixed(const struct cluster *cluster) {
  return newer_nodes(cluster) != 0;
}

/* UPG-001: 2012 R2 itself has no ClusterFunctionalLevel, but a newer node reports it as 8. */
static void publish_level(struct cluster *cluster) {
  if (cluster->level == LEVEL_WS2012R2 && newer_nodes(cluster) != 0)
    cluster->level_published = true;
}

void node_release_follow_join(struct cluster *cluster, uint32_t node, struct effects *effects) {
  publish_level(cluster);
  if (newer_nodes(cluster) != node_set_of(node))
    return;
  for (uint32_t i = 0; i < cluster->core_groups; i++) /* UPG-003 */
    if (cluster_group(cluster, i)->type == GROUP_TYPE_CORE_CLUSTER)
      effects_follow_up(effects, EVENT_MOVE_GROUP, i, node);
}

/* UPG-004 */
bool node_release_install(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  uint32_t node = event->subject;
  enum node_state state = cluster_node(cluster, node)->state;
  if (event->argument < LEVEL_WS2012R2 || event->argument >= LEVEL_COUNT)
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  if (state != NODE_NONE && !fits(cluster, (enum functional_level)event->argument))
    return effects_refuse(effects, WIN32_CLUSTER_INCOMPATIBLE_VERSIONS);
  if (state == NODE_UP || state == NODE_JOINING)
    return effects_refuse(effects, WIN32_CLUSTER_NODE_NOT_PAUSED);
  if (cluster_host(cluster, node)->machines > 0)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (!hardware_put(cluster, hardware_of_host(node), HW_HOST_OS, event->argument + 1, effects))
    return effects_refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  publish_level(cluster);
  return true;
}

/* --- raising the level --- */

uint32_t node_release_check_raise(const struct cluster *cluster) {
  uint64_t newer = newer_nodes(cluster);
  if (cluster->level < LEVEL_WS2016 && newer == 0) /* no node has this function */
    return WIN32_CALL_NOT_IMPLEMENTED;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    enum node_state state = cluster_node(cluster, i)->state;
    if (state == NODE_NONE)
      continue;
    if (state == NODE_PAUSED)
      return WIN32_CLUSTER_NODE_PAUSED;
    if (state != NODE_UP || (newer != 0 && !node_answers(cluster, i)))
      return WIN32_CLUSTER_NODE_DOWN;
  }
  return newer == 0 || newer == nodes_in_cluster(cluster)
             ? (uint32_t)WIN32_SUCCESS
             : (uint32_t)WIN32_CLUSTER_UPGRADE_INCOMPATIBLE_VERSIONS;
}

/* Hosts and VMs without a value of their own follow the level, and must stay as they are (UPG-006).
 */
static void keep_releases_and_versions(struct cluster *cluster, struct effects *effects) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    hardware_set(cluster, hardware_of_host(i), HW_HOST_OS, host_os(cluster, i) + 1, effects);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (!cluster_vm(cluster, i)->deleted)
      hardware_set(cluster, hardware_of_vm(i), HW_VM_VERSION, vm_version(cluster, i), effects);
}

static void follow_default(uint32_t *field, uint32_t before, uint32_t after) {
  if (*field == before)
    *field = after;
}

bool node_release_raise_level(struct cluster *cluster, const struct event *event,
                              struct effects *effects) {
  static const uint32_t numbers[LEVEL_COUNT] = {
#define WINDOWS_VERSION(level, version, ...) [LEVEL_##level] = (version),
#include "model/properties/windows_version.def"
#undef WINDOWS_VERSION
  };
  uint32_t status = node_release_check_raise(cluster);
  (void)event;
  if (status != WIN32_SUCCESS || newer_nodes(cluster) == 0)
    return effects_refuse(effects, status != WIN32_SUCCESS ? status : WIN32_INVALID_STATE);
  if (!hardware_has_space(cluster, cluster->count[OBJECT_NODE] + cluster->count[OBJECT_VM], 0))
    return effects_refuse(effects, WIN32_NOT_ENOUGH_MEMORY);
  uint32_t writer = node_set_first(newer_nodes(cluster));
  enum functional_level from = cluster->level, to = (enum functional_level)(from + 1);
  effects_change_of(effects, PROPERTY_CLUSTER_COMMON, 0,
                    property_which_of_row(SCHEMA_CLUSTER_CLUSTER_FUNCTIONAL_LEVEL), numbers[from],
                    numbers[to]);
  keep_releases_and_versions(cluster, effects);
  follow_default(&cluster->parallel_migrations, functional_level(from)->parallel,
                 functional_level(to)->parallel);
  follow_default(&cluster->same_subnet_threshold, functional_level(from)->heartbeats_missed,
                 functional_level(to)->heartbeats_missed);
  cluster->level = to;
  effects_log(effects, LOG_ID_LEVEL_RAISED, writer, CLUSTER_NONE, CLUSTER_NONE);
  return true;
}
