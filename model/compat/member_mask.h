#ifndef MODEL_COMPAT_MEMBER_MASK_H
#define MODEL_COMPAT_MEMBER_MASK_H
/* The first release had at most 32 resources in a group and passed sets of them as uint32_t.
 * A macro cannot choose by result type, so the header name chooses: the first release's name gives
 * masks, unless the source also includes the current name. */
#include "model/state/member_set.h"

static inline struct member_set member_mask_to_set(uint32_t mask) {
  struct member_set set = {{mask}};
  return set;
}

static inline uint32_t member_mask_of(struct member_set set) {
  uint32_t mask = (uint32_t)set.words[0];
  assert(member_set_equal(set, member_mask_to_set(mask)));
  return mask;
}

#endif
