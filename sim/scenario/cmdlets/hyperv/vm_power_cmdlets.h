#ifndef SIM_SCENARIO_CMDLETS_HYPERV_VM_POWER_CMDLETS_H
#define SIM_SCENARIO_CMDLETS_HYPERV_VM_POWER_CMDLETS_H
/* The cmdlets that start and stop VMs. */
#include "sim/scenario/cmdlets/cmdlet.h"

/* Waits until the VM has this State of Get-VM.  Returns false after an error, or if the wait was
 * stopped. */
bool cmdlet_await_vm(struct cmdlet *cmdlet, uint32_t vm, const char *state);

/* Before a start: waits while the VM's storage is starting or moving.  Returns false if the wait
 * was stopped. */
bool cmdlet_await_storage(struct cmdlet *cmdlet, uint32_t vm);

#endif
