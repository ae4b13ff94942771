#ifndef SIM_ENGINE_FAULT_OVERLAP_H
#define SIM_ENGINE_FAULT_OVERLAP_H
/* Two faults of one object can share a repair, such as two crashes of a host.  If either is random,
 * the shorter one does not end the longer one.  The times of later faults do not change.
 *
 * Some faults have an amount, such as of memory.  The end of the shorter one then sets the amount
 * of the longer one, so the last pending end has the amount that stays. */
#include "sim/engine/engine.h"

#define FAULT_ENDLESS UINT64_MAX

enum fault_overlap {
  OVERLAP_NONE,
  OVERLAP_OUTLASTS, /* the repairs of other faults were canceled */
  OVERLAP_COVERED,  /* another fault lasts longer, so this one must not be repaired */
};

/* Call this before the event is applied, and set `is_new` afterwards. */
struct fault_onset fault_overlap_onset(const struct engine *engine, const struct event *event);

/* Call this when a fault begins that lasts until `end`, and after a repair that a line of its own
 * has made.  If the fault has a repair, `ending` receives the event that must happen at `end`. */
enum fault_overlap fault_overlap_settle(struct engine *engine, const struct fault_onset *onset,
                                        bool is_random, uint64_t end, struct event *ending);

#endif
