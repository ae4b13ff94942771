#include "model/resources/shared_volume.h"
#include "model/groups/vm_disks.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move.h"
#include "model/nodes/network.h"
#include "model/nodes/node.h"
#include "model/properties/property_number.h"
#include "model/resources/dependency.h"
#include "model/resources/disk.h"
#include "model/resources/maintenance_mode.h"
#include "model/resources/resource.h"
#include "model/resources/storage.h"
#include "model/resources/volume_folder.h"
#include "model/state/failure_cause.h"
#include "model/state/sweep.h"
#include "model/storage/pool_volume.h"
#include <string.h>

/* --- how a node sees a volume --- */

/* It is online, or will be in a while. */
static bool is_held(const struct cluster *cluster, const struct resource *disk) {
  if (disk->reservation == RESERVATION_HELD) /* whatever this side tries is in vain */
    return false;
  return disk->state == RESOURCE_ONLINE || disk->state == RESOURCE_ONLINE_PENDING ||
         disk->state == RESOURCE_OFFLINE_PENDING || disk->goal == GOAL_ONLINE ||
         (disk->state == RESOURCE_FAILED && disk->wait == WAIT_RESTART) ||
         cluster_group(cluster, disk->group)->moving_to != CLUSTER_NONE;
}

/* What all nodes see of the disk itself. */
static enum shared_volume_state state_of_disk(const struct cluster *cluster,
                                              const struct resource *disk) {
  if (!is_held(cluster, disk))
    return SHARED_VOLUME_UNAVAILABLE;
  if (disk->state == RESOURCE_ONLINE)
    return SHARED_VOLUME_ACTIVE;
  return disk->stalled ? SHARED_VOLUME_UNAVAILABLE : SHARED_VOLUME_PAUSED;
}

bool shared_volume_changes_owner(const struct cluster *cluster, uint32_t resource) {
  const struct resource *disk = cluster_resource(cluster, resource);
  const struct group *group = cluster_group(cluster, disk->group);
  if (state_of_disk(cluster, disk) != SHARED_VOLUME_PAUSED || disk->state == RESOURCE_FAILED)
    return false;
  return group->moving_to != CLUSTER_NONE ||
         (disk->state != RESOURCE_OFFLINE_PENDING && storage_reached(cluster, group->owner));
}

bool shared_volume_is_described(const struct cluster *cluster, uint32_t resource, const uint8_t *in,
                                size_t in_size) {
  return cluster_resource(cluster, resource)->state == RESOURCE_ONLINE ||
         (in != NULL && in_size == 1 && in[0] == SHARED_VOLUME_DURING_MOVE &&
          shared_volume_exists(cluster, resource) &&
          shared_volume_changes_owner(cluster, resource));
}

static bool are_connected(const struct cluster *cluster, uint32_t a, uint32_t b) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (network_connects(cluster, i, a, b))
      return true;
  return false;
}

enum shared_volume_state shared_volume_state(const struct cluster *cluster, uint32_t resource,
                                             uint32_t node) {
  const struct resource *disk = cluster_resource(cluster, resource);
  uint32_t coordinator = cluster_group(cluster, disk->group)->owner;
  assert(disk->shared_volume != 0 && node < cluster->count[OBJECT_NODE]);
  if (cluster_node(cluster, node)->volumes_lost) /* RSL-014 */
    return SHARED_VOLUME_UNAVAILABLE;
  enum shared_volume_state all_see = state_of_disk(cluster, disk);
  if (all_see != SHARED_VOLUME_ACTIVE)
    return all_see;
  if (storage_reached(cluster, node))
    return disk->redirected ? SHARED_VOLUME_FILE_SYSTEM_REDIRECTED : SHARED_VOLUME_ACTIVE;
  if (!storage_reached(cluster, coordinator) || !node_answers(cluster, coordinator))
    return SHARED_VOLUME_PAUSED; /* another node coordinates soon */
  return are_connected(cluster, node, coordinator) ? SHARED_VOLUME_BLOCK_REDIRECTED
                                                   : SHARED_VOLUME_UNAVAILABLE;
}

