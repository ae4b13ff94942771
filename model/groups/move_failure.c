#include "model/groups/move_failure.h"
#include "model/groups/group.h"
#include "model/machines/migration_cause.h"
#include "model/machines/vm_migration.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/placement.h"
#include "model/state/node_set.h"

uint32_t move_failure_without_node(const struct cluster *cluster, uint32_t group) {
  uint64_t up = 0, possible = 0;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++) {
    if (node == cluster_group(cluster, group)->owner ||
        cluster_node(cluster, node)->state != NODE_UP)
      continue;
    up |= node_set_of(node);
    if (placement_possible(cluster, group, node))
      possible |= node_set_of(node);
  }
  if (possible == 0)
    return up == 0 ? CAUSE_NO_NODE_UP : CAUSE_NO_POSSIBLE_OWNER;
  return (possible & ~anti_affinity_forbidden(cluster, group)) == 0 ? CAUSE_NO_NODE_BY_RULES
                                                                    : CAUSE_NO_NODE;
}

uint32_t move_failure_of_status(const struct cluster *cluster, uint32_t group, uint32_t status) {
  uint32_t vm = group_machine(cluster, group);
  const struct vm_migration *migration =
      vm == CLUSTER_NONE ? NULL : &cluster_vm(cluster, vm)->migration;
  if (migration != NULL && migration->phase == MIGRATION_FAILURE &&
      migration_cause_code(migration->cause) == status)
    return migration->cause;
  switch (status) {
  case WIN32_HOST_NODE_NOT_AVAILABLE:
    return move_failure_without_node(cluster, group);
  case WIN32_INVALID_STATE:
    return CAUSE_ROLE_BUSY;
  case MIGRATION_REASON_FAIL:
    return CAUSE_MIGRATION_ENDED;
  default:
    return failure_cause_of_status(status);
  }
}

uint32_t move_failure_for_client(uint32_t status) {
  switch (status) {
  case WIN32_CLUSTER_NODE_PAUSED:
    return WIN32_SHARING_PAUSED;
  case WIN32_CLUSTER_NODE_DOWN:
  case WIN32_NODE_NOT_AVAILABLE:
    return WIN32_HOST_NODE_NOT_AVAILABLE;
  default:
    return status;
  }
}
