#include "model/machines/vm_move_files.h"
#include "model/groups/vm_disks.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/vm_storage.h"
#include <string.h>

bool vm_move_files_next(const struct cluster *cluster, const struct vm_move *move,
                        struct moved_file *file) {
  file->device = hardware_next(cluster, move->device, HW_MOVED_FILE, file->device);
  file->original = (uint32_t)hardware_number(cluster, file->device, HW_MOVED_FILE_ORIGINAL);
  file->copy = (uint32_t)hardware_number(cluster, file->device, HW_MOVED_FILE_COPY);
  file->mode = (enum moved_file_mode)hardware_number(cluster, file->device, HW_MOVED_FILE_MODE);
  return file->device != CLUSTER_NONE;
}

/* A drive or a differencing disk that somebody has pointed at the copy keeps its path. */
static void delete_copy(struct cluster *cluster, uint32_t copy, struct effects *effects) {
  disk_file_put(cluster, copy, HW_DISK_FILE_TYPE, DISK_FILE_DELETED, effects);
  if (hardware_next_referring(cluster, HW_DRIVE_FILE, copy, CLUSTER_NONE) == CLUSTER_NONE &&
      hardware_next_referring(cluster, HW_DISK_FILE_PARENT, copy, CLUSTER_NONE) == CLUSTER_NONE)
    hardware_remove(cluster, copy, effects);
}

void vm_move_files_discard(struct cluster *cluster, const struct vm_move *move,
                           struct effects *effects) {
  for (struct moved_file file = {.device = CLUSTER_NONE}; vm_move_files_next(cluster, move, &file);)
    if (file.mode != MOVED_FILE_PRESENT && file.copy != CLUSTER_NONE)
      delete_copy(cluster, file.copy, effects);
}

/* The file that the VM will use instead of a parent disk. */
static uint32_t new_parent(const struct cluster *cluster, const struct vm_move *move,
                           uint32_t parent) {
  for (struct moved_file file = {.device = CLUSTER_NONE}; vm_move_files_next(cluster, move, &file);)
    if (file.original == parent && file.mode != MOVED_FILE_MOVE)
      return file.copy;
  return parent;
}

static void link_to_parent(struct cluster *cluster, const struct vm_move *move,
                           const struct moved_file *file, struct effects *effects) {
  uint32_t child = file->mode == MOVED_FILE_MOVE ? file->original : file->copy;
  if (vm_storage_user(cluster, child, move->vm, false) == CLUSTER_NONE)
    hardware_set(cluster, child, HW_DISK_FILE_PARENT,
                 new_parent(cluster, move, disk_file_parent(cluster, file->original)), effects);
}

/* Texts of the hardware are valid only until it changes. */
static const char *saved_text(const char *text, char buffer[FILE_PATH_SIZE]) {
  return memcpy(buffer, text, strlen(text) + 1);
}

/* Drives refer to the row of the original, so that row takes the place of the copy. */
static void replace_original(struct cluster *cluster, const struct moved_file *file,
                             struct effects *effects) {
  char buffer[FILE_PATH_SIZE];
  const char *path = saved_text(disk_file_path(cluster, file->copy), buffer);
  uint32_t volume = disk_file_volume(cluster, file->copy);
  delete_copy(cluster, file->copy, effects);
  disk_file_move(cluster, file->original, volume, path, effects);
}

void vm_move_files_commit(struct cluster *cluster, const struct vm_move *move,
                          struct effects *effects) {
  static const enum hardware_item folders[][2] = {{HW_MOVE_PATH, HW_VM_PATH},
                                                  {HW_MOVE_SNAPSHOT_PATH, HW_VM_SNAPSHOT_PATH},
                                                  {HW_MOVE_PAGING_PATH, HW_VM_PAGING_PATH}};
  struct moved_file file = {.device = CLUSTER_NONE};
  uint32_t owner = hardware_of_vm(move->vm);
  char buffer[FILE_PATH_SIZE];
  if (!hardware_is_set(cluster, move->device, HW_MOVE_WITH_STORAGE))
    return;
  struct member_set disks = vm_disks_in_role(cluster, move->vm);
  while (vm_move_files_next(cluster, move, &file))
    link_to_parent(cluster, move, &file, effects);
  for (; vm_move_files_next(cluster, move, &file); file.device = CLUSTER_NONE) {
    if (file.mode == MOVED_FILE_MOVE)
      replace_original(cluster, &file, effects);
    hardware_remove(cluster, file.device, effects);
  }
  for (size_t i = 0; i < sizeof folders / sizeof folders[0]; i++)
    hardware_set_text(cluster, owner, folders[i][1],
                      saved_text(hardware_text(cluster, move->device, folders[i][0]), buffer),
                      effects);
  hardware_set(cluster, owner, HW_VM_VOLUME, hardware_number(cluster, move->device, HW_MOVE_VOLUME),
               effects);
  vm_storage_follow(cluster, move->vm, effects);
  vm_disks_follow(cluster, move->vm, disks, effects);
}
