#ifndef MODEL_HARDWARE_DISK_GROWTH_H
#define MODEL_HARDWARE_DISK_GROWTH_H
/* Guests write new data (HW_VM_UNWRITTEN), their disks grow, and a full volume pauses them. */
#include "model/state/effects.h"

/* Lets a running guest write.  Call it after the VM's state or hardware has changed. */
void disk_growth_follow(struct cluster *cluster, uint32_t vm, struct effects *effects);

/* Whether the VM is paused because one of its disks could not grow. */
bool disk_growth_has_paused(const struct cluster *cluster, uint32_t vm);

#endif
