#ifndef SIM_ENGINE_SPARSE_MEMORY_H
#define SIM_ENGINE_SPARSE_MEMORY_H
/* Allocates a large block of which only a few pages are likely to be used. */
#include <stddef.h>

/* Returns zeros for free(), or NULL if memory runs out. */
void *sparse_memory_allocate(size_t size);

#endif
