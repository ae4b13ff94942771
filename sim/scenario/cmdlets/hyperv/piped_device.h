#ifndef SIM_SCENARIO_CMDLETS_HYPERV_PIPED_DEVICE_H
#define SIM_SCENARIO_CMDLETS_HYPERV_PIPED_DEVICE_H
/* Drives and switches in a pipeline: Get-VMDvdDrive APP | Set-VMDvdDrive -Path $null.  One name
 * does not identify such a device, so the second cmdlet runs once for each, with the parameters
 * that do. */
#include "sim/scenario/language/object_list.h"
#include "sim/scenario/language/scenario_state.h"

/* Whether the cmdlet `into` takes the devices that the cmdlet `from` returns. */
bool piped_device_is_taken(const char *from, const char *into);

/* Appends the parameters that select the device to `command`, which borrows them from the device.
 * Returns false with an error. */
bool piped_device_select(struct scenario *scenario, const struct listed_object *device,
                         struct words *command);

#endif
