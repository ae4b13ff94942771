#ifndef SIM_REQUESTS_WORLD_PROVIDERS_H
#define SIM_REQUESTS_WORLD_PROVIDERS_H
/* Lets a real resource DLL answer in place of the simulated one.  These functions concern the side
 * that the world is looked at from. */
#include "sim/requests/world.h"

/* In microseconds. */
struct provider_times {
  uint64_t online, offline;       /* the timings of these names */
  uint64_t looks_alive, is_alive; /* the intervals of the polls */
  uint64_t pending, deadlock;     /* the time-outs */
};

struct provider_times world_provider_times(const struct world *world, uint32_t resource);

/* Whether the command `provider` has set how the simulated DLL answers Online or Offline. */
bool world_provider_is_set(const struct world *world, uint32_t resource);

/* Identifies the resource's timer, or is 0 if that is not armed.  Each order and each answer arms
 * it with a higher number. */
uint64_t world_provider_timer(const struct world *world, uint32_t resource);

/* Replaces the resource's timer. */
void world_provider_answers(struct world *world, uint32_t resource, enum event_kind event,
                            uint64_t delay);

/* For a copy of a world, which no real DLL serves.  On every side, the simulated DLL takes over the
 * calls that are pending. */
void world_simulate_pending_calls(struct world *copy);

#endif
