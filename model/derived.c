#include "model/derived.h"
#include "model/groups/group.h"
#include "model/hardware/hardware_rows.h"
#include "model/placement/anti_affinity_class.h"
#include "model/placement/host_usage.h"
#include "model/placement/memory_promise.h"
#include "model/properties/stored_property.h"
#include "model/state/group_index.h"

void cluster_derive(struct cluster *cluster) {
  assert(cluster != NULL);
  cluster->hosts_laden = cluster->hosts_full = cluster->balance_smallest = 0;
  cluster->balance_threshold = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++) {
    struct host *host = cluster_host(cluster, i);
    struct node *node = cluster_node(cluster, i);
    host->memory_used = host->memory_promised = 0;
    host->machines = 0;
    host->migrations = 0;
    node->groups = 0;
    node->arriving = node->arrived = node->departed = 0;
    node->draining_groups = 0;
    cluster->hosts_laden += host_usage_laden(host);
  }
  cluster->shared_volumes = cluster->groups_waiting = cluster->groups_preempted =
      cluster->groups_short = cluster->machines_short = 0;
  cluster->deleted[OBJECT_GROUP] = cluster->deleted[OBJECT_RESOURCE] = 0;
  cluster->queue_swept = cluster->queue_woken = cluster->preempted_woken = false;
  cluster->preempted_sweeps = cluster->storage_reviews = 0;
  cluster->groups_awaiting_storage = 0;
  cluster->adapters = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    host_usage_count(cluster, i);
    cluster_vm(cluster, i)->promising_host = 0;
    cluster_vm(cluster, i)->memory_promised = 0;
    memory_promise_update(cluster, i);
    cluster->adapters += cluster_vm(cluster, i)->adapter != CLUSTER_NONE;
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    struct group *group = cluster_group(cluster, i);
    cluster->deleted[OBJECT_GROUP] += group->deleted;
    cluster_node(cluster, group->owner)->groups +=
        !group->deleted && !cluster_is_core(cluster, OBJECT_GROUP, i);
    cluster_node(cluster, group->owner)->draining_groups += group->draining;
    group->state = group_state_of_members(cluster, i);
    cluster->groups_waiting += group->move_order != 0;
    cluster->groups_preempted += group->preempted;
    cluster->groups_short += group->waits_for_memory;
    cluster->groups_awaiting_storage += group->waits_for_storage;
  }
  cluster->deleted[OBJECT_GROUP_SET] = cluster->deleted[OBJECT_AFFINITY_RULE] = 0;
  cluster->deleted[OBJECT_FAULT_DOMAIN] = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_FAULT_DOMAIN]; i++)
    cluster->deleted[OBJECT_FAULT_DOMAIN] += cluster_fault_domain(cluster, i)->deleted;
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP_SET]; i++)
    cluster->deleted[OBJECT_GROUP_SET] += cluster_group_set(cluster, i)->deleted;
  for (uint32_t i = 0; i < cluster->count[OBJECT_AFFINITY_RULE]; i++)
    cluster->deleted[OBJECT_AFFINITY_RULE] += cluster_affinity_rule(cluster, i)->deleted;
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    cluster->deleted[OBJECT_RESOURCE] += cluster_resource(cluster, i)->deleted;
    cluster->shared_volumes += cluster_resource(cluster, i)->shared_volume != 0;
    cluster->machines_short += cluster_resource(cluster, i)->short_of_memory;
  }
  group_index_derive(cluster);
  stored_property_derive(cluster);
  anti_affinity_derive(cluster);
  hardware_rows_derive(cluster);
}

bool cluster_derive_members(struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    struct group *group = cluster_group(cluster, cluster_resource(cluster, i)->group);
    if (cluster_resource(cluster, i)->deleted)
      continue;
    if (group->resource_count == RESOURCES_PER_GROUP_MAX)
      return false;
    group->resources[group->resource_count++] = (uint16_t)i;
  }
  return true;
}
