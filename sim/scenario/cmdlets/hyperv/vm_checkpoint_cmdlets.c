/* Checkpoint-VM and the cmdlets for checkpoints.  See docs/fidelity/virtual-disks.md. */
#include "sim/scenario/cmdlets/hyperv/vm_checkpoint_cmdlets.h"
#include "model/hardware/vm_checkpoint.h"
#include "model/hardware/vm_memory.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/virtual_machine.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/cmdlets/hyperv/disk_file_edit.h"
#include "sim/scenario/cmdlets/hyperv/long_notes.h"
#include "sim/scenario/cmdlets/hyperv/vm_drive.h"
#include "sim/scenario/cmdlets/hyperv/vm_power_cmdlets.h"
#include "sim/scenario/language/powershell_table.h"
#include <stdio.h>
#include <string.h>

enum { TYPE_DISABLED = 0, TYPE_STANDARD = 3 }; /* of HW_VM_CHECKPOINT_TYPE */

static const struct cluster *view_of(const struct cmdlet *cmdlet, uint32_t vm) {
  return world_view_of_machine(cmdlet->scenario->world, vm);
}

static uint32_t parent_of(const struct cluster *cluster, uint32_t checkpoint) {
  return (uint32_t)hardware_number(cluster, checkpoint, HW_CHECKPOINT_PARENT);
}

/* --- choosing and showing --- */

struct selection {
  uint32_t vm, count, checkpoints[VM_CHECKPOINTS_MAX];
};

static bool has_selected(const struct selection *selection, uint32_t checkpoint) {
  for (uint32_t i = 0; i < selection->count; i++)
    if (selection->checkpoints[i] == checkpoint)
      return true;
  return false;
}

static bool select_checkpoints(struct cmdlet *cmdlet, struct selection *selection) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "Name");
  const char *id = cmdlet_value(cmdlet, "VMSnapshot");
  bool children = cmdlet_argument(cmdlet, "IncludeAllChildSnapshots") != NULL;
  struct matched_values matched = {0};
  *selection = (struct selection){.vm = cmdlet_vm(cmdlet)};
  if (selection->vm == CLUSTER_NONE)
    return false;
  const struct cluster *cluster = view_of(cmdlet, selection->vm);
  uint32_t all[VM_CHECKPOINTS_MAX], count = vm_checkpoint_list(cluster, selection->vm, all);
  uint32_t given = id == NULL ? CLUSTER_NONE : vm_checkpoint_find(cluster, selection->vm, id);
  for (uint32_t i = 0; i < count; i++)
    if ((id != NULL ? all[i] == given
                    : cmdlet_match(names, vm_checkpoint_name(cluster, all[i]), &matched)) ||
        (children && has_selected(selection, parent_of(cluster, all[i]))))
      selection->checkpoints[selection->count++] = all[i];
  const char *missing =
      id != NULL && given == CLUSTER_NONE ? id : cmdlet_unmatched(names, &matched);
  if (missing != NULL)
    cmdlet_error_as(cmdlet, "ObjectNotFound", "ObjectNotFound", "'%s' has no checkpoint '%s'.",
                    cluster_name(cluster, OBJECT_VM, selection->vm), missing);
  return missing == NULL;
}

static bool select_one(struct cmdlet *cmdlet, struct selection *selection) {
  if ((cmdlet_argument(cmdlet, "VMSnapshot") == NULL && cmdlet_required(cmdlet, "Name") == NULL) ||
      !select_checkpoints(cmdlet, selection))
    return false;
  return selection->count == 1 ||
         CMDLET_INVALID(cmdlet, "%u checkpoints have this name: expected one.", selection->count);
}

