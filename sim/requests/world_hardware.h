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

uint64_t world_host_booted_at(const struct world *world, uint32_t node);
uint64_t world_vm_created_at(const struct world *world, uint32_t vm);

/* The memory that the guest needs; 0 unless it runs. */
uint64_t world_memory_demand(const struct world *world, uint32_t vm);

/* A host has just lost power after an orderly shutdown: it logs no crash when it returns. */
void world_note_orderly_shutdown(struct world *world, uint32_t node);

/* Saves or shuts down the VMs of a host that is about to shut down (AutomaticStopAction). */
void world_begin_stop_actions(struct world *world, uint32_t node);
bool world_stop_actions_run(const struct world *world, uint32_t node);

/* Applies an edit of a host's virtual switches.  `device` is the switch that it may rename or
 * remove, or CLUSTER_NONE. */
uint32_t world_edit_switch(struct world *world, const struct hardware_edit *edit, uint32_t host,
                           uint32_t device);

/* The link speed of a network in Mbit/s. */
uint64_t world_network_megabits(const struct world *world, uint32_t network);

/* The same in bits a second, rounded to whole kbit/s. */
uint64_t world_network_bits_per_second(const struct world *world, uint32_t network);

/* The bytes a second that a network carries for migrations. */
uint64_t world_network_rate(const struct world *world, uint32_t network);

/* A host's choice of HW_HOST_PERFORMANCE: its own, or else that of the whole simulation. */
uint64_t world_host_performance(const struct world *world, uint32_t node);

#endif