static bool is_refs(const struct cluster *cluster, uint32_t resource, uint32_t place) {
  struct disk disk;
  uint32_t seen = 0;
  disk_of_resource(cluster, resource, &disk);
  for (uint32_t i = 0; i < disk.partition_count; i++) {
    if (seen == place && disk.partitions[i].file_system == FILE_SYSTEM_REFS)
      return true;
    seen += disk_partition_can_be_shared(&disk.partitions[i]);
  }
  return false;
}

enum shared_volume_state shared_volume_state_at(const struct cluster *cluster, uint32_t resource,
                                                uint32_t place, uint32_t node) {
  enum shared_volume_state state = shared_volume_state(cluster, resource, node);
  return state == SHARED_VOLUME_ACTIVE && is_refs(cluster, resource, place)
             ? SHARED_VOLUME_FILE_SYSTEM_REDIRECTED
             : state;
}

static const char *numbered_path(uint32_t number, char room[SHARED_VOLUME_NAME_MAX]) {
  static const char prefix[] = "C:\\ClusterStorage\\Volume";
  char digits[10];
  size_t at = 0, count = 0;
  for (uint32_t n = number; n > 0; n /= 10)
    digits[count++] = (char)('0' + n % 10);
  for (; prefix[at] != '\0'; at++)
    room[at] = prefix[at];
  while (count > 0)
    room[at++] = digits[--count];
  assert(at < SHARED_VOLUME_NAME_MAX);
  room[at] = '\0';
  return room;
}

const char *shared_volume_path(const struct cluster *cluster, uint32_t resource, uint32_t place,
                               char room[SHARED_VOLUME_NAME_MAX]) {
  static const char parent[] = "C:\\ClusterStorage\\";
  const char *renamed =
      hardware_text(cluster, volume_folder_of(cluster, resource, place), HW_VOLUME_FOLDER_PATH);
  if (strncmp(renamed, parent, sizeof parent - 1) == 0 &&
      strlen(renamed) <= VOLUME_FOLDER_LENGTH_MAX)
    return renamed;
  const char *named = pool_volume_path(cluster, resource);
  return named != NULL
             ? named
             : numbered_path(cluster_resource(cluster, resource)->shared_volume + place, room);
}

/* --- what that means for its machines --- */

/* In two steps: what the first change brings about, a failover, comes before the look. */
void shared_volume_look_again(const struct cluster *cluster, uint32_t resource,
                              struct effects *effects) {
  if (!shared_volume_exists(cluster, resource))
    return;
  for (uint32_t i = 0; i < effects->follow_up_count; i++)
    if (effects->follow_ups[i].kind == EVENT_SWEEP_VOLUME &&
        effects->follow_ups[i].subject == resource && effects->follow_ups[i].value != 0)
      return;
  effects_follow_up_with(effects, EVENT_SWEEP_VOLUME, resource, 0, 1);
}

void shared_volume_look_if_given_up(const struct cluster *cluster, uint32_t resource,
                                    struct effects *effects) {
  const struct resource *disk = cluster_resource(cluster, resource);
  if (disk->shared_volume != 0 && !is_held(cluster, disk))
    shared_volume_look_again(cluster, resource, effects);
}

void shared_volume_look_at_all(const struct cluster *cluster, struct effects *effects) {
  if (cluster->shared_volumes > 0)
    effects_follow_up(effects, EVENT_SWEEP_VOLUMES, 0, 0);
}

bool shared_volume_sweep_all(struct cluster *cluster, const struct event *event,
                             struct effects *effects) {
  uint32_t index = event->argument, end = index + SWEEP_STRIDE;
  for (; index < cluster->count[OBJECT_RESOURCE] && index < end; index++)
    if (shared_volume_exists(cluster, index)) {
      shared_volume_look_again(cluster, index, effects);
      end = index + 1; /* one a step */
    }
  if (index < cluster->count[OBJECT_RESOURCE])
    effects_follow_up(effects, EVENT_SWEEP_VOLUMES, 0, index);
  return true;
}