static void show_checkpoint(struct cmdlet *cmdlet, const struct selection *selection) {
  static const enum hardware_item numbers[] = {HW_VM_PROCESSORS, HW_VM_MEMORY_MINIMUM,
                                               HW_VM_MEMORY_MAXIMUM};
  const struct cluster *cluster = view_of(cmdlet, selection->vm);
  struct table table = {.column_count = 4,
                        .columns = {{"VMName", false},
                                    {"Name", false},
                                    {"SnapshotType", false},
                                    {"ParentSnapshotName", false}}};
  for (uint32_t i = 0; i < selection->count; i++) {
    uint32_t checkpoint = selection->checkpoints[i], parent = parent_of(cluster, checkpoint);
    struct hardware_object object = {0};
    char id[GUID_TEXT], parent_id[GUID_TEXT];
    hardware_object_add_vm(&object, cmdlet->scenario->world, selection->vm);
    hardware_object_add_settings(&object, cluster, checkpoint, "VMSnapshot");
    for (size_t k = 0; k < sizeof numbers / sizeof numbers[0]; k++)
      hardware_object_add(&object,
                          MEMBERS(member_number(item_name_in(numbers[k], "VirtualMachine"),
                                                hardware_number(cluster, checkpoint, numbers[k]))));
    hardware_object_add(
        &object,
        MEMBERS(member_text("Id", vm_checkpoint_id(cluster, checkpoint, id)),
                member_text("SnapshotType", "Standard"),
                member_seconds("CreationTime",
                               hardware_number(cluster, checkpoint, HW_CHECKPOINT_TIME)),
                member_text("ParentSnapshotId", vm_checkpoint_id(cluster, parent, parent_id)),
                member_text("ParentSnapshotName", vm_checkpoint_name(cluster, parent)),
                member_number("MemoryStartup",
                              hardware_number(cluster, checkpoint, HW_VM_MEMORY_STARTUP)),
                member_bool("DynamicMemoryEnabled",
                            hardware_is_set(cluster, checkpoint, HW_VM_DYNAMIC_MEMORY)),
                member_text("Notes", hardware_text(cluster, checkpoint, HW_VM_NOTES)),
                member_bool("IsAutomaticCheckpoint", false), member_bool("IsDeleted", false)));
    long_notes_add_row(cmdlet->scenario, &table, &object, checkpoint);
  }
  scenario_print_table(cmdlet->scenario, &table);
}

static void pass_on(struct cmdlet *cmdlet, const struct selection *selection) {
  if (cmdlet_argument(cmdlet, "Passthru") != NULL)
    show_checkpoint(cmdlet, selection);
}

void cmdlet_get_vm_snapshot(struct cmdlet *cmdlet) {
  struct selection selection;
  if (select_checkpoints(cmdlet, &selection))
    show_checkpoint(cmdlet, &selection);
}

/* --- the differencing disks of checkpoints --- */

static bool is_checkpoint_disk(const struct cluster *cluster, uint32_t file) {
  const char *extension = file_path_extension(disk_file_path(cluster, file));
  return object_name_is(extension, ".avhdx") || object_name_is(extension, ".avhd");
}

struct branching {
  struct hardware_edit edit;
  uint64_t serial;
  uint32_t count, volumes[DRIVE_SLOTS]; /* of the new disks, whose space is not taken yet */
};

static void begin_branching(struct branching *branching, const struct cluster *cluster,
                            uint32_t vm) {
  hardware_edit_begin(&branching->edit, vm);
  branching->serial = hardware_number(cluster, hardware_of_vm(vm), HW_VM_CHECKPOINT_SERIAL);
  branching->count = 0;
}

/* NAME.vhdx and NAME_GUID.avhdx both become NAME_NEWGUID.avhdx. */
static bool name_child(struct cmdlet *cmdlet, struct file_name *name, const char *id) {
  const char *parent = disk_file_path(name->cluster, name->file),
             *end = file_path_extension(parent);
  if (is_checkpoint_disk(name->cluster, name->file) && end - file_path_name(parent) > GUID_TEXT)
    end -= GUID_TEXT;
  if (snprintf(name->path, sizeof name->path, "%.*s_%s.avhd%s", (int)(end - parent), parent, id,
               file_format_of(parent) == FORMAT_VHDX ? "x" : "") >= FILE_PATH_SIZE ||
      !object_text_is_utf8(name->path))
    return CMDLET_INVALID(cmdlet, "The path '%s' is too long for a checkpoint.", parent);
  name->file = disk_file_find(name->cluster, name->volume, name->path);
  return true;
}

