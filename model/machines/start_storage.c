#include "model/machines/start_storage.h"
#include "model/groups/group.h"
#include "model/groups/group_work.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/virtual_machine.h"
#include "model/nodes/node.h"
#include "model/nodes/resumed_start.h"
#include "model/resources/dependency.h"
#include "model/resources/shared_volume.h"
#include "model/state/sweep.h"

/* --- the state of a VM's storage --- */

/* A disk that waits for a provider does not count, because that provider could be the VM. */
static bool disk_is_coming(const struct cluster *cluster, uint32_t index) {
  const struct resource *disk = cluster_resource(cluster, index);
  const struct group *group = cluster_group(cluster, disk->group);
  if (disk->reservation == RESERVATION_HELD)
    return false;
  bool is_resumed = resumed_start_is_under_way(cluster, group);
  return disk->wait == WAIT_RESTART ||
         (disk->goal == GOAL_ONLINE && dependency_is_met(cluster, index)) ||
         (disk->persistent_online &&
          (group->cold || is_resumed || group->moving_to != CLUSTER_NONE ||
           !node_takes_part(cluster, group->owner)));
}

/* The wait for a set can outlast RestartPeriod, and then the restarts never end (FOV-013). */
static bool restart_waits_for_set(const struct cluster *cluster, const struct resource *disk) {
  return disk->state == RESOURCE_FAILED && cluster_group(cluster, disk->group)->waits_for_set;
}

static unsigned rate_cluster_disk(const struct cluster *cluster, uint32_t volume, uint32_t host) {
  if (file_volume_kind(volume) != FILE_VOLUME_DISK)
    return START_STORAGE_READY;
  uint32_t index = file_volume_resource(cluster, volume);
  if (index == CLUSTER_NONE)
    return START_STORAGE_ELSEWHERE;
  const struct resource *disk = cluster_resource(cluster, index);
  bool is_shared = disk->shared_volume != 0;
  if (restart_waits_for_set(cluster, disk))
    return START_STORAGE_OFFLINE;
  if (is_shared && shared_volume_state(cluster, index, host) == SHARED_VOLUME_PAUSED)
    return START_STORAGE_COMING;
  if (file_volume_is_mounted(cluster, volume, host))
    return START_STORAGE_READY;
  if (disk_is_coming(cluster, index))
    return START_STORAGE_COMING;
  return is_shared || cluster_group(cluster, disk->group)->owner == host ? START_STORAGE_OFFLINE
                                                                         : START_STORAGE_ELSEWHERE;
}

/* A VM that runs has its files open.  What an outage does to it is the subject of storage.h. */
static bool has_files_to_open(const struct cluster *cluster, const struct vm *vm) {
  return (vm->volume != CLUSTER_NONE || vm_storage_is_named(cluster)) &&
         !virtual_machine_has_partition(vm->state);
}

/* FILE_VOLUME_DEFAULT if the user has not said where the configuration is. */
static uint32_t declared_volume(const struct cluster *cluster, uint32_t vm) {
  uint32_t named = (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_VOLUME);
  uint32_t disk = cluster_vm(cluster, vm)->volume;
  return named == FILE_VOLUME_DEFAULT && disk != CLUSTER_NONE ? file_volume_of_disk(disk, 0)
                                                              : named;
}

enum start_storage start_storage_of_vm(const struct cluster *cluster, uint32_t index) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (!has_files_to_open(cluster, vm))
    return START_STORAGE_READY;
  unsigned configuration = rate_cluster_disk(cluster, declared_volume(cluster, index), vm->host);
  unsigned disks = vm_storage_rate_disks(cluster, index, rate_cluster_disk);
  return (enum start_storage)(configuration > disks ? configuration : disks);
}