static bool follow_access(struct cluster *cluster, uint32_t index, struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  bool reached = storage_reached_by(cluster, vm, vm->host);
  if (reached ? virtual_machine_regain_storage(cluster, index, effects)
              : virtual_machine_lose_storage(cluster, index, effects))
    return true;
  uint32_t destination = vm->migration.destination;
  return vm_migration_active(vm->migration.phase) &&
         !storage_reached_by(cluster, vm, destination) &&
         vm_migration_lose_storage(cluster, index, destination, effects);
}

static bool follow(struct cluster *cluster, const struct event *event, uint32_t index,
                   struct effects *effects) {
  const struct vm *vm = cluster_vm(cluster, index);
  if (!vm_storage_uses_csv(cluster, vm, event->subject))
    return false;
  bool changed = follow_access(cluster, index, effects);
  return maintenance_mode_stop_vm(cluster, vm, effects) || changed;
}

/* Events 5120 and 5142 report errors.  A disk that is moved, stopped or started on request has
 * none. */
static bool is_planned(const struct cluster *cluster, const struct resource *disk,
                       enum shared_volume_state now) {
  if (now == SHARED_VOLUME_PAUSED)
    return disk->state == RESOURCE_OFFLINE_PENDING ||
           disk->volume_state == SHARED_VOLUME_UNAVAILABLE;
  return now == SHARED_VOLUME_UNAVAILABLE && disk->state == RESOURCE_OFFLINE &&
         (cluster->stops || !disk->persistent_online);
}

static void set_stalled(struct cluster *cluster, uint32_t index, bool stalled,
                        struct effects *effects) {
  struct resource *disk = cluster_resource(cluster, index);
  effects_change(effects, PROPERTY_RESOURCE_STALLED, index, disk->stalled, stalled);
  disk->stalled = stalled;
}

/* Guests wait only for a while (docs/fidelity/storage.md, shared-volume-pause). */
static void watch_pause(const struct cluster *cluster, uint32_t index, enum shared_volume_state now,
                        struct effects *effects) {
  uint8_t before = cluster_resource(cluster, index)->volume_state;
  if (now == SHARED_VOLUME_PAUSED && before == SHARED_VOLUME_ACTIVE)
    effects_order(effects, ORDER_AWAIT_VOLUME, index);
  else if (before == SHARED_VOLUME_PAUSED)
    effects_order(effects, ORDER_FORGET_VOLUME, index);
}

bool shared_volume_stall(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  const struct resource *disk = cluster_resource(cluster, event->subject);
  if (disk->shared_volume == 0 || state_of_disk(cluster, disk) != SHARED_VOLUME_PAUSED)
    return effects_refuse(effects, WIN32_INVALID_STATE);
  set_stalled(cluster, event->subject, true, effects);
  shared_volume_look_again(cluster, event->subject, effects);
  return true;
}

/* What is known of the disk, and what is written down when it changes. */
static void set_state(struct cluster *cluster, uint32_t index, struct effects *effects) {
  struct resource *disk = cluster_resource(cluster, index);
  enum shared_volume_state now = state_of_disk(cluster, disk);
  if (disk->stalled && now == SHARED_VOLUME_ACTIVE)
    set_stalled(cluster, index, false, effects);
  if (now == disk->volume_state)
    return;
  watch_pause(cluster, index, now, effects);
  effects_change(effects, PROPERTY_RESOURCE_VOLUME_STATE, index, disk->volume_state, now);
  bool planned = is_planned(cluster, disk, now);
  disk->volume_state = (uint8_t)now;
  if (planned)
    return;
  if (now == SHARED_VOLUME_ACTIVE)
    effects_log(effects, LOG_ID_VOLUME_RESUMED, index, CLUSTER_NONE, CLUSTER_NONE);
  else if (now == SHARED_VOLUME_PAUSED)
    effects_log_failure(effects, LOG_ID_VOLUME_PAUSED, index, CLUSTER_NONE, CLUSTER_NONE,
                        disk->state == RESOURCE_FAILED || disk->failures > 0
                            ? CAUSE_VOLUME_TIMEOUT
                            : CAUSE_VOLUME_DISCONNECTED);
  else
    effects_log_failure(effects, LOG_ID_VOLUME_LOST, index, CLUSTER_NONE, CLUSTER_NONE,
                        CAUSE_VOLUME_NOT_RECOVERED);
}