/* Gives the drive `to` a new differencing disk whose parent is the disk in the drive `from`. */
static bool branch(struct cmdlet *cmdlet, struct branching *branching, uint32_t from, uint32_t to) {
  uint32_t vm = branching->edit.vm;
  const struct cluster *cluster = view_of(cmdlet, vm);
  uint32_t parent = vm_storage_file_in(cluster, from);
  uint64_t needed = DISK_FILE_HEADER;
  struct file_name name;
  char id[GUID_TEXT];
  if (parent == CLUSTER_NONE || hardware_is_set(cluster, from, HW_DRIVE_IS_DVD))
    return true;
  file_name_of(cluster, cluster_vm(cluster, vm)->host, parent, &name);
  if (!disk_file_exists(cluster, parent))
    return CMDLET_INVALID(cmdlet, "The file '%s' does not exist (0x80070002).", name.path);
  if (hardware_is_set(cluster, from, HW_DRIVE_SHARED) || branching->count == DRIVE_SLOTS)
    return CMDLET_INVALID(cmdlet, "The shared disk '%s' cannot have checkpoints.", name.path);
  for (uint32_t i = 0; i < branching->count; i++)
    needed += branching->volumes[i] == name.volume ? DISK_FILE_HEADER : 0;
  branching->volumes[branching->count++] = name.volume;
  vm_checkpoint_guid(cluster, vm, ++branching->serial, id);
  if (!file_check_chain(cmdlet, &name) || !name_child(cmdlet, &name, id))
    return false;
  struct disk_shape shape = disk_shape_below(cluster, parent);
  uint32_t child = disk_edit_create(cmdlet, &branching->edit, &name, &shape);
  hardware_edit_set(&branching->edit, to, HW_DRIVE_FILE, child);
  return child != CLUSTER_NONE && file_check_space(cmdlet, &name, needed);
}

/* Copies settings and drives between a VM and a checkpoint.  The VM continues from the checkpoint.
 */
static bool copy_state(struct cmdlet *cmdlet, struct branching *branching, uint32_t from,
                       uint32_t to) {
  struct hardware_edit *edit = &branching->edit;
  const struct cluster *cluster = view_of(cmdlet, edit->vm);
  uint32_t vm = hardware_of_vm(edit->vm), files[VM_FILES_MAX];
  vm_checkpoint_copy_settings(edit, cluster, from, to);
  if (!long_notes_copy_rest(cmdlet, edit, from, to))
    return false;
  for (uint32_t drive = CLUSTER_NONE;
       (drive = hardware_next(cluster, from, HW_DRIVE, drive)) != CLUSTER_NONE;) {
    uint32_t copy = hardware_edit_add(edit, to, HW_DRIVE);
    hardware_edit_copy(edit, cluster, HW_DRIVE, drive, copy);
    if (!branch(cmdlet, branching, drive, from == vm ? drive : copy))
      return false;
  }
  hardware_edit_set(edit, vm, HW_VM_CHECKPOINT, from == vm ? to : from);
  hardware_edit_set(edit, vm, HW_VM_CHECKPOINT_SERIAL, branching->serial);
  return vm_storage_files(cluster, edit->vm, files) + branching->count <= VM_FILES_MAX ||
         CMDLET_INVALID(cmdlet, "A virtual machine can have at most %d disk files.", VM_FILES_MAX);
}

/* The only child of a file, if that is the disk of a checkpoint on the same volume. */
static uint32_t child_to_merge(const struct cluster *cluster, uint32_t file) {
  uint32_t child = hardware_next_referring(cluster, HW_DISK_FILE_PARENT, file, CLUSTER_NONE);
  bool merges = is_checkpoint_disk(cluster, child) &&
                disk_file_volume(cluster, child) == disk_file_volume(cluster, file) &&
                hardware_next_referring(cluster, HW_DISK_FILE_PARENT, file, child) == CLUSTER_NONE;
  return merges ? child : CLUSTER_NONE;
}

