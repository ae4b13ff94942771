#include "sim/scenario/cmdlets/hyperv/move_destinations.h"
#include "model/groups/vm_disks.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/vm_move_files.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/hash_table.h"
#include "sim/scenario/cmdlets/hyperv/disk_file_edit.h"
#include <stdio.h>

struct destination {
  uint32_t volume;
  char path[FILE_PATH_SIZE];
};

struct planner {
  struct cmdlet *cmdlet;
  const struct cluster *cluster;
  struct hardware_edit *edit;
  const struct vm_move *move;
  const char *folder; /* -DestinationStoragePath, or NULL */
  uint32_t count;
  uint32_t files[VM_FILES_MAX];
  struct {
    uint32_t volume, path_hash;
    uint64_t bytes;
  } copies[VM_FILES_MAX];
};

static bool has_separate_paths(const struct cmdlet *cmdlet) {
  return cmdlet_argument(cmdlet, "VirtualMachinePath") != NULL ||
         cmdlet_argument(cmdlet, "SnapshotFilePath") != NULL ||
         cmdlet_argument(cmdlet, "SmartPagingFilePath") != NULL ||
         cmdlet_argument(cmdlet, "Vhds") != NULL;
}

bool move_destinations_given(const struct cmdlet *cmdlet) {
  return cmdlet_argument(cmdlet, "DestinationStoragePath") != NULL || has_separate_paths(cmdlet);
}

static bool refuse_destination(const struct planner *planner, uint32_t status, const char *problem,
                               const char *path) {
  cmdlet_error(planner->cmdlet, status, "The storage of '%s' cannot be moved. %s '%s'.",
               cluster_name(planner->cluster, OBJECT_VM, planner->move->vm), problem, path);
  return false;
}

static bool resolve(const struct planner *planner, const char *path, struct destination *to) {
  if (file_path_root(path) == 0 || !file_path_join("", path, to->path))
    return refuse_destination(planner, WIN32_BAD_PATHNAME, "Expected a valid full path instead of",
                              path);
  to->volume = file_volume_of_path(planner->cluster, planner->move->destination, to->path);
  if (file_is_beside_vm(planner->cmdlet, planner->move->vm, to->volume, to->path))
    to->volume = FILE_VOLUME_DEFAULT;
  if (!file_check_verified(planner->cmdlet, planner->move->vm, to->volume, to->path))
    return false;
  uint32_t disk = file_volume_resource(planner->cluster, to->volume);
  if (disk != CLUSTER_NONE && vm_disks_is_contested(planner->cluster, planner->move->vm, disk))
    world_meet_difference(planner->cmdlet->scenario->world, DIFFERENCE_CONTESTED_DISK);
  if (to->volume != CLUSTER_NONE && file_volume_kind(to->volume) == FILE_VOLUME_LOCAL &&
      cluster_vm(planner->cluster, planner->move->vm)->group != CLUSTER_NONE &&
      cmdlet_argument(planner->cmdlet, "AllowUnverifiedPaths") == NULL)
    world_meet_difference(planner->cmdlet->scenario->world, DIFFERENCE_LOCAL_FILES);
  return to->volume != CLUSTER_NONE ||
         refuse_destination(planner, WIN32_PATH_NOT_FOUND, "No Cluster Shared Volume has the path",
                            path);
}

/* A file without a destination keeps its path, which on another host is another local drive. */
static void keep_path(const struct planner *planner, uint32_t volume, const char *path,
                      struct destination *to) {
  (void)snprintf(to->path, sizeof to->path, "%s", path);
  to->volume = file_volume_host(volume) == planner->move->source
                   ? file_volume_local(planner->move->destination, path[0])
                   : volume;
}

/* --- the configuration, checkpoints and the smart paging file --- */

static bool add_destination_folder(const struct planner *planner, const char *parameter,
                                   enum hardware_item current, enum hardware_item future) {
  uint32_t owner = hardware_of_vm(planner->move->vm);
  const char *path =
      planner->folder != NULL ? planner->folder : cmdlet_value(planner->cmdlet, parameter);
  struct destination to;
  keep_path(planner, (uint32_t)hardware_number(planner->cluster, owner, HW_VM_VOLUME),
            hardware_text(planner->cluster, owner, current), &to);
  if (path != NULL && !resolve(planner, path, &to))
    return false;
  hardware_edit_set_text(planner->edit, planner->move->device, future, to.path);
  if (future == HW_MOVE_PATH)
    hardware_edit_set(planner->edit, planner->move->device, HW_MOVE_VOLUME, to.volume);
  return true;
}

