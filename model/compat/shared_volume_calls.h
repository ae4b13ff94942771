#ifndef MODEL_COMPAT_SHARED_VOLUME_CALLS_H
#define MODEL_COMPAT_SHARED_VOLUME_CALLS_H
/* For <model/shared_volume.h>: shared_volume_path() was released with and without the argument
 * `place`. */
#include "model/resources/shared_volume.h"

static inline const char *shared_volume_first_path(const struct cluster *cluster, uint32_t resource,
                                                   char path[SHARED_VOLUME_NAME_MAX]) {
  return shared_volume_path(cluster, resource, 0, path);
}

#define SHARED_VOLUME_FIFTH(a, b, c, d, fifth, ...) fifth
#define shared_volume_path(...)                                                                    \
  SHARED_VOLUME_FIFTH(__VA_ARGS__, shared_volume_path, shared_volume_first_path, 0)(__VA_ARGS__)

#endif
