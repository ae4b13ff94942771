#include "model/groups/vm_disks.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/groups/regrouping.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/vm_storage.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/storage.h"
#include "model/state/node_set.h"
#include "model/state/sweep.h"
#include "model/storage/pool_volume.h"

/* --- which disks a VM uses --- */

static uint32_t ordinary_disk_of(const struct cluster *cluster, uint32_t volume) {
  return file_volume_csv(cluster, volume) == CLUSTER_NONE ? file_volume_resource(cluster, volume)
                                                          : CLUSTER_NONE;
}

static uint32_t configuration_disk(const struct cluster *cluster, uint32_t vm) {
  return ordinary_disk_of(cluster,
                          (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_VOLUME));
}

uint32_t vm_disks_next(const struct cluster *cluster, uint32_t vm, uint32_t first) {
  if (!vm_storage_is_named(cluster))
    return CLUSTER_NONE;
  uint32_t files[VM_FILES_MAX], count = vm_storage_files(cluster, vm, files);
  uint32_t next = configuration_disk(cluster, vm), drive = CLUSTER_NONE;
  while (count < VM_FILES_MAX &&
         (drive = hardware_next(cluster, hardware_of_vm(vm), HW_DRIVE, drive)) != CLUSTER_NONE)
    if (hardware_is_set(cluster, drive, HW_DRIVE_IS_DVD))
      files[count++] = vm_storage_file_in(cluster, drive);
  next = next >= first ? next : CLUSTER_NONE;
  for (uint32_t i = 0; i < count; i++) {
    uint32_t disk = ordinary_disk_of(cluster, disk_file_volume(cluster, files[i]));
    next = disk >= first && disk < next ? disk : next;
  }
  return next;
}

static bool has_files_on(const struct cluster *cluster, uint32_t vm, uint32_t disk) {
  return cluster_resource(cluster, disk)->type == TYPE_PHYSICAL_DISK &&
         vm_disks_next(cluster, vm, disk) == disk;
}

bool vm_disks_is_contested(const struct cluster *cluster, uint32_t vm, uint32_t disk) {
  bool is_clustered = cluster_vm(cluster, vm)->group != CLUSTER_NONE;
  for (uint32_t other = 0; other < cluster->count[OBJECT_VM]; other++)
    if (other != vm && (is_clustered || cluster_vm(cluster, other)->group != CLUSTER_NONE) &&
        has_files_on(cluster, other, disk))
      return true;
  return false;
}

static bool needs_disk(const struct cluster *cluster, uint32_t resource, uint32_t disk) {
  return resource != CLUSTER_NONE && cluster_resource(cluster, disk)->type == TYPE_PHYSICAL_DISK &&
         !cluster_resource(cluster, disk)->deleted &&
         cluster_resource(cluster, resource)->group == cluster_resource(cluster, disk)->group &&
         member_set_has(dependency_all_providers(cluster, resource),
                        dependency_place(cluster, disk));
}

bool vm_disks_is_taken(const struct cluster *cluster, uint32_t vm, uint32_t disk) {
  return has_files_on(cluster, vm, disk) &&
         needs_disk(cluster, cluster_vm(cluster, vm)->resource, disk);
}

struct member_set vm_disks_in_role(const struct cluster *cluster, uint32_t vm) {
  struct member_set members = {{0}};
  uint32_t role = cluster_vm(cluster, vm)->group;
  for (uint32_t i = 0; role != CLUSTER_NONE && i < cluster_group(cluster, role)->resource_count;
       i++)
    if (has_files_on(cluster, vm, cluster_group(cluster, role)->resources[i]))
      members = member_set_with(members, i);
  return members;
}

/* --- moving a disk between groups --- */

uint32_t vm_disks_available_storage(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster_core_count(cluster, OBJECT_GROUP); i++)
    if (cluster_group(cluster, i)->type == GROUP_TYPE_AVAILABLE_STORAGE)
      return i;
  /* In a cluster without core groups, a scenario creates the group under this name. */
  return cluster_find(cluster, OBJECT_GROUP, "Available Storage");
}

