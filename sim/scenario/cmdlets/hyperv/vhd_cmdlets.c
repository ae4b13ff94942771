/* The cmdlets for virtual hard disks: New-VHD, Get-VHD and the others with that noun. */
#include "model/hardware/vm_storage.h"
#include "model/hardware/vm_version.h"
#include "model/state/digest.h"
#include "model/state/object_guid.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/hyperv/disk_file_edit.h"
#include "sim/scenario/cmdlets/hyperv/vm_drive.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/language/powershell_table.h"

static bool has(const struct cmdlet *cmdlet, const char *parameter) {
  return cmdlet_argument(cmdlet, parameter) != NULL;
}

static bool open_disk(struct cmdlet *cmdlet, const char *parameter, struct file_name *name) {
  return file_name_open(cmdlet, parameter, name) && file_check_chain(cmdlet, name);
}

/* What guests have written, in whole megabytes: a disk cannot become smaller. */
static uint64_t minimum_size(const struct file_name *name) {
  return (disk_chain_data(name->cluster, name->file, CLUSTER_NONE) + (1 << 20) - 1) >> 20 << 20;
}

static uint64_t block_size(const struct disk_shape *shape, bool vhdx) {
  if (shape->type == DISK_FILE_FIXED)
    return 0;
  return shape->block != 0                          ? shape->block
         : vhdx && shape->type == DISK_FILE_DYNAMIC ? 32 << 20
                                                    : 2 << 20;
}

/* Scripts for Windows Server 2012 R2 follow a chain of disks until ParentPath is $null. */
static const char *parent_path(const struct file_name *name, uint32_t parent) {
  return parent == CLUSTER_NONE && host_os(name->cluster, name->host) < LEVEL_WS2016
             ? NULL
             : disk_file_path(name->cluster, parent);
}

static void show_file(struct cmdlet *cmdlet, const struct file_name *name) {
  struct table table = {
      .column_count = 4,
      .columns = {{"VhdType", false}, {"Size(M)", true}, {"FileSize(M)", true}, {"Path", false}}};
  struct hardware_object object = {0};
  char id[GUID_TEXT];
  const struct cluster *cluster = name->cluster;
  struct disk_shape shape = disk_shape_of(cluster, name->file);
  bool vhdx = file_format_of(name->path) == FORMAT_VHDX;
  if (shape.parent == CLUSTER_NONE && !file_check_chain(cmdlet, name)) /* a broken chain is shown */
    return;
  bool attached = vm_storage_user(cluster, name->file, CLUSTER_NONE, true) != CLUSTER_NONE ||
                  disk_file_mount(cluster, name->file) != CLUSTER_NONE;
  object_guid_write(shape.identity, id);
  hardware_object_add_settings(&object, cluster, name->file, "VirtualHardDisk");
  hardware_object_add(
      &object, MEMBERS(member_text("ComputerName", cluster_name(cluster, OBJECT_NODE, name->host)),
                       member_text("Path", disk_file_path(cluster, name->file)),
                       member_text("VhdFormat", vhdx ? "VHDX" : "VHD"),
                       member_number("FileSize", disk_file_bytes(cluster, name->file)),
                       member_number("BlockSize", block_size(&shape, vhdx)),
                       member_text("ParentPath", parent_path(name, shape.parent)),
                       member_text("DiskIdentifier", id),
                       member_number("FragmentationPercentage", 0), member_number("Alignment", 1),
                       member_bool("Attached", attached), member_bool("IsPMEMCompatible", false),
                       member_text("AddressAbstractionType", "None")));
  if (minimum_size(name) > 0)
    hardware_object_add(&object, MEMBERS(member_number("MinimumSize", minimum_size(name))));
  hardware_object_show_megabytes(&object, "Size", "Size(M)");
  hardware_object_show_megabytes(&object, "FileSize", "FileSize(M)");
  scenario_add_row(cmdlet->scenario, &table, object.members);
  scenario_print_table(cmdlet->scenario, &table);
}

static void show(struct cmdlet *cmdlet, const char *parameter) {
  struct file_name name;
  if (file_name_open(cmdlet, parameter, &name))
    show_file(cmdlet, &name);
}

