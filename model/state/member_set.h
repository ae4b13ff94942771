#ifndef MODEL_STATE_MEMBER_SET_H
#define MODEL_STATE_MEMBER_SET_H
/* A set of a group's resources, with one bit per position in the group. Sets are passed and
 * returned by value. The functions avoid computed word indexes, which would force the set from
 * registers into memory. */
#include "model/state/cluster.h"

enum { MEMBER_BITS = 64 };

struct member_set {
  uint64_t words[MEMBER_WORDS];
};

static inline struct member_set member_set_of(uint32_t place) {
  struct member_set set = {{0}};
  assert(place < RESOURCES_PER_GROUP_MAX);
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    set.words[i] = (uint64_t)(i == place / MEMBER_BITS) << place % MEMBER_BITS;
  return set;
}

/* The set of all positions below `place`. */
static inline struct member_set member_set_below(uint32_t place) {
  struct member_set set = {{0}};
  for (uint32_t i = 0; i < MEMBER_WORDS && place > i * MEMBER_BITS; i++)
    set.words[i] = place >= (i + 1) * MEMBER_BITS ? UINT64_MAX
                                                  : (UINT64_C(1) << (place - i * MEMBER_BITS)) - 1;
  return set;
}

static inline struct member_set member_set_all(void) {
  return member_set_below(RESOURCES_PER_GROUP_MAX);
}

static inline bool member_set_has(struct member_set set, uint32_t place) {
  assert(place < RESOURCES_PER_GROUP_MAX);
  uint64_t word = set.words[0];
  for (uint32_t i = 1; i < MEMBER_WORDS; i++)
    word = place >= i * MEMBER_BITS ? set.words[i] : word;
  return ((word >> place % MEMBER_BITS) & 1) != 0;
}

static inline struct member_set member_set_union(struct member_set a, struct member_set b) {
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    a.words[i] |= b.words[i];
  return a;
}

static inline struct member_set member_set_common(struct member_set a, struct member_set b) {
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    a.words[i] &= b.words[i];
  return a;
}

static inline struct member_set member_set_without(struct member_set a, struct member_set b) {
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    a.words[i] &= ~b.words[i];
  return a;
}

static inline struct member_set member_set_with(struct member_set set, uint32_t place) {
  return member_set_union(set, member_set_of(place));
}

static inline bool member_set_is_empty(struct member_set set) {
  uint64_t any = 0;
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    any |= set.words[i];
  return any == 0;
}

static inline bool member_set_equal(struct member_set a, struct member_set b) {
  uint64_t differs = 0;
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    differs |= a.words[i] ^ b.words[i];
  return differs == 0;
}

static inline bool member_set_meets(struct member_set a, struct member_set b) {
  return !member_set_is_empty(member_set_common(a, b));
}

/* The lowest position in a set, which must not be empty. */
static inline uint32_t member_set_first(struct member_set set) {
  uint32_t place = 0;
  assert(!member_set_is_empty(set));
  while (!member_set_has(set, place))
    place++;
  return place;
}

/* These insert and remove a position, shifting the higher ones. */
static inline struct member_set member_set_open_gap(struct member_set set, uint32_t place) {
  struct member_set below = member_set_below(place), moved = {{0}};
  struct member_set above = member_set_without(set, below);
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    moved.words[i] = above.words[i] << 1 | (i > 0 ? above.words[i - 1] >> (MEMBER_BITS - 1) : 0);
  return member_set_union(member_set_common(set, below), moved);
}

static inline struct member_set member_set_close_gap(struct member_set set, uint32_t place) {
  struct member_set below = member_set_below(place), moved = {{0}};
  struct member_set above = member_set_without(set, below);
  assert(!member_set_has(set, place));
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    moved.words[i] =
        above.words[i] >> 1 | (i + 1 < MEMBER_WORDS ? above.words[i + 1] << (MEMBER_BITS - 1) : 0);
  return member_set_union(member_set_common(set, below), moved);
}

#endif
