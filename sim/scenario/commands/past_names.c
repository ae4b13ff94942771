#include "sim/scenario/commands/past_names.h"
#include "sim/scenario/cmdlets/name_pattern.h"

bool check_object_exists(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                         uint32_t uses) {
  return index < cluster->count[kind] && cluster_uses(cluster, kind, index) == uses &&
         !cluster_is_deleted(cluster, kind, index);
}

bool check_selects(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                   const char *pattern) {
  return !cluster_is_deleted(cluster, kind, index) &&
         name_pattern_matches(pattern, cluster_name(cluster, kind, index));
}

static bool still_exists(const struct cluster *present, const struct cluster *past,
                         enum object_kind kind, uint32_t index) {
  return present != NULL && index < past->count[kind] && !cluster_is_deleted(past, kind, index) &&
         check_object_exists(present, kind, index, cluster_uses(past, kind, index));
}

uint32_t past_names_find(const struct cluster *present, const struct cluster *past,
                         enum object_kind kind, const char *name) {
  uint32_t index = present != NULL ? cluster_find(present, kind, name) : CLUSTER_NONE;
  if (still_exists(present, past, kind, index))
    return index;
  uint32_t earlier = cluster_find(past, kind, name);
  return still_exists(present, past, kind, earlier) ? CLUSTER_NONE : earlier;
}

bool past_names_match(const struct cluster *present, const struct cluster *past,
                      enum object_kind kind, uint32_t index, const char *pattern) {
  const char *earlier = cluster_name(past, kind, index);
  if (!still_exists(present, past, kind, index))
    return name_pattern_matches(pattern, earlier);
  return name_pattern_matches(pattern, cluster_name(present, kind, index)) ||
         (cluster_find(present, kind, earlier) == CLUSTER_NONE &&
          name_pattern_matches(pattern, earlier));
}