/* A child is deleted only after its parent has grown by what it holds. */
static bool check_merge_space(struct cmdlet *cmdlet, uint32_t vm, uint32_t checkpoint) {
  const struct cluster *cluster = view_of(cmdlet, vm);
  for (uint32_t drive = CLUSTER_NONE;
       (drive = hardware_next(cluster, checkpoint, HW_DRIVE, drive)) != CLUSTER_NONE;) {
    uint32_t file = vm_storage_file_in(cluster, drive);
    if (!disk_file_exists(cluster, file) || disk_file_type(cluster, file) == DISK_FILE_FIXED ||
        child_to_merge(cluster, file) == CLUSTER_NONE)
      continue;
    struct file_name parent = {.cluster = cluster, .volume = disk_file_volume(cluster, file)};
    snprintf(parent.path, sizeof parent.path, "%s", disk_file_path(cluster, file));
    if (!file_check_space(cmdlet, &parent,
                          disk_file_bytes(cluster, child_to_merge(cluster, file)))) {
      world_meet_difference(cmdlet->scenario->world, DIFFERENCE_MERGE_SPACE);
      return false;
    }
  }
  return true;
}

/* After a drive has released the file: deletes it if nothing needs it, or merges its only child. */
static void tidy(struct cmdlet *cmdlet, uint32_t vm, uint32_t file) {
  const struct cluster *cluster = view_of(cmdlet, vm);
  while (hardware_kind(cluster, file) == HW_DISK_FILE && disk_file_exists(cluster, file) &&
         hardware_next_referring(cluster, HW_DRIVE_FILE, file, CLUSTER_NONE) == CLUSTER_NONE) {
    uint32_t child = hardware_next_referring(cluster, HW_DISK_FILE_PARENT, file, CLUSTER_NONE);
    struct hardware_edit edit;
    hardware_edit_begin(&edit, vm);
    if (child == CLUSTER_NONE && is_checkpoint_disk(cluster, file)) {
      disk_edit_delete(&edit, cluster, file);
      file = disk_file_parent(cluster, file);
    } else if (child_to_merge(cluster, file) != CLUSTER_NONE) {
      disk_edit_merge(&edit, cluster, child, file);
    }
    if (edit.size == 0 || !cmdlet_apply_edit(cmdlet, &edit, NULL))
      return;
  }
}

/* Applies an edit that removes the drives of `owner`. */
static bool apply_and_tidy(struct cmdlet *cmdlet, const struct hardware_edit *edit,
                           uint32_t owner) {
  const struct cluster *cluster = view_of(cmdlet, edit->vm);
  uint32_t files[DRIVE_SLOTS], count = 0, drive = CLUSTER_NONE;
  while (count < DRIVE_SLOTS &&
         (drive = hardware_next(cluster, owner, HW_DRIVE, drive)) != CLUSTER_NONE)
    files[count++] = vm_storage_file_in(cluster, drive);
  if (!cmdlet_apply_edit(cmdlet, edit, NULL))
    return false;
  for (uint32_t i = 0; i < count; i++)
    tidy(cmdlet, edit->vm, files[i]);
  return true;
}

/* --- changes --- */

static bool check_name(struct cmdlet *cmdlet, const char *name) {
  const char *reason = object_name_check(name, RESOURCE_NAME_UNITS_MAX);
  return reason == NULL || CMDLET_INVALID(cmdlet, "Invalid name for a checkpoint: %s.", reason);
}

static bool check_new_checkpoint(struct cmdlet *cmdlet, uint32_t vm) {
  const struct cluster *cluster = view_of(cmdlet, vm);
  const char *name = cluster_name(cluster, OBJECT_VM, vm);
  uint32_t all[VM_CHECKPOINTS_MAX];
  if (hardware_number(cluster, hardware_of_vm(vm), HW_VM_CHECKPOINT_TYPE) == TYPE_DISABLED)
    return CMDLET_INVALID(cmdlet, "Checkpoints are disabled for '%s'.", name);
  return vm_checkpoint_list(cluster, vm, all) < VM_CHECKPOINTS_MAX ||
         CMDLET_INVALID(cmdlet, "'%s' already has the maximum of %d checkpoints.", name,
                        VM_CHECKPOINTS_MAX);
}

