#include "model/placement/memory_shortage.h"
#include "model/groups/group.h"
#include "model/placement/memory_promise.h"
#include "model/resources/resource.h"

void memory_shortage_set(struct cluster *cluster, uint32_t index, bool is_short,
                         struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index);
  if (resource->short_of_memory == is_short || cluster->level < LEVEL_WS2012)
    return;
  resource_change_status(cluster, index, &resource->short_of_memory, is_short, effects);
  cluster->machines_short = is_short ? cluster->machines_short + 1 : cluster->machines_short - 1;
  memory_promise_update(cluster, resource->vm);
}

bool memory_shortage_waits(const struct cluster *cluster, uint32_t index) {
  uint32_t machine = group_machine(cluster, index);
  if (machine == CLUSTER_NONE || cluster_vm(cluster, machine)->resource == CLUSTER_NONE)
    return false;
  const struct resource *resource =
      cluster_resource(cluster, cluster_vm(cluster, machine)->resource);
  return resource->short_of_memory && resource->persistent_online &&
         (resource->wait == WAIT_RETRY || resource->retried);
}
