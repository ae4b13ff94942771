/* For <model/locked_mode.h>.  member_mask.h explains why the guard is that of the current header.
 */
#ifndef MODEL_RESOURCES_LOCKED_MODE_H
#include "model/compat/member_mask.h"
#include "model/resources/locked_mode.h"

static inline bool locked_mode_refuses_mask(const struct cluster *cluster, uint32_t group,
                                            uint32_t members, enum locked_request request,
                                            uint64_t flags, struct effects *effects) {
  return locked_mode_refuses(cluster, group, member_mask_to_set(members), request, flags, effects);
}

#define locked_mode_refuses locked_mode_refuses_mask

#endif
