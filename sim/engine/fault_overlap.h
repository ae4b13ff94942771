#ifndef SIM_ENGINE_FAULT_OVERLAP_H
#define SIM_ENGINE_FAULT_OVERLAP_H
/* Two faults of one object can share a repair, such as two crashes of a host.  If either is random,
 * the shorter one does not end the longer one.  The times of later faults do not change. */
#include "sim/engine/engine.h"

#define FAULT_ENDLESS UINT64_MAX

enum fault_overlap {
  OVERLAP_NONE,
  OVERLAP_OUTLASTS, /* the repairs of other faults were canceled */
  OVERLAP_COVERED,  /* another fault lasts longer, so this one must not be repaired */
};

/* Call this when a fault begins that lasts until `end`.  `is_new` says that the fault is known to
 * have changed something, and so was not in place before.  If a longer fault has another amount,
 * such as of memory, `ending` receives that fault, to take the place of the repair. */
enum fault_overlap fault_overlap_settle(struct engine *engine, const struct event *fault,
                                        bool is_random, uint64_t end, bool is_new,
                                        struct event *ending);

#endif