static enum start_storage storage_of_configuration(const struct cluster *cluster, uint32_t vm) {
  uint32_t volume = declared_volume(cluster, vm), host = cluster_vm(cluster, vm)->host;
  if (volume == FILE_VOLUME_DEFAULT) /* it is taken to be with the VM's disks */
    return start_storage_of_vm(cluster, vm);
  if (file_volume_kind(volume) == FILE_VOLUME_LOCAL && file_volume_host(volume) != host)
    return START_STORAGE_ELSEWHERE;
  return (enum start_storage)rate_cluster_disk(cluster, volume, host);
}

enum start_storage start_storage_of(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  if (resource->vm == CLUSTER_NONE ||
      !has_files_to_open(cluster, cluster_vm(cluster, resource->vm)))
    return START_STORAGE_READY;
  enum start_storage state = resource->type == TYPE_VIRTUAL_MACHINE
                                 ? start_storage_of_vm(cluster, resource->vm)
                                 : storage_of_configuration(cluster, resource->vm);
  /* A node that does not answer reports no failure.  Its roles wait until it is missed. */
  bool answers = node_answers(cluster, cluster_vm(cluster, resource->vm)->host);
  return state == START_STORAGE_READY || answers ? state : START_STORAGE_COMING;
}

/* --- waiting --- */

enum { STORAGE_REVIEW_NONE, STORAGE_REVIEW_RUNS, STORAGE_REVIEW_REPEATS };

void start_storage_set_wait(struct cluster *cluster, uint32_t index, bool waits,
                            struct effects *effects) {
  struct group *group = cluster_group(cluster, index);
  if (group->waits_for_storage == waits)
    return;
  assert(waits || cluster->groups_awaiting_storage > 0);
  effects_change(effects, PROPERTY_GROUP_WAITS_FOR_STORAGE, index, !waits, waits);
  group->waits_for_storage = waits;
  if (waits)
    cluster->groups_awaiting_storage++;
  else
    cluster->groups_awaiting_storage--;
}

/* One review runs at a time, however many steps of the instant ask for one. */
static void review_waiting_groups(struct cluster *cluster, struct effects *effects) {
  bool runs = cluster->storage_reviews != STORAGE_REVIEW_NONE;
  cluster->storage_reviews = runs ? STORAGE_REVIEW_REPEATS : STORAGE_REVIEW_RUNS;
  if (!runs)
    effects_follow_up(effects, EVENT_SWEEP_AWAITED_STORAGE, 0, 0);
}

void start_storage_follow_step(struct cluster *cluster, const struct event *event,
                               struct effects *effects) {
  assert(cluster->groups_awaiting_storage > 0);
  /* The last two are frequent, and never change storage. */
  if (event->kind != EVENT_SWEEP_AWAITED_STORAGE && event->kind != EVENT_GUEST_STARTED &&
      event->kind != EVENT_REPORT_PROGRESS)
    review_waiting_groups(cluster, effects);
}

static bool is_awaiting_storage(const struct group *group, uint64_t nodes) {
  (void)nodes;
  return group->waits_for_storage;
}

static bool end_wait_for_storage(struct cluster *cluster, const struct event *event, uint32_t index,
                                 struct effects *effects) {
  const struct group *group = cluster_group(cluster, index);
  (void)event;
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (cluster_resource(cluster, group->resources[i])->goal == GOAL_ONLINE &&
        dependency_is_met(cluster, group->resources[i]) &&
        start_storage_of(cluster, group->resources[i]) == START_STORAGE_COMING)
      return false;
  start_storage_set_wait(cluster, index, false, effects);
  group_work_wake(cluster, index, effects);
  return true;
}

bool start_storage_sweep(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  if (cluster->storage_reviews == STORAGE_REVIEW_NONE)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  if (!sweep_groups(cluster, event, is_awaiting_storage, 0, end_wait_for_storage, effects))
    return true;
  bool repeats = cluster->storage_reviews == STORAGE_REVIEW_REPEATS;
  cluster->storage_reviews = STORAGE_REVIEW_NONE;
  if (repeats && cluster->groups_awaiting_storage > 0)
    review_waiting_groups(cluster, effects);
  return true;
}
