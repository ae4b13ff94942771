#ifndef SIM_SCENARIO_COMMANDS_SIGHT_MEMORY_H
#define SIM_SCENARIO_COMMANDS_SIGHT_MEMORY_H
/* The arrays in which checks of the history keep something for each object.  They lie in one block
 * of their owner, so that a lab can copy them for undo.  The owner lays the block out twice: first
 * without `bytes` to learn its size, and then with a block of zeros. */
#include "model/state/cluster.h"

struct sight_memory {
  const struct cluster *at_task; /* NULL: a check may watch any object that a cluster can have */
  unsigned char *bytes;
  size_t size;
};

static inline uint32_t sight_memory_most(enum object_kind kind) {
  const struct cluster_limits limits = cluster_limits_windows();
  return cluster_limit(&limits, kind);
}

/* For how many objects of a kind an array needs room. */
static inline uint32_t sight_memory_room(const struct sight_memory *memory, enum object_kind kind) {
  return memory->at_task != NULL ? memory->at_task->count[kind] : sight_memory_most(kind);
}

static inline void *sight_memory_take(struct sight_memory *memory, uint32_t count, size_t size) {
  void *array = memory->bytes != NULL ? memory->bytes + memory->size : NULL;
  memory->size += (count * size + sizeof(uint64_t) - 1) / sizeof(uint64_t) * sizeof(uint64_t);
  return array;
}

#endif