static bool is_at_rest(const struct cluster *cluster, uint32_t group) {
  return group_unattended(cluster, group) == WIN32_SUCCESS && !regrouping_is_busy(cluster, group);
}

static bool can_hand_over(const struct cluster *cluster, uint32_t index, uint32_t to) {
  const struct resource *disk = cluster_resource(cluster, index);
  return to != CLUSTER_NONE && to != disk->group && index != cluster->witness &&
         disk->goal == GOAL_NONE &&
         (disk->state == RESOURCE_ONLINE || resource_is_down(disk->state)) &&
         member_set_is_empty(dependency_providers(cluster, index)) &&
         member_set_is_empty(dependency_dependents(cluster, index)) &&
         cluster_group(cluster, to)->resource_count < RESOURCES_PER_GROUP_MAX;
}

/* A group that is not at rest starts the disk when it has reached its next owner. */
static void hand_over_disk(struct cluster *cluster, uint32_t index, uint32_t to,
                           struct effects *effects) {
  const struct resource *disk = cluster_resource(cluster, index);
  uint32_t node = cluster_group(cluster, to)->owner;
  assert(can_hand_over(cluster, index, to));
  if (disk->state == RESOURCE_ONLINE &&
      (cluster_group(cluster, disk->group)->owner != node || !is_at_rest(cluster, to)))
    resource_offline_now(cluster, index, effects);
  regrouping_move(cluster, index, to, effects);
  if (disk->state != RESOURCE_OFFLINE || !disk->persistent_online || !is_at_rest(cluster, to) ||
      !node_set_has(disk->possible_owners, node))
    return;
  if (storage_reached(cluster, node) && cluster->elsewhere == 0 && pool_allows(cluster, index))
    resource_online_now(cluster, index, effects);
  else /* it may fail to start */
    group_work_online(cluster, index, effects);
}

void vm_disks_make_available(struct cluster *cluster, uint32_t disk, struct effects *effects) {
  uint32_t storage = vm_disks_available_storage(cluster),
           own = cluster_resource(cluster, disk)->group;
  if (!is_at_rest(cluster, own) || !can_hand_over(cluster, disk, storage))
    return;
  hand_over_disk(cluster, disk, storage, effects);
  if (cluster_group(cluster, own)->type == GROUP_TYPE_SHARED_VOLUME)
    effects_follow_up(effects, EVENT_DELETE_GROUP, own, 0);
}

bool vm_disks_spare(struct cluster *cluster, uint32_t resource, struct effects *effects) {
  uint32_t storage = vm_disks_available_storage(cluster), vm = 0;
  if (cluster_resource(cluster, resource)->type != TYPE_PHYSICAL_DISK)
    return false;
  while (vm < cluster->count[OBJECT_VM] && !has_files_on(cluster, vm, resource))
    vm++;
  if (vm == cluster->count[OBJECT_VM] || !can_hand_over(cluster, resource, storage))
    return false;
  resource_set_persistent(cluster, resource, true, effects); /* the role may have been stopped */
  /* The removal of the role has ended the disk's wait for a restart. */
  if (cluster_resource(cluster, resource)->state == RESOURCE_FAILED)
    resource_offline_now(cluster, resource, effects);
  hand_over_disk(cluster, resource, storage, effects);
  return true;
}

/* --- updating a role --- */

