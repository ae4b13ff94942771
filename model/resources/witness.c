#include "model/resources/witness.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/placement/placement.h"
#include "model/resources/dependency.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/shared_volume.h"
#include "model/storage/pool.h"
#include <string.h>

const char *witness_path(const struct cluster *cluster, char room[WITNESS_PATH_BYTES]) {
  static const char folder[] = "Cluster\\";
  struct volume volume = {.resource = cluster->witness};
  room[0] = '\0';
  if (cluster->witness == CLUSTER_NONE ||
      cluster_resource(cluster, cluster->witness)->type != TYPE_PHYSICAL_DISK)
    return room;
  disk_of_resource(cluster, cluster->witness, &volume.disk);
  volume.partition = disk_quorum_partition(&volume.disk);
  if (volume.partition < volume.disk.partition_count)
    (void)volume_mount_point(cluster, &volume, room);
  if (room[0] != '\0')
    memcpy(room + strlen(room), folder, sizeof folder);
  return room;
}

uint32_t witness_owner_refusal(const struct cluster *cluster, uint32_t resource) {
  uint32_t group = cluster_resource(cluster, resource)->group;
  uint32_t status = group_owner_refusal(cluster, group);
  bool exempt = status == WIN32_SHARING_PAUSED && resource == cluster->witness &&
                !cluster_node(cluster, cluster_group(cluster, group)->owner)->stops;
  return exempt ? (uint32_t)WIN32_SUCCESS : status;
}

void witness_restore(struct cluster *cluster, uint32_t group, struct effects *effects) {
  if (cluster->witness == CLUSTER_NONE)
    return;
  const struct resource *witness = cluster_resource(cluster, cluster->witness);
  if (witness->group == group && witness->persistent_online &&
      witness_owner_refusal(cluster, cluster->witness) == WIN32_SUCCESS &&
      placement_possible(cluster, group, cluster_group(cluster, group)->owner))
    group_work_online(cluster, cluster->witness, effects);
}

/* The conditions are from MS-CMRP ApiSetQuorumResource. Their error codes are inferred from the
 * codes' names; the one for a disk in use is our choice (docs/fidelity.md "quorum-resource"). */
static uint32_t witness_refusal(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  if (!witness_is_capable(resource->type) ||
      (resource->type == TYPE_PHYSICAL_DISK && pool_exists(cluster))) /* POOL-003 */
    return WIN32_NOT_QUORUM_CAPABLE;
  if (resource->state != RESOURCE_ONLINE)
    return WIN32_RESOURCE_NOT_ONLINE;
  if (cluster_group(cluster, resource->group)->type == GROUP_TYPE_AVAILABLE_STORAGE)
    return WIN32_QUORUM_NOT_ALLOWED_IN_THIS_GROUP;
  if (!member_set_is_empty(dependency_dependents(cluster, index)))
    return WIN32_DEPENDENCY_NOT_ALLOWED; /* MS-CMRP 3.1.4.2.7 */
  return resource->maintenance != MAINTENANCE_NONE || shared_volume_exists(cluster, index)
             ? (uint32_t)WIN32_INVALID_STATE
             : (uint32_t)WIN32_SUCCESS;
}

static void change(struct cluster *cluster, uint32_t witness, bool alone, struct effects *effects) {
  if (cluster->witness != witness && cluster->witness != CLUSTER_NONE)
    effects_change(effects, PROPERTY_RESOURCE_WITNESS, cluster->witness, 1, 0);
  if (cluster->witness != witness && witness != CLUSTER_NONE)
    effects_change(effects, PROPERTY_RESOURCE_WITNESS, witness, 0, 1);
  effects_change(effects, PROPERTY_CLUSTER_DISK_ONLY, 0, cluster->disk_only, alone);
  cluster->witness = witness;
  cluster->disk_only = alone;
}

bool witness_set(struct cluster *cluster, const struct event *event, struct effects *effects) {
  bool alone = event->value == WITNESS_DECIDES_ALONE;
  if (event->value > WITNESS_DECIDES_ALONE ||
      (event->value == WITNESS_NONE && cluster->witness != event->subject))
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  uint32_t status = event->value == WITNESS_NONE ? (uint32_t)WIN32_SUCCESS
                                                 : witness_refusal(cluster, event->subject);
  if (status == WIN32_SUCCESS && alone &&
      cluster_resource(cluster, event->subject)->type != TYPE_PHYSICAL_DISK)
    status = WIN32_NOT_QUORUM_CAPABLE;
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  change(cluster, event->value == WITNESS_NONE ? CLUSTER_NONE : event->subject, alone, effects);
  return true;
}
