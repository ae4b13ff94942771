/* Separate worlds can be used in separate threads, although they share a scratch block. */
#include "sim/requests/world.h"
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

enum { THREADS = 4, CHECKS = 20000 };

/* world_check() copies the cluster to the block, and aborts if the copy differs from it. */
static void *check_own_world(void *seed) {
  struct world_settings settings = {.limits = cluster_limits_windows(), .seed = *(unsigned *)seed};
  settings.limits.vms = 1 + 100 * *(unsigned *)seed; /* so that the block has to grow */
  struct world *world = world_create(&settings);
  if (world == NULL)
    abort();
  for (int i = 0; i < CHECKS; i++)
    world_check(world);
  world_destroy(world);
  return NULL;
}

int main(void) {
  pthread_t threads[THREADS];
  unsigned seeds[THREADS];
  for (unsigned i = 0; i < THREADS; i++) {
    seeds[i] = i;
    if (pthread_create(&threads[i], NULL, check_own_world, &seeds[i]) != 0) {
      puts("a thread cannot be created");
      return 1;
    }
  }
  for (unsigned i = 0; i < THREADS; i++)
    (void)pthread_join(threads[i], NULL);
  return 0;
}