/* A parent disk is only read, so several hosts can have it open. */
void cmdlet_get_vhd(struct cmdlet *cmdlet) {
  struct file_name name;
  if (!file_name_open(cmdlet, "Path", &name))
    return;
  uint32_t user = vm_storage_direct_user(name.cluster, name.file, CLUSTER_NONE, true);
  if (user != CLUSTER_NONE && cluster_vm(name.cluster, user)->host != name.host)
    world_meet_difference(cmdlet->scenario->world, DIFFERENCE_DISK_OPEN_ELSEWHERE);
  show_file(cmdlet, &name);
}

void cmdlet_test_vhd(struct cmdlet *cmdlet) {
  struct file_name name;
  if (open_disk(cmdlet, "Path", &name))
    scenario_print_list(cmdlet->scenario, MEMBERS(member_bool("Valid", true)));
}

static bool read_sizes(struct cmdlet *cmdlet, struct disk_shape *shape) {
  return cmdlet_size(cmdlet, "SizeBytes", &shape->size) &&
         cmdlet_size(cmdlet, "BlockSizeBytes", &shape->block) &&
         cmdlet_size(cmdlet, "LogicalSectorSizeBytes", &shape->logical_sector) &&
         cmdlet_size(cmdlet, "PhysicalSectorSizeBytes", &shape->physical_sector);
}

static bool read_new_shape(struct cmdlet *cmdlet, struct disk_shape *shape) {
  bool differencing = has(cmdlet, "Differencing") || has(cmdlet, "ParentPath");
  struct file_name parent;
  *shape = (struct disk_shape){.type = has(cmdlet, "Fixed") ? DISK_FILE_FIXED : DISK_FILE_DYNAMIC,
                               .parent = CLUSTER_NONE};
  if (differencing + has(cmdlet, "Fixed") + has(cmdlet, "Dynamic") > 1)
    return CMDLET_INVALID(cmdlet, "-Fixed, -Dynamic and -Differencing exclude each other.");
  if (!differencing)
    return cmdlet_required(cmdlet, "SizeBytes") != NULL && read_sizes(cmdlet, shape);
  if (!open_disk(cmdlet, "ParentPath", &parent))
    return false;
  *shape = disk_shape_below(parent.cluster, parent.file);
  return read_sizes(cmdlet, shape);
}

void cmdlet_new_vhd(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  struct disk_shape shape;
  struct file_name name;
  if (!file_name_read(cmdlet, "Path", &name) || !read_new_shape(cmdlet, &shape))
    return;
  file_name_share_local(cmdlet, &name);
  disk_edit_begin(&edit, &name);
  if (disk_edit_create(cmdlet, &edit, &name, &shape) != CLUSTER_NONE &&
      cmdlet_apply_edit(cmdlet, &edit, NULL))
    show(cmdlet, "Path");
}

static bool check_growth(struct cmdlet *cmdlet, const struct file_name *name,
                         const struct disk_shape *shape) {
  uint64_t before = disk_file_bytes(name->cluster, name->file),
           after = disk_file_bytes_of(shape->type, shape->size, shape->data);
  return after <= before || file_check_space(cmdlet, name, after - before);
}

static void reshape(struct cmdlet *cmdlet, const struct file_name *name,
                    const struct disk_shape *shape) {
  struct hardware_edit edit;
  disk_edit_begin(&edit, name);
  (void)disk_edit_write(&edit, name, shape);
  if (disk_shape_check(cmdlet, name, shape) && check_growth(cmdlet, name, shape) &&
      cmdlet_apply_edit(cmdlet, &edit, NULL) && has(cmdlet, "Passthru"))
    show(cmdlet, "Path");
}

