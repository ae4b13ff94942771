#include "sim/scenario/cmdlets/hyperv/vm_drive.h"
#include "model/hardware/vm_checkpoint.h"
#include "model/hardware/vm_storage.h"
#include "sim/scenario/cmdlets/hyperv/disk_file_edit.h"

enum { IDE_LOCATIONS = 2, DEFAULT_DVD_SLOT = CONTROLLER_SLOTS };

static void fill_slots(struct vm_drives *drives) {
  const struct cluster *cluster = drives->cluster;
  uint64_t controllers = hardware_number(cluster, drives->owner, HW_VM_SCSI_CONTROLLERS);
  for (uint32_t slot = 0; slot < DRIVE_SLOTS; slot++) {
    bool exists = slot < FIRST_SCSI_SLOT
                      ? drives->generation == 1 && slot % CONTROLLER_SLOTS < IDE_LOCATIONS
                      : slot_controller(slot) < controllers;
    drives->contents[slot] = exists ? SLOT_FREE : SLOT_ABSENT;
    drives->devices[slot] = CLUSTER_NONE;
  }
  if (drives->generation == 1 && hardware_number(cluster, drives->owner, HW_VM_DEFAULT_DVD) != 0)
    drives->contents[DEFAULT_DVD_SLOT] = SLOT_DVD;
  for (uint32_t drive = CLUSTER_NONE;
       (drive = hardware_next(cluster, drives->owner, HW_DRIVE, drive)) != CLUSTER_NONE;) {
    uint64_t slot = hardware_number(cluster, drive, HW_DRIVE_SLOT);
    assert(slot < DRIVE_SLOTS);
    drives->contents[slot] =
        hardware_is_set(cluster, drive, HW_DRIVE_IS_DVD) ? SLOT_DVD : SLOT_DISK;
    drives->devices[slot] = drive;
  }
}

bool vm_drives_read(struct cmdlet *cmdlet, struct vm_drives *drives) {
  const char *checkpoint = cmdlet_value(cmdlet, "VMSnapshot");
  uint32_t vm = cmdlet_vm(cmdlet);
  if (vm == CLUSTER_NONE)
    return false;
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, vm);
  *drives = (struct vm_drives){
      .cluster = cluster,
      .vm = vm,
      .owner =
          checkpoint == NULL ? hardware_of_vm(vm) : vm_checkpoint_find(cluster, vm, checkpoint),
      .host = cluster_vm(cluster, vm)->host,
      .generation = (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_GENERATION),
      .off = cluster_vm(cluster, vm)->state == VM_DISABLED};
  if (checkpoint != NULL && drives->owner == CLUSTER_NONE)
    return CMDLET_INVALID(cmdlet, "'%s' has no checkpoint '%s'.",
                          cluster_name(cluster, OBJECT_VM, vm), checkpoint);
  fill_slots(drives);
  return true;
}

void vm_drives_add_owner(struct hardware_object *object, const struct world *world,
                         const struct vm_drives *drives) {
  const char *id = "00000000-0000-0000-0000-000000000000";
  if (drives->owner != hardware_of_vm(drives->vm))
    id = vm_checkpoint_id(drives->cluster, drives->owner, object->words[object->count]);
  hardware_object_add(
      object, MEMBERS(member_text("VMSnapshotId", id),
                      member_text("VMSnapshotName", hardware_text(drives->cluster, drives->owner,
                                                                  HW_CHECKPOINT_NAME)),
                      member_bool("IsDeleted", false)));
  hardware_object_add_vm(object, world, drives->vm);
}

uint32_t vm_drive_add(struct hardware_edit *edit, uint32_t slot, enum slot_content content) {
  uint32_t drive = hardware_edit_add(edit, hardware_of_vm(edit->vm), HW_DRIVE);
  hardware_edit_set(edit, drive, HW_DRIVE_SLOT, slot);
  hardware_edit_set(edit, drive, HW_DRIVE_IS_DVD, content == SLOT_DVD);
  return drive;
}

/* --- files for drives --- */

static bool check_generation(struct cmdlet *cmdlet, const struct file_name *name,
                             uint32_t generation) {
  return generation == 1 || file_format_of(name->path) != FORMAT_VHD ||
         CMDLET_INVALID(cmdlet, "'%s': a virtual machine of generation 2 needs the VHDX format.",
                        name->path);
}

static const char *disk_folder(const struct cmdlet *cmdlet, uint32_t host) {
  return hardware_text(world_cluster(cmdlet->scenario->world), hardware_of_host(host),
                       HW_HOST_DISK_PATH);
}

