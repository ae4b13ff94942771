#include "model/hardware/vm_storage.h"
#include "model/hardware/disk_file.h"
#include "model/machines/virtual_machine.h"
#include "model/resources/storage.h"

uint32_t vm_storage_file_in(const struct cluster *cluster, uint32_t drive) {
  return (uint32_t)hardware_number(cluster, drive, HW_DRIVE_FILE);
}

static bool is_dvd(const struct cluster *cluster, uint32_t drive) {
  return hardware_number(cluster, drive, HW_DRIVE_IS_DVD) != 0;
}

static uint32_t configuration_volume(const struct cluster *cluster, uint32_t vm) {
  return (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_VOLUME);
}

static uint32_t only_volume(const struct cluster *cluster, uint32_t vm) {
  return (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_ONLY_VOLUME);
}

/* Visits the file in each drive of a VM or checkpoint, and its parents. */
struct walk {
  uint32_t owner, drive, file, depth;
};

static struct walk walk_of(uint32_t owner) {
  return (struct walk){owner, CLUSTER_NONE, CLUSTER_NONE, 0};
}

static bool walk_on(const struct cluster *cluster, struct walk *walk) {
  if (walk->file != CLUSTER_NONE)
    walk->file =
        ++walk->depth < DISK_FILE_CHAIN_MAX ? disk_file_parent(cluster, walk->file) : CLUSTER_NONE;
  while (walk->file == CLUSTER_NONE) {
    walk->drive = hardware_next(cluster, walk->owner, HW_DRIVE, walk->drive);
    if (walk->drive == CLUSTER_NONE)
      return false;
    walk->file = vm_storage_file_in(cluster, walk->drive);
    walk->depth = 0;
  }
  return true;
}

static uint32_t add_files(const struct cluster *cluster, uint32_t owner,
                          uint32_t files[VM_FILES_MAX], uint32_t count) {
  for (struct walk walk = walk_of(owner); count < VM_FILES_MAX && walk_on(cluster, &walk);) {
    uint32_t at = 0;
    while (at < count && files[at] != walk.file)
      at++;
    if (at == count && !is_dvd(cluster, walk.drive))
      files[count++] = walk.file;
  }
  return count;
}

uint32_t vm_storage_files(const struct cluster *cluster, uint32_t vm,
                          uint32_t files[VM_FILES_MAX]) {
  uint32_t owner = hardware_of_vm(vm), count = add_files(cluster, owner, files, 0);
  for (uint32_t at = CLUSTER_NONE;
       (at = hardware_next(cluster, owner, HW_CHECKPOINT, at)) != CLUSTER_NONE;)
    count = add_files(cluster, at, files, count);
  return count;
}

/* --- who uses a file --- */

uint32_t vm_storage_direct_user(const struct cluster *cluster, uint32_t file, uint32_t except,
                                bool running) {
  for (uint32_t drive = CLUSTER_NONE;
       (drive = hardware_next_referring(cluster, HW_DRIVE_FILE, file, drive)) != CLUSTER_NONE;) {
    uint32_t owner = hardware_owner(cluster, drive);
    if (!running && hardware_kind(cluster, owner) == HW_CHECKPOINT)
      owner = hardware_owner(cluster, owner);
    uint32_t vm = hardware_index(owner);
    if (hardware_kind(cluster, owner) == HW_VM && vm != except &&
        (!running || virtual_machine_has_partition(cluster_vm(cluster, vm)->state)))
      return vm;
  }
  return CLUSTER_NONE;
}

/* The next file in the tree of differencing disks below `root`, parents first. */
static uint32_t next_below(const struct cluster *cluster, uint32_t root, uint32_t file) {
  uint32_t next = hardware_next_referring(cluster, HW_DISK_FILE_PARENT, file, CLUSTER_NONE);
  for (; next == CLUSTER_NONE && file != root; file = disk_file_parent(cluster, file))
    next = hardware_next_referring(cluster, HW_DISK_FILE_PARENT, disk_file_parent(cluster, file),
                                   file);
  return next == root ? CLUSTER_NONE : next; /* a damaged database can have a cycle */
}

