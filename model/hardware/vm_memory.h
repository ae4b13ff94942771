#ifndef MODEL_HARDWARE_VM_MEMORY_H
#define MODEL_HARDWARE_VM_MEMORY_H
/* Dynamic memory.  vm->memory is what a VM needs on a host now: its assigned memory while it runs
 * or is saved, and otherwise its startup memory.  Placement and migration read nothing else. */
#include "model/state/effects.h"

uint64_t vm_memory_startup(const struct cluster *cluster, uint32_t vm);

/* Whether Hyper-V accepts the size as a startup, minimum or maximum memory.  Upper limits are those
 * of the settings. */
bool vm_memory_is_valid_size(uint64_t bytes);

/* The guest's demand plus the buffer, between minimum and maximum.  For static memory, and if the
 * demand is unknown, it is the startup memory. */
uint64_t vm_memory_wanted(const struct cluster *cluster, uint32_t vm);

/* The same for another demand. */
uint64_t vm_memory_for(const struct cluster *cluster, uint32_t vm, uint64_t demand);

/* What capacity planning counts, as SCVMM's test of the cluster reserve does: the demand without
 * the buffer, between minimum and maximum.  For static memory, and if the demand is unknown, it is
 * vm->memory. */
uint64_t vm_memory_demanded(const struct cluster *cluster, uint32_t vm);

/* Sets vm->memory, and takes the difference from the host or gives it back. */
void vm_memory_assign(struct cluster *cluster, uint32_t vm, uint64_t bytes,
                      struct effects *effects);

/* Updates vm->memory after the VM's state or settings have changed. */
void vm_memory_follow(struct cluster *cluster, uint32_t vm, struct effects *effects);

#endif