/* A relative path is in the working folder, or else in the host's folder for disks.  `vm` is
 * CLUSTER_NONE for a new VM. */
static bool find_disk(struct cmdlet *cmdlet, uint32_t vm, uint32_t host, uint32_t generation,
                      const char *text, struct file_name *name) {
  if (!file_name_parse(cmdlet, host, WORKING_FOLDER, text, name) ||
      (name->file == CLUSTER_NONE &&
       !file_name_parse(cmdlet, host, disk_folder(cmdlet, host), text, name)))
    return false;
  name->host = host;
  if (vm != CLUSTER_NONE && !disk_file_exists(name->cluster, name->file) &&
      file_is_beside_vm(cmdlet, vm, name->volume, name->path)) /* any host may have created it */
    name->file = disk_file_find(name->cluster, FILE_VOLUME_DEFAULT, name->path);
  if (disk_file_exists(name->cluster, name->file))
    return file_check_volume(cmdlet, name) && file_check_chain(cmdlet, name) &&
           check_generation(cmdlet, name, generation);
  name->file = CLUSTER_NONE;
  if (name->cluster->switches[SWITCH_UNKNOWN_HARDWARE] == 0)
    return CMDLET_INVALID(
        cmdlet,
        "The virtual hard disk '%s' does not exist on %s (0x80070002). Create it with New-VHD, or "
        "add the line 'switch unknown-hardware=warning' to the scenario.",
        name->path, cluster_name(name->cluster, OBJECT_NODE, host));
  scenario_warn(cmdlet->scenario, "The virtual hard disk '%s' does not exist and was not attached.",
                name->path);
  return true;
}

/* No cmdlet creates an image, so it exists where it is first named. */
static bool find_image(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host,
                       const char *text, uint32_t *file) {
  const struct disk_shape image = {.type = DISK_FILE_IMAGE, .parent = CLUSTER_NONE};
  struct file_name name;
  if (!file_name_parse(cmdlet, host, WORKING_FOLDER, text, &name))
    return false;
  name.host = host;
  if (!disk_shape_check(cmdlet, &name, &image) || !file_check_volume(cmdlet, &name))
    return false;
  if (file_is_beside_vm(cmdlet, edit->vm, name.volume, name.path))
    name.volume = FILE_VOLUME_DEFAULT;
  file_name_share_local(cmdlet, &name);
  *file = disk_edit_write(edit, &name, &image);
  return file_check_verified(cmdlet, edit->vm, name.volume, name.path);
}

/* New-VHD knows no VM, and so takes the VM's folder for local.  That would keep the VM on its host.
 */
static void share_disks_beside_vm(struct cmdlet *cmdlet, struct hardware_edit *edit,
                                  const struct file_name *disk) {
  const struct cluster *cluster = disk->cluster;
  for (uint32_t file = disk->file; file != CLUSTER_NONE; file = disk_file_parent(cluster, file))
    if (file_is_beside_vm(cmdlet, edit->vm, disk_file_volume(cluster, file),
                          disk_file_path(cluster, file)))
      hardware_edit_set(edit, file, HW_DISK_FILE_VOLUME, FILE_VOLUME_DEFAULT);
}

bool vm_drive_read_file(struct cmdlet *cmdlet, struct hardware_edit *edit,
                        const struct vm_drives *drives, uint32_t slot, enum slot_content content,
                        uint32_t *file) {
  const char *text = cmdlet_value(cmdlet, "Path");
  struct file_name name;
  *file = CLUSTER_NONE;
  if (text == NULL || text[0] == '\0' || object_name_is(text, "$null"))
    return true;
  if (content == SLOT_DVD)
    return find_image(cmdlet, edit, drives->host, text, file);
  if (!find_disk(cmdlet, drives->vm, drives->host, drives->generation, text, &name))
    return false;
  if (name.file != CLUSTER_NONE && !file_check_verified(cmdlet, drives->vm, name.volume, name.path))
    return false;
  share_disks_beside_vm(cmdlet, edit, &name);
  *file = name.file;
  for (uint32_t i = 0; i < DRIVE_SLOTS; i++)
    if (i != slot && drives->contents[i] == SLOT_DISK && name.file != CLUSTER_NONE &&
        vm_storage_file_in(drives->cluster, drives->devices[i]) == name.file)
      return CMDLET_INVALID(cmdlet, "'%s' is already attached to the virtual machine.", name.path);
  return drives->off || cmdlet_argument(cmdlet, "SupportPersistentReservations") != NULL ||
         vm_storage_file_in(drives->cluster, drives->devices[slot]) == name.file ||
         file_check_closed(cmdlet, &name);
}

