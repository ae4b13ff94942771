#ifndef MODEL_STORAGE_POOL_REPAIR_H
#define MODEL_STORAGE_POOL_REPAIR_H
/* Repair jobs (POOL-050 to POOL-054).  Whether a repair runs follows from the drives alone.  How
 * long it takes follows from an account of bytes and rates, which holds as of the volume's clock.
 * The model has no time of its own: when a rate may have changed, it orders the engine to tell it
 * the time.  Between two such events everything is linear, so nothing needs to tick. */
#include "model/storage/pool_volume.h"

/* The nodes whose copies of the virtual disk are being repaired now. */
uint64_t pool_repair_nodes(const struct cluster *cluster, const struct pool_volume *volume,
                           const struct pool_survey *survey);

/* Whether any repair job is running.  False without a pool, and for a suspended job. */
bool pool_repair_is_running(const struct cluster *cluster);

/* Whether guests write, or have written, data that some node lacks. */
bool pool_repair_has_missed_writes(const struct cluster *cluster, const struct pool_volume *volume);

/* The Cluster Shared Volume that a VM writes to, or CLUSTER_NONE. */
uint32_t pool_repair_volume_of(const struct cluster *cluster, uint32_t vm);

/* A guest has written these bytes at once. */
void pool_repair_count_writes(struct cluster *cluster, uint32_t vm, uint64_t bytes,
                              struct effects *effects);

/* Calculates the states again that the database's views show for the pool and its volumes. */
void pool_repair_show_states(struct cluster *cluster, struct effects *effects);

struct pool_job {
  bool running; /* otherwise it is suspended */
  uint64_t processed, total, elapsed;
};

/* The repair job of a virtual disk at this time.  Returns false if it has none. */
bool pool_repair_job(const struct cluster *cluster, const struct pool_volume *volume, uint64_t now,
                     struct pool_job *job);

uint32_t pool_job_percent(const struct pool_job *job);

/* The next end of a repair, or action of the Health Service: after `patience` it retires a drive
 * that is lost, and claims one that can be pooled.  Returns false if none is due. */
bool pool_repair_next_event(const struct cluster *cluster, uint64_t patience, uint64_t *at,
                            struct event *event);

/* Event handlers, see event.def. */
bool pool_repair_account(struct cluster *cluster, const struct event *event,
                         struct effects *effects);
bool pool_repair_finish(struct cluster *cluster, const struct event *event,
                        struct effects *effects);

#endif
