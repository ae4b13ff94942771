#ifndef MODEL_MACHINES_GUEST_BOOT_H
#define MODEL_MACHINES_GUEST_BOOT_H
/* The boot of a guest.  A VM is Running, and its resource Online, long before its operating system
 * is up (docs/fidelity/vms.md "start-and-boot"). */
#include "model/state/effects.h"

/* The VM is Running and its guest has booted.  This also holds in the blackout of a migration. */
static inline bool guest_has_booted(const struct vm *vm) {
  return vm->state == VM_ENABLED && !vm->booting;
}

/* The guest serves its users.  Any other time is downtime. */
static inline bool guest_is_up(const struct vm *vm) {
  return guest_has_booted(vm) && vm->executing != 0;
}

/* A VM is wanted unless somebody has stopped, saved or paused it.  Nothing records why a VM without
 * a role is off or saved on a running host, so that VM is not wanted. */
bool guest_is_wanted(const struct cluster *cluster, uint32_t index);

/* What a study or `check downtime` remembers of a VM.  It is zeros for a VM that appears later. */
struct guest_standing {
  bool counts;         /* from now on, any time at which it is not up is downtime */
  bool in_first_start; /* except for this start, as long as it goes on */
};

/* A VM that is wanted at the beginning counts from then.  Any other counts from its first run. */
struct guest_standing guest_standing_at_beginning(const struct cluster *cluster, uint32_t index);

/* Call this at the beginning, and after every change of the VM. */
bool guest_has_outage(const struct cluster *cluster, uint32_t index,
                      struct guest_standing *standing);

/* guest_is_up() for labs.  A boot that is under way when the measurement begins is not downtime: a
 * setup that starts a VM returns before its guest is up.  `*boot_counts` must be false at first;
 * call this function after every change of the VM. */
static inline bool guest_counts_as_up(const struct vm *vm, bool *boot_counts) {
  *boot_counts = *boot_counts || !vm->booting || vm->state != VM_ENABLED;
  return *boot_counts ? guest_is_up(vm) : vm->executing != 0;
}

/* Call this after each row of vm_state.def, with the row's order. */
void guest_boot_follow(struct cluster *cluster, uint32_t vm, enum order_kind order,
                       struct effects *effects);

/* Event handler, see event.def. */
bool guest_boot_finish(struct cluster *cluster, const struct event *event, struct effects *effects);

#endif
