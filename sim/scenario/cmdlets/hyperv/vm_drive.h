#ifndef SIM_SCENARIO_CMDLETS_HYPERV_VM_DRIVE_H
#define SIM_SCENARIO_CMDLETS_HYPERV_VM_DRIVE_H
/* The drives of a VM or checkpoint by their slots (HW_DRIVE_SLOT), and the files that cmdlets put
 * into them.  A function that fails has reported the error. */
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"

enum {
  CONTROLLER_SLOTS = 64,
  IDE_CONTROLLERS = 2,
  SCSI_CONTROLLERS_MAX = 4,
  FIRST_SCSI_SLOT = IDE_CONTROLLERS * CONTROLLER_SLOTS,
  DRIVE_SLOTS = FIRST_SCSI_SLOT + SCSI_CONTROLLERS_MAX * CONTROLLER_SLOTS,
};

enum slot_content { SLOT_ABSENT, SLOT_FREE, SLOT_DISK, SLOT_DVD };

struct vm_drives {
  const struct cluster *cluster;
  uint32_t vm, owner; /* the owner is the VM or one of its checkpoints */
  uint32_t host, generation;
  bool off;
  enum slot_content contents[DRIVE_SLOTS];
  uint32_t devices[DRIVE_SLOTS]; /* CLUSTER_NONE also for the default DVD drive */
};

/* Reads those of -VMName, or of its checkpoint -VMSnapshot. */
bool vm_drives_read(struct cmdlet *cmdlet, struct vm_drives *drives);

/* The number of a slot's controller among those of its type. */
static inline uint32_t slot_controller(uint32_t slot) {
  return slot / CONTROLLER_SLOTS - (slot < FIRST_SCSI_SLOT ? 0 : IDE_CONTROLLERS);
}

static inline const char *slot_type(uint32_t slot) {
  return slot < FIRST_SCSI_SLOT ? "IDE" : "SCSI";
}

/* Adds the members that drives and controllers have in common. */
void vm_drives_add_owner(struct hardware_object *object, const struct world *world,
                         const struct vm_drives *drives);

uint32_t vm_drive_add(struct hardware_edit *edit, uint32_t slot, enum slot_content content);

/* Resolves -Path for the drive in a slot.  *file becomes CLUSTER_NONE for an empty path, and for an
 * unknown disk that the switch unknown-hardware lets pass. */
bool vm_drive_read_file(struct cmdlet *cmdlet, struct hardware_edit *edit,
                        const struct vm_drives *drives, uint32_t slot, enum slot_content content,
                        uint32_t *file);

/* Adds the folder and drives that New-VM asks for to the edit of a VM that does not exist yet. */
bool new_vm_add_disks(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t host,
                      const char *vm_name, uint32_t generation);

#endif