/* --- where a disk goes --- */

static const char *value_of(const struct hash_table *table, const char *key) {
  for (size_t i = 0; i < table->count; i++)
    if (object_name_is(table->pairs[i].name, key))
      return table->pairs[i].value;
  return NULL;
}

/* Reads an entry of -Vhds.  Returns its disk, or CLUSTER_NONE after an error. */
static uint32_t read_entry(const struct planner *planner, const char *text,
                           struct destination *to) {
  struct hash_table table;
  char path[FILE_PATH_SIZE];
  if (!hash_table_read(&(struct cmdlet_parameter){.value_count = 1, .values = &text}, &table))
    table.count = 0;
  const char *source = value_of(&table, "SourceFilePath");
  const char *target = value_of(&table, "DestinationFilePath");
  if (source == NULL || target == NULL || table.count != 2 || !file_path_join("", source, path)) {
    (void)refuse_destination(planner, WIN32_INVALID_PARAMETER,
                             "Expected @{SourceFilePath=PATH;DestinationFilePath=PATH} instead of",
                             text);
    return CLUSTER_NONE;
  }
  if (!resolve(planner, target, to))
    return CLUSTER_NONE;
  if (!object_name_is(file_path_name(path), file_path_name(to->path))) {
    (void)refuse_destination(planner, WIN32_INVALID_PARAMETER, "A disk cannot be renamed to",
                             target);
    return CLUSTER_NONE;
  }
  for (uint32_t i = 0; i < planner->count; i++)
    if (object_name_equal(disk_file_path(planner->cluster, planner->files[i]), path))
      return planner->files[i];
  (void)refuse_destination(planner, WIN32_FILE_NOT_FOUND, "The virtual machine has no disk",
                           source);
  return CLUSTER_NONE;
}

/* Checks all of -Vhds, and sets `to` if an entry names the file. */
static bool find_in_list(const struct planner *planner, uint32_t file, struct destination *to) {
  const struct cmdlet_parameter *list = cmdlet_argument(planner->cmdlet, "Vhds");
  for (size_t i = 0; list != NULL && i < list->value_count; i++) {
    struct destination entry;
    uint32_t named = read_entry(planner, list->values[i], &entry);
    if (named == CLUSTER_NONE)
      return false;
    if (named == file)
      *to = entry;
  }
  return true;
}

static bool find_move_destination(const struct planner *planner, uint32_t file,
                                  struct destination *to) {
  const char *path = disk_file_path(planner->cluster, file);
  char joined[3 * FILE_PATH_SIZE];
  keep_path(planner, disk_file_volume(planner->cluster, file), path, to);
  if (planner->folder == NULL)
    return find_in_list(planner, file, to);
  (void)snprintf(joined, sizeof joined, "%s\\Virtual Hard Disks\\%s", planner->folder,
                 file_path_name(path));
  return resolve(planner, joined, to);
}

/* --- the copy of a disk --- */

static bool is_in_a_drive(const struct cluster *cluster, uint32_t file) {
  return hardware_next_referring(cluster, HW_DRIVE_FILE, file, CLUSTER_NONE) != CLUSTER_NONE;
}

/* Whether an earlier move has left a complete copy of a parent disk. */
static bool is_copy_of(const struct cluster *cluster, uint32_t copy, uint32_t file) {
  for (uint32_t at = CLUSTER_NONE;
       (at = hardware_next_referring(cluster, HW_MOVED_FILE_COPY, copy, at)) != CLUSTER_NONE;)
    if (hardware_number(cluster, at, HW_MOVED_FILE_MODE) != MOVED_FILE_PRESENT)
      return false;
  return !is_in_a_drive(cluster, file) &&
         disk_file_bytes(cluster, copy) == disk_file_bytes(cluster, file) &&
         hardware_number(cluster, copy, HW_DISK_FILE_IDENTITY) ==
             hardware_number(cluster, file, HW_DISK_FILE_IDENTITY);
}

static bool reserve(struct planner *planner, uint32_t index, const struct destination *to) {
  uint64_t needed = disk_file_bytes(planner->cluster, planner->files[index]);
  planner->copies[index].bytes = needed;
  planner->copies[index].volume = to->volume;
  planner->copies[index].path_hash = object_name_hash(to->path);
  for (uint32_t i = 0; i < index; i++) {
    struct destination other;
    if (planner->copies[i].volume != to->volume)
      continue;
    needed += planner->copies[i].bytes;
    if (planner->copies[i].path_hash == planner->copies[index].path_hash &&
        find_move_destination(planner, planner->files[i], &other) &&
        object_name_equal(other.path, to->path))
      return refuse_destination(planner, WIN32_ALREADY_EXISTS, "Two disks would have the path",
                                to->path);
  }
  return needed <= file_volume_free(planner->cluster, to->volume) ||
         refuse_destination(planner, WIN32_DISK_FULL, "There is not enough space for", to->path);
}

