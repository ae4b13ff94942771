#ifndef MODEL_STORAGE_POOL_HEALTH_H
#define MODEL_STORAGE_POOL_HEALTH_H
/* HealthStatus and OperationalStatus of the pool, its virtual disks and its drives. */
#include "model/storage/pool_drive.h"
#include "model/storage/pool_volume.h"

enum pool_state {
#define POOL_STATE(number, id, conditions, health, status, reason) POOL_##id = (number),
#include "model/storage/pool_state.def"
};

enum pool_volume_state {
#define VOLUME_STATE(number, id, conditions, health, status, reason) POOL_VOLUME_##id = (number),
#include "model/storage/pool_state.def"
};

struct pool_health {
  const char *health;
  const char *status; /* several are separated by commas */
  const char *detail; /* ReadOnlyReason of the pool, DetachedReason of a volume, Usage of a drive */
};

enum pool_state pool_state(const struct cluster *cluster, const struct pool_survey *survey);
enum pool_volume_state pool_volume_state(const struct cluster *cluster,
                                         const struct pool_volume *volume,
                                         const struct pool_survey *survey);

const struct pool_health *pool_health(enum pool_state state);
const struct pool_health *pool_volume_health(enum pool_volume_state state);
const struct pool_health *pool_drive_health(enum pool_drive_state state);

/* Whether less is unallocated than one drive for each node, up to four drives. */
bool pool_lacks_reserve(const struct cluster *cluster, const struct pool_survey *survey);

/* Whether every virtual disk is Healthy.  True without a pool. */
bool pool_volumes_are_healthy(const struct cluster *cluster);

#endif