bool shared_volume_sweep(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  if (event->value != 0) {
    effects_follow_up(effects, event->kind, event->subject, 0);
    return true;
  }
  if (!shared_volume_exists(cluster, event->subject))
    return true;
  if (event->argument == 0)
    set_state(cluster, event->subject, effects);
  (void)sweep_vms(cluster, event, follow, effects);
  return true;
}

/* --- making volumes --- */

bool shared_volume_occupies(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  return !cluster_is_core(cluster, OBJECT_GROUP, index) && group->resource_count == 1 &&
         shared_volume_exists(cluster, group->resources[0]);
}

/* The first volume of some disk from this number on; CLUSTER_NONE where none has so many.  A
 * renamed folder has given up its number. */
static uint32_t next_disk(const struct cluster *cluster, uint32_t number) {
  uint32_t next = CLUSTER_NONE;
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    uint32_t its = cluster_resource(cluster, i)->shared_volume;
    if (its >= number && volume_folder_of(cluster, i, 0) == CLUSTER_NONE &&
        (next == CLUSTER_NONE || its < cluster_resource(cluster, next)->shared_volume))
      next = i;
  }
  return next;
}

/* The lowest number that is free, with as many behind it as there are volumes. */
static uint32_t free_number_from(const struct cluster *cluster, uint32_t number, uint32_t volumes) {
  uint32_t next = 0;
  while ((next = next_disk(cluster, number)) != CLUSTER_NONE &&
         cluster_resource(cluster, next)->shared_volume - number < volumes)
    number = cluster_resource(cluster, next)->shared_volume + disk_volumes(cluster, next);
  return number;
}

/* A virtual disk of the pool or a renamed folder can be called Volume2. */
static bool folder_is_taken(const struct cluster *cluster, const char *path) {
  struct volume other;
  return pool_volume_has_folder(cluster, path) ||
         (hardware_rows_exist(cluster, HW_VOLUME_FOLDER) && volume_find_any(cluster, path, &other));
}

static uint32_t free_number(const struct cluster *cluster, uint32_t volumes) {
  char path[SHARED_VOLUME_NAME_MAX];
  uint32_t number = free_number_from(cluster, 1, volumes);
  for (uint32_t place = 0; place < volumes;)
    if (folder_is_taken(cluster, numbered_path(number + place++, path))) {
      number = free_number_from(cluster, number + place, volumes);
      place = 0;
    }
  return number;
}

static void set_number(struct cluster *cluster, uint32_t index, uint32_t number,
                       struct effects *effects) {
  struct resource *disk = cluster_resource(cluster, index);
  effects_change(effects, PROPERTY_RESOURCE_SHARED_VOLUME, index, disk->shared_volume, number);
  set_stalled(cluster, index, false, effects);
  watch_pause(cluster, index, SHARED_VOLUME_UNAVAILABLE, effects);
  disk->shared_volume = number;
  disk->redirected = false;
  disk->volume_state = number == 0 ? SHARED_VOLUME_UNAVAILABLE : SHARED_VOLUME_ACTIVE;
  cluster->shared_volumes += number == 0 ? UINT32_MAX : 1;
}

uint32_t shared_volume_refusal(const struct cluster *cluster, uint32_t resource) {
  const struct resource *disk = cluster_resource(cluster, resource);
  if (disk->type != TYPE_PHYSICAL_DISK)
    return WIN32_CLUSTER_RESTYPE_NOT_SUPPORTED;
  if (disk->shared_volume != 0)
    return WIN32_ALREADY_EXISTS;
  if (disk->state != RESOURCE_ONLINE)
    return WIN32_RESOURCE_NOT_ONLINE;
  return disk_volumes(cluster, resource) == 0 ? (uint32_t)WIN32_DISK_NOT_CSV_CAPABLE
                                              : (uint32_t)WIN32_SUCCESS;
}

/* A period that an administrator has set stays. */
static void adopt_retry_period(struct cluster *cluster, uint32_t index) {
  enum { VOLUME_RETRY_PERIOD = 15 * 60 * 1000 };
  struct resource *disk = cluster_resource(cluster, index);
  if (shared_volume_is_retried(cluster, index) &&
      disk->retry_period ==
          property_default_number(cluster,
                                  property_schema_at(SCHEMA_RESOURCE_RETRY_PERIOD_ON_FAILURE)))
    disk->retry_period = VOLUME_RETRY_PERIOD;
}

