#ifndef SIM_ENGINE_VIEW_BLOCKS_H
#define SIM_ENGINE_VIEW_BLOCKS_H
/* The views of an engine (model/views/view.h): a block and a queue of timers each.  Everything else
 * is there once, as the world is; the timers of faults are in the queue of view 0.
 *
 * One view is entered at a time, so that the rest of the engine knows one cluster and one queue.
 * Views are numbered without a gap.  The block of view 0 never moves, and that of a view that has
 * ended is kept for the next one: no pointer to a cluster dangles while the engine lives. */
#include "sim/engine/engine.h"

void view_blocks_enter(struct engine *engine, uint32_t view);

static inline struct event_queue *view_blocks_queue(const struct engine *engine, uint32_t view) {
  return (struct event_queue *)(uintptr_t)(view == engine->view ? &engine->queue
                                                                : &engine->views[view].queue);
}

/* The view that a host belongs to; 0 for CLUSTER_NONE. */
uint32_t view_blocks_of_host(const struct engine *engine, uint32_t node);

/* The view that executes a machine, or else has it on one of its hosts. */
uint32_t view_blocks_of_machine(const struct engine *engine, uint32_t vm);

/* The running view that a host would join: of those it reaches the one of the highest epoch.
 * CLUSTER_NONE: it reaches none. */
uint32_t view_blocks_reached_by(const struct engine *engine, uint32_t node);

/* The view whose timer comes first. */
uint32_t view_blocks_next(const struct engine *engine);

/* One more, without timers; its block is the caller's to fill.  CLUSTER_NONE when memory is short.
 */
uint32_t view_blocks_add(struct engine *engine);

/* Both leave view 0 entered.  The last view takes the number of one that is removed. */
void view_blocks_remove(struct engine *engine, uint32_t view);
void view_blocks_exchange_with_first(struct engine *engine, uint32_t view);

void view_blocks_exchange_timer(struct engine *engine, uint32_t timer, uint32_t a, uint32_t b);

/* Frees the copies of the configuration that no node has any more. */
void view_blocks_prune_copies(struct engine *engine);

/* NULL when views and copies fit together; else what does not. */
const char *view_blocks_find_violation(const struct engine *engine);

/* Memory for so many views, and giving it back. */
bool view_blocks_reserve(struct engine *engine, uint32_t count);
void view_blocks_free(struct engine *engine);

#endif
