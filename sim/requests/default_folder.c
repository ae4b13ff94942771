#include "sim/requests/default_folder.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/vm_move.h"
#include "sim/requests/world_state.h"
#include <stdlib.h>

struct default_folder_vm {
  uint32_t vm;
  uint32_t host;        /* where it was at the last look */
  uint32_t files_host;  /* on whose system drive Windows would have its default folder */
  uint32_t files_going; /* the destination of a move with storage, or CLUSTER_NONE */
};

bool default_folder_watch(struct world *world, uint32_t vm) {
  struct default_folder_vm *vms =
      realloc(world->default_folder_vms, (world->default_folder_count + 1) * sizeof *vms);
  if (vms == NULL)
    return false;
  uint32_t host = cluster_vm(world_view_of_machine(world, vm), vm)->host;
  vms[world->default_folder_count++] = (struct default_folder_vm){vm, host, host, CLUSTER_NONE};
  world->default_folder_vms = vms;
  return true;
}

void default_folder_forget_from(struct world *world, uint32_t vm) {
  if (world->muted || world_history_replays(world)) /* the same VM is defined once more */
    return;
  while (world->default_folder_count > 0 &&
         world->default_folder_vms[world->default_folder_count - 1].vm >= vm)
    world->default_folder_count--;
}

void default_folder_expect_move(struct world *world, uint32_t vm, uint32_t destination) {
  for (size_t i = 0; i < world->default_folder_count; i++)
    if (world->default_folder_vms[i].vm == vm)
      world->default_folder_vms[i].files_going = destination;
  world->default_folder_is_moving = true;
}

static bool has_file_in_default_folder(const struct cluster *cluster, uint32_t vm) {
  uint32_t files[VM_FILES_MAX];
  if (hardware_number(cluster, hardware_of_vm(vm), HW_VM_VOLUME) == FILE_VOLUME_DEFAULT &&
      cluster_vm(cluster, vm)->volume == CLUSTER_NONE)
    return true;
  for (uint32_t count = vm_storage_files(cluster, vm, files); count > 0; count--)
    if (disk_file_volume(cluster, files[count - 1]) == FILE_VOLUME_DEFAULT)
      return true;
  return false;
}

static void follow_default_folder_vm(struct world *world, struct default_folder_vm *watched) {
  const struct cluster *cluster = world_view_of_machine(world, watched->vm);
  uint32_t host = cluster_vm(cluster, watched->vm)->host;
  if (host != watched->host && host == watched->files_going)
    watched->files_host = host;
  if (host != watched->host && host != watched->files_host &&
      has_file_in_default_folder(cluster, watched->vm))
    world_meet_difference(world, DIFFERENCE_DEFAULT_FOLDER);
  watched->host = host;
  if (watched->files_going != CLUSTER_NONE && !vm_move_is_active(cluster, watched->vm))
    watched->files_going = CLUSTER_NONE;
  world->default_folder_is_moving |= watched->files_going != CLUSTER_NONE;
}

void default_folder_meet_moves(struct world *world) {
  if (world->muted || world_history_replays(world) ||
      (!world->engine->vm_moved && !world->default_folder_is_moving))
    return; /* a look at every VM after every step would take quadratic time */
  world->engine->vm_moved = world->default_folder_is_moving = false;
  for (size_t i = 0; i < world->default_folder_count; i++) {
    struct default_folder_vm *watched = &world->default_folder_vms[i];
    if (watched->vm < world_cluster(world)->count[OBJECT_VM] &&
        !cluster_is_deleted(world_cluster(world), OBJECT_VM, watched->vm))
      follow_default_folder_vm(world, watched);
  }
}