void cmdlet_checkpoint_vm(struct cmdlet *cmdlet) {
  const char *name = cmdlet_value(cmdlet, "SnapshotName");
  struct selection made = {.vm = cmdlet_vm(cmdlet), .count = 1};
  if (made.vm == CLUSTER_NONE || !check_new_checkpoint(cmdlet, made.vm) ||
      (name != NULL && !check_name(cmdlet, name)))
    return;
  const struct cluster *cluster = view_of(cmdlet, made.vm);
  uint64_t now = world_now(cmdlet->scenario->world);
  unsigned long long seconds = now / 1000000;
  char automatic[NAME_BYTES_MAX + 48];
  snprintf(automatic, sizeof automatic, "%s - (%llu:%02llu:%02llu)",
           cluster_name(cluster, OBJECT_VM, made.vm), seconds / 3600, seconds / 60 % 60,
           seconds % 60);
  struct branching branching;
  struct hardware_edit *edit = &branching.edit;
  begin_branching(&branching, cluster, made.vm);
  uint32_t vm = hardware_of_vm(made.vm), checkpoint = hardware_edit_add(edit, vm, HW_CHECKPOINT);
  hardware_edit_set_text(edit, checkpoint, HW_CHECKPOINT_NAME, name != NULL ? name : automatic);
  hardware_edit_set(edit, checkpoint, HW_CHECKPOINT_TIME, now);
  hardware_edit_set(edit, checkpoint, HW_CHECKPOINT_SERIAL, ++branching.serial);
  hardware_edit_set(edit, checkpoint, HW_CHECKPOINT_PARENT,
                    hardware_number(cluster, vm, HW_VM_CHECKPOINT));
  hardware_edit_set(edit, checkpoint, HW_CHECKPOINT_STATE,
                    hardware_number(cluster, vm, HW_VM_CHECKPOINT_TYPE) == TYPE_STANDARD &&
                        virtual_machine_has_guest(cluster_vm(cluster, made.vm)->state));
  hardware_edit_set(edit, checkpoint, HW_CHECKPOINT_ADAPTERS,
                    vm_checkpoint_adapters(cluster, made.vm));
  if (!copy_state(cmdlet, &branching, vm, checkpoint))
    return;
  hardware_edit_set(edit, checkpoint, HW_VM_MEMORY_STARTUP, vm_memory_startup(cluster, made.vm));
  if (cmdlet_apply_edit(cmdlet, edit, made.checkpoints))
    pass_on(cmdlet, &made);
}

void cmdlet_rename_vm_snapshot(struct cmdlet *cmdlet) {
  const char *name = cmdlet_value(cmdlet, "NewName");
  struct selection selection;
  struct hardware_edit edit;
  if (!select_one(cmdlet, &selection) || !check_name(cmdlet, name))
    return;
  hardware_edit_begin(&edit, selection.vm);
  hardware_edit_set_text(&edit, selection.checkpoints[0], HW_CHECKPOINT_NAME, name);
  if (cmdlet_apply_edit(cmdlet, &edit, NULL))
    pass_on(cmdlet, &selection);
}

/* Refuses a VM that is migrating. */
static bool check_editable(struct cmdlet *cmdlet, uint32_t vm) {
  struct hardware_edit edit;
  hardware_edit_begin(&edit, vm);
  return cmdlet_check_edit(cmdlet, &edit);
}

static bool remove_checkpoint(struct cmdlet *cmdlet, uint32_t vm, uint32_t checkpoint) {
  const struct cluster *cluster = view_of(cmdlet, vm);
  uint32_t parent = parent_of(cluster, checkpoint), child = CLUSTER_NONE;
  struct hardware_edit edit;
  hardware_edit_begin(&edit, vm);
  while ((child = hardware_next_referring(cluster, HW_CHECKPOINT_PARENT, checkpoint, child)) !=
         CLUSTER_NONE)
    hardware_edit_set(&edit, child, HW_CHECKPOINT_PARENT, parent);
  if (hardware_number(cluster, hardware_of_vm(vm), HW_VM_CHECKPOINT) == checkpoint)
    hardware_edit_set(&edit, hardware_of_vm(vm), HW_VM_CHECKPOINT, parent);
  hardware_edit_remove(&edit, checkpoint);
  return check_merge_space(cmdlet, vm, checkpoint) && apply_and_tidy(cmdlet, &edit, checkpoint);
}