/* A disk alone in its group (docs/fidelity.md row "shared-volume-group").  The statuses of adding
 * and removing are those of MS-CMRP 3.1.4.2.122. */
bool shared_volume_add(struct cluster *cluster, const struct event *event,
                       struct effects *effects) {
  const struct resource *disk = cluster_resource(cluster, event->subject);
  uint32_t status = shared_volume_refusal(cluster, event->subject);
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  if (cluster_group(cluster, disk->group)->resource_count > 1)
    return effects_refuse(effects, WIN32_CLUSTER_INVALID_REQUEST);
  set_number(cluster, event->subject, free_number(cluster, disk_volumes(cluster, event->subject)),
             effects);
  adopt_retry_period(cluster, event->subject);
  if (hardware_is_used(cluster)) /* VMs with files on the disk now reach it in another way */
    shared_volume_look_again(cluster, event->subject, effects);
  return true;
}

bool shared_volume_remove(struct cluster *cluster, const struct event *event,
                          struct effects *effects) {
  if (!shared_volume_exists(cluster, event->subject))
    return effects_refuse(effects, WIN32_CLUSTER_INVALID_REQUEST);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (vm_storage_uses_csv(cluster, cluster_vm(cluster, i), event->subject))
      return effects_refuse(effects, WIN32_DEPENDENT_RESOURCE_EXISTS);
  set_number(cluster, event->subject, 0, effects);
  for (uint32_t place = 0; place < DISK_PARTITIONS_MAX; place++)
    if (volume_folder_of(cluster, event->subject, place) != CLUSTER_NONE)
      hardware_remove(cluster, volume_folder_of(cluster, event->subject, place), effects);
  if (event->argument != 0)
    vm_disks_make_available(cluster, event->subject, effects);
  return true;
}

/* ENABLE_ and DISABLE_SHARED_VOLUME_DIRECTIO: argument = 1 redirected. */
bool shared_volume_redirect(struct cluster *cluster, const struct event *event,
                            struct effects *effects) {
  struct resource *disk = cluster_resource(cluster, event->subject);
  if (!shared_volume_exists(cluster, event->subject))
    return effects_refuse(effects, WIN32_INVALID_FUNCTION);
  if (disk->state != RESOURCE_ONLINE)
    return effects_refuse(effects, WIN32_RESOURCE_NOT_ONLINE);
  bool redirected = event->argument != 0;
  if (redirected && !disk->redirected)
    effects_log(effects, LOG_ID_VOLUME_REDIRECTED, event->subject, CLUSTER_NONE, CLUSTER_NONE);
  effects_change(effects, PROPERTY_RESOURCE_REDIRECTED, event->subject, disk->redirected,
                 redirected);
  disk->redirected = redirected;
  return true;
}

/* A machine's files are on the volume from now on; CLUSTER_NONE: on storage all hosts share. */
bool shared_volume_hold(struct cluster *cluster, const struct event *event,
                        struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, event->subject);
  uint32_t disk = event->argument;
  struct vm there = *vm;
  there.volume = disk;
  if (disk != CLUSTER_NONE &&
      (disk >= cluster->count[OBJECT_RESOURCE] || !shared_volume_exists(cluster, disk)))
    return effects_refuse(effects, WIN32_CLUSTER_NOT_SHARED_VOLUME);
  if (vm_migration_active(vm->migration.phase) || vm->critical ||
      vm_move_is_active(cluster, event->subject) || maintenance_mode_covers(cluster, &there) ||
      !storage_reached_by(cluster, &there, vm->host))
    return effects_refuse(effects, WIN32_INVALID_STATE);
  effects_change(effects, PROPERTY_VM_VOLUME, event->subject, vm->volume, disk);
  vm->volume = disk;
  hardware_set(cluster, hardware_of_vm(event->subject), HW_VM_VOLUME, 0, effects);
  hardware_set_text(cluster, hardware_of_vm(event->subject), HW_VM_PATH, "", effects);
  return true;
}
