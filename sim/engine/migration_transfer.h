#ifndef SIM_ENGINE_MIGRATION_TRANSFER_H
#define SIM_ENGINE_MIGRATION_TRANSFER_H
/* How the world carries out a live migration: set-up, copy, the rest, storage, group. */
#include "sim/engine/engine.h"

/* Carries out one of the migration orders. */
void migration_transfer_carry_out(struct engine *engine, const struct order *order);

/* The memory of a stopped guest has arrived: others have its share of the network while processor
 * and device state follow.  False for every other event. */
bool migration_transfer_memory_sent(struct engine *engine, const struct event *event);

/* A host lost power: whatever migrates from it or to it stands still until the cluster notices. */
void migration_transfer_freeze(struct engine *engine, uint32_t node);

/* Replaces what a VM's guest dirties.  During a copy, that counts for the whole round under way. */
void migration_transfer_change_guest(struct engine *engine, uint32_t vm,
                                     const struct guest_memory *changed);

/* Works out the shares around two links again and moves the timers of the transfers concerned. */
void migration_transfer_share(struct engine *engine, uint32_t link_a, uint32_t link_b);

#endif