void cmdlet_remove_vm_snapshot(struct cmdlet *cmdlet) {
  struct selection selection;
  if (!select_checkpoints(cmdlet, &selection) || !check_editable(cmdlet, selection.vm))
    return;
  pass_on(cmdlet, &selection);
  while (selection.count > 0 &&
         remove_checkpoint(cmdlet, selection.vm, selection.checkpoints[selection.count - 1]))
    selection.count--;
}

bool cmdlet_merge_before_removal(struct cmdlet *cmdlet) {
  uint32_t index =
      cluster_find(world_cluster(cmdlet->scenario->world), OBJECT_VM, cmdlet_value(cmdlet, "Name"));
  if (index == CLUSTER_NONE)
    return true;
  const struct cluster *cluster = view_of(cmdlet, index);
  const struct vm *vm = cluster_vm(cluster, index);
  uint32_t all[VM_CHECKPOINTS_MAX], count = vm_checkpoint_list(cluster, index, all);
  if (vm->group != CLUSTER_NONE || virtual_machine_has_partition(vm->state))
    return true;
  while (count > 0 && remove_checkpoint(cmdlet, index, all[count - 1]))
    count--;
  return count == 0;
}

static bool switch_power(struct cmdlet *cmdlet, uint32_t vm, enum event_kind kind) {
  if (kind == EVENT_GUEST_START && !cmdlet_await_storage(cmdlet, vm))
    return false;
  uint32_t status =
      world_happens(cmdlet->scenario->world, &(struct event){.kind = kind, .subject = vm});
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "Failed to %s '%s' for the checkpoint.",
                 kind == EVENT_GUEST_START ? "start" : "turn off", cmdlet_value(cmdlet, "VMName"));
  return status == WIN32_SUCCESS;
}

void cmdlet_restore_vm_snapshot(struct cmdlet *cmdlet) {
  struct selection selection;
  struct branching branching;
  if (!select_one(cmdlet, &selection) || !check_editable(cmdlet, selection.vm))
    return;
  const struct cluster *cluster = view_of(cmdlet, selection.vm);
  uint32_t vm = hardware_of_vm(selection.vm), checkpoint = selection.checkpoints[0];
  bool on = cluster_vm(cluster, selection.vm)->state != VM_DISABLED;
  bool saved = cluster_vm(cluster, selection.vm)->state == VM_SUSPENDED;
  bool restarts = on && !saved && hardware_is_set(cluster, checkpoint, HW_CHECKPOINT_STATE);
  begin_branching(&branching, cluster, selection.vm);
  for (uint32_t drive = CLUSTER_NONE;
       (drive = hardware_next(cluster, vm, HW_DRIVE, drive)) != CLUSTER_NONE;)
    hardware_edit_remove(&branching.edit, drive);
  branching.edit.defines = true; /* check the rest before the VM is turned off */
  if (!copy_state(cmdlet, &branching, checkpoint, vm) ||
      !cmdlet_check_edit(cmdlet, &branching.edit) ||
      (on &&
       !switch_power(cmdlet, selection.vm, saved ? EVENT_GUEST_DISCARD : EVENT_GUEST_TURN_OFF)))
    return;
  branching.edit.defines = false;
  if (hardware_is_set(cluster, checkpoint, HW_CHECKPOINT_STATE))
    world_meet_difference(cmdlet->scenario->world, DIFFERENCE_RESTORED_MEMORY);
  if (hardware_number(cluster, checkpoint, HW_CHECKPOINT_ADAPTERS) !=
      vm_checkpoint_adapters(cluster, selection.vm))
    world_meet_difference(cmdlet->scenario->world, DIFFERENCE_RESTORED_ADAPTERS);
  if (apply_and_tidy(cmdlet, &branching.edit, vm) &&
      (!restarts || switch_power(cmdlet, selection.vm, EVENT_GUEST_START)) &&
      (!restarts || !cmdlet_is_as_in_powershell(cmdlet) ||
       cmdlet_await_vm(cmdlet, selection.vm, "Running")))
    pass_on(cmdlet, &selection);
}