/* The page of Resize-VHD: only VHDX shrinks, and only VHDX on SCSI changes while its VM runs. */
static bool check_resize(struct cmdlet *cmdlet, const struct file_name *name, uint64_t size) {
  const struct cluster *cluster = name->cluster;
  uint32_t drive = hardware_next_referring(cluster, HW_DRIVE_FILE, name->file, CLUSTER_NONE);
  bool vhdx = file_format_of(name->path) == FORMAT_VHDX,
       shrinks = size < hardware_number(cluster, name->file, HW_DISK_FILE_SIZE);
  if (hardware_next_referring(cluster, HW_DISK_FILE_PARENT, name->file, CLUSTER_NONE) !=
      CLUSTER_NONE)
    return CMDLET_INVALID(
        cmdlet, "'%s' cannot be resized: it has checkpoints or differencing disks.", name->path);
  if (shrinks && !vhdx)
    return CMDLET_INVALID(cmdlet, "'%s' cannot shrink: only the VHDX format can.", name->path);
  if (shrinks && size < minimum_size(name))
    return CMDLET_INVALID(cmdlet, "'%s' cannot shrink below the %llu MB that are in use.",
                          name->path, (unsigned long long)(minimum_size(name) >> 20));
  return (vhdx && hardware_number(cluster, drive, HW_DRIVE_SLOT) >= FIRST_SCSI_SLOT) ||
         file_check_closed(cmdlet, name);
}

void cmdlet_resize_vhd(struct cmdlet *cmdlet) {
  struct file_name name;
  if ((!has(cmdlet, "ToMinimumSize") && cmdlet_required(cmdlet, "SizeBytes") == NULL) ||
      !open_disk(cmdlet, "Path", &name))
    return;
  struct disk_shape shape = disk_shape_of(name.cluster, name.file);
  shape.size = minimum_size(&name);
  if (read_sizes(cmdlet, &shape) && check_resize(cmdlet, &name, shape.size))
    reshape(cmdlet, &name, &shape);
}

static bool read_parent(struct cmdlet *cmdlet, struct disk_shape *shape) {
  struct file_name parent;
  if (shape->type != DISK_FILE_DIFFERENCING)
    return CMDLET_INVALID(cmdlet, "-ParentPath: only a differencing disk has a parent.");
  if (!open_disk(cmdlet, "ParentPath", &parent))
    return false;
  if (!has(cmdlet, "IgnoreIdMismatch") && disk_shape_of(parent.cluster, parent.file).identity !=
                                              disk_shape_of(parent.cluster, shape->parent).identity)
    return CMDLET_INVALID(
        cmdlet, "'%s' is not a copy of the parent disk: their identifiers differ.", parent.path);
  shape->parent = parent.file;
  return true;
}

void cmdlet_set_vhd(struct cmdlet *cmdlet) {
  struct file_name name;
  if (!file_name_open(cmdlet, "Path", &name) || !file_check_closed(cmdlet, &name))
    return;
  struct disk_shape shape = disk_shape_of(name.cluster, name.file);
  if (has(cmdlet, "ResetDiskIdentifier"))
    shape.identity = digest_number(shape.identity, name.file) >> 1;
  if (read_sizes(cmdlet, &shape) &&
      (has(cmdlet, "ParentPath") ? read_parent(cmdlet, &shape) : file_check_chain(cmdlet, &name)))
    reshape(cmdlet, &name, &shape);
}

static bool is_mounted_here(const struct file_name *name) {
  uint32_t mount = disk_file_mount(name->cluster, name->file);
  return mount != CLUSTER_NONE &&
         hardware_owner(name->cluster, mount) == hardware_of_host(name->host);
}

void cmdlet_mount_vhd(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  struct file_name name;
  if (!open_disk(cmdlet, "Path", &name) || !file_check_closed(cmdlet, &name))
    return;
  disk_edit_begin(&edit, &name);
  uint32_t mount = hardware_edit_add(&edit, hardware_of_host(name.host), HW_MOUNT);
  hardware_edit_set(&edit, mount, HW_MOUNT_FILE, name.file);
  world_meet_difference(cmdlet->scenario->world, DIFFERENCE_MOUNT_VHD);
  if (cmdlet_apply_edit(cmdlet, &edit, NULL) && has(cmdlet, "Passthru"))
    show(cmdlet, "Path");
}

void cmdlet_dismount_vhd(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  struct file_name name;
  if (!file_name_open(cmdlet, "Path", &name))
    return;
  if (!is_mounted_here(&name)) {
    (void)CMDLET_INVALID(cmdlet, "'%s' is not mounted on this host.", name.path);
    return;
  }
  hardware_edit_begin(&edit, CLUSTER_NONE);
  hardware_edit_remove(&edit, disk_file_mount(name.cluster, name.file));
  if (cmdlet_apply_edit(cmdlet, &edit, NULL) && has(cmdlet, "Passthru"))
    show(cmdlet, "Path");
}