/* --- New-VM --- */

/* -Path gets a subfolder with the VM's name; the host's VirtualMachinePath does not. */
static bool add_folder(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host,
                       const char *vm_name, struct file_name *folder) {
  const struct cluster *cluster = world_cluster(cmdlet->scenario->world);
  const char *given = cmdlet_value(cmdlet, "Path");
  if (given == NULL && !hardware_is_set(cluster, hardware_of_host(host), HW_HOST_VM_PATH))
    return true;
  if (!file_name_parse(
          cmdlet, host, WORKING_FOLDER,
          given != NULL ? given : hardware_text(cluster, hardware_of_host(host), HW_HOST_VM_PATH),
          folder))
    return false;
  folder->host = host;
  if (!file_check_volume(cmdlet, folder))
    return false;
  file_name_share_local(cmdlet, folder);
  struct file_name below = *folder; /* a VM's name need not be valid for a folder */
  if (given != NULL && file_path_join(folder->path, vm_name, below.path) &&
      object_name_is(vm_name, file_path_name(below.path)))
    *folder = below;
  hardware_edit_set_text(edit, hardware_of_vm(edit->vm), HW_VM_PATH, folder->path);
  hardware_edit_set(edit, hardware_of_vm(edit->vm), HW_VM_VOLUME, folder->volume);
  return true;
}

static bool create_disk(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host,
                        const char *vm_folder, struct file_name *name) {
  struct disk_shape shape = {.type = DISK_FILE_DYNAMIC, .parent = CLUSTER_NONE};
  const char *text = cmdlet_required(cmdlet, "NewVHDPath");
  char folder[FILE_PATH_SIZE];
  bool with_vm = cmdlet_argument(cmdlet, "Path") != NULL &&
                 file_path_join(vm_folder, "Virtual Hard Disks", folder);
  if (text == NULL || cmdlet_required(cmdlet, "NewVHDSizeBytes") == NULL ||
      !cmdlet_size(cmdlet, "NewVHDSizeBytes", &shape.size) ||
      !file_name_parse(cmdlet, host, with_vm ? folder : disk_folder(cmdlet, host), text, name))
    return false;
  name->host = host;
  bool named = with_vm || file_path_root(text) != 0 ||
               hardware_is_set(name->cluster, hardware_of_host(host), HW_HOST_DISK_PATH);
  if (named)
    file_name_share_local(cmdlet, name);
  else if (file_volume_host(name->volume) == host &&
           name->cluster->switches[SWITCH_DEFAULT_VM_PATH] == 0)
    name->volume = FILE_VOLUME_DEFAULT;
  name->file = disk_edit_create(cmdlet, edit, name, &shape);
  return name->file != CLUSTER_NONE;
}

bool new_vm_add_disks(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host,
                      const char *vm_name, uint32_t generation) {
  const char *existing = cmdlet_value(cmdlet, "VHDPath"),
             *boot = cmdlet_value(cmdlet, "BootDevice");
  bool creates = cmdlet_argument(cmdlet, "NewVHDPath") != NULL ||
                 cmdlet_argument(cmdlet, "NewVHDSizeBytes") != NULL;
  struct file_name folder = {.path = ""}, disk = {.file = CLUSTER_NONE};
  uint32_t slot = generation == 1 ? 0 : FIRST_SCSI_SLOT;
  if (creates + (existing != NULL) + (cmdlet_argument(cmdlet, "NoVHD") != NULL) > 1)
    return CMDLET_INVALID(cmdlet, "-NewVHDPath, -VHDPath and -NoVHD exclude each other.");
  if (!add_folder(cmdlet, edit, host, vm_name, &folder) ||
      (existing != NULL && !find_disk(cmdlet, CLUSTER_NONE, host, generation, existing, &disk)))
    return false;
  if (creates && (!create_disk(cmdlet, edit, host, folder.path, &disk) ||
                  !check_generation(cmdlet, &disk, generation)))
    return false;
  if (disk.file != CLUSTER_NONE)
    hardware_edit_set(edit, vm_drive_add(edit, slot++, SLOT_DISK), HW_DRIVE_FILE, disk.file);
  if (generation == 2 && boot != NULL && object_name_is(boot, "CD"))
    (void)vm_drive_add(edit, slot, SLOT_DVD);
  return true;
}
