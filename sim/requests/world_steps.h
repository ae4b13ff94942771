#ifndef SIM_REQUESTS_WORLD_STEPS_H
#define SIM_REQUESTS_WORLD_STEPS_H
/* The parts of world_run(), for an owner that serves several waiting clients with one clock. */
#include "sim/requests/world.h"

/* Returns the time of the next event, or UINT64_MAX if the world is idle. */
uint64_t world_next_time(const struct world *world);

/* Runs the next event and all that follows from it in the same instant. */
void world_step(struct world *world);

/* Moves the clock forward.  No event may be due before `time`. */
void world_set_clock(struct world *world, uint64_t time);

/* Like world_watch(), and also calls `on_instant` when an instant is complete.  The sides are then
 * consistent with each other. */
void world_watch_instants(struct world *world, const struct world_watcher *watcher,
                          void (*on_instant)(void *context));

/* Counts the events so far, including refused ones.  Each of them changes the digest. */
uint64_t world_record_count(const struct world *world);

/* True if no group is pending, queued or migrating, no node drains and no disk is moving.  The
 * search begins at the group *busy, which receives the busy group that was found. */
bool world_is_quiet(const struct world *world, uint32_t *busy);

/* Returns the time of the next event that reacts to something, or UINT64_MAX if there is none.  The
 * ends of periods that count failures and the balancer's rounds are not reactions. */
uint64_t world_next_reaction(const struct world *world);

/* By how much a clock that somebody watches multiplies its speed now: 1, or more while there is
 * nothing to see but a long task.  That is an updating run, and all but the last minutes of a
 * repair or of what a command waits for. */
uint64_t world_hurry(const struct world *world, bool command_waits);

/* Whether a fault waits for its time or its phase, or for its repair. */
bool world_has_queued_faults(const struct world *world);

/* Whether a fault was set to come again and again. */
bool world_has_recurring_faults(const struct world *world);

/* Closes the world's database, if it has one.  The world goes on in memory. */
void world_close_database(struct world *world);

/* While a world without a database is muted, its watchers hear nothing, and its history ignores
 * all changes, even world_restore().  Use it to repeat steps that they have heard already, and
 * bring the world back to the state in which it was muted. */
void world_mute(struct world *world, bool muted);

#endif