static uint32_t add_copy(const struct planner *planner, uint32_t file,
                         const struct destination *to) {
  uint32_t copy = hardware_edit_add(planner->edit, HARDWARE_CLUSTER, HW_DISK_FILE);
  hardware_edit_copy(planner->edit, planner->cluster, HW_DISK_FILE, file, copy);
  hardware_edit_set(planner->edit, copy, HW_DISK_FILE_PARENT, CLUSTER_NONE);
  hardware_edit_set(planner->edit, copy, HW_DISK_FILE_VOLUME, to->volume);
  hardware_edit_set_text(planner->edit, copy, HW_DISK_FILE_PATH, to->path);
  return copy;
}

static bool add_disk(struct planner *planner, uint32_t index) {
  const struct cluster *cluster = planner->cluster;
  uint32_t file = planner->files[index];
  enum moved_file_mode mode = MOVED_FILE_PRESENT;
  struct destination to;
  if (!disk_file_exists(cluster, file))
    return refuse_destination(planner, WIN32_FILE_NOT_FOUND, "There is no file",
                              disk_file_path(cluster, file));
  if (!find_move_destination(planner, file, &to))
    return false;
  uint32_t copy = disk_file_find(cluster, to.volume, to.path);
  if (!disk_file_exists(cluster, copy)) {
    bool shared = vm_storage_user(cluster, file, planner->move->vm, false) != CLUSTER_NONE;
    bool kept = shared || cmdlet_argument(planner->cmdlet, "RetainVhdCopiesOnSource") != NULL;
    if (shared && is_in_a_drive(cluster, file))
      return refuse_destination(planner, WIN32_SHARING_VIOLATION, "Another virtual machine uses",
                                disk_file_path(cluster, file));
    if (!reserve(planner, index, &to))
      return false;
    mode = kept && !is_in_a_drive(cluster, file) ? MOVED_FILE_DUPLICATE : MOVED_FILE_MOVE;
    copy = add_copy(planner, file, &to);
  } else if (copy != file && !is_copy_of(cluster, copy, file)) {
    return refuse_destination(planner, WIN32_ALREADY_EXISTS, "There already is a file", to.path);
  }
  uint32_t entry = hardware_edit_add(planner->edit, planner->move->device, HW_MOVED_FILE);
  hardware_edit_set(planner->edit, entry, HW_MOVED_FILE_ORIGINAL, file);
  hardware_edit_set(planner->edit, entry, HW_MOVED_FILE_COPY, copy);
  hardware_edit_set(planner->edit, entry, HW_MOVED_FILE_MODE, mode);
  return true;
}

bool move_destinations_add(struct cmdlet *cmdlet, struct hardware_edit *edit,
                           const struct vm_move *move) {
  struct planner planner = {.cmdlet = cmdlet,
                            .cluster = world_view_of_machine(cmdlet->scenario->world, move->vm),
                            .edit = edit,
                            .move = move,
                            .folder = cmdlet_value(cmdlet, "DestinationStoragePath")};
  struct destination unused;
  uint64_t bytes = 0;
  if (planner.folder != NULL && has_separate_paths(cmdlet))
    return scenario_bad(cmdlet->scenario, cmdlet->column,
                        "expected either -DestinationStoragePath or separate paths");
  planner.count = vm_storage_files(planner.cluster, move->vm, planner.files);
  if (!find_in_list(&planner, CLUSTER_NONE, &unused) ||
      !add_destination_folder(&planner, "VirtualMachinePath", HW_VM_PATH, HW_MOVE_PATH) ||
      !add_destination_folder(&planner, "SnapshotFilePath", HW_VM_SNAPSHOT_PATH,
                              HW_MOVE_SNAPSHOT_PATH) ||
      !add_destination_folder(&planner, "SmartPagingFilePath", HW_VM_PAGING_PATH,
                              HW_MOVE_PAGING_PATH))
    return false;
  for (uint32_t i = 0; i < planner.count; i++) {
    if (!add_disk(&planner, i))
      return false;
    bytes += planner.copies[i].bytes;
  }
  hardware_edit_set(edit, move->device, HW_MOVE_WITH_STORAGE, true);
  hardware_edit_set(edit, move->device, HW_MOVE_BYTES, bytes);
  return true;
}
