/* Copies the Cluster Shared Volumes and the witness of an inventory. */
#include "sim/planning/import/inventory/inventory_copy.h"
#include "sim/planning/import/inventory/inventory_pool.h"
#include "sim/scenario/reading/cluster_reader.h"
#include <stdio.h>
#include <string.h>

/* Adds a disk, and finds the name that the cluster gives it: the first one that is free. */
static bool add_disk(struct inventory_copy *copy, size_t number, uint64_t size, uint64_t unused,
                     char name[NAME_BYTES_MAX]) {
  unsigned long long mebibytes = (size >> 20) + 1; /* the partition begins at 1 MiB */
  size_t n = 1;
  do
    (void)snprintf(name, NAME_BYTES_MAX, "Cluster Disk %zu", n++);
  while (copy_twin_has(copy, CONTROL_OBJECT_RESOURCE, name));
  return copy_line(copy, "disk %zu size=%lluMiB free=%lluMiB", number, mebibytes,
                   (unsigned long long)(unused >> 20)) &&
         copy_line(copy, "Get-ClusterAvailableDisk | Add-ClusterDisk");
}

static void copy_volume(struct inventory_copy *copy, const struct inventory *volume, size_t index) {
  const uint64_t assumed = UINT64_C(1) << 40; /* a volume that is offline reports no size */
  uint64_t size = inventory_number(volume, "size");
  const char *name = inventory_text(volume, "name"), *owner = inventory_text(volume, "owner");
  struct resource_reading disk;
  char given[NAME_BYTES_MAX];
  bool pooled = copy_pool_volume(copy, volume, given);
  if ((!pooled && !add_disk(copy, index + 1, size > 0 ? size : assumed,
                            size > 0 ? inventory_number(volume, "free") : assumed, given)) ||
      (strcmp(given, name) != 0 && !copy_line(copy, "(Get-ClusterResource %s).Name = %s",
                                              AS_PATTERN(given), AS_STRING(name))) ||
      (!pooled && !copy_line(copy, "Add-ClusterSharedVolume -Name %s", AS_NAME(name))))
    return;
  /* The simulator calls a volume's group like the volume, and a role may need that name. */
  if (!pooled && name_index_find(&copy->roles, name) != NAME_INDEX_NONE)
    (void)copy_line(copy, "(Get-ClusterGroup %s).Name = \"Shared volume %zu\"", AS_PATTERN(name),
                    index + 1);
  if (owner[0] != '\0' &&
      reader_resource(copy->twin, copy->twin_cluster, name, &disk) == WIN32_SUCCESS &&
      !object_name_equal(disk.owner, owner))
    (void)copy_line(copy, "Move-ClusterSharedVolume -Name %s -Node %s", AS_NAME(name),
                    AS_NAME(owner));
  if (inventory_has(volume, "state") && !copy_is(volume, "state", "Online"))
    copy_note(copy, "the volume %s was %s; it is online in the scenario", name,
              inventory_text(volume, "state"));
}

static void copy_witness(struct inventory_copy *copy) {
  const uint64_t size = UINT64_C(1) << 30;
  const char *share = inventory_text(copy->cluster, "witnessShare");
  char disk[NAME_BYTES_MAX];
  if (copy_is(copy->cluster, "witnessType", "File Share Witness"))
    (void)copy_line(copy, "Set-ClusterQuorum -FileShareWitness %s",
                    AS_NAME(share[0] != '\0' ? share : "\\\\witness\\quorum"));
  else if (copy_is(copy->cluster, "witnessType", "Cloud Witness"))
    (void)copy_line(copy, "Set-ClusterQuorum -CloudWitness -AccountName witness -AccessKey secret");
  else if (!copy_is(copy->cluster, "witnessType", "") &&
           add_disk(copy, inventory_count(copy->file, "volumes") + 1, size, size, disk))
    (void)copy_line(copy, "Set-ClusterQuorum -DiskWitness %s", AS_NAME(disk));
}

void copy_storage(struct inventory_copy *copy) {
  copy_pool(copy);
  FOR_EACH (volume, copy, "volumes")
    if (!copy->estate->pool_assumed)
      copy_volume(copy, volume, volume_index);
  copy_unread_pool_volumes(copy);
  copy_witness(copy);
}
