#include "sim/scenario/cmdlets/cluster/taken_disks.h"
#include "model/groups/group.h"
#include "model/groups/vm_disks.h"
#include "model/resources/shared_volume.h"

static uint32_t find_user(const struct cmdlet *cmdlet, const char *name, uint32_t *disk) {
  if (cmdlet->scenario->world == NULL || cmdlet_is_as_in_powershell(cmdlet))
    return CLUSTER_NONE;
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  *disk = cluster_find(cluster, OBJECT_RESOURCE, name);
  if (*disk == CLUSTER_NONE)
    return CLUSTER_NONE;
  uint32_t vm = group_machine(cluster, cluster_resource(cluster, *disk)->group);
  return vm != CLUSTER_NONE && vm_disks_is_taken(cluster, vm, *disk) ? vm : CLUSTER_NONE;
}

bool taken_disk_is_tolerated(const struct cmdlet *cmdlet, const char *name) {
  uint32_t disk = CLUSTER_NONE;
  return find_user(cmdlet, name, &disk) != CLUSTER_NONE;
}

void taken_disk_return(const struct cmdlet *cmdlet, const char *name) {
  uint32_t disk = CLUSTER_NONE, vm = find_user(cmdlet, name, &disk);
  if (vm != CLUSTER_NONE &&
      shared_volume_refusal(world_cluster(cmdlet->scenario->world), disk) == WIN32_SUCCESS)
    (void)world_happens(
        cmdlet->scenario->world,
        &(struct event){.kind = EVENT_RETURN_VM_DISK, .subject = vm, .argument = disk});
}
