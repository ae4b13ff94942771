#include "model/machines/memory_file.h"
#include "model/hardware/automatic_action.h"
#include "model/hardware/file_volume.h"
#include "model/hardware/hardware.h"
#include "model/machines/virtual_machine.h"
#include "model/resources/volume.h"

/* The file is beside the configuration.  `volume DISK holds VM` means the disk's first volume. */
static bool is_on(const struct cluster *cluster, uint32_t vm, uint32_t volume,
                  uint32_t whole_disk) {
  uint32_t named = (uint32_t)hardware_number(cluster, hardware_of_vm(vm), HW_VM_VOLUME);
  if (named != FILE_VOLUME_DEFAULT)
    return named == volume;
  return whole_disk != CLUSTER_NONE && cluster_vm(cluster, vm)->volume == whole_disk;
}

static uint32_t first_volume(const struct cluster *cluster, uint32_t resource) {
  struct disk disk;
  uint32_t partition = 0;
  disk_of_resource(cluster, resource, &disk);
  while (partition + 1 < disk.partition_count &&
         !disk_partition_can_be_shared(&disk.partitions[partition]))
    partition++;
  return file_volume_of_disk(resource, partition);
}

/* With another stop action the file is too small to matter. */
static uint64_t size_of(const struct cluster *cluster, uint32_t vm) {
  return automatic_stop_action(cluster, vm) == AUTOMATIC_SAVE ? cluster_vm(cluster, vm)->memory : 0;
}

static bool is_in_stated_space(const struct vm *vm) {
  return vm->memory_file == MEMORY_FILE_STATED || vm->memory_file == MEMORY_FILE_UNCOUNTED;
}

struct memory_file_use memory_file_use_of(const struct cluster *cluster, uint32_t volume) {
  struct memory_file_use use = {0, 0};
  uint32_t disk = file_volume_csv(cluster, volume);
  if (disk != CLUSTER_NONE && first_volume(cluster, disk) != volume)
    disk = CLUSTER_NONE;
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const struct vm *vm = cluster_vm(cluster, i);
    if (vm->deleted || vm->memory_file == MEMORY_FILE_UNCOUNTED || !is_on(cluster, i, volume, disk))
      continue;
    uint64_t size = vm->memory_file == MEMORY_FILE_NONE ? 0 : size_of(cluster, i);
    use.stated += vm->memory_file == MEMORY_FILE_STATED ? size : vm->freed_file;
    use.taken += size;
  }
  return use;
}

static bool volume_has_space(const struct cluster *cluster, uint32_t index, uint64_t bytes) {
  const struct vm *vm = cluster_vm(cluster, index);
  uint32_t volume = (uint32_t)hardware_number(cluster, hardware_of_vm(index), HW_VM_VOLUME);
  if (volume == FILE_VOLUME_DEFAULT && vm->volume != CLUSTER_NONE)
    volume = first_volume(cluster, vm->volume);
  return volume == FILE_VOLUME_DEFAULT || bytes <= file_volume_free(cluster, volume);
}

bool memory_file_lacks_space(const struct cluster *cluster, uint32_t index) {
  return cluster_vm(cluster, index)->memory_file == MEMORY_FILE_NONE &&
         !volume_has_space(cluster, index, size_of(cluster, index));
}

bool memory_file_can_grow(const struct cluster *cluster, uint32_t index, uint64_t bytes) {
  return size_of(cluster, index) == 0 || volume_has_space(cluster, index, bytes);
}

void memory_file_before_resize(struct cluster *cluster, uint32_t index) {
  struct vm *vm = cluster_vm(cluster, index);
  if (!is_in_stated_space(vm))
    return;
  vm->freed_file = size_of(cluster, index);
  vm->memory_file = MEMORY_FILE_TAKEN;
}

void memory_file_define(struct cluster *cluster, uint32_t index) {
  struct vm *vm = cluster_vm(cluster, index);
  assert(vm->memory_file == MEMORY_FILE_STATED && vm->freed_file == 0);
  if (!virtual_machine_has_guest(vm->state))
    vm->memory_file = MEMORY_FILE_NONE;
}

void memory_file_follow(struct cluster *cluster, uint32_t index, enum event_kind why,
                        enum vm_state state) {
  struct vm *vm = cluster_vm(cluster, index);
  assert(!vm->reserved && "only the side that has the VM changes its file");
  /* After a crash the file is still there, and the restart or the failover uses it again. */
  bool crashed =
      why == EVENT_HOST_CRASHED || why == EVENT_HOST_RETURNED || why == EVENT_GUEST_CRASHED;
  if (virtual_machine_has_guest(state) && vm->memory_file == MEMORY_FILE_NONE) {
    vm->memory_file = MEMORY_FILE_TAKEN;
  } else if (state == VM_DISABLED && !crashed) {
    if (is_in_stated_space(vm))
      vm->freed_file = size_of(cluster, index);
    vm->memory_file = MEMORY_FILE_NONE;
  }
  assert(vm->memory_file != MEMORY_FILE_NONE || !virtual_machine_has_guest(state));
}
