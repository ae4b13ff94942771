#ifndef SIM_REQUESTS_TOUCHED_OBJECTS_H
#define SIM_REQUESTS_TOUCHED_OBJECTS_H
/* Tells a watcher which groups, resources or VMs a step can have changed, so that it need not look
 * at all 8,000.  A step touches the whole role of each object that it names or changes.  It touches
 * every object if it changes a node, a network or the cluster, and while the cluster has sides.
 * tests/sweeps/touched_values.c checks that no other object changes. */
#include "sim/requests/world.h"

/* What a watcher looks at, and how far it has got.  Begin with `kind`, `depends_on` and zeros. */
struct touch_watch {
  enum object_kind kind;
  uint32_t depends_on; /* a bit for each further kind of which a change concerns all objects */
  bool is_current;     /* false: the next step touches everything */
  uint64_t records;    /* the steps of the world at the last call */
  uint64_t timings;    /* their digest: a timing is the default of some properties, and no step */
};

enum { TOUCHED_LISTED_MAX = 256 };

struct touched_objects {
  bool is_all;
  uint32_t count;
  uint32_t listed[TOUCHED_LISTED_MAX]; /* ascending */
};

static inline void touched_objects_clear(struct touched_objects *touched) {
  touched->is_all = false;
  touched->count = 0;
}

/* Adds the objects of the step that the world's watchers are hearing of.  Outside a step, and after
 * a step that was left out, that is all of them. */
void touched_objects_add(struct touched_objects *touched, const struct world *world,
                         struct touch_watch *watch);

/* Walks the touched objects below `end` in ascending order.  `*place` must be 0 at first. */
static inline bool touched_objects_next(const struct touched_objects *touched, uint32_t end,
                                        uint32_t *place, uint32_t *index) {
  if (!touched->is_all && *place == touched->count)
    return false;
  *index = touched->is_all ? *place : touched->listed[*place];
  ++*place;
  return *index < end;
}

#endif
