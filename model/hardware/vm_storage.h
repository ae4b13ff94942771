#ifndef MODEL_HARDWARE_VM_STORAGE_H
#define MODEL_HARDWARE_VM_STORAGE_H
/* The files of a VM, and which hosts can open them.  Its configuration is in the folder HW_VM_PATH
 * on the volume HW_VM_VOLUME; if the user has named none, vm->volume says where it is. */
#include "model/hardware/hardware_rows.h"

enum { VM_FILES_MAX = 1024 };

/* False while no VM has a drive or a named folder: then vm->volume alone says where its files are.
 */
static inline bool vm_storage_is_named(const struct cluster *cluster) {
  return hardware_rows_exist(cluster, HW_DRIVE) || hardware_rows_exist(cluster, HW_VM_VOLUME) ||
         hardware_rows_exist(cluster, HW_VM_ONLY_VOLUME);
}

/* The file in a drive, or CLUSTER_NONE. */
uint32_t vm_storage_file_in(const struct cluster *cluster, uint32_t drive);

/* Lists the virtual disks of a VM and its checkpoints, with their parents, each once.  Returns
 * their number. */
uint32_t vm_storage_files(const struct cluster *cluster, uint32_t vm, uint32_t files[VM_FILES_MAX]);

/* A VM other than `except` that uses the file or a differencing disk below it, or CLUSTER_NONE.
 * With `running`, only one that has it open. */
uint32_t vm_storage_user(const struct cluster *cluster, uint32_t file, uint32_t except,
                         bool running);

/* The same, without the users of differencing disks below the file. */
uint32_t vm_storage_direct_user(const struct cluster *cluster, uint32_t file, uint32_t except,
                                bool running);

/* What a VM could not open on a host, because it is local to another host, on a cluster disk that
 * is mounted elsewhere and not in the VM's role, or deleted.  Outages do not count here: see
 * storage_reached_by(). */
struct vm_storage_gaps {
  bool configuration;
  uint32_t disk, image; /* the first such drive of each kind, or CLUSTER_NONE */
};

struct vm_storage_gaps vm_storage_gaps(const struct cluster *cluster, uint32_t vm, uint32_t host);

/* A hard disk drive of the VM whose file a host or another running VM has open, or CLUSTER_NONE. */
uint32_t vm_storage_locked_drive(const struct cluster *cluster, uint32_t vm);

/* Calls `test` for the shared storage that the VM's files are on, until it returns true.  `csv` is
 * a Cluster Shared Volume, or CLUSTER_NONE for storage that a host only reaches directly. */
typedef bool vm_storage_test(const struct cluster *cluster, const struct vm *vm, uint32_t csv,
                             uint32_t argument);
bool vm_storage_any(const struct cluster *cluster, const struct vm *vm, vm_storage_test *test,
                    uint32_t argument);

bool vm_storage_has_file_on(const struct cluster *cluster, const struct vm *vm, uint32_t csv);

/* Rates the volume of each virtual hard disk of the VM, and of their parents, as its host sees it.
 * Returns the highest rating, or 0 if the VM has no disk. */
typedef unsigned vm_storage_rating(const struct cluster *cluster, uint32_t volume, uint32_t host);
unsigned vm_storage_rate_disks(const struct cluster *cluster, uint32_t vm, vm_storage_rating *rate);

/* Inline, because each change of a volume asks this for every VM. */
static inline bool vm_storage_uses_csv(const struct cluster *cluster, const struct vm *vm,
                                       uint32_t csv) {
  return vm->volume == csv ||
         (vm_storage_is_named(cluster) && vm_storage_has_file_on(cluster, vm, csv));
}

/* The Cluster Shared Volume of the VM's configuration, or CLUSTER_NONE.  Unlike vm->volume, it is
 * also right when the disk has become one after the VM was put there. */
uint32_t vm_storage_configuration_csv(const struct cluster *cluster, uint32_t vm);

/* Call this after a VM's files have changed their volumes.  It updates vm->volume, and pauses or
 * resumes the VM. */
void vm_storage_follow(struct cluster *cluster, uint32_t vm, struct effects *effects);

#endif