uint32_t vm_storage_user(const struct cluster *cluster, uint32_t file, uint32_t except,
                         bool running) {
  uint32_t user = CLUSTER_NONE;
  for (uint32_t at = file; at != CLUSTER_NONE && user == CLUSTER_NONE;
       at = next_below(cluster, file, at))
    user = vm_storage_direct_user(cluster, at, except, running);
  return user;
}

uint32_t vm_storage_locked_drive(const struct cluster *cluster, uint32_t vm) {
  for (struct walk walk = walk_of(hardware_of_vm(vm)); walk_on(cluster, &walk);) {
    if (is_dvd(cluster, walk.drive) || hardware_is_set(cluster, walk.drive, HW_DRIVE_SHARED))
      continue;
    if (walk.depth == 0 && disk_file_mount(cluster, walk.file) != CLUSTER_NONE)
      return walk.drive;
    /* A parent is only read, so other readers do not matter. */
    if ((walk.depth == 0 ? vm_storage_user(cluster, walk.file, vm, true)
                         : vm_storage_direct_user(cluster, walk.file, vm, true)) != CLUSTER_NONE)
      return walk.drive;
  }
  return CLUSTER_NONE;
}

/* --- which hosts can open the files --- */

static bool is_visible(const struct cluster *cluster, uint32_t vm, uint32_t volume, uint32_t host) {
  if (file_volume_kind(volume) != FILE_VOLUME_DISK)
    return file_volume_kind(volume) != FILE_VOLUME_LOCAL || file_volume_host(volume) == host;
  uint32_t index = file_volume_resource(cluster, volume);
  if (index == CLUSTER_NONE)
    return false;
  const struct resource *disk = cluster_resource(cluster, index);
  return disk->shared_volume != 0 || disk->group == cluster_vm(cluster, vm)->group ||
         file_volume_is_mounted(cluster, volume, host);
}

/* An image or a parent disk is only read, so a copy at the same local path serves as well. */
static bool has_copy(const struct cluster *cluster, const struct walk *walk, uint32_t host) {
  const char *path = disk_file_path(cluster, walk->file);
  return (walk->depth > 0 || is_dvd(cluster, walk->drive)) &&
         disk_file_exists(cluster, disk_file_find(cluster, file_volume_local(host, path[0]), path));
}

struct vm_storage_gaps vm_storage_gaps(const struct cluster *cluster, uint32_t vm, uint32_t host) {
  uint32_t only = only_volume(cluster, vm);
  if (!vm_storage_is_named(cluster) || (only != 0 && is_visible(cluster, vm, only, host)))
    return (struct vm_storage_gaps){false, CLUSTER_NONE, CLUSTER_NONE};
  struct vm_storage_gaps gaps = {!is_visible(cluster, vm, configuration_volume(cluster, vm), host),
                                 CLUSTER_NONE, CLUSTER_NONE};
  for (struct walk walk = walk_of(hardware_of_vm(vm)); walk_on(cluster, &walk);) {
    if ((is_visible(cluster, vm, disk_file_volume(cluster, walk.file), host) &&
         disk_file_exists(cluster, walk.file)) ||
        has_copy(cluster, &walk, host))
      continue;
    uint32_t *first = is_dvd(cluster, walk.drive) ? &gaps.image : &gaps.disk;
    if (*first == CLUSTER_NONE)
      *first = walk.drive;
  }
  return gaps;
}

/* --- outages of shared storage --- */

static bool is_shared_storage(uint32_t volume) {
  return volume == FILE_VOLUME_DEFAULT || file_volume_kind(volume) == FILE_VOLUME_DISK;
}

