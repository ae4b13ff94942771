/* For <model/companions.h>.  member_mask.h explains why the guard is that of the current header. */
#ifndef MODEL_GROUPS_COMPANIONS_H
#include "model/compat/member_mask.h"
#include "model/groups/companions.h"

static inline uint32_t companions_under_way_mask(const struct cluster *cluster, uint32_t group) {
  return member_mask_of(companions_under_way(cluster, group));
}

#define companions_under_way companions_under_way_mask

#endif
