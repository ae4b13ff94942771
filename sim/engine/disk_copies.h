#ifndef SIM_ENGINE_DISK_COPIES_H
#define SIM_ENGINE_DISK_COPIES_H
/* Times the moves of model/machines/vm_move.h, and shares bandwidth among their disk copies.
 *
 * A move uses the VM's migration timer, which is free until the memory follows.  That timer is the
 * whole state of a copy: its time is the end of the copy, and its event's value is the rate. */
#include "sim/engine/engine.h"

void disk_copies_carry_out(struct engine *engine, const struct order *order);

/* At the end of an instant: reviews the moves, and gives each copy its route and rate. */
void disk_copies_settle(struct engine *engine);

/* Ends the moves of a host that is about to leave its view. */
void disk_copies_interrupt(struct engine *engine, uint32_t host);

/* The share of a VM's copy may have changed. */
void disk_copies_follow_share(struct engine *engine, uint32_t vm);

/* Puts the copies of a loaded database on their links. */
void disk_copies_rebuild(struct engine *engine);

/* For a move in the phase VM_MOVE_COPY.  The rate is in bytes/s. */
uint64_t disk_copies_bytes_left(const struct engine *engine, uint32_t vm);
uint64_t disk_copies_rate(const struct engine *engine, uint32_t vm);

/* Whether exactly those moves of the entered view have a timer that need one. */
bool disk_copies_timers_are_valid(const struct engine *engine);

#endif
