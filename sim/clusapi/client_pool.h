#ifndef SIM_CLUSAPI_CLIENT_POOL_H
#define SIM_CLUSAPI_CLIENT_POOL_H
/* The objects behind handles of one kind, with a limit for each client.  An object keeps its
 * address until the pool is freed. */
#include "sim/clusapi/cluster_handles.h"
#include <stddef.h>

struct client_pool {
  size_t object_size;
  uint32_t client_limit;
  uint32_t count; /* of entries, including the free ones */
  struct client_pool_entry *entries;
};

/* Returns a zeroed object for the current client, or NULL at its limit or if memory runs out. */
void *client_pool_take(struct client_pool *pool, uint32_t *index);

/* Returns NULL if the entry is free. */
void *client_pool_at(const struct client_pool *pool, uint32_t index);
void client_pool_release(struct client_pool *pool, uint32_t index);
void client_pool_free(struct client_pool *pool);

#endif
