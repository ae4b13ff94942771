#ifndef SIM_REQUESTS_WORLD_HARDWARE_H
#define SIM_REQUESTS_WORLD_HARDWARE_H
/* Changes the hardware of a world's VMs and hosts. */
#include "model/hardware/hardware_edit.h"
#include "sim/requests/world.h"

/* Says why the edit would be refused.  An edit that `defines` may be for the next new VM. */
struct hardware_refusal world_check_hardware(const struct world *world,
                                             const struct hardware_edit *edit);

/* Returns a Win32 status.  `added`, unless NULL, receives the first new device.  An empty edit is
 * no event. */
uint32_t world_edit_hardware(struct world *world, const struct hardware_edit *edit,
                             uint32_t *added);

#endif