/* Guests never delete data, so there is no space to reclaim.  Scripts mount the disk first, as the
 * page of Optimize-VHD asks. */
void cmdlet_optimize_vhd(struct cmdlet *cmdlet) {
  struct file_name name;
  if (!open_disk(cmdlet, "Path", &name) ||
      (!is_mounted_here(&name) && !file_check_closed(cmdlet, &name)))
    return;
  if (disk_file_type(name.cluster, name.file) == DISK_FILE_FIXED) {
    (void)CMDLET_INVALID(cmdlet, "'%s' is a fixed disk, which cannot be compacted.", name.path);
    return;
  }
  world_meet_difference(cmdlet->scenario->world, DIFFERENCE_OPTIMIZE_VHD);
  if (has(cmdlet, "Passthru"))
    show(cmdlet, "Path");
}

static bool read_converted_shape(struct cmdlet *cmdlet, const struct file_name *from,
                                 struct disk_shape *shape) {
  const char *word = cmdlet_value(cmdlet, "VHDType");
  *shape = disk_shape_of(from->cluster, from->file);
  uint64_t type = shape->type;
  if (word != NULL && (!setting_parse(HW_DISK_FILE_TYPE, word, &type) ||
                       (type > DISK_FILE_FIXED && type != shape->type)))
    return CMDLET_INVALID(cmdlet, "-VHDType '%s': expected Fixed or Dynamic.", word);
  shape->type = (enum disk_file_type)type;
  shape->block = shape->physical_sector = 0;
  if (type != DISK_FILE_DIFFERENCING) {
    shape->data = disk_chain_data(from->cluster, from->file, CLUSTER_NONE);
    shape->parent = CLUSTER_NONE;
  }
  return read_sizes(cmdlet, shape) && (!has(cmdlet, "ParentPath") || read_parent(cmdlet, shape));
}

void cmdlet_convert_vhd(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  struct disk_shape shape;
  struct file_name from, to;
  if (!open_disk(cmdlet, "Path", &from) || !file_check_closed(cmdlet, &from) ||
      !file_name_read(cmdlet, "DestinationPath", &to) ||
      !read_converted_shape(cmdlet, &from, &shape))
    return;
  disk_edit_begin(&edit, &from);
  if (has(cmdlet, "DeleteSource"))
    disk_edit_delete(&edit, from.cluster, from.file);
  if (disk_edit_create(cmdlet, &edit, &to, &shape) != CLUSTER_NONE &&
      cmdlet_apply_edit(cmdlet, &edit, NULL) && has(cmdlet, "Passthru"))
    show(cmdlet, "DestinationPath");
}

static bool read_ancestor(struct cmdlet *cmdlet, const struct file_name *child,
                          struct file_name *ancestor) {
  uint32_t parent = disk_file_parent(child->cluster, child->file);
  if (!disk_file_exists(child->cluster, parent))
    return CMDLET_INVALID(cmdlet, "'%s' has no parent disk.", child->path);
  file_name_of(child->cluster, child->host, parent, ancestor);
  if (has(cmdlet, "DestinationPath") && !open_disk(cmdlet, "DestinationPath", ancestor))
    return false;
  return disk_chain_has(child->cluster, parent, ancestor->file) ||
         CMDLET_INVALID(cmdlet, "'%s' is not a parent of '%s'.", ancestor->path, child->path);
}

void cmdlet_merge_vhd(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  struct file_name child, into;
  if (!open_disk(cmdlet, "Path", &child) || !read_ancestor(cmdlet, &child, &into) ||
      !file_check_closed(cmdlet, &into))
    return;
  struct disk_shape shape = disk_shape_of(into.cluster, into.file);
  shape.size = disk_shape_of(child.cluster, child.file).size;
  shape.data = disk_chain_data(child.cluster, child.file, shape.parent);
  disk_edit_begin(&edit, &child);
  disk_edit_merge(&edit, child.cluster, child.file, into.file);
  if (check_growth(cmdlet, &into, &shape) && cmdlet_apply_edit(cmdlet, &edit, NULL) &&
      has(cmdlet, "Passthru"))
    show_file(cmdlet, &into);
}