bool vm_storage_any(const struct cluster *cluster, const struct vm *vm, vm_storage_test *test,
                    uint32_t argument) {
  uintptr_t index = ((uintptr_t)vm - (uintptr_t)cluster_vm(cluster, 0)) / sizeof *vm;
  if (index >= cluster->count[OBJECT_VM]) /* a copy of a VM has no devices */
    return test(cluster, vm, vm->volume, argument);
  uint32_t csv = file_volume_csv(cluster, only_volume(cluster, (uint32_t)index));
  if (csv != CLUSTER_NONE && (vm->volume == csv || vm->volume == CLUSTER_NONE))
    return test(cluster, vm, csv, argument);
  uint32_t tested = configuration_volume(cluster, (uint32_t)index);
  bool has_disks = false, unnamed = tested == FILE_VOLUME_DEFAULT;
  if (unnamed)
    tested = CLUSTER_NONE;
  else if (is_shared_storage(tested) &&
           test(cluster, vm, file_volume_csv(cluster, tested), argument))
    return true;
  for (struct walk walk = walk_of(hardware_of_vm((uint32_t)index)); walk_on(cluster, &walk);) {
    uint32_t volume = disk_file_volume(cluster, walk.file);
    if (volume == tested || is_dvd(cluster, walk.drive))
      continue;
    if (is_shared_storage(volume) && test(cluster, vm, file_volume_csv(cluster, volume), argument))
      return true;
    tested = volume;
    has_disks = true;
  }
  /* A configuration that nobody has placed is as available as the VM's disks. */
  return unnamed && (!has_disks || vm->volume != CLUSTER_NONE) &&
         test(cluster, vm, vm->volume, argument);
}

static bool is_csv(const struct cluster *cluster, const struct vm *vm, uint32_t csv,
                   uint32_t wanted) {
  (void)cluster;
  (void)vm;
  return csv == wanted;
}

bool vm_storage_has_file_on(const struct cluster *cluster, const struct vm *vm, uint32_t csv) {
  return vm_storage_any(cluster, vm, is_csv, csv);
}

unsigned vm_storage_rate_disks(const struct cluster *cluster, uint32_t vm,
                               vm_storage_rating *rate) {
  uint32_t host = cluster_vm(cluster, vm)->host, only = only_volume(cluster, vm);
  unsigned highest = 0;
  if (only != 0)
    return rate(cluster, only, host);
  for (struct walk walk = walk_of(hardware_of_vm(vm)); walk_on(cluster, &walk);) {
    unsigned rating = rate(cluster, disk_file_volume(cluster, walk.file), host);
    if (rating > highest && !is_dvd(cluster, walk.drive) && !has_copy(cluster, &walk, host))
      highest = rating;
  }
  return highest;
}

static uint32_t find_only_volume(const struct cluster *cluster, uint32_t vm) {
  uint32_t only = configuration_volume(cluster, vm);
  bool has_disks = false;
  for (struct walk walk = walk_of(hardware_of_vm(vm)); walk_on(cluster, &walk); has_disks = true) {
    uint32_t volume = disk_file_volume(cluster, walk.file);
    if (disk_file_type(cluster, walk.file) > DISK_FILE_FIXED || volume == 0 ||
        (only != 0 && volume != only))
      return 0;
    only = volume;
  }
  return has_disks ? only : 0;
}

uint32_t vm_storage_configuration_csv(const struct cluster *cluster, uint32_t vm) {
  uint32_t volume = configuration_volume(cluster, vm);
  return volume == FILE_VOLUME_DEFAULT ? cluster_vm(cluster, vm)->volume
                                       : file_volume_csv(cluster, volume);
}

void vm_storage_follow(struct cluster *cluster, uint32_t index, struct effects *effects) {
  struct vm *vm = cluster_vm(cluster, index);
  uint32_t volume = configuration_volume(cluster, index);
  hardware_set(cluster, hardware_of_vm(index), HW_VM_ONLY_VOLUME, find_only_volume(cluster, index),
               effects);
  if (volume != FILE_VOLUME_DEFAULT) {
    uint32_t csv = file_volume_csv(cluster, volume);
    effects_change(effects, PROPERTY_VM_VOLUME, index, vm->volume, csv);
    vm->volume = csv;
  }
  if (virtual_machine_has_partition(vm->state) &&
      storage_reached_by(cluster, vm, vm->host) == vm->critical)
    effects_follow_up(effects, EVENT_SWEEP_STORAGE, vm->host, index);
}
