/* Lists, copies and moves the virtual disks and ISO images of simulated hosts. */
#include "sim/scenario/cmdlets/hyperv/file_cmdlets.h"
#include "model/resources/disk.h"
#include "model/resources/shared_volume.h"
#include "model/resources/volume_path.h"
#include "sim/scenario/cmdlets/hyperv/disk_file_edit.h"
#include "sim/scenario/language/powershell_table.h"

/* The only host that has the volume, or NULL. */
static const char *host_of(const struct cluster *cluster, uint32_t volume) {
  uint32_t host = file_volume_host(volume), disk = file_volume_resource(cluster, volume);
  if (disk != CLUSTER_NONE && !shared_volume_exists(cluster, disk))
    host = cluster_group(cluster, cluster_resource(cluster, disk)->group)->owner;
  return host < cluster->count[OBJECT_NODE] ? cluster_name(cluster, OBJECT_NODE, host) : NULL;
}

void file_items_each(const struct cluster *cluster, file_item_visit *visit, void *context) {
  char root[SHARED_VOLUME_NAME_MAX];
  for (uint32_t disk = 0; disk < cluster->count[OBJECT_RESOURCE]; disk++)
    for (uint32_t i = 0; shared_volume_exists(cluster, disk) && i < disk_volumes(cluster, disk);
         i++)
      visit(context, shared_volume_path(cluster, disk, i, root), file_volume_of_disk(disk, i),
            CLUSTER_NONE);
  for (uint32_t vm = 0; vm < cluster->count[OBJECT_VM]; vm++)
    if (hardware_text(cluster, hardware_of_vm(vm), HW_VM_PATH)[0] != '\0')
      visit(context, hardware_text(cluster, hardware_of_vm(vm), HW_VM_PATH),
            (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_VOLUME), CLUSTER_NONE);
  for (uint32_t folder = CLUSTER_NONE;
       (folder = hardware_next_of_kind(cluster, HW_FOLDER, folder)) != CLUSTER_NONE;)
    visit(context, hardware_text(cluster, folder, HW_FOLDER_PATH),
          (uint32_t)hardware_number(cluster, folder, HW_FOLDER_VOLUME), CLUSTER_NONE);
  for (uint32_t file = CLUSTER_NONE;
       (file = hardware_next_of_kind(cluster, HW_DISK_FILE, file)) != CLUSTER_NONE;)
    if (disk_file_exists(cluster, file))
      visit(context, disk_file_path(cluster, file), disk_file_volume(cluster, file), file);
}

struct listing {
  struct scenario *scenario;
  struct table table;
  struct file_name below;
};

static void add_item(void *context, const char *path, uint32_t volume, uint32_t file) {
  struct listing *listing = context;
  const struct cluster *cluster = world_cluster(listing->scenario->world);
  if (listing->below.path[0] != '\0' && volume_path_part(path, listing->below.path) == 0)
    return;
  scenario_add_row(listing->scenario, &listing->table,
                   MEMBERS(member_text("ComputerName", host_of(cluster, volume)),
                           file == CLUSTER_NONE
                               ? member_text("Length", NULL)
                               : member_number("Length", disk_file_bytes(cluster, file)),
                           member_text("FullName", path)));
}

void cmdlet_get_child_item(struct cmdlet *cmdlet) {
  struct listing listing = {
      .scenario = cmdlet->scenario,
      .table = {.column_count = 3,
                .columns = {{"ComputerName", false}, {"Length", true}, {"FullName", false}}}};
  if (cmdlet_argument(cmdlet, "Path") != NULL && !file_name_read(cmdlet, "Path", &listing.below))
    return;
  file_items_each(world_cluster(cmdlet->scenario->world), add_item, &listing);
  scenario_print_table(cmdlet->scenario, &listing.table);
}

/* A destination without the extension of a disk or image is a folder. */
static bool read_destination(struct cmdlet *cmdlet, const struct file_name *from,
                             struct file_name *to) {
  if (!file_name_read(cmdlet, "Destination", to))
    return false;
  struct file_name folder = *to;
  if (file_format_of(to->path) == FORMAT_OTHER &&
      !file_name_parse(cmdlet, folder.host, folder.path, file_path_name(from->path), to))
    return false;
  if (to->file == from->file || file_format_of(to->path) != file_format_of(from->path))
    return CMDLET_INVALID(cmdlet, "-Destination '%s': expected another file with the extension %s.",
                          to->path, file_path_extension(from->path));
  return file_check_volume(cmdlet, to) && file_check_closed(cmdlet, to);
}

static void copy(struct cmdlet *cmdlet, bool moves) {
  struct hardware_edit edit;
  struct file_name from, to;
  if (!file_name_open(cmdlet, "Path", &from) || !read_destination(cmdlet, &from, &to) ||
      (moves && !file_check_closed(cmdlet, &from)) ||
      (moves && cmdlet_argument(cmdlet, "Force") == NULL && !file_check_new(cmdlet, &to)))
    return;
  struct disk_shape shape = disk_shape_of(from.cluster, from.file);
  uint64_t needed =
      moves && from.volume == to.volume ? 0 : disk_file_bytes(from.cluster, from.file);
  uint64_t freed = disk_file_bytes(to.cluster, to.file);
  if (!disk_shape_check(cmdlet, &to, &shape) ||
      (needed > freed && !file_check_space(cmdlet, &to, needed - freed)))
    return;
  disk_edit_begin(&edit, moves ? &from : &to);
  (void)disk_edit_write(&edit, &to, &shape);
  if (moves)
    disk_edit_delete(&edit, from.cluster, from.file);
  (void)cmdlet_apply_edit(cmdlet, &edit, NULL);
}

void cmdlet_copy_item(struct cmdlet *cmdlet) {
  copy(cmdlet, false);
}

void cmdlet_move_item(struct cmdlet *cmdlet) {
  copy(cmdlet, true);
}
