#include "sim/testing/explore/visited_set.h"
#include <assert.h>
#include <stdlib.h>

static bool put(struct visited_set *set, uint64_t digest) {
  for (uint64_t i = digest & set->mask;; i = (i + 1) & set->mask) {
    if (set->slots[i] == digest)
      return false;
    if (set->slots[i] == 0) {
      set->slots[i] = digest;
      set->used++;
      return true;
    }
  }
}

/* It begins small and doubles, so that the set of a small world stays in the processor's cache. */
static bool grow(struct visited_set *set) {
  struct visited_set larger = {.mask = set->slots == NULL ? 1023 : 2 * set->mask + 1};
  larger.slots = calloc(larger.mask + 1, sizeof *larger.slots);
  if (larger.slots == NULL)
    return false;
  for (uint64_t i = 0; set->slots != NULL && i <= set->mask; i++)
    if (set->slots[i] != 0)
      (void)put(&larger, set->slots[i]);
  free(set->slots);
  *set = larger;
  return true;
}

enum visit visited_set_add(struct visited_set *set, uint64_t digest) {
  assert(digest != 0);
  if ((set->slots == NULL || set->used >= set->mask / 8 * 5) && !grow(set))
    return VISIT_OUT_OF_MEMORY;
  return put(set, digest) ? VISIT_NEW : VISIT_AGAIN;
}

void visited_set_free(struct visited_set *set) {
  free(set->slots);
  *set = (struct visited_set){0};
}
