#ifndef SIM_ENGINE_ENGINE_SCRATCH_H
#define SIM_ENGINE_ENGINE_SCRATCH_H
/* A block for a temporary copy of a cluster.  All engines of a process share it, because it is a
 * third of the address space that an engine would otherwise reserve. */
#include "model/state/cluster.h"

/* Counts one more engine, and makes the block hold `size` bytes.  False if memory runs out. */
bool engine_scratch_join(size_t size);

/* The last engine that leaves frees the block. */
void engine_scratch_leave(void);

/* Returns the block, whose content is undefined.  Other threads wait until it is released, so do
 * not call a watcher, or create or destroy an engine, in between. */
struct cluster *engine_scratch_take(void);
void engine_scratch_release(void);

#endif
