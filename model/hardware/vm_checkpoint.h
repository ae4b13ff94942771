#ifndef MODEL_HARDWARE_VM_CHECKPOINT_H
#define MODEL_HARDWARE_VM_CHECKPOINT_H
/* The checkpoints of a VM.  Each is a device with a copy of the VM's settings and drives. */
#include "model/hardware/hardware_edit.h"
#include "model/state/object_guid.h"

enum { VM_CHECKPOINTS_MAX = 50 }; /* "Plan for Hyper-V scalability in Windows Server" */

/* Lists them, oldest first, and returns their number. */
uint32_t vm_checkpoint_list(const struct cluster *cluster, uint32_t vm,
                            uint32_t checkpoints[VM_CHECKPOINTS_MAX]);

/* The checkpoint with this ID, or the oldest with this name, or CLUSTER_NONE. */
uint32_t vm_checkpoint_find(const struct cluster *cluster, uint32_t vm, const char *text);

/* Both return NULL for CLUSTER_NONE. */
const char *vm_checkpoint_id(const struct cluster *cluster, uint32_t checkpoint,
                             char id[GUID_TEXT]);
const char *vm_checkpoint_name(const struct cluster *cluster, uint32_t checkpoint);

/* The GUID of a VM's checkpoint or differencing disk with this serial number. */
void vm_checkpoint_guid(const struct cluster *cluster, uint32_t vm, uint64_t serial,
                        char id[GUID_TEXT]);

/* Copies the settings that a checkpoint keeps, from a VM to a checkpoint or back. */
void vm_checkpoint_copy_settings(struct hardware_edit *edit, const struct cluster *cluster,
                                 uint32_t from, uint32_t to);

/* A digest of the VM's network adapters, which is 0 for the default adapter.  A checkpoint does not
 * keep the adapters, but this number tells whether they have changed. */
uint64_t vm_checkpoint_adapters(const struct cluster *cluster, uint32_t vm);

#endif
