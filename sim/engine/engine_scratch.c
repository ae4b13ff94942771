#include "sim/engine/engine_scratch.h"
#include "sim/engine/sparse_memory.h"
#include <assert.h>
#include <stdatomic.h>
#include <stdlib.h>

/* A program may run separate worlds in separate threads.  The engine can call no function of the
 * system, and the block is held for one copy at most, so the lock spins. */
static atomic_flag scratch_is_taken = ATOMIC_FLAG_INIT;
static struct cluster *scratch_block;
static size_t scratch_size, scratch_users;

static void lock_scratch(void) {
  while (atomic_flag_test_and_set_explicit(&scratch_is_taken, memory_order_acquire))
    continue;
}

void engine_scratch_release(void) {
  atomic_flag_clear_explicit(&scratch_is_taken, memory_order_release);
}

struct cluster *engine_scratch_take(void) {
  lock_scratch();
  assert(scratch_users > 0);
  return scratch_block;
}

bool engine_scratch_join(size_t size) {
  lock_scratch();
  struct cluster *larger = size > scratch_size ? sparse_memory_allocate(size) : NULL;
  if (larger != NULL) {
    free(scratch_block);
    scratch_block = larger;
    scratch_size = size;
  }
  bool fits = size <= scratch_size;
  scratch_users += fits;
  engine_scratch_release();
  return fits;
}

void engine_scratch_leave(void) {
  lock_scratch();
  assert(scratch_users > 0);
  if (--scratch_users == 0) {
    free(scratch_block);
    scratch_block = NULL;
    scratch_size = 0;
  }
  engine_scratch_release();
}