/* The dependencies of a resource that is up change only while all its providers are online. */
static void set_disk_dependency(struct cluster *cluster, uint32_t index, uint32_t disk,
                                bool is_wanted, struct effects *effects) {
  uint32_t group = cluster_resource(cluster, disk)->group;
  if (index == CLUSTER_NONE || cluster_resource(cluster, index)->group != group)
    return;
  struct member_set providers = dependency_providers(cluster, index);
  struct member_set missing =
      member_set_without(dependency_and(cluster, disk, providers),
                         dependency_in_state(cluster, group, resource_is_online));
  if (!resource_is_down(cluster_resource(cluster, index)->state) && !member_set_is_empty(missing))
    return;
  if (is_wanted && member_set_is_empty(dependency_providers(cluster, disk))) { /* so no cycle */
    dependency_begin_with(cluster, index, disk, effects);
    if (cluster_resource(cluster, index)->goal == GOAL_ONLINE)
      group_work_online(cluster, disk, effects);
  } else if (!is_wanted && member_set_has(providers, dependency_place(cluster, disk))) {
    (void)dependency_remove(cluster, &(struct event){.subject = index, .argument = disk}, effects);
    group_work_wake(cluster, group, effects);
  }
}

/* A disk that was a Cluster Shared Volume is still in the group that it had then. */
static bool can_take(const struct cluster *cluster, uint32_t vm, uint32_t index) {
  const struct resource *disk = cluster_resource(cluster, index);
  uint32_t role = cluster_vm(cluster, vm)->group;
  return (disk->group == vm_disks_available_storage(cluster) ||
          cluster_group(cluster, disk->group)->type == GROUP_TYPE_SHARED_VOLUME) &&
         is_at_rest(cluster, disk->group) && can_hand_over(cluster, index, role) &&
         node_set_has(disk->possible_owners, cluster_group(cluster, role)->owner) &&
         !vm_disks_is_contested(cluster, vm, index);
}

static void take_disk(struct cluster *cluster, uint32_t index, uint32_t disk,
                      struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (can_take(cluster, index, disk))
    hand_over_disk(cluster, disk, vm->group, effects);
  set_disk_dependency(cluster, vm->resource, disk, true, effects);
  if (configuration_disk(cluster, index) == disk)
    set_disk_dependency(cluster, vm->configuration, disk, true, effects);
}

bool vm_disks_return(struct cluster *cluster, const struct event *event, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, event->subject);
  uint32_t disk = event->argument, storage = vm_disks_available_storage(cluster);
  if (disk >= cluster->count[OBJECT_RESOURCE] || !needs_disk(cluster, vm->resource, disk) ||
      !is_at_rest(cluster, vm->group))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  set_disk_dependency(cluster, vm->resource, disk, false, effects);
  set_disk_dependency(cluster, vm->configuration, disk, false, effects);
  if (can_hand_over(cluster, disk, storage))
    hand_over_disk(cluster, disk, storage, effects);
  return true;
}

static bool update_disk(struct cluster *cluster, const struct event *event, uint32_t disk,
                        struct effects *effects) {
  uint32_t vm = event->subject;
  if (has_files_on(cluster, vm, disk)) {
    take_disk(cluster, vm, disk, effects);
    return true;
  }
  return event->value != 0 && needs_disk(cluster, cluster_vm(cluster, vm)->resource, disk) &&
         vm_disks_return(cluster, &(struct event){.subject = vm, .argument = disk}, effects);
}

bool vm_disks_update(struct cluster *cluster, const struct event *event, struct effects *effects) {
  uint32_t role = cluster_vm(cluster, event->subject)->group;
  if (role != CLUSTER_NONE && is_at_rest(cluster, role))
    (void)sweep(cluster, OBJECT_RESOURCE, event, update_disk, effects);
  return true;
}

void vm_disks_follow(const struct cluster *cluster, uint32_t vm, struct member_set before,
                     struct effects *effects) {
  if (cluster_vm(cluster, vm)->group == CLUSTER_NONE)
    return;
  bool has_left = !member_set_is_empty(member_set_without(before, vm_disks_in_role(cluster, vm)));
  if (has_left || vm_disks_next(cluster, vm, 0) != CLUSTER_NONE)
    effects_follow_up_with(effects, EVENT_UPDATE_VM_DISKS, vm, 0, has_left);
}
