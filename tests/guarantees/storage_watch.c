#include "tests/guarantees/storage_watch.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/virtual_machine.h"

/* A node without a path of its own reaches a shared volume through the volume's owner. */
static bool reaches_disk(const struct cluster *cluster, uint32_t host, uint32_t index) {
  if (index == CLUSTER_NONE || cluster_resource(cluster, index)->state != RESOURCE_ONLINE)
    return false;
  const struct resource *disk = cluster_resource(cluster, index);
  uint32_t owner = cluster_group(cluster, disk->group)->owner;
  bool direct = !cluster_host(cluster, host)->storage_lost;
  if (disk->shared_volume == 0)
    return direct && owner == host;
  return direct || !cluster_host(cluster, owner)->storage_lost;
}

static void expect_volume(struct run *run, uint32_t vm, uint32_t volume, const char *problem) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  uint32_t host = cluster_vm(cluster, vm)->host;
  enum file_volume_kind kind = file_volume_kind(volume);
  if (kind == FILE_VOLUME_DISK || kind == FILE_VOLUME_LOCAL)
    guarantee_check(run, GUARANTEE_START_NEEDS_FILES,
                    kind == FILE_VOLUME_LOCAL
                        ? file_volume_host(volume) == host
                        : reaches_disk(cluster, host, file_volume_resource(cluster, volume)),
                    problem, OBJECT_VM, vm);
}

static void expect_configuration(struct run *run, uint32_t vm, const char *problem) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  uint32_t disk = cluster_vm(cluster, vm)->volume;
  uint32_t named = (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_VOLUME);
  expect_volume(run, vm, named == 0 && disk != CLUSTER_NONE ? file_volume_of_disk(disk, 0) : named,
                problem);
}

static void expect_hard_disks(struct run *run, uint32_t vm) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  for (uint32_t drive = CLUSTER_NONE;
       (drive = hardware_next(cluster, hardware_of_vm(vm), HW_DRIVE, drive)) != CLUSTER_NONE;) {
    uint32_t file = vm_storage_file_in(cluster, drive);
    if (file != CLUSTER_NONE && !hardware_is_set(cluster, drive, HW_DRIVE_IS_DVD))
      expect_volume(run, vm, disk_file_volume(cluster, file), "a VM starts without its disks");
  }
}

void storage_watch_change(struct run *run, const struct change *change) {
  const struct cluster *cluster = world_cluster(run->scenario->world);
  if (change->property == PROPERTY_VM_STATE && change->after == VM_STARTING) {
    expect_configuration(run, change->subject, "a VM starts without its configuration files");
    expect_hard_disks(run, change->subject);
  }
  if (change->property != PROPERTY_RESOURCE_STATE || change->after != RESOURCE_ONLINE)
    return;
  /* The configuration of a VM that is running has its files open already. */
  const struct resource *resource = cluster_resource(cluster, change->subject);
  if (resource->type == TYPE_VIRTUAL_MACHINE_CONFIGURATION && resource->vm != CLUSTER_NONE &&
      !virtual_machine_has_partition(cluster_vm(cluster, resource->vm)->state))
    expect_configuration(run, resource->vm, "a configuration comes online without its files");
}
