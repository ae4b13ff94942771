#ifndef SIM_ENGINE_VIEW_BLOCKS_H
#define SIM_ENGINE_VIEW_BLOCKS_H
/* Storage for an engine's views (model/views/view.h). Each has a state block and a timer queue;
 * everything else is shared, and fault timers are in the queue of view 0. One view is "entered" at
 * a time, so the rest of the engine sees one cluster and one queue.
 *
 * Views are numbered consecutively. The block of view 0 never moves, and the block of a removed
 * view is kept for reuse, so cluster pointers stay valid for the engine's lifetime. */
#include "sim/engine/engine.h"

void view_blocks_enter(struct engine *engine, uint32_t view);

static inline struct event_queue *view_blocks_queue(const struct engine *engine, uint32_t view) {
  return (struct event_queue *)(uintptr_t)(view == engine->view ? &engine->queue
                                                                : &engine->views[view].queue);
}

/* The view that a host belongs to; 0 for CLUSTER_NONE. */
uint32_t view_blocks_of_host(const struct engine *engine, uint32_t node);

/* The view that executes a VM, or else has it on one of its hosts. */
uint32_t view_blocks_of_machine(const struct engine *engine, uint32_t vm);

/* The running view with the highest epoch that the host reaches, or CLUSTER_NONE. */
uint32_t view_blocks_reached_by(const struct engine *engine, uint32_t node);

/* The view whose timer comes first. */
uint32_t view_blocks_next(const struct engine *engine);

/* Adds a view without timers; the caller fills its block. Returns CLUSTER_NONE if out of memory. */
uint32_t view_blocks_add(struct engine *engine);

/* Both leave view 0 entered.  The last view takes the number of one that is removed. */
void view_blocks_remove(struct engine *engine, uint32_t view);
void view_blocks_exchange_with_first(struct engine *engine, uint32_t view);

void view_blocks_exchange_timer(struct engine *engine, uint32_t timer, uint32_t a, uint32_t b);

/* Frees the copies of the configuration that no node has any more. */
void view_blocks_prune_copies(struct engine *engine);

/* Checks that views and configuration copies are consistent. Returns the violation, or NULL. */
const char *view_blocks_find_violation(const struct engine *engine);

/* Allocate memory for `count` views, and free it. */
bool view_blocks_reserve(struct engine *engine, uint32_t count);
void view_blocks_free(struct engine *engine);

#endif
