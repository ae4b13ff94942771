#include "model/placement/stranded_vm.h"
#include "model/groups/group.h"
#include "model/machines/compatibility.h"
#include "model/machines/migration_cause.h"
#include "model/machines/virtual_machine.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/host_usage.h"
#include "model/placement/placement.h"
#include "model/placement/preemption.h"
#include "model/state/node_set.h"

/* Preemption does not look at the hardware, so it stops VMs even on a host that is unsuitable. */
static bool is_worth_a_try(const struct cluster *cluster, uint32_t group, uint32_t node) {
  uint32_t vm = group_machine(cluster, group);
  return cluster_vm(cluster, vm)->memory <= host_usage_free_memory(cluster, node)
             ? compatibility_of_host(cluster, vm, node) == MIGRATION_CAUSE_NONE
             : preemption_would_make_room(cluster, group, node);
}

bool stranded_vm_has_no_room(const struct cluster *cluster, uint32_t group) {
  uint32_t vm = group_machine(cluster, group);
  if (vm == CLUSTER_NONE || cluster_vm(cluster, vm)->resource == CLUSTER_NONE ||
      virtual_machine_has_partition(cluster_vm(cluster, vm)->state) ||
      affinity_rule_takes_others_along(cluster, group))
    return false;
  uint64_t forbidden =
      cluster_group(cluster, group)->rules_ignored ? 0 : anti_affinity_forbidden(cluster, group);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->state == NODE_UP && !node_set_has(forbidden, node) &&
        placement_possible(cluster, group, node) && is_worth_a_try(cluster, group, node))
      return false;
  return true;
}
